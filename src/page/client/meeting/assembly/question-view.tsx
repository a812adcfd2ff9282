import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { t as ofTalk } from '../../kit/talk/texts.ts'
import { useTools } from '../hooks.ts'
import { Answers, BallotCard } from '../poll-view.tsx'
import type { Poll } from '../protocol.ts'
import { ElectionVotes, isRight, ReviewPapers } from '../election/votes.tsx'
import { ruleOf } from '../election/rule.ts'
import { words as ofElections } from '../election/words.ts'
import { refusalText } from '../refusals.ts'
import { answerOf, isChair, pendingVote } from '../state.ts'
import type { State } from '../state.ts'
import { t } from '../texts.ts'
import type { Choice, Vote } from './protocol.ts'
import { SecretView } from './secret-view.tsx'
import { words } from './words.ts'

type QuestionProps = {
  state: State
  poll: Poll
  /** Whether the running tally is shown before the user has voted. */
  showsSums: boolean
  /** Whether several attempts to send a vote have failed. */
  isStuck: boolean
}

/** The user's own vote or one held as proxy. `current` is the submitted choice, `choice` the selected one. */
export type Row = Vote & { current: Choice | null; isPending: boolean; choice: Choice | null }

/** Not if somebody else has used the vote, nor if the urn has opened before its paper was drawn. */
const isCastable = ({ state }: Vote, { mode, phase }: Poll): boolean =>
  state !== 'taken' && !(mode === 'secret' && phase !== 'papers' && state === 'open')

/** Shows an assembly's current question: its rule, and a row of answers for each of the user's votes. */
export function QuestionView({ state, poll, showsSums, isStuck }: QuestionProps): JSX.Element {
  const { election } = poll
  const { rows, choose, changed, cast } = useVotes(state, poll)
  const [isReviewing, review] = useState(false)
  const you = state.you?.id ?? null
  const own = rows.filter((row) => isCastable(row, poll))
  const isOpen = own.some(({ current }) => current === null)
  const isPending = rows.some((row) => row.isPending)
  const isSecret = poll.mode === 'secret'
  const standing =
    rows.length === 0
      ? words.notAsked
      : isSecret
        ? words.secret.phases[poll.phase ?? 'urn']
        : isOpen
          ? words.asked
          : own.length > 0
            ? words.done
            : words.notAsked
  // While papers are given out the chair is needed at the desk, and has nothing to mark.
  const isAtDesk = poll.phase === 'papers' && isChair(state)
  const takesScreen = own.length > 0 && poll.phase !== 'closed' && !isAtDesk
  // Refusals are listed in the talk, which the ballot hides.
  const refused =
    isOpen &&
    !isPending &&
    state.refusals.findLast(({ command }) => command && 'poll' in command && command.poll === poll.id)
  const status = isPending
    ? state.phase.type !== 'in'
      ? t('voteWaits')
      : isStuck
        ? t('voteStuck')
        : t('voteSending')
    : own.length > 0 && !isOpen
      ? election
        ? ofElections.stored
        : words.stored(own.map(({ current }) => poll.answers[answerOf(current) ?? -1] ?? ''))
      : takesScreen && state.phase.type !== 'in'
        ? ofTalk('lost')
        : ''
  return (
    <BallotCard
      question={poll.question}
      eyebrow={`${words.numbered(poll.number ?? 0)} – ${standing}`}
      endsAt={poll.phase === 'papers' || poll.phase === 'closed' ? null : state.pollEndsAt}
      isOpen={isOpen}
      isDone={own.length > 0 && !isOpen && !isPending}
      takesScreen={takesScreen}
      stage={`${poll.phase} ${own.length}`}
      status={refused ? refusalText(refused) : status}
      onVote={election ? () => review(changed.length > 0) : cast}
      button={own.length > 0 && !isSecret ? <CastButton poll={poll} rows={own} changed={changed} /> : null}
    >
      <Rule poll={poll} />
      {isSecret ? (
        <SecretView state={state} poll={poll} />
      ) : election ? (
        <ElectionVotes
          poll={poll}
          election={election}
          rows={rows}
          you={you}
          onMark={(principal, marks) => choose([principal], marks)}
        />
      ) : (
        <Rows poll={poll} rows={rows} you={you} showsSums={showsSums || !isOpen} onChoose={choose} />
      )}
      {election && isReviewing && (
        <ReviewPapers
          poll={poll}
          election={election}
          rows={changed}
          you={you}
          onYes={cast}
          onClose={() => review(false)}
        />
      )}
    </BallotCard>
  )
}

