// Shares are decimals with up to six places. They travel as texts, and are computed as whole millionths.
import { decimal } from './decimal.ts'

/** A number with a point, and without needless zeros. */
export type Decimal = string

const places = 6
export const oneShare = 1_000_000n

export function millionths(text: Decimal): bigint {
  const [whole = '', fraction = ''] = text.split('.')
  return BigInt(whole + fraction.padEnd(places, '0'))
}

export const inShares = (amount: bigint): Decimal => decimal(amount, places).replace(/\.?0+$/, '')

/** Reads a typed weight, whose one comma or point is its decimal mark. Null unless it is below 10¹² and not negative. */
export function typedWeight(typed: string): Decimal | null {
  const text = typed.trim().replace(',', '.')
  return /^\d{1,12}(\.\d{1,6})?$/.test(text) ? inShares(millionths(text)) : null
}

/** What an amount has to reach, or to exceed. */
export type Bound = { reach: 'atLeast' | 'above'; limit: Decimal }

/** The bound that is this part of `of`. It is rounded so that it decides as the exact fraction does. */
export function boundOf(of: bigint, need: readonly [number, number], atLeast: boolean): Bound {
  const [part, whole] = [of * BigInt(need[0]), BigInt(need[1])]
  return atLeast
    ? { reach: 'atLeast', limit: inShares((part + whole - 1n) / whole) }
    : { reach: 'above', limit: inShares(part / whole) }
}

export const reaches = (amount: bigint, { reach, limit }: Bound): boolean =>
  reach === 'atLeast' ? amount >= millionths(limit) : amount > millionths(limit)
