// Shared by the record's page and the meeting page, so it imports no server code.

type Translated = Readonly<{ de: string; fr: string; sv: string }>

/**
 * Translations of system lines, keyed by the English text. `{}` stands for user-supplied text, `#` for a
 * number, and `[]` for a phrase. A translation must have the same placeholders in the same order.
 */
export type Translations = Readonly<Record<string, Translated>>

type Found = { line: string; values: string[] }
type Translate = (text: string, language: string) => string[] | null

const isTranslated = (language: string): language is keyof Translated =>
  language === 'de' || language === 'fr' || language === 'sv'

/** Matches a line by its start, its end, and the literal text between its user-supplied values. */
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

/**
 * Sorts the most specific patterns first: `{} voted {}` also matches `{} voted for {}: {}`, and some poll
 * questions.
 */
const bySpecificity = (one: Pattern, other: Pattern): number =>
  Number(one.line.startsWith('{}')) - Number(other.line.startsWith('{}')) ||
  other.line.length - one.line.length

/**
 * Splits the text into non-empty values at the earliest occurrence of each piece; null if it does not match.
 * This must run in linear time, because members control the text.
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

/** Whether the pieces also match at later positions, which would give different values. */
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
 * Matches the text to a known line and extracts its values. Returns null if it is unknown or ambiguous (a
 * member may be called `Ada voted No`); it is then left untranslated.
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
 * Builds a translator for system lines. It returns alternating pieces of translated and user-supplied text,
 * or null to show the English original: for English readers and unknown lines.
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
        // Only percentages get a decimal comma. Other dots belong to agenda item numbers.
        const number = /^\s?%/.test(next) ? value.replace('.', ',') : value
        const said = marks[index] === '#' ? number : phrases[value]?.[language]
        pieces.push(`${pieces.pop()}${said}${next}`)
      }
    }
    return pieces
  }
}
