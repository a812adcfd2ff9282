// A mail is written once, as paragraphs of lines. Its text part, its HTML part and the preview are all made from that.
import { type Markup, markup } from '../../edge/html/markup.ts'
import { type Look, looks, type MailLine } from './data.ts'
import { withLinks } from '../with-links.ts'

type Line = string | MailLine

/** Each entry is a paragraph of one line or several. What is empty is left out. */
export type Body = readonly (Line | readonly Line[])[]

const lineOf =
  (look: Look) =>
  (text: string): MailLine => ({ look, text })

export const heading = lineOf('heading')
export const strong = lineOf('strong')
export const indented = lineOf('indented')
export const small = lineOf('small')

export const warning = ({ lead, detail }: Readonly<{ lead: string; detail: string }>): MailLine => ({
  look: 'warning',
  lead,
  text: detail,
})

/** A mail has one button, for what its reader should do next. Any other address is a `link`. */
export const button = (text: string, url: string): MailLine => ({ look: 'button', text, url })
export const link = (text: string, url: string): MailLine => ({ look: 'link', text, url })

export const paragraphsOf = (body: Body): MailLine[][] =>
  body
    .map((lines) => [lines].flat().map((line) => (typeof line === 'string' ? lineOf('plain')(line) : line)))
    .map((lines) => lines.filter(({ text, lead }) => text !== '' || lead !== undefined))
    .filter((lines) => lines.length > 0)

function lineText({ look, text, url, lead }: MailLine): string {
  if (lead !== undefined) return `    ⚠ ${lead} ${text}`.trimEnd()
  if (url !== undefined && !text.endsWith(url)) return `${text}\n${url}`
  return look === 'indented' ? text.replace(/^(?=.)/gm, '    ') : text
}

export const textOf = (body: Body): string =>
  paragraphsOf(body)
    .map((lines) => `${lines.map(lineText).join('\n')}\n`)
    .join('\n')

function lineMarkup({ look, text, url, lead }: MailLine): Markup {
  // Outlook ignores `white-space`.
  const kept = text.replace(/^[ \t]+/gm, (indent) => '\u00a0'.repeat(indent.replaceAll('\t', '    ').length))
  const words = kept
    .split(/\r?\n/)
    .map((one, n) => markup`${n > 0 ? markup`<br>` : null}${url === undefined ? withLinks(one) : one}`)
  if (url !== undefined)
    return markup`<div><a href="${url}" dir="auto" style="${looks[look]}">${words}</a></div>`
  const tag = look === 'heading' ? 'h1' : 'div'
  return markup`<${tag} dir="auto" style="${looks[look]}">${lead === undefined ? null : markup`<b>${lead}</b> `}${words}</${tag}>`
}

/** It loads nothing, and leaves the colours of text and background to the mail program, so that dark mode works in each. */
export const htmlOf = (body: Body, subject: string, language: string): string =>
  markup`<!doctype html><html lang="${language}"><head><meta charset="utf-8"><title>${subject}</title>
<meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark"></head>
<body><div role="main" lang="${language}" style="${looks.mail}">
${paragraphsOf(body).map((lines) => markup`<div style="${looks.paragraph}">${lines.map(lineMarkup)}</div>\n`)}</div></body></html>`
    .text
