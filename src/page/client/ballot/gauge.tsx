import type { JSX } from 'preact'

export type Tone = 'yes' | 'no' | 'plain'

type GaugeProps = { value: number; of: number; mark?: number | undefined; tone?: Tone | undefined }

/** A bar, with a mark at what is needed. Its numbers stand beside it as text. */
export function Gauge({ value, of, mark, tone = 'yes' }: GaugeProps): JSX.Element {
  const part = (n: number): string => `${of === 0 ? 0 : Math.min(100, (n / of) * 100)}%`
  return (
    <span class={`gauge ${tone}`} aria-hidden="true">
      <span style={{ width: part(value) }} />
      {mark !== undefined && <i style={{ left: part(mark) }} />}
    </span>
  )
}
