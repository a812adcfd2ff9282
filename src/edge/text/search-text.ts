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
