import type { JSX } from 'preact'
import type { Outcome } from '../assembly/protocol.ts'
import { sumOf } from '../results.ts'
import { Gauge, type Tone } from './gauge.tsx'
import { answersOf, type Asked } from './terms.ts'
import { t } from './texts.ts'

export type Tally = {
  name: string
  /** The number as it is shown. */
  said: string
  /** Null for a row without a bar. */
  value: number | null
  of: number
  mark?: number | undefined
  tone: Tone
  isElected?: boolean
}

/** Names or answers, each with its number and a bar. */
export const Tallies = ({ rows }: { rows: readonly Tally[] }): JSX.Element => (
  <ul class="tallies">
    {rows.map(({ name, said, value, of, mark, tone, isElected }, index) => (
      <li key={index}>
        <p class="spread">
          <span>
            <bdi>{name}</bdi> {isElected && <span class="badge">{t('result.isElected')}</span>}
          </span>{' '}
          <b>{said}</b>
        </p>
        {value !== null && <Gauge value={value} of={of} mark={mark} tone={tone} />}
      </li>
    ))}
  </ul>
)

type AnswerProps = { terms: Asked; tally: readonly (number | null)[]; outcome?: Outcome | null | undefined }

/** The votes for each answer of a motion or a choice. */
export function AnswerTallies({ terms, tally, outcome }: AnswerProps): JSX.Element {
  const { winner = null, shares } = outcome ?? {}
  const bars = shares ? shares.tally.map(Number) : tally
  const toneOf = (index: number): Tone => {
    const role = terms.roles?.[index]
    if (role) return role === 'abstain' ? 'plain' : role
    return winner === null || winner === index ? 'yes' : 'plain'
  }
  const rows = answersOf(terms).map((name, index) => {
    const value = tally[index] ?? 0
    const said = shares
      ? t('shares.row', { n: value, shares: t.number(shares.tally[index] ?? 0) })
      : t.number(value)
    return { name, said, value: bars[index] ?? 0, of: sumOf(bars), tone: toneOf(index) }
  })
  return <Tallies rows={rows} />
}
