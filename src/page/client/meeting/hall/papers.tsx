import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { PaperCountData } from '../../../../meeting/parts/hall/data.ts'
import { markedIn } from '../../../../meeting/voting/marks.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import type { Choice } from '../../live/assembly/protocol.ts'
import type { Poll } from '../../live/protocol.ts'
import { choiceText, noMarks, Paper } from '../../ballot/paper.tsx'
import { answersOf, toCorrect } from '../../ballot/terms.ts'
import type { EntryProps } from './entry.ts'
import { t } from './texts.ts'

export const voterText = ({ name, by }: PaperCountData['voters'][number]): string =>
  by === undefined ? name : t('names.by', { name, by })

/** A teller's words for a vote by name. Whoever raises their hand for nobody abstains. */
export const voteText = (poll: Poll, choice: Choice): string =>
  Array.isArray(choice) && markedIn(choice) === 0 ? t('names.abstains') : choiceText(poll, choice)

/** The paper of an election, to copy one that was handed in. */
function Copy({ poll, onTake }: { poll: Poll; onTake: (marks: number[]) => void }): JSX.Element {
  const [choice, choose] = useState<Choice | null>(null)
  const fault = toCorrect(poll, choice)
  const take = (): void => {
    onTake(Array.isArray(choice) ? choice : noMarks(poll))
    choose(null)
  }
  return (
    <fieldset class="hall-paper">
      <legend class="hidden">{poll.question}</legend>
      <Paper name="copy" terms={poll} choice={choice} onChoose={choose} />
      <button type="button" disabled={fault !== null} onClick={({ detail }) => detail < 2 && take()}>
        {fault ?? t(choice === null ? 'papers.addBlank' : 'papers.add')}
      </button>
    </fieldset>
  )
}

type HandsProps = { poll: Poll; marks: number[] | null; onMark: (marks: number[] | null) => void }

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
    <div class="hall-rows hall-names">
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

/** Ranked papers, one by one. */
export function RankingsEntry({ poll, entry: { rankings = [] }, onChange }: EntryProps): JSX.Element {
  const rows = rankings.map((ranks, n) => (
    <li key={n} class="spread">
      <bdi>{t('papers.one', { n: n + 1, marks: choiceText(poll, ranks) })}</bdi>
      <button
        type="button"
        class="slim"
        onClick={({ detail }) => detail < 2 && onChange({ rankings: rankings.toSpliced(n, 1) })}
      >
        {t('papers.remove')}
      </button>
    </li>
  ))
  return (
    <>
      <Copy poll={poll} onTake={(ranks) => onChange({ rankings: [...rankings, ranks] })} />
      <ul class="hall-rows">{rows.toReversed()}</ul>
    </>
  )
}
