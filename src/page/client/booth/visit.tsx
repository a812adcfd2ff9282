import type { JSX } from 'preact'
import { useEffect, useMemo } from 'preact/hooks'
import type { Vote } from '../live/assembly/protocol.ts'
import type { MeetingClient } from '../live/client.ts'
import { type Tools, ToolsContext, useTools } from '../live/hooks.ts'
import type { Command, Poll } from '../live/protocol.ts'
import { refusalText } from '../live/refusals.ts'
import { isUnderWay, type State } from '../live/state.ts'
import { Question } from '../ballot/ballot.tsx'
import { OldAndNew } from '../kit/changes.tsx'
import { AmendmentOnBallot } from '../ballot/wording.tsx'
import { type Marked, Marking, whoseOf } from '../ballot/marking.tsx'
import { OpenVote, votesIn } from '../ballot/open-vote.tsx'
import { Codes, papersIn, type Held } from '../ballot/secret-vote.tsx'
import { ownShares } from '../ballot/shares.tsx'
import { OnPaper } from '../ballot/standing.tsx'
import { Alarm, MainButton, Standing } from '../ballot/step.tsx'
import { t as ofVote } from '../ballot/texts.ts'
import { memoryVault } from './memory.ts'
import type { BoothBallots } from './parts/ballot.ts'
import { t } from './texts.ts'
import { useTimeUp } from '../ballot/time-up.ts'

/** A visit ends by itself this long after the last touch: soon if all is cast, and otherwise later. */
const [doneMs, idleMs] = [20_000, 180_000]

type VisitProps = {
  state: State
  poll: Poll
  member: { id: number; name: string }
  votes: Vote[]
  ballots: BoothBallots | null
  onDone: () => void
}

/** One member's ballot, with those of their proxies, as their own page would show it. */
export function Visit({ poll, member, votes, ballots, onDone, ...props }: VisitProps): JSX.Element {
  const tools = useToolsOf(member.id)
  const state: State = { ...props.state, you: { ...member, color: '' }, votes: { poll: poll.id, votes } }
  const isSecret = poll.mode === 'secret'
  const held = votesIn(state, poll).map((vote): Held => ({
    ...vote,
    isOwn: vote.for === member.id,
    paper: ballots?.paper(vote.for) ?? { state: 'asked' },
  }))
  const isSending = isUnderWay(state, 'vote') || held.some(({ paper }) => paper.state === 'sealed')
  const isTimeUp = useTimeUp(state)
  const isToVote =
    !isTimeUp &&
    held.some(({ state, paper, answer }) =>
      isSecret
        ? state !== 'taken' && (paper.state === 'ready' || poll.phase === 'papers')
        : state !== 'taken' && answer === null,
    )
  const done = isSending ? null : onDone
  useIdle(isSending || poll.phase === 'papers' ? null : isToVote ? idleMs : doneMs, onDone)
  const shares = ownShares(held, member.id)
  return (
    <ToolsContext.Provider value={tools}>
      <div class="booth-who">
        <b dir="auto">{member.name}</b>
        {isToVote && <MainButton look="quiet" label={t('leave')} onPress={done} />}
      </div>
      <section class="step vote" aria-label={ofVote('yours')}>
        <Question marks={{ AmendmentOnBallot, OldAndNew }} state={state} poll={poll} />
        {shares !== '' && <b>{shares}</b>}
        <OnPaper state={state} />
        {!isSecret && votes.some((vote) => vote.state === 'cast' && vote.answer === null) && (
          <Alarm text={t('hasVoted')} />
        )}
        {state.refusals.map(
          (refusal) =>
            refusal.command?.type === 'vote' && <Alarm key={refusal.key} text={refusalText(refusal)} />,
        )}
        {isSecret ? (
          <Secret poll={poll} held={held} ballots={ballots} isTimeUp={isTimeUp} />
        ) : (
          <OpenVote state={state} poll={poll} isCompact={false} />
        )}
      </section>
      {!isToVote && <MainButton label={t('done')} onPress={done} />}
    </ToolsContext.Provider>
  )
}

/** The tools of one visit: commands are given for its member, and nothing of them outlasts it. */
function useToolsOf(member: number): Tools {
  const { client, language } = useTools()
  useEffect(
    () => () => {
      const { queue } = client.state
      for (const { id, command } of queue) if (command.type === 'vote') client.discard(id)
      for (const { key } of client.state.refusals) client.dismissRefusal(key)
    },
    [],
  )
  return useMemo(() => {
    const acting = { give: (command: Command) => client.give({ ...command, as: member }) }
    // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a stand-in that only gives commands
    return { language, client: acting as MeetingClient, vault: memoryVault() }
  }, [])
}

/** Calls back once nobody has touched the device for this long. */
function useIdle(milliseconds: number | null, onIdle: () => void): void {
  useEffect(() => {
    if (milliseconds === null) return
    let timer = setTimeout(onIdle, milliseconds)
    const touched = (): void => {
      clearTimeout(timer)
      timer = setTimeout(onIdle, milliseconds)
    }
    const events = ['click', 'keyup']
    for (const event of events) addEventListener(event, touched)
    return () => {
      clearTimeout(timer)
      for (const event of events) removeEventListener(event, touched)
    }
  }, [milliseconds])
}

function Secret({
  poll,
  held,
  ballots,
  isTimeUp,
}: Pick<VisitProps, 'poll' | 'ballots'> & { held: Held[]; isTimeUp: boolean }): JSX.Element {
  const own = held.filter((vote) => vote.state !== 'taken')
  const having = (wanted: Held['paper']['state']): Held[] => own.filter(({ paper }) => paper.state === wanted)
  const cast = (marked: readonly Marked[]): void => {
    for (const { for: member, choice } of marked)
      void ballots?.castNow(member, choice === poll.answers.length ? null : choice, poll)
  }
  const troubleOf = ({ state, paper, isOwn, name, by = '' }: Held): string | null => {
    if (state === 'taken') return ofVote(isOwn ? 'secret.withProxy' : 'secret.withOther', { name, by })
    if (state === 'open') return poll.phase === 'papers' ? null : ofVote('secret.tooLate')
    // A signature that does not fit is one for the paper that the member's own page has drawn.
    if (paper.state === 'failed')
      return paper.reason === 'unsigned' ? t('noPaper') : ofVote(`failed.${paper.reason}`)
    if (paper.state === 'ready' && poll.phase === 'closed') return ofVote('failed.closed')
    return paper.state === 'none' ? t('noPaper') : null
  }
  const [ready, sealed, inBox] = [having('ready'), having('sealed'), having('cast')]
  return (
    <>
      {held.map((vote) => {
        const text = troubleOf(vote)
        return text && <Alarm key={vote.for} text={held.length === 1 ? text : `${whoseOf(vote)} · ${text}`} />
      })}
      {poll.phase === 'papers' ? (
        <Standing sign="wait" word={ofVote('secret.soon')} />
      ) : ready.length > 0 && isTimeUp ? (
        <Standing word={ofVote('time.over')} />
      ) : ready.length > 0 && poll.phase === 'urn' ? (
        <Marking
          poll={poll}
          voters={ready.map((vote) => ({ ...vote, stored: null }))}
          isCompact={false}
          onCast={cast}
        />
      ) : sealed.length > 0 ? (
        <Standing sign="wait" word={ofVote('secret.onItsWay', papersIn(sealed))} />
      ) : (
        inBox.length > 0 && (
          <Standing sign="tick" word={ofVote('secret.inBox', papersIn(inBox))}>
            <Codes votes={inBox} />
          </Standing>
        )
      )}
    </>
  )
}
