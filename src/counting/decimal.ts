/** Writes a number that is kept as a whole multiple of 10^-places: `decimal(12345n, 2)` is "123.45". */
export function decimal(scaled: bigint, places: number): string {
  if (places === 0) return String(scaled)
  const digits = String(scaled).padStart(places + 1, '0')
  return `${digits.slice(0, -places)}.${digits.slice(-places)}`
}

export const sum = (numbers: readonly bigint[]): bigint => numbers.reduce((all, one) => all + one, 0n)
