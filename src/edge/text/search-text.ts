// Pages import this file, so it must import nothing server-only.

/** Letters that Unicode does not take apart, with what people type for them. */
const spellings: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  þ: 'th',
  ø: 'o',
  ł: 'l',
  đ: 'd',
  ð: 'd',
  ħ: 'h',
  ı: 'i',
  ŋ: 'n',
  ŧ: 't',
  ς: 'σ',
  '’': "'",
  ʼ: "'",
  '-': ' ',
  '‐': ' ',
  '–': ' ',
}

/** A name as it is searched for, so that "muller" finds Müller, and "soren strauss" Søren Strauß. */
export const plain = (name: string): string =>
  name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[^a-z ]/gu, (letter) => spellings[letter] ?? letter)

/** As people write who lack the keys: Juergen for Jürgen, Aasa for Åsa. */
export const spelled = (name: string): string =>
  plain(
    name
      .normalize('NFC')
      .replace(/[äöüø]/giu, '$&e')
      .replace(/å/giu, 'aa'),
  )

const apostrophes = /['’‘ʼ´]/g

/** The words of a name, in each of its two spellings. */
export const readingsOf = (name: string): string[][] =>
  [plain, spelled].map(
    (fold) =>
      fold(name.replace(apostrophes, ''))
        .replace(/\p{Cf}/gu, '')
        .match(/[^\s,.;()"/]+/g) ?? [],
  )

/** The one search for people. A name fits if it contains the search, or if each word of that begins one of its own. */
export function nameSearch(search: string): (name: string) => boolean {
  if (search.trim() === '') return () => true
  const sought = readingsOf(search).filter((words) => words.length > 0)
  return (name) => {
    // "d'Aubigné" is one word, and also two.
    const text = ` ${[...new Set([name, name.replace(apostrophes, ' ')])]
      .flatMap(readingsOf)
      .map((words) => words.join(' '))
      .join('\n ')}`
    return sought.some(
      (words) =>
        text.includes(words.join(' ')) ||
        text.includes(` ${words.join('')}`) ||
        words.every((word) => text.includes(` ${word}`)),
    )
  }
}

/** Names with the same words share one of these keys. */
export const nameKeys = (name: string): string[] => readingsOf(name).map((words) => words.sort().join(' '))

/** Whether two names have the same words, in any order and spelling. */
export function isSameName(one: string, other: string): boolean {
  return nameKeys(one).some((key) => nameKeys(other).includes(key))
}
