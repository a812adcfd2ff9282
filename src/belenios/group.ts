import { numberHash } from './hashes.ts'

/** An element of a group of prime order, written multiplicatively. Its time depends on the exponent, which must be public. */
export type Element = Readonly<{
  times(other: Element): Element
  over(other: Element): Element
  /** The exponent may be negative. */
  power(exponent: bigint): Element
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
  /** What ranked questions need, which not every group has. */
  ranked: Readonly<{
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
