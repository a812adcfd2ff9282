import { Markup, markup } from './markup.ts'

/**
 * The start of a server-rendered document, up to `<body>`. `language` is a BCP 47 tag; `style` is its CSS, or
 * ''.
 */
export const beginning = (language: string, title: string, style = ''): string =>
  markup`<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="robots" content="noindex">
<title>${title}</title>
<link rel="icon" href="data:,">
${style === '' ? null : markup`<style>${new Markup(style)}</style>\n`}</head>
<body>
`.text

/** The end of a server-rendered document. */
export const ending = '</body>\n</html>\n'

/** A heading and one paragraph. */
export const saying = (title: string, text: string): Markup => markup`<h1>${title}</h1>
<p>${text}</p>
`
