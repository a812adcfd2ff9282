import type { ComponentChildren, JSX } from 'preact'
import type { Totals } from '../../../../meeting/voting/data.ts'
import { maxMarks } from '../../../../meeting/voting/marks.ts'
import { sumOf } from '../../live/results.ts'
import { answersOf, type Asked } from '../../ballot/terms.ts'
import type { EntryProps } from './entry.ts'
import { t } from './texts.ts'

export function noTotals({ answers, election }: Asked): Totals {
  const zeros = answers.map(() => 0)
  return { papers: 0, tally: zeros, ...(election?.method === 'each' && { against: zeros }), blank: 0 }
}

/** Where a paper can have several marks, the number of papers does not follow from the totals. */
const hasManyMarks = ({ election, answers }: Asked): boolean =>
  election !== undefined && maxMarks(election, answers.length) > 1

type Row = readonly [label: string, value: number, changed: (value: number) => Partial<Totals>]

export function rowsOf(poll: Asked, { papers, tally, against, blank }: Totals): Row[] {
  const names = answersOf(poll).flatMap((name, n): Row[] => [
    [against ? t('totals.for', { name }) : name, tally[n] ?? 0, (value) => ({ tally: tally.with(n, value) })],
    ...(against
      ? [
          [
            t('totals.against', { name }),
            against[n] ?? 0,
            (value) => ({ against: against.with(n, value) }),
          ] satisfies Row,
        ]
      : []),
  ])
  const isHands = poll.manner === 'hands'
  // A sole candidate's paper has a box for abstaining.
  const unmarked = against?.length === 1 ? 'totals.abstained' : 'totals.blank'
  const rest: Row[] = [
    [t(isHands ? 'totals.nobody' : unmarked), blank, (value) => ({ blank: value })],
    [t(isHands ? 'totals.voters' : 'totals.papers'), papers, (value) => ({ papers: value })],
  ]
  return [...names, ...rest.slice(0, hasManyMarks(poll) ? 2 : isHands && poll.roles ? 0 : 1)]
}

/** A number for each answer. `children` are further boxes. */
export function TotalsEntry({
  poll,
  entry,
  onChange,
  children,
}: EntryProps & { children?: ComponentChildren }): JSX.Element {
  const totals = entry.totals ?? noTotals(poll)
  const change = (changes: Partial<Totals>): void => {
    const next = { ...totals, ...changes }
    const papers = sumOf(next.tally) + sumOf(next.against ?? []) + next.blank
    onChange({ totals: hasManyMarks(poll) ? next : { ...next, papers } })
  }
  return (
    <div class={totals.against ? 'hall-totals in-pairs' : 'hall-totals'}>
      {rowsOf(poll, totals).map(([label, value, changed], n) => (
        <Amount key={n} label={label} value={value} onChange={(next) => change(changed(next))} />
      ))}
      {children}
    </div>
  )
}

type AmountProps = { label: string; value: number; onChange: (value: number) => void }

export const Amount = ({ label, value, onChange }: AmountProps): JSX.Element => (
  <label>
    <bdi>{label}</bdi>
    <input
      inputMode="numeric"
      autocomplete="off"
      placeholder="0"
      defaultValue={value === 0 ? '' : String(value)}
      aria-invalid={!Number.isInteger(value) || value < 0}
      // What is no number must not pass for none: the server refuses it in words.
      onInput={({ currentTarget: { value } }) => onChange(/^\s*\d*\s*$/.test(value) ? Number(value) : -1)}
    />
  </label>
)
