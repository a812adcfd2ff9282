import type { JSX } from 'preact'
import type { Count } from '../../../../meeting/voting/data.ts'
import { choiceText } from '../../ballot/paper.tsx'
import type { Asked } from '../../ballot/terms.ts'
import { t } from './texts.ts'
import { rowsOf } from './totals.tsx'

type Row = readonly [label: string, value: string]

/** `named` are the rows of a count that has each voter's name. */
type Props = { poll: Asked; count: Count; named?: readonly Row[] }

/** What has been entered, for whoever confirms it. */
export function Entered({ poll, count, named = [] }: Props): JSX.Element {
  const { votes, totals, rankings = [], invalid } = count
  const rows = votes
    ? named
    : totals
      ? rowsOf(poll, totals).map(([label, value]) => [label, t.number(value)] as const)
      : rankings.map((ranks, n) => [t.number(n + 1), choiceText(poll, ranks)] as const)
  return (
    <ul class="hall-entered">
      {[...rows, ...(invalid ? [[t('totals.invalid'), t.number(invalid)]] : [])].map(([label, value], n) => (
        <li key={n} class="spread">
          <bdi>{label}</bdi> <b dir="auto">{value}</b>
        </li>
      ))}
    </ul>
  )
}
