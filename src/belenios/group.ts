import { numberHash } from './hashes.ts'

/** An element of a group of prime order, written multiplicatively. */
export type Element = Readonly<{
  times(other: Element): Element
  over(other: Element): Element
  /** The exponent may be negative. The time depends on it, so it must be public. */
  power(exponent: bigint): Element
  /** For an exponent that is secret. */
  secretPower(exponent: bigint): Element
  /** Only what `Group.restore` gives can be outside. */
  isInGroup(): boolean
  equals(other: Element): boolean
  /** As it stands in JSON and in hashes. */
  toString(): string
}>

export type Group = Readonly<{
  name: string
  order: bigint
  one: Element
  generator: Element
  /** Null unless the text is the one way to write an element of the group. `isBase`: it will be raised to many powers. */
  read(text: string, isBase?: boolean): Element | null
  /** Like `read`, without its costly check that the element lies in the group. */
  restore(text: string): Element | null
  /** What ranked questions need, which not every group has. */
  ranked: Readonly<{
    /** How many numbers an element can hold. */
    capacity: number
    /** The element that holds these numbers, each of one byte. */
    embed(numbers: readonly number[]): Element
    /** Before the first shuffle, rankings are sorted by this text of their `alpha`, and then of their `beta`. */
    sortKey(element: Element): string
    /** The numbers of a ranking that is embedded in an element. */
    numbersIn(element: Element, count: number): number[]
    /** A generator of which nobody knows the logarithm. */
    generatorAt(index: number): Element
  }> | null
}>

export type Ciphertext = Readonly<{ alpha: Element; beta: Element }>

export const product = ({ one }: Group, factors: readonly Element[]): Element =>
  factors.reduce((all, factor) => all.times(factor), one)

/** The ciphertext of the sum of the plaintexts. */
export const sumOf = (group: Group, ciphertexts: readonly Ciphertext[]): Ciphertext => ({
  alpha: product(
    group,
    ciphertexts.map(({ alpha }) => alpha),
  ),
  beta: product(
    group,
    ciphertexts.map(({ beta }) => beta),
  ),
})

/** Elements as hashes take them. */
export const listed = (elements: readonly Element[]): string =>
  elements.map((one) => one.toString()).join(',')

export const pairText = ({ alpha, beta }: Ciphertext): string => listed([alpha, beta])

export const challengeOf = ({ order }: Group, text: string): bigint => numberHash(text) % order

/** The last `count` bytes of a number, without the `padding` bits at its end. */
export const bytesIn = (number: bigint, padding: number, count: number): number[] =>
  Array.from({ length: count }, (_, at) => Number((number >> BigInt(padding + 8 * (count - 1 - at))) & 255n))

/** The reverse of `bytesIn`: tries one padding after another, until `elementOf` has an element for the number. */
export function embedded(
  bytes: readonly number[],
  padding: number,
  elementOf: (number: bigint) => Element | null,
): Element {
  const first = bytes.reduce((all, byte) => (all << 8n) | BigInt(byte), 0n) << BigInt(padding)
  for (let rest = 0; rest < 2 ** padding; rest++) {
    const element = elementOf(first + BigInt(rest))
    if (element?.isInGroup()) return element
  }
  throw new Error('no element of the group holds these numbers')
}
