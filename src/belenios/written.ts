import type { Element } from './group.ts'

/** JSON as the format writes it: compact, with big numbers and elements as text. */
export const written = (value: unknown): string =>
  JSON.stringify(value, (_, one: unknown) =>
    typeof one === 'bigint' || (one instanceof Object && 'power' in one) ? (one as Element).toString() : one,
  )

/** A weight or a sum of weights, which is written as a number while that is small. */
export const writtenWeight = (weight: bigint): number | string =>
  weight < 2n ** 30n ? Number(weight) : String(weight)

export const writtenResult = (result: readonly unknown[]): string =>
  JSON.stringify({ result }, (_, one: unknown) => (typeof one === 'bigint' ? writtenWeight(one) : one))
