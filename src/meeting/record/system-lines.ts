// Shared by the record's page and the meeting page, so it imports nothing of the server.

type Translated = Readonly<{ de: string; fr: string; sv: string }>

/**
 * What the system says in a record, in English, and for readers of other languages. `{}` stands for what others have put into it, `#`
 * for a number, and `[]` for one of the phrases: a translation has the same in the same order.
 */
export type Translations = Readonly<Record<string, Translated>>

type Found = { line: string; values: string[] }
type Translate = (text: string, language: string) => string[] | null

const isTranslated = (language: string): language is keyof Translated =>
  language === 'de' || language === 'fr' || language === 'sv'

/** How a line is found: by how it begins and ends, and by what stands between the values that others have put into it. */
type Pattern = { line: string; begins: RegExp; between: string[]; ends: RegExp | null }

function patternOf(line: string, phrases: readonly string[]): Pattern {
  const sourceOf = (piece: string): string =>
    piece
      .replaceAll(/[.()/]/g, String.raw`\$&`)
      .replaceAll('[]', `(${phrases.join('|')})`)
      .replaceAll('#', String.raw`(\d[\d./]*)`)
  const [begin = '', ...between] = line.split('{}')
  const end = between.pop()
  return {
    line,
    begins: new RegExp(`^${sourceOf(begin)}${end === undefined ? '$' : ''}`),
    between,
    ends: end === undefined ? null : new RegExp(`${sourceOf(end)}$`),
  }
}

/** What says most comes first: `{} voted {}` is also found in `{} voted for {}: {}`, and in what was asked. */
const bySpecificity = (one: Pattern, other: Pattern): number =>
  Number(one.line.startsWith('{}')) - Number(other.line.startsWith('{}')) ||
  other.line.length - one.line.length

/**
 * The values between these pieces of text, none of them empty, with each piece as early as it can stand; null where the pieces
 * do not stand there so. The time grows with the length of the text, and not faster: its length is the members' to choose.
 */
function valuesBetween(text: string, pieces: readonly string[]): string[] | null {
  const values: string[] = []
  let from = 0
  for (const piece of pieces) {
    const at = text.indexOf(piece, from + 1)
    if (at === -1) return null
    values.push(text.slice(from, at))
    from = at + piece.length
  }
  return from < text.length ? [...values, text.slice(from)] : null
}

/** Whether the pieces could stand later too, so that the values would be others. */
function isAmbiguous(text: string, pieces: readonly string[], values: readonly string[]): boolean {
  let to = text.length
  for (const [index, piece] of Array.from(pieces.entries()).reverse()) {
    const at = text.lastIndexOf(piece, to - 1 - piece.length)
    if (to - at - piece.length !== values[index + 1]?.length) return true
    to = at
  }
  return false
}

/**
 * Which of the known lines the text is, and what was put into it. Null where it is none of them, and where it could be
 * divided in several ways (a member may be called `Ada voted No`): such a line is better left as it is.
 */
function findLine(text: string, patterns: readonly Pattern[]): Found | null {
  for (const { line, begins, between, ends } of patterns) {
    const begin = begins.exec(text)
    if (!begin) continue
    if (!ends) return { line, values: begin.slice(1) }
    const end = ends.exec(text)
    if (!end || end.index <= begin[0].length) continue
    const middle = text.slice(begin[0].length, end.index)
    const values = valuesBetween(middle, between)
    if (!values) continue
    return isAmbiguous(middle, between, values)
      ? null
      : { line, values: [...begin.slice(1), ...values, ...end.slice(1)] }
  }
  return null
}

/**
 * Says what the system said to a reader of another language: in pieces, every second of which is what others have put into it.
 * It gives null for what is to be shown as it is, which is in English: for those who read that, and where the line is not known.
 */
export function translator(lines: Translations, phrases: Translations = {}): Translate {
  const patterns = Object.keys(lines)
    .map((line) => patternOf(line, Object.keys(phrases)))
    .sort(bySpecificity)
  return (text, language) => {
    const found = isTranslated(language) ? findLine(text, patterns) : null
    if (!isTranslated(language) || !found) return null
    const { line, values } = found
    const marks = line.match(/\{\}|#|\[\]/g) ?? []
    const [begin = '', ...rest] = (lines[line]?.[language] ?? '').split(/\{\}|#|\[\]/)
    const pieces = [begin]
    for (const [index, next] of rest.entries()) {
      const value = values[index] ?? ''
      if (marks[index] === '{}') pieces.push(value, next)
      else {
        // Else it is no part of one, but how an item is counted.
        const number = /^\s?%/.test(next) ? value.replace('.', ',') : value
        const said = marks[index] === '#' ? number : phrases[value]?.[language]
        pieces.push(`${pieces.pop()}${said}${next}`)
      }
    }
    return pieces
  }
}
