import type { JSX } from 'preact'
import type { Poll, Result } from '../live/protocol.ts'
import { sharesOf, sumOf } from '../live/results.ts'
import { t as ofMeeting } from '../live/texts.ts'
import { Asked, Names } from './asked.tsx'
import { t } from './texts.ts'

/** A poll that no rule decides. */
export const PlainPoll = ({ poll }: { poll: Poll }): JSX.Element => (
  <section aria-labelledby="question">
    <p class="eyebrow">{t('poll')}</p>
    <Asked question={poll.question} />
    <Names names={poll.answers} />
  </section>
)

export function PlainResult({ result }: { result: Result }): JSX.Element {
  const { question, answers, tally, ending } = result
  const max = Math.max(...(tally ?? []).map((votes) => votes ?? 0))
  return (
    <section aria-labelledby="question">
      <p class="eyebrow">{ofMeeting('result')}</p>
      <Asked question={question} />
      {tally && (
        <ul class="shares">
          {sharesOf(answers, tally).map(({ answer, votes, part }) => (
            <li key={answer} class={votes > 0 && votes === max ? 'most' : ''}>
              <span class="answer" dir="auto">
                {answer}
              </span>{' '}
              <span class="votes">
                <b>{t.number(votes)}</b> {sumOf(tally) > 0 && <span>{t.percent(part)}</span>}
              </span>
              <span class="bar">
                <span style={{ transform: `scaleX(${part})` }} />
              </span>
            </li>
          ))}
        </ul>
      )}
      <p class="ending">{ofMeeting(`endings.${ending}`)}</p>
    </section>
  )
}
