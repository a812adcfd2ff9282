import type { JSX } from 'preact'
import type { Outcome } from '../live/assembly/protocol.ts'
import type { Result } from '../live/protocol.ts'
import { sumOf } from '../live/results.ts'
import { Gauge, type Tone } from './gauge.tsx'
import { partsOf } from './parts.ts'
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
  /** What its number is made of. */
  parts?: readonly string[]
}

/** Names or answers, each with its number and a bar. */
export const Tallies = ({ rows }: { rows: readonly Tally[] }): JSX.Element => (
  <ul class="tallies">
    {rows.map(({ name, said, value, of, mark, tone, isElected, parts = [] }, index) => (
      <li key={index}>
        <p class="spread">
          <span>
            <bdi>{name}</bdi> {isElected && <span class="badge">{t('result.isElected')}</span>}
          </span>{' '}
          <b>{said}</b>
        </p>
        {value !== null && <Gauge value={value} of={of} mark={mark} tone={tone} />}
        {parts.length > 0 && (
          <p class={parts.length > 2 ? 'spread hint many' : 'spread hint'}>
            {parts.map((part) => (
              <span key={part}>{part} </span>
            ))}
          </p>
        )}
      </li>
    ))}
  </ul>
)

type AnswerProps = {
  terms: Asked & Pick<Result, 'manner' | 'census'>
  tally: readonly (number | null)[]
  outcome?: Outcome | null | undefined
}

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
      ? t(terms.census?.shares?.perPaper ? 'shares.papers' : 'shares.row', {
          n: value,
          shares: t.number(shares.tally[index] ?? 0),
        })
      : t.number(value)
    return {
      name,
      said,
      value: bars[index] ?? 0,
      of: sumOf(bars),
      tone: toneOf(index),
      parts: partsOf({ ...terms, outcome: outcome ?? null }, index),
    }
  })
  return <Tallies rows={rows} />
}

/** The first preferences of a ranked election that had votes both online and on paper. */
export function FirstPreferences({ result }: { result: Result }): JSX.Element | null {
  const rows = result.answers.map((name, n): Tally => {
    const said = t.number(result.outcome?.tally[n] ?? 0)
    return { name, said, value: null, of: 0, tone: 'plain', parts: partsOf(result, n) }
  })
  const split = rows.filter(({ parts }) => parts?.length)
  return split.length === 0 ? null : (
    <details>
      <summary>{t('parts.firsts')}</summary>
      <Tallies rows={split} />
    </details>
  )
}
