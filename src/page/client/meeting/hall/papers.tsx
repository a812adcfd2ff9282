import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { PaperCountData } from '../../../../meeting/parts/hall/data.ts'
import { markedIn } from '../../../../meeting/voting/marks.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import type { Choice } from '../../live/assembly/protocol.ts'
import { choiceText, noMarks } from '../../ballot/paper.tsx'
import { answersOf, type Asked } from '../../ballot/terms.ts'
import type { EntryProps } from '../../forms/count/entry.ts'
import { Copy } from '../../forms/count/rankings.tsx'
import { t } from './texts.ts'

export const voterText = ({ name, by }: PaperCountData['voters'][number]): string =>
  by === undefined ? name : t('names.by', { name, by })

/** A teller's words for a vote by name. Whoever raises their hand for nobody abstains. */
export const voteText = (poll: Asked, choice: Choice): string =>
  Array.isArray(choice) && markedIn(choice) === 0 ? t('names.abstains') : choiceText(poll, choice)

type HandsProps = { poll: Asked; marks: number[] | null; onMark: (marks: number[] | null) => void }

/** The names for which one voter raises their hand, a press for each. */
function Hands({ poll, marks, onMark }: HandsProps): JSX.Element {
  const none = noMarks(poll)
  const abstains = marks !== null && markedIn(marks) === 0
  const toggle = (n: number): void => {
    const next = (poll.election?.method === 'single' ? none : (marks ?? none)).with(n, marks?.[n] ? 0 : 1)
    onMark(markedIn(next) === 0 ? null : next)
  }
  return (
    <div class="hall-choices">
      {poll.answers.map((name, n) => (
        <button key={n} type="button" aria-pressed={marks?.[n] === 1} onClick={() => toggle(n)}>
          <bdi>{name}</bdi>
        </button>
      ))}
      <button type="button" aria-pressed={abstains} onClick={() => onMark(abstains ? null : none)}>
        {t('names.abstains')}
      </button>
    </div>
  )
}

/** A vote for each of those who vote on paper. */
export function NamesEntry({
  poll,
  entry,
  onChange,
  voters,
}: EntryProps & Pick<PaperCountData, 'voters'>): JSX.Element {
  const [copying, copy] = useState<number | null>(null)
  const { votes = [] } = entry
  const set = (member: number, answer: Choice | null): void => {
    const others = votes.filter((vote) => vote.member !== member)
    onChange({ votes: answer === null ? others : [...others, { member, answer }] })
    copy(null)
  }
  return (
    <div class="rows hall-rows hall-names">
      {voters.map((voter) => {
        const { member } = voter
        const answer = votes.find((vote) => vote.member === member)?.answer
        return (
          <div key={member} role="group" aria-label={voterText(voter)}>
            <bdi>{voterText(voter)}</bdi>
            {!poll.election ? (
              <div class="hall-choices">
                {answersOf(poll).map((text, n) => (
                  <button
                    key={n}
                    type="button"
                    aria-pressed={answer === n}
                    onClick={() => set(member, answer === n ? null : n)}
                  >
                    <bdi>{text}</bdi>
                  </button>
                ))}
              </div>
            ) : poll.election.method !== 'each' && !isRanked(poll.election.method) ? (
              <Hands
                poll={poll}
                marks={Array.isArray(answer) ? answer : null}
                onMark={(marks) => set(member, marks)}
              />
            ) : copying === member ? (
              <Copy poll={poll} onTake={(marks) => set(member, marks)} />
            ) : (
              <p class="spread">
                <b dir="auto">{answer !== undefined && voteText(poll, answer)}</b>
                <button
                  type="button"
                  class="slim"
                  onClick={() => (answer === undefined ? copy(member) : set(member, null))}
                >
                  {t(answer === undefined ? 'papers.copy' : 'papers.remove')}
                </button>
              </p>
            )}
          </div>
        )
      })}
    </div>
  )
}
