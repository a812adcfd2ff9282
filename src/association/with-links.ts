import { findLinks } from '../edge/text/links.ts'
import { type Markup, markup } from '../edge/html/markup.ts'

/** A user's text, with its web addresses as links. */
export const withLinks = (line: string): (Markup | string)[] =>
  findLinks(line).map(({ text, href }) => (href === undefined ? text : markup`<a href="${href}">${text}</a>`))
