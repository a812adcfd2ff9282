import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { AskDialog } from '../../kit/dialog.tsx'
import { steadyNow } from '../../kit/clock.ts'
import type { Ballots, Paper } from '../ballot/types.ts'
import { Answers } from '../poll-view.tsx'
import type { Poll } from '../protocol.ts'
import { secondsLeft } from '../results.ts'
import { answerOf } from '../state.ts'
import type { State } from '../state.ts'
import { ElectionPaper } from '../election/paper.tsx'
import { paperText } from '../election/sentences.ts'
import { isRight, marksOf } from '../election/votes.tsx'
import { words as ofElections } from '../election/words.ts'
import { t } from '../texts.ts'
import { Alarm } from './alarm.tsx'
import type { Choice, Vote } from './protocol.ts'
import { sealOf, storesNothing, useBallots } from './secret.ts'
import { TellerView } from './teller-view.tsx'
import { words } from './words.ts'

const { secret } = words

type SecretProps = { state: State; poll: Poll }

/** Shows a secret vote: the paper, choice and state for each of the user's votes. */
export function SecretView({ state, poll }: SecretProps): JSX.Element {
  const { ballots, isWrongKey } = useBallots(state, poll)
  const [mayDraw, allow] = useState(!storesNothing())
  const votes = state.votes?.poll === poll.id ? state.votes.votes : []
  const isDrawing = poll.phase === 'papers' && mayDraw
  const open = votes.filter((vote) => vote.state === 'open').map((vote) => vote.for)
  const wasOpen = useRef<readonly number[]>([])
  // A vote comes back to a holder when its member leaves again, and the paper must then be asked for once more.
  useEffect(() => {
    if (!ballots || !isDrawing || isWrongKey) return
    for (const member of open) if (!wasOpen.current.includes(member)) ballots.draw(member)
    wasOpen.current = open
  }, [ballots, isDrawing, state.votes])
  const isWithProxy = votes.some((vote) => vote.for === state.you?.id && vote.state === 'taken')
  useEffect(() => {
    if (isWithProxy) ballots?.leaveToProxy()
  }, [ballots, isWithProxy])
  if (isWrongKey) return <p role="alert">{secret.wrongKey}</p>
  return (
    <>
      <details class="limits">
        <summary>{secret.what}</summary>
        <ul class="explained">
          {secret.limits.map((limit) => (
            <li key={limit}>{limit}</li>
          ))}
          {poll.election && poll.election.method !== 'single' && <li>{ofElections.pattern}</li>}
        </ul>
      </details>
      {poll.tellers && <TellerView state={state} poll={poll} />}
      {poll.phase === 'papers' && votes.some((vote) => vote.state !== 'taken') && (
        <p class="hint">{secret.stay}</p>
      )}
      {!mayDraw && (
        <div class="row">
          <p>{secret.storesNothing}</p>
          <button type="button" onClick={() => allow(true)}>
            {secret.drawAnyway}
          </button>
        </div>
      )}
      {ballots && votes.length > 0 && <Papers state={state} poll={poll} votes={votes} ballots={ballots} />}
    </>
  )
}

type PapersProps = SecretProps & { votes: readonly Vote[]; ballots: Ballots }

