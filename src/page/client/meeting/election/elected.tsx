import type { JSX } from 'preact'
import type { Election, Outcome } from '../assembly/protocol.ts'
import { words as shared } from '../assembly/words.ts'
import { cutPart } from '../results.ts'
import { words } from './words.ts'

type ElectedProps = { answers: readonly string[]; election: Election; outcome: Outcome }

/** Shows each candidate's votes, elected candidates first, with a bar for their share of the votes that count. */
export function Elected({ answers, election: { method }, outcome }: ElectedProps): JSX.Element | null {
  const { election, base } = outcome
  if (!election) return null
  const { elected, counts } = election
  const votesOf = (index: number): number => counts[index]?.yes ?? 0
  const others = answers.flatMap((_, index) => (elected.includes(index) ? [] : [index]))
  return (
    <ul class="bars">
      {[...elected, ...others.sort((a, b) => votesOf(b) - votesOf(a))].map((index) => {
        const count = counts[index]
        if (!count)
          return (
            <li key={index}>
              <span class="answer-text" dir="auto">
                {answers[index]}
              </span>{' '}
              <span class="answer-votes">{words.withheld}</span>
            </li>
          )
        const { yes, no, of, needed } = count
        const part = cutPart(yes, of)
        return (
          <li key={index}>
            <span class="answer-text" dir="auto">
              {answers[index]}
            </span>{' '}
            {elected.includes(index) && <span class="tag">{words.isElected}</span>}{' '}
            <span class="answer-votes">
              {words.voted(yes, method === 'each' ? no : null)} · {shared.percent(part)}
              {base !== null && ` · ${words.needed(needed)}`}
            </span>
            <span class="bar" aria-hidden="true">
              <span style={{ width: `${part * 100}%` }} />
            </span>
          </li>
        )
      })}
    </ul>
  )
}
