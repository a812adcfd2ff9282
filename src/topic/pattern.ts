import { isRejection, reject, type Rejection } from '../hub/rejection.ts'

/**
 * A set of topics to subscribe to or allow. A topic is dot-separated words. In `text`, `*` occurs only as a
 * whole word and matches any one word. `end` says what may follow: nothing, any text, zero or more words, or
 * one or more words.
 */
export type Pattern = Readonly<{ text: string; end: 'exact' | 'prefix' | 'any' | 'some' }>

export const maxPatternBytes = 512
export const maxWords = 32

/**
 * Parses a `plenum.v1` pattern: `*` is one word, a final `#` is zero or more, and a final `>` one or more.
 */
export function parsePattern(text: string): Pattern | Rejection {
  const words = text.split('.')
  const tooLong = lengthFault(text, words.length)
  if (tooLong) return tooLong
  const last = words.at(-1)
  const end = last === '#' ? 'any' : last === '>' ? 'some' : 'exact'
  if (end !== 'exact') words.pop()
  for (const word of words) {
    if (word === '') return reject(`Invalid pattern ${quoted(text)}: a word is empty`)
    if (word === '#' || word === '>') return reject(`Invalid pattern ${quoted(text)}: ${word} is for its end`)
    if (word !== '*' && word.includes('*'))
      return reject(`Invalid pattern ${quoted(text)}: * is a whole word; a beginning goes into prefixes`)
  }
  return { text: words.join('.'), end }
}

/** Parses a pattern for a bus with this URL scheme. On MQTT, a filter in its own syntax would never match. */
export function parsePatternFor(scheme: string, text: string): Pattern | Rejection {
  const pattern = parsePattern(text)
  if (isRejection(pattern) || !scheme.startsWith('mqtt') || !/[+#]/.test(pattern.text)) return pattern
  return reject(
    `Invalid pattern ${quoted(text)}: MQTT's wildcards do not work here; a beginning goes into prefixes`,
  )
}

/** Parses a literal topic prefix. */
export function parsePrefix(text: string): Pattern | Rejection {
  const tooLong = lengthFault(text, text.split('.').length)
  if (tooLong) return tooLong
  if (text.includes('*')) return reject(`Invalid prefix ${quoted(text)}: it is plain text, without *`)
  return { text, end: 'prefix' }
}

/** Parses a pattern from a token or flag, where prefixes are written `prefix:TEXT`. */
export function parseGrant(text: string): Pattern | Rejection {
  const sign = 'prefix:'
  return text.startsWith(sign) ? parsePrefix(text.slice(sign.length)) : parsePattern(text)
}

/**
 * Parses a Moksha client's pattern; returns null only if it is too long. It is a prefix, so trailing stars
 * are redundant. An earlier `*` as a whole word matches one word, and other stars are removed. With `strict`
 * (`zmq_strict`), it is an exact topic with all stars removed.
 */
export function parseOldPattern(text: string, strict: boolean): Pattern | null {
  if (lengthFault(text, text.split('.').length)) return null
  if (strict) return { text: text.replaceAll('*', ''), end: 'exact' }
  const begin = text.replace(/\*+$/, '')
  const words = begin.split('.').map((word) => (word === '*' ? word : word.replaceAll('*', '')))
  if (!words.includes('*')) return { text: words.join('.'), end: 'prefix' }
  const end = words.at(-1) === '' ? 'some' : 'any'
  if (end === 'some') words.pop()
  return { text: words.join('.'), end }
}

/** Formats a pattern as clients write it. A prefix has no marker, because it is listed under `prefixes`. */
export function patternText({ text, end }: Pattern): string {
  if (end === 'exact' || end === 'prefix') return text
  const sign = end === 'any' ? '#' : '>'
  return text === '' ? sign : `${text}.${sign}`
}

/** A unique map key for a pattern. */
export const patternKey = ({ text, end }: Pattern): string => `${end} ${text}`

/** Whether the pattern matches a topic. */
export function matches({ text, end }: Pattern, topic: string): boolean {
  if (end === 'prefix') return topic.startsWith(text)
  if (end === 'exact' && !text.includes('*')) return topic === text
  const wanted = wordsOf({ text, end })
  const words = topic.split('.')
  const { min, max } = countOf({ text, end })
  if (words.length < min || words.length > max) return false
  return wanted.every((word, at) => word === '*' || word === words[at])
}

/** Whether every topic that `inner` matches is also matched by `outer`. */
export function contains(outer: Pattern, inner: Pattern): boolean {
  if (outer.end === 'prefix') return beginningOf(inner).startsWith(outer.text)
  const wanted = wordsOf(outer)
  const given = wordsOf(inner)
  const counts = { outer: countOf(outer), inner: countOf(inner) }
  if (counts.inner.min < counts.outer.min || counts.inner.max > counts.outer.max) return false
  // A prefix's last word may be incomplete.
  const whole = inner.end === 'prefix' ? given.length - 1 : given.length
  return wanted.every((word, at) => word === '*' || (at < whole && word === given[at]))
}

/**
 * Restricts a pattern to `allowed`: the pattern itself if one of them contains it, else those that it
 * contains. Partial overlaps yield nothing.
 */
export function narrow(pattern: Pattern, allowed: readonly Pattern[]): readonly Pattern[] {
  if (allowed.some((outer) => contains(outer, pattern))) return [pattern]
  return allowed.filter((inner) => contains(pattern, inner))
}

const wordsOf = ({ text, end }: Pattern): readonly string[] =>
  text === '' && (end === 'any' || end === 'some') ? [] : text.split('.')

/** The range of word counts of matching topics. Every topic has at least one word. */
function countOf(pattern: Pattern): { min: number; max: number } {
  const { length } = wordsOf(pattern)
  const min = Math.max(1, pattern.end === 'some' ? length + 1 : length)
  return { min, max: pattern.end === 'exact' ? length : Infinity }
}

/** The longest literal prefix of all matching topics. */
function beginningOf({ text, end }: Pattern): string {
  const star = text.indexOf('*')
  if (star !== -1) return text.slice(0, star)
  return end === 'some' && text !== '' ? `${text}.` : text
}

function lengthFault(text: string, words: number): Rejection | null {
  if (text.length > maxPatternBytes || Buffer.byteLength(text) > maxPatternBytes)
    return reject(`Invalid pattern ${quoted(text)}: it has more than ${maxPatternBytes} bytes`)
  if (words > maxWords) return reject(`Invalid pattern ${quoted(text)}: it has more than ${maxWords} words`)
  return null
}

const quoted = (text: string): string => JSON.stringify(text.length > 80 ? `${text.slice(0, 80)}…` : text)
