import { withoutControls } from './controls.ts'

/** Whether `text` has at most `limit` code points; a surrogate pair counts as one. */
export const isAtMost = (text: string, limit: number): boolean =>
  text.length <= limit || (text.length <= 2 * limit && Array.from(text).length <= limit)

/**
 * Turns whatever ends a line into a newline, so that no words are joined. Removes the other control characters except
 * tab, and replaces lone surrogates: PostgreSQL stores neither NUL nor broken UTF-16.
 */
export function cleanText(text: string): string {
  return withoutControls(text.toWellFormed())
}

/**
 * The characters that only control text direction (UAX #9: marks, embeddings, overrides, isolates), as a class that the
 * regular expressions of JavaScript and of PostgreSQL both understand, whatever the database's encoding is.
 */
export const directionMarks = '[\\u061c\\u200e\\u200f\\u202a-\\u202e\\u2066-\\u2069]'

const everyDirectionMark = new RegExp(directionMarks, 'g')

/**
 * Removes direction marks from names and the agenda's texts, where they could reverse figures or the neighbouring
 * text. Letters keep their inherent direction.
 */
export const withoutDirections = (text: string): string => text.replace(everyDirectionMark, '')

/** Plain data, with no direction mark in any of its texts. */
export function withoutDirectionsIn<Data>(data: Data): Data {
  const text = JSON.stringify(data)
  const without = withoutDirections(text)
  return without === text ? data : (JSON.parse(without) as Data)
}

/**
 * Collapses and trims whitespace, because the stock page sends back the rendered text. Also removes
 * bidirectional controls.
 */
export function foldText(text: string): string {
  return withoutDirections(text).replace(/\s+/g, ' ').trim()
}
