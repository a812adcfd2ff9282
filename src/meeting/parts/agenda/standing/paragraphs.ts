// A text as its paragraphs. Pages import this file, so it must import nothing server-only.

const leastNumbered = { paragraphs: 3, characters: 400 }

export const isParagraph = (line: string): boolean => line.trim() !== ''

export const paragraphsOf = (text: string): string[] => text.split('\n').filter(isParagraph)

/** Whether a text is long enough for numbers. They stand in the margin, and are no part of it. */
export const isNumbered = (text: string): boolean =>
  text.length >= leastNumbered.characters && paragraphsOf(text).length >= leastNumbered.paragraphs

/** Without what no reader can see: pasting brings other kinds of space, and accents apart from their letters. */
export const asRead = (words: string): string =>
  words.normalize('NFC').replace(/[^\S\t\n]{2,}|[^\S\t\n ]/g, ' ')

/** Paragraphs with the same key are the same. */
export const keysOf = (text: string): string[] => paragraphsOf(asRead(text)).map((words) => words.trim())

/** A text with the `numbers` of its paragraphs, such as "1-4 6-8 8a 9". Without them, each has that of its position. */
export type NumberedText = Readonly<{ text: string; numbers?: string | undefined }>

export function numbersOf({ text, numbers }: NumberedText): string[] {
  if (!numbers) return paragraphsOf(text).map((_, n) => `${n + 1}`)
  return numbers.split(' ').flatMap((range) => {
    const [first, last] = range.split('-').map(Number)
    return first && last ? Array.from({ length: last - first + 1 }, (_, n) => `${first + n}`) : range
  })
}

export function asRanges(numbers: readonly string[]): string {
  const follows = (n: number): boolean => Number(numbers[n]) === Number(numbers[n - 1]) + 1
  return numbers
    .map((number, n) => (follows(n) ? (follows(n + 1) ? '' : `-${number}`) : ` ${number}`))
    .join('')
    .trim()
}

export const hasNumbers = ({ text, numbers }: NumberedText): boolean => Boolean(numbers) || isNumbered(text)
