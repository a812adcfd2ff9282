import { Fragment, type JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { steadyNow } from '../kit/clock.ts'
import type { Vote } from '../live/assembly/protocol.ts'
import { sealOf, storesNothing, useBallots } from './secret.ts'
import type { Ballots, Paper } from '../ballot-box/types.ts'
import { useTools } from '../live/hooks.ts'
import type { Poll } from '../live/protocol.ts'
import { secondsLeft } from '../live/results.ts'
import type { State } from '../live/state.ts'
import { type Marked, Marking, whoseOf } from './marking.tsx'
import { type VoteProps, votesIn } from './open-vote.tsx'
import { NoVote, SoFar } from './standing.tsx'
import { Alarm, Link, MainButton, Standing } from './step.tsx'
import { useTellerNotes } from './tellers.tsx'
import { t } from './texts.ts'
import { Footer } from './footer.tsx'
import { useTimeUp } from './time-up.ts'

/** One of the user's votes, with what this browser has of its paper. */
export type Held = Vote & { isOwn: boolean; paper: Paper }

export const papersIn = (votes: readonly Vote[]): { n: number } => ({
  n: votes.reduce((all, { papers = 1 }) => all + papers, 0),
})

/** Asks for the paper of each open vote. A vote comes back to a holder when its member leaves, and is asked for again. */
function useDrawing(state: State, poll: Poll, ballots: Ballots | null): void {
  const votes = votesIn(state, poll)
  const wasOpen = useRef<readonly number[]>([])
  useEffect(() => {
    if (!ballots || poll.phase !== 'papers') return
    const open = votes.filter((vote) => vote.state === 'open')
    for (const vote of open) if (!wasOpen.current.includes(vote.for)) ballots.draw(vote.for, vote.papers)
    wasOpen.current = open.map((vote) => vote.for)
  }, [ballots, poll.phase, state.votes])
}

/** A secret ballot: papers are given out, then each is marked and goes into the ballot box for good. */
export const SecretVote = (props: VoteProps): JSX.Element =>
  // Browsers keep their cryptography from other pages.
  isSecureContext ? <WithPapers {...props} /> : <Alarm text={t('secret.needsHttps')} />

function WithPapers({ state, poll, isCompact, Cover = Fragment }: VoteProps): JSX.Element {
  const { ballots, fault } = useBallots(state, poll)
  const [mayDraw, allow] = useState(() => !storesNothing())
  const teller = useTellerNotes(state, poll)
  useDrawing(state, poll, mayDraw && !fault ? ballots : null)
  const held = votesIn(state, poll).map((vote): Held => ({
    ...vote,
    isOwn: vote.for === state.you?.id,
    paper: ballots?.paper(vote.for) ?? { state: 'asked' },
  }))
  const isWithProxy = held.some((vote) => vote.isOwn && vote.state === 'taken')
  useEffect(() => {
    if (isWithProxy) ballots?.leaveToProxy()
  }, [ballots, isWithProxy])
  const { caller } = useTools()
  const isTimeUp = useTimeUp(state)
  const isToMark =
    !isTimeUp &&
    poll.phase === 'urn' &&
    held.some(({ state, paper }) => state !== 'taken' && paper.state === 'ready')
  useEffect(() => {
    caller?.holdsPaper(isToMark)
    return () => caller?.holdsPaper(false)
  }, [isToMark])
  if (fault) return <Alarm text={t(`secret.${fault}`)} />

  const own = held.filter((vote) => vote.state !== 'taken')
  const having = (wanted: Paper['state']): Held[] => own.filter(({ paper }) => paper.state === wanted)
  // The paper is still good where it was drawn, which matters more than the alarm below.
  const isElsewhere = poll.phase !== 'closed' && having('none').some((vote) => vote.state === 'drawn')
  const advice = isElsewhere && <p class="step-text advice">{t('secret.elsewhere')}</p>
  const troubles = held.map((vote) => (
    <Trouble key={vote.for} vote={vote} poll={poll} isAlone={held.length === 1} />
  ))
  const cast = (marked: readonly Marked[]): void => {
    const left = secondsLeft(state.pollEndsAt, steadyNow())
    for (const { for: member, choice } of marked)
      ballots?.cast(member, choice === poll.answers.length ? null : choice, left, sealOf(state, poll))
  }
  if (isToMark)
    return (
      <>
        {advice}
        {troubles}
        {teller.alarm}
        <Cover>
          <Marking
            poll={poll}
            voters={having('ready').map((vote) => ({ ...vote, stored: null }))}
            isCompact={isCompact}
            onCast={cast}
          />
        </Cover>
      </>
    )

  const isAsking = !mayDraw && poll.phase === 'papers' && own.length > 0
  const standing = (): JSX.Element | null => {
    const [sealed, inBox, ready] = [having('sealed'), having('cast'), having('ready')]
    if (held.length === 0) return <NoVote state={state} poll={poll} />
    if (isAsking) return <Alarm text={t('secret.storesNothing')} />
    if (sealed.length > 0)
      return (
        <Standing sign="wait" word={t('secret.onItsWay', papersIn(sealed))} voter={state.you?.name}>
          <p>{t(state.phase.type === 'in' ? 'secret.keepOpen' : 'secret.offline')}</p>
        </Standing>
      )
    if (inBox.length > 0)
      return (
        <Standing sign="tick" word={t('secret.inBox', papersIn(inBox))} voter={state.you?.name}>
          <Cover>
            <Codes votes={inBox} />
          </Cover>
        </Standing>
      )
    if (isTimeUp && ready.length > 0) return <Standing word={t('time.over')} />
    const isComing = own.some(
      ({ paper, state }) => paper.state === 'asked' || (paper.state === 'none' && state === 'open'),
    )
    if (isElsewhere && !isComing && ready.length === 0) return null
    if (poll.phase !== 'papers' || (!isComing && ready.length === 0))
      return ballots ? (
        <Standing word={t('none.title')} />
      ) : (
        <Standing sign="wait" word={t('secret.drawing')} />
      )
    return (
      <Standing sign="wait" word={isComing ? t('secret.drawing') : t('secret.ready', papersIn(ready))}>
        <p>{t('secret.soon')}</p>
        {!isCompact && ballots && <p class="hint">{t('secret.stay')}</p>}
      </Standing>
    )
  }
  return (
    <>
      {advice}
      {troubles}
      {teller.alarm}
      {standing()}
      {teller.notes}
      {!isCompact && <SoFar state={state} poll={poll} />}
      <Footer class="step-foot">
        {isAsking && (
          <MainButton
            look={isCompact ? 'slim' : 'main'}
            label={t('secret.drawAnyway')}
            onPress={() => allow(true)}
          />
        )}
      </Footer>
    </>
  )
}

/** Says why a vote cannot be cast on this page, if that is so. */
function Trouble({ vote, poll, isAlone }: { vote: Held; poll: Poll; isAlone: boolean }): JSX.Element | null {
  const { state, paper, isOwn, name, by = '' } = vote
  const alarm = (text: string): JSX.Element => (
    <Alarm text={isAlone && isOwn ? text : `${whoseOf(vote)} · ${text}`} />
  )
  if (state === 'taken')
    return (
      <p class="hint" role="status">
        {t(isOwn ? 'secret.withProxy' : 'secret.withOther', { name, by })}
      </p>
    )
  if (paper.state === 'failed') return alarm(t(`failed.${paper.reason}`))
  if (paper.state === 'none' && state === 'drawn') return alarm(t('secret.inYourName'))
  if (paper.state === 'ready' && poll.phase === 'closed') return alarm(t('failed.closed'))
  return state === 'open' && poll.phase !== 'papers' ? alarm(t('secret.tooLate')) : null
}

/** A ballot's code shows how it was marked, so it is hidden until it is asked for. */
export function Codes({ votes }: { votes: readonly Held[] }): JSX.Element {
  const [isShown, show] = useState(false)
  return (
    <>
      <span class="hint">
        <Link onPress={() => show(!isShown)}>
          {t(isShown ? 'secret.hideCode' : 'secret.showCode', papersIn(votes))}
        </Link>
      </span>
      {isShown &&
        votes.map((vote) => (
          <p key={vote.for} dir="auto">
            {votes.length > 1 && <span class="hint">{whoseOf(vote)} · </span>}
            <code>{vote.paper.state === 'cast' && vote.paper.code}</code>
          </p>
        ))}
      {isShown && <p class="hint">{t('about.code')}</p>}
    </>
  )
}
