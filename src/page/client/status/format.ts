const numbers = new Intl.NumberFormat('en', { maximumSignificantDigits: 3 })
const wholes = new Intl.NumberFormat('en', { maximumFractionDigits: 0 })

/** Formats a number with three significant digits, or as an integer if it is large. */
export const number = (value: number): string => (Math.abs(value) >= 100 ? wholes : numbers).format(value)

/** A latency's unit, and that unit's size in milliseconds. */
function unitOf(milliseconds: number): [unit: string, size: number] {
  if (milliseconds >= 1000) return ['s', 1000]
  return milliseconds >= 0.1 ? ['ms', 1] : ['µs', 0.001]
}

/** Formats latencies in milliseconds. Several share the unit of the largest. */
export function latency(...milliseconds: number[]): string {
  const [unit, size] = unitOf(Math.max(...milliseconds))
  return `${milliseconds.map((one) => number(one / size)).join(' / ')} ${unit}`
}

/** Formats a number of bytes. */
export function bytes(count: number): string {
  for (const [unit, size] of [
    ['GB', 2 ** 30],
    ['MB', 2 ** 20],
    ['KB', 2 ** 10],
  ] as const)
    if (count >= size) return `${number(count / size)} ${unit}`
  return `${count} B`
}

/** Formats a duration with its two largest units. */
export function duration(milliseconds: number): string {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000))
  const parts = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor(seconds / 3600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'min'],
    [seconds % 60, 's'],
  ] as const
  const first = parts.findIndex(([count]) => count > 0)
  if (first < 0) return '0 s'
  const shown = parts.slice(first, first + 2).filter(([count], index) => index === 0 || count > 0)
  return shown.map(([count, unit]) => `${count} ${unit}`).join(' ')
}

/** Like `duration`, but with only the largest unit. */
export const ago = (milliseconds: number): string => duration(milliseconds).split(' ').slice(0, 2).join(' ')
