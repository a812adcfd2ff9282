import type { JSX } from 'preact'
import type { Result } from '../live/protocol.ts'
import { Tallies, type Tally } from './result-tallies.tsx'
import { t } from './texts.ts'

/** The points of a Borda count, the most first. Any other result has none. */
export function Points({ result }: { result: Result }): JSX.Element | null {
  const { ranked, elected = [] } = result.outcome?.election ?? {}
  const { points, order = [] } = ranked ?? {}
  if (!points) return null
  const rows = order.map((n): Tally => ({
    name: result.answers[n] ?? '',
    said: t('ranked.points', { n: Number(points[n]), points: t.number(points[n] ?? 0) }),
    value: Number(points[n]),
    of: Math.max(...points.map(Number)),
    tone: elected.includes(n) ? 'yes' : 'plain',
    isElected: elected.includes(n),
  }))
  return <Tallies rows={rows} />
}
