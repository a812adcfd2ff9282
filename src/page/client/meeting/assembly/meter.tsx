import type { JSX } from 'preact'

/** A bar with a mark at the threshold. The numbers appear next to it as text. */
export function Meter({ value, of, mark }: { value: number; of: number; mark: number }): JSX.Element {
  const part = (n: number): string => `${of === 0 ? 0 : Math.min(100, (n / of) * 100)}%`
  return (
    <span class="meter" aria-hidden="true">
      <span style={{ width: part(value) }} />
      <i style={{ left: part(mark) }} />
    </span>
  )
}
