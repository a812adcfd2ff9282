/** Styles imported by a part of a page (build/pages.js). */
declare module '*.css'
