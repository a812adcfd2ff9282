// What letters and forms are made of.
import { type Markup, markup } from '../../edge/html/markup.ts'
import type { Holder } from './list.ts'
import type { InvitationTexts } from './notice.ts'

export const paragraphs = (texts: readonly string[]): Markup[] =>
  texts.filter((text) => text !== '').map((text) => markup`<p dir="auto">${text}</p>`)

/** A line to write on. */
export const blank = (label: string, text = ''): Markup =>
  markup`<div class="blank"><span dir="auto">${text}</span><small>${label}</small></div>`

export const factsMarkup = (lines: readonly string[]): Markup =>
  markup`<div class="facts">${paragraphs(lines)}</div>`

export const nameAndNumber = (
  { name, number }: Pick<Holder, 'name' | 'number'>,
  t: InvitationTexts,
): string => (number === null ? name : `${name}, ${t('print.number', { number })}`)