function Papers({ state, poll, votes, ballots }: PapersProps): JSX.Element {
  const { election } = poll
  const [chosen, setChosen] = useState<Readonly<Record<number, Choice | null>>>({})
  const [isAsking, ask] = useState(false)
  const withBlank = { ...poll, answers: [...poll.answers, secret.blankPaper] }
  const canChoose = votes.filter((vote) => poll.phase === 'urn' && ballots.paper(vote.for).state === 'ready')
  const choiceOf = (vote: Vote): Choice | null => chosen[vote.for] ?? null
  const ready = canChoose.filter((vote) =>
    election ? isRight(election, choiceOf(vote)) : choiceOf(vote) !== null,
  )
  const textOf = (vote: Vote): string | undefined =>
    election
      ? paperText(poll.answers, election, marksOf(choiceOf(vote)) ?? [], ofElections)
      : withBlank.answers[answerOf(choiceOf(vote)) ?? -1]
  const nameOf = (vote: Vote): string =>
    vote.for === state.you?.id ? words.forYou : words.forOther(vote.name)
  const cast = (): void => {
    for (const vote of ready) {
      const choice = choiceOf(vote)
      ballots.cast(
        vote.for,
        choice === poll.answers.length ? null : choice,
        secondsLeft(state.pollEndsAt, steadyNow()),
        sealOf(state, poll),
      )
    }
  }
  return (
    <>
      {votes.map((vote) => (
        <fieldset key={vote.for} class={votes.length > 1 ? 'one-of' : ''}>
          <legend class={votes.length > 1 || vote.for !== state.you?.id ? '' : 'hidden'} dir="auto">
            {nameOf(vote)}
          </legend>
          {canChoose.includes(vote) ? (
            election ? (
              <ElectionPaper
                name={`secret-${poll.id}-${vote.for}`}
                answers={poll.answers}
                election={election}
                marks={marksOf(choiceOf(vote))}
                onMark={(marks) => setChosen({ ...chosen, [vote.for]: marks })}
              />
            ) : (
              <Answers
                name={`secret-${poll.id}-${vote.for}`}
                poll={withBlank}
                current={null}
                choice={answerOf(choiceOf(vote))}
                showsSums={false}
                onChoose={(answer) => setChosen({ ...chosen, [vote.for]: answer })}
              />
            )
          ) : (
            <PaperState
              paper={ballots.paper(vote.for)}
              vote={vote}
              isOwn={vote.for === state.you?.id}
              poll={poll}
            />
          )}
        </fieldset>
      ))}
      {canChoose.length > 0 && (
        <div class="row to-urn">
          <button
            type="button"
            class="main"
            aria-disabled={ready.length === 0}
            onClick={() => ready.length > 0 && ask(true)}
          >
            {ready.length > 0 ? secret.review : election ? ofElections.markFirst : t('chooseFirst')}
          </button>
        </div>
      )}
      {isAsking && (
        <AskDialog
          title={secret.ask}
          yes={secret.yes}
          no={t('cancel')}
          isHarmless
          onYes={cast}
          onClose={() => ask(false)}
        >
          <ul>
            {ready.map((vote) => (
              <li key={vote.for} dir="auto">
                {nameOf(vote)}: <strong>{textOf(vote)}</strong>
              </li>
            ))}
          </ul>
          <p>{secret.forGood}</p>
          <p>
            <strong>{secret.keepOpen}</strong>
          </p>
        </AskDialog>
      )}
    </>
  )
}

type StateProps = { paper: Paper; vote: Vote; isOwn: boolean; poll: Poll }

/** Shows the state of a paper that cannot be marked now. */
function PaperState({ paper, vote, isOwn, poll }: StateProps): JSX.Element {
  const [isShown, show] = useState(false)
  if (vote.state === 'taken')
    return <p role="status">{(isOwn ? secret.withProxy : secret.withOther)(vote.by ?? '')}</p>
  switch (paper.state) {
    case 'none':
    case 'asked':
      if (paper.state === 'none' && vote.state === 'drawn') return <Alarm text={secret.inYourName} />
      return (
        <p role="status">
          {vote.state === 'open' && poll.phase !== 'papers' ? secret.tooLate : secret.drawing}
        </p>
      )
    case 'ready':
      return <p role="status">{poll.phase === 'closed' ? secret.failures.closed : secret.ready}</p>
    case 'sealed':
      return <p role="status">{secret.sealed}</p>
    case 'failed':
      return <p role="alert">{secret.failures[paper.reason]}</p>
    case 'cast':
      return (
        <>
          <p role="status">{secret.cast}</p>
          {isShown ? (
            <p>
              {secret.code} <code>{paper.code}</code>
            </p>
          ) : (
            <button type="button" class="link" onClick={() => show(true)}>
              {secret.showCode}
            </button>
          )}
        </>
      )
  }
}
