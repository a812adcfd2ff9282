// Turns a decision into the lexemes of its index, and a search into a query. PostgreSQL only stores and compares them, as
// its own stemmers differ between versions. After a change of lexemes, a migration has to mark all minutes as unlisted.
import { stemmer as english } from '@orama/stemmers/english'
import { stemmer as french } from '@orama/stemmers/french'
import { stemmer as german } from '@orama/stemmers/german'
import { stemmer as spanish } from '@orama/stemmers/spanish'
import { stemmer as swedish } from '@orama/stemmers/swedish'
import { plain, spelled } from '../edge/text/search-text.ts'

type Grammar = Readonly<{
  stemsOf: (word: string) => string[]
  /** Forms of a word that have another stem. A search asks for them too. */
  otherForms?: (word: string) => string[]
  /** Articles and the like, which a search does not require. */
  small: string
  /** Set if it writes compounds as one word, so that "Beitrag" has to find "Jahresbeitrag". */
  joinsWords?: true
}>

const grammars: Readonly<Record<string, Grammar>> = {
  en: { stemsOf: (word) => [english(word)], small: 'a an and at by for from in of on our s the to with' },
  de: {
    stemsOf: (word) => [german(word)],
    small:
      'am an auf das dem den der des die ein eine einem einen einer eines fur im in mit uber und vom von zu zum zur',
    joinsWords: true,
  },
  fr: {
    stemsOf: (word) => [french(word), word.replace(/(?<=..)(?:aux|ail|al)$/, 'al')],
    small: 'a au aux avec d dans de des du en et l la le les par pour sur un une',
  },
  es: {
    stemsOf: (word) => [spanish(word)],
    otherForms: (word) => [word.replace(/z$/, 'ces'), word.replace(/(?<=..)ces$/, 'z')],
    small: 'a al con de del el en la las los para por sobre un una y',
  },
  sv: {
    // The stemmer leaves the definite ending of a neuter noun.
    stemsOf: (word) => [swedish(word), swedish(word.replace(/(?<=...)et$/, ''))],
    small: 'att av de den det en ett for i med och om pa till',
    joinsWords: true,
  },
}

/** Any other language is searched by the beginnings of its words alone. */
const grammarOf = (language: string): Grammar => grammars[language] ?? { stemsOf: () => [], small: '' }

/** A word or a number. "by-laws" and "4 500" can also be read as their `parts`. */
type Term = Readonly<{ whole: string; parts: string[] }>

const termPattern =
  /(?:\d{1,3}(?: \d{3}){1,5}(?!\d)|\d{1,60})(?:[.,'’]\d{1,9}){0,6}|\p{L}{1,60}(?:[-‐'’]\p{L}{1,60}){0,4}|\p{N}{1,60}/gu

const isNumber = (word: string): boolean => /^\p{N}/u.test(word)

/** 1,450.00 and 1.450 both become 1450, and 014 becomes 14. */
const plainNumber = (written: string): string =>
  written
    .replace(/^[1-9]\d{0,2}(?:[.,'’ ]\d{3}(?!\d))+/, (thousands) => thousands.replace(/\D/g, ''))
    .replace(/[,'’ ]/g, '.')
    .replace(/^0+(?=\d)|\.00$/g, '')

function termsOf(text: string): Term[] {
  const visible = text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[\p{Cf}\p{M}]/gu, '')
    .replaceAll('ʼ', "'")
  return Array.from(new Set(visible.match(termPattern)), (written) => {
    if (isNumber(written)) {
      const mayBeSeveral = written.includes(' ') && !written.includes(' 0')
      return { whole: plainNumber(written), parts: mayBeSeveral ? written.split(' ').map(plainNumber) : [] }
    }
    const parts = written.split(/\P{L}/u)
    return { whole: parts.join(''), parts: parts.length > 1 ? parts : [] }
  })
}

const spellingsOf = (word: string): string[] => [...new Set([plain(word), spelled(word)])]

/** A stemmer needs the accents, but people also type without them. */
const stemsOf = (word: string, grammar: Grammar): string[] =>
  [...new Set([word, ...spellingsOf(word)])].flatMap(grammar.stemsOf).map(plain).filter(Boolean)

/** Rule 2.4.1 is also found by 2.4 and by 2, and a date by its year. */
function sectionsOf(number: string): string[] {
  const sections = number.split('.')
  const years = sections.filter((one) => one.length === 4)
  return [...sections.map((_, n) => sections.slice(0, n + 1).join('.')), ...years]
}

/** A date's month is written with or without a zero. `plainNumber` has dropped that of its day. */
function numberForms(number: string): string[] {
  const date = /^(\d\d?)\.0?(\d\.(?:\d\d){1,2})$/.exec(number)
  return date ? [`${date[1]}.${date[2]}`, `${date[1]}.0${date[2]}`] : [number]
}

const endsOf = (word: string): string[] =>
  /^[a-zß-ÿ]{6,40}$/.test(word) ? Array.from(word, (_, n) => word.slice(n)).slice(3, -2) : []

/** A tsvector holds 1 MB. Only a made-up text has more lexemes, and it loses the ends of its compounds first. */
const maxLexemes = 20_000

export function lexemesOf(text: string, language: string): string[] {
  const grammar = grammarOf(language)
  const words = termsOf(text).flatMap(({ whole, parts }) => [whole, ...parts])
  const ends = grammar.joinsWords ? words.flatMap(endsOf) : []
  const lexemes = [...new Set([...words, ...ends])].flatMap((word) =>
    isNumber(word) ? sectionsOf(word) : [...spellingsOf(word), ...stemsOf(word, grammar)],
  )
  return [...new Set(lexemes)].filter(Boolean).slice(0, maxLexemes)
}

const quoted = (lexeme: string): string => `'${lexeme}'`

/** The text of a tsquery for each word of `search`, in any form or as the beginning of a word. Null if it has none. */
export function queryOf(search: string, language: string): string | null {
  const grammar = grammarOf(language)
  const matters = (word: string): boolean => !grammar.small.split(' ').includes(plain(word))
  const wordQuery = (word: string): string => {
    if (isNumber(word)) return `(${numberForms(word).map(quoted).join(' | ')})`
    const beginnings = spellingsOf(word).map((one) => `'${one}':*`)
    const forms = [...stemsOf(word, grammar), ...(grammar.otherForms?.(plain(word)) ?? [])]
    return `(${[...beginnings, ...forms.map(quoted)].join(' | ')})`
  }
  const termQuery = ({ whole, parts }: Term): string => {
    const apart = parts.filter(matters).map(wordQuery).join(' & ')
    return apart === '' ? wordQuery(whole) : `(${wordQuery(whole)} | ${apart})`
  }
  const terms = termsOf(search)
  const required = terms.filter(({ whole }) => matters(whole))
  return (required.length > 0 ? required : terms).map(termQuery).join(' & ') || null
}

/** Returns a test for whether a word of a text begins with one of `search`, or is the same number. */
export function wordMarker(search: string): (text: string) => boolean {
  const sought = lexemesOf(search, '').flatMap(numberForms)
  const isSought = (word: string): boolean =>
    sought.some((one) => (isNumber(one) ? word === one : word.startsWith(one)))
  return (text) => lexemesOf(text, '').some(isSought)
}
