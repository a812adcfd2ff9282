// A paragraph keeps its number for the whole meeting. Numbers are labels, and never place words.
// Pages import this file, so it must import nothing server-only.

import { compare, type Run } from './comparison.ts'
import { asRanges, keysOf, type NumberedText, numbersOf } from './paragraphs.ts'

const letters = 'abcdefghijklmnopqrstuvwxyz'

/** a to z, then aa. */
const lettersFor = (n: number): string =>
  (n < letters.length ? '' : lettersFor(Math.floor(n / letters.length) - 1)) +
  letters.charAt(n % letters.length)

/**
 * The numbers of another wording of a text. An added paragraph has that of the one before it, and a letter. `others` are
 * further wordings that the meeting has seen: a paragraph that comes back gets its number again, and no other gets it.
 */
export function renumbered(
  known: NumberedText,
  text: string,
  others: readonly NumberedText[] = [],
  steps: readonly Run[] = compare(known.text, text).steps,
): string {
  const had = numbersOf(known)
  const after = keysOf(text)
  const numbers: (string | undefined)[] = []
  let at = 0
  for (const { from, to, start, end } of steps) {
    numbers.push(...had.slice(at, from), ...after.slice(start, end).map(() => undefined))
    at = to
  }
  numbers.push(...had.slice(at))

  const used = new Set(numbers)
  function give(place: number, number: string | undefined): void {
    if (numbers[place] !== undefined || number === undefined || used.has(number)) return
    numbers[place] = number
    used.add(number)
  }
  const earlier = [known, ...others].flatMap((one) => {
    const own = numbersOf(one)
    return keysOf(one.text).map((key, n) => ({ key, number: own[n], follows: own[n - 1] }))
  })
  const unused = earlier.filter(({ number }) => !used.has(number))
  for (const [place, words] of after.entries()) {
    const same = numbers[place] ? [] : unused.filter(({ key, number }) => key === words && !used.has(number))
    give(place, (same.find(({ follows }) => follows === numbers[place - 1]) ?? same[0])?.number)
  }
  for (const { from, to, start, end } of steps)
    had.slice(from, Math.min(to, from + end - start)).forEach((number, n) => give(start + n, number))

  const taken = new Set(earlier.map(({ number }) => number))
  const nextLetter = new Map<number, number>()
  for (const place of after.keys())
    while (numbers[place] === undefined) {
      const base = parseInt(numbers[place - 1] ?? '0')
      const letter = nextLetter.get(base) ?? 0
      nextLetter.set(base, letter + 1)
      const number = `${base}${lettersFor(letter)}`
      if (!taken.has(number)) give(place, number)
    }
  return asRanges(numbers.map(String))
}
