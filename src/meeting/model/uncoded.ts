import { type LineCode, lineCodes, phrases, type Said, verified } from './line-codes.ts'
import { type Form, type Place, templateOf, type Values } from './wording.ts'

// The one place that reads the English of a system line to learn what it says. It serves the rows without a code: those
// of earlier releases and of the site's own server.

/** Matches a line by its start, its end, and the literal text between the values that users supply. */
type Pattern = {
  code: LineCode
  places: readonly Place[]
  begins: RegExp
  between: RegExp[]
  ends: RegExp | null
  /** Higher for a more specific pattern: `{name} voted {answer}` also matches a proxy's vote, and some titles. */
  rank: number
}

const escaped = (words: string): string => words.replaceAll(/[.()/]/g, String.raw`\$&`)

const sources: Partial<Record<Form, string>> = {
  n: String.raw`(\d{1,15})`,
  percent: String.raw`(\d{1,15}\.\d)`,
  decimal: String.raw`(\d{1,20}(?:\.\d{1,6})?)`,
  votes: String.raw`(\d{1,15}) votes?`,
  label: String.raw`(\d[\d.]{0,15})`,
  hex: String.raw`([\da-f-]{1,80})`,
}

const phrasesFor = (name: string): [string, string][] => Object.entries(phrases[name as keyof typeof phrases])

function patternOf(code: LineCode): Pattern {
  const { begin, places } = templateOf(lineCodes[code].english)
  const pieces = [escaped(begin)]
  for (const { name, form, after } of places) {
    const source =
      form === 'phrase'
        ? `(${phrasesFor(name)
            .map(([, words]) => escaped(words))
            .join('|')})`
        : sources[form]
    pieces.push(source === undefined ? escaped(after) : `${pieces.pop()}${source}${escaped(after)}`)
  }
  const [first = '', ...between] = pieces
  const last = between.pop()
  const words = places.reduce((sum, { after }) => sum + after.length, begin.length)
  return {
    code,
    places,
    begins: new RegExp(`^${first}${last === undefined ? '$' : ''}`),
    between: between.map((piece) => new RegExp(piece, 'g')),
    ends: last === undefined ? null : new RegExp(`${last}$`),
    rank: words + (begin === '' ? 0 : 1000),
  }
}

let patterns: readonly Pattern[] | null = null

/**
 * The texts in a pattern's places; 'ambiguous' if the line can be divided in two ways (a member may be called `Ada voted
 * No`). This must run in linear time, because members control the text.
 */
function textsIn(text: string, { begins, between, ends }: Pattern): string[] | 'ambiguous' | null {
  const begin = begins.exec(text)
  if (!begin || !ends) return begin && begin.slice(1)
  const end = ends.exec(text)
  if (!end || end.index <= begin[0].length) return null
  const middle = text.slice(begin[0].length, end.index)
  const texts = begin.slice(1)
  let [from, isAmbiguous] = [0, false]
  for (const piece of between) {
    piece.lastIndex = from + 1
    const found = piece.exec(middle)
    if (!found) return null
    texts.push(middle.slice(from, found.index), ...found.slice(1))
    from = piece.lastIndex
    isAmbiguous ||= piece.test(middle)
  }
  if (from >= middle.length) return null
  return isAmbiguous ? 'ambiguous' : [...texts, middle.slice(from), ...end.slice(1)]
}

function valueOf({ name, form }: Place, text: string): Values[string] {
  // A name may have a comma in it, so a list stays in one piece.
  if (form === 'list') return [text]
  if (form === 'phrase') return phrasesFor(name).find(([, words]) => words === text)?.[0] ?? ''
  return form === 'n' || form === 'percent' || form === 'votes' ? Number(text) : text
}

function match(text: string): Said | null {
  patterns ??= (Object.keys(lineCodes) as LineCode[]).map(patternOf).sort((a, b) => b.rank - a.rank)
  for (const pattern of patterns) {
    const texts = textsIn(text, pattern)
    if (texts === null) continue
    if (texts === 'ambiguous') return null
    const values = pattern.places.map((place, n) => [place.name, valueOf(place, texts[n] ?? '')] as const)
    return verified(text, { code: pattern.code, values: Object.fromEntries(values) })
  }
  return null
}

/**
 * What a system line says; null if that is unknown or ambiguous. Only the text is sealed, so a code that does not give
 * this text counts as none.
 */
export const saidIn = (text: string, stored: { code?: unknown; values?: unknown } = {}): Said | null =>
  verified(text, stored) ?? match(text)

/** The beginnings of lines that go to everybody and contain names or titles. */
const forAll =
  'A new poll has been posted for |Answer "|(Question|Item) [0-9]|Candidates on item |Proxies(:| that ended,) |Not cast on question |' +
  'Votes (for|against|held) |(Ballot|Blank) papers|Ballots of question |The (urn of|roll was|rules do not|proxy of|best,) |(Chosen|Elected|Elected by lot|Not elected): |' +
  'Equal votes for |Digest up to here: |Minutes: |Fingerprint of |Ranking |The count waits for a lot|A tie is settled '

/** For PostgreSQL, which has to leave them out before it fills a page: rows about one member's arrival, departure or vote. */
export const aboutOne =
  '^Member .* (re-)?joined the meeting|^Member .* left the meeting$|' +
  // Questions, answers and points of order may have any words in them.
  `^(?!${forAll}|.* raised a point of order: ).* (voted|changed their vote (to|for)) `

/** For PostgreSQL's `like`: the rows about a kick. */
export const aboutKick = 'User % has been disconnected by %'
