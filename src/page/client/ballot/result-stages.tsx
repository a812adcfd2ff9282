import type { JSX } from 'preact'
import type { RankedCount, Stage } from '../../../meeting/assembly/data.ts'
import { t } from './texts.ts'
import { Tallies } from './result-tallies.tsx'
import { detailTexts } from './detail-texts.ts'
import './ranked.css'

export type CountProps = { answers: readonly string[]; count: RankedCount; people: number }

/** Every digit of the count is shown, so the number is not passed through a float. */
export const votesText = (votes: string): string =>
  votes.replace(/\.0+$|(\.\d*?)0+$/, '$1').replace('.', t.number(0.5).charAt(1))

const titleOf = ({ step, candidate }: Stage, answers: readonly string[]): string =>
  detailTexts(`ranked.${step}`, { name: answers[candidate ?? -1] ?? '' })

/** The stages of a single transferable vote: a chart for each, all to one scale, with the quota marked. */
export function Stages({ answers, count: { stages }, people }: CountProps): JSX.Element {
  const of = Math.max(...stages.flatMap(({ votes, quota }) => [...votes, quota].map(Number))) * 1.05
  return (
    <ol class="stage-list">
      {stages.map((stage, index) => {
        const soFar = stages.slice(0, index + 1)
        const isOut = (name: number): boolean =>
          soFar.some((one) => one.step === 'exclusion' && one.candidate === name)
        const rows = stage.votes.flatMap((votes, name) => {
          const isElected = name < people && soFar.some(({ elected }) => elected.includes(name))
          const bar = {
            value: Number(votes),
            of,
            mark: Number(stage.quota),
            tone: isElected ? 'yes' : 'plain',
          } as const
          return isOut(name) ? [] : [{ name: answers[name] ?? '', said: votesText(votes), isElected, ...bar }]
        })
        return (
          <li key={index}>
            <b dir="auto">
              {index + 1}. {titleOf(stage, answers)}
            </b>
            <Tallies rows={rows} />
            <p class="hint">
              {detailTexts('ranked.sums', {
                quota: votesText(stage.quota),
                exhausted: votesText(stage.exhausted),
              })}
            </p>
          </li>
        )
      })}
    </ol>
  )
}
