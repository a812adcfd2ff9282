// The build gives parts these in place of the modules themselves: see `passedOn` in build/pages.js.
export * from '../kit/request.ts'
export * from '../kit/texts.ts'