function useVotes(
  state: State,
  poll: Poll,
): {
  rows: Row[]
  choose: (principals: readonly number[], choice: Choice | null) => void
  changed: Row[]
  cast: () => void
} {
  const { client } = useTools()
  const [chosen, setChosen] = useState<Readonly<Record<number, Choice | null>>>({})
  const own = state.you?.id
  const principalOf = (id: number): number | undefined => (id === own ? undefined : id)
  const votes = state.votes?.poll === poll.id ? state.votes.votes : []
  const rows = votes.map((vote): Row => {
    const pending = pendingVote(state, principalOf(vote.for))
    const current = pending ?? vote.answer
    return {
      ...vote,
      current,
      isPending: pending !== null,
      choice: vote.for in chosen ? (chosen[vote.for] ?? null) : current,
    }
  })
  const changed = rows.filter(
    ({ choice, current, state }) =>
      choice !== null &&
      String(choice) !== String(current) &&
      state !== 'taken' &&
      (!poll.election || isRight(poll.election, choice)),
  )
  return {
    rows,
    changed,
    choose: (principals, choice) =>
      setChosen({ ...chosen, ...Object.fromEntries(principals.map((id) => [id, choice])) }),
    cast() {
      for (const row of changed) {
        const principal = principalOf(row.for)
        client.give({
          type: 'vote',
          poll: poll.id,
          question: poll.question,
          vote: row.choice ?? 0,
          ...(principal === undefined ? {} : { for: principal }),
        })
      }
    },
  }
}

/** Shows the decision rule and who can see the votes. */
function Rule({ poll }: { poll: Poll }): JSX.Element {
  return (
    <p class="rule" id="poll-rule">
      {ruleOf(poll)} <span class="hint">{words.modes[poll.mode ?? 'named']}</span>
    </p>
  )
}

type RowsProps = {
  poll: Poll
  rows: readonly Row[]
  you: number | null
  showsSums: boolean
  onChoose: (principals: readonly number[], answer: number) => void
}

function Rows({ poll, rows, you, showsSums, onChoose }: RowsProps): JSX.Element {
  const [first] = rows
  const open = rows.filter(({ state }) => state !== 'taken').map((row) => row.for)
  return (
    <>
      {open.length > 1 && (
        <p class="row same" role="group" aria-label={words.sameForAll}>
          <span>{words.forAll}</span>
          {poll.answers.map((answer, index) => (
            <button key={index} type="button" onClick={() => onChoose(open, index)}>
              <bdi>{answer}</bdi>
            </button>
          ))}
        </p>
      )}
      {rows.map((row) => (
        <fieldset key={row.for} aria-describedby="poll-rule" class={rows.length > 1 ? 'one-of' : ''}>
          {row.for !== you ? (
            <legend dir="auto">{words.forOther(row.name)}</legend>
          ) : (
            <legend class={rows.length > 1 ? '' : 'hidden'}>
              {rows.length > 1 ? words.forYou : t('yourVote')}
            </legend>
          )}
          {row.state === 'taken' ? (
            <p class="hint">{words.takenBy}</p>
          ) : (
            <Answers
              name={`poll-${poll.id}-${row.for}`}
              poll={poll}
              current={answerOf(row.current)}
              choice={answerOf(row.choice)}
              showsSums={showsSums && poll.tally !== null && row === first}
              onChoose={(answer) => onChoose([row.for], answer)}
            />
          )}
        </fieldset>
      ))}
    </>
  )
}

type CastProps = { poll: Poll; rows: readonly Row[]; changed: readonly Row[] }

function CastButton({ poll, rows, changed }: CastProps): JSX.Element {
  const [only] = rows
  if (poll.election)
    return (
      <button class="main" aria-disabled={changed.length === 0}>
        {changed.length > 0
          ? ofElections.review
          : rows.every(({ current }) => current !== null)
            ? words.done
            : ofElections.markFirst}
      </button>
    )
  const answer = poll.answers[answerOf(only?.choice ?? null) ?? -1] ?? ''
  const isChange = changed.some(({ current }) => current !== null)
  const label =
    rows.length > 1
      ? changed.length === 0
        ? rows.some(({ choice }) => choice === null)
          ? t('chooseFirst')
          : words.done
        : (isChange ? words.changeVotes : words.castVotes)(changed.length)
      : only?.choice === null
        ? t('chooseFirst')
        : changed.length === 0
          ? t('voted', { answer })
          : isChange
            ? t('changeVote', { answer })
            : t('castVote', { answer })
  return (
    <button class="main" aria-disabled={changed.length === 0}>
      {label}
    </button>
  )
}
