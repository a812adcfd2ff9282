import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { obstacleText } from '../kit/door-errors.ts'
import { Header } from '../kit/header.tsx'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { HowConnected } from '../live/connection.tsx'
import { useKept, useTools } from '../live/hooks.ts'
import { elsewhereCode, finishedCode } from '../live/protocol.ts'
import { currentResult, type State } from '../live/state.ts'
import { Alarm, MainButton, Standing } from '../ballot/step.tsx'
import { usePapers } from './papers.ts'
import { t } from './texts.ts'
import { Visit } from './visit.tsx'
import { HelpLink } from '../kit/help.tsx'

/** The booth: it waits, shows one member their ballot, and waits again. `onRefused`: its code is not, or no longer, good. */
export function Booth({ onRefused }: { onRefused: () => void }): JSX.Element {
  const { client } = useTools()
  const [state, set] = useState(client.state)
  useEffect(() => {
    client.watch(set)
    set(client.state)
  }, [])
  const { phase, poll, meeting } = state
  const isRefused = phase.type === 'ended' && phase.code !== elsewhereCode && phase.code !== finishedCode
  useEffect(() => {
    if (isRefused) onRefused()
  }, [isRefused])
  const { visit } = state.hall
  const member = (poll && visit?.poll === poll.id && visit.member) || null
  const [hasLeft, leave] = useLeaving(state)
  const isIn = member !== null && !hasLeft && phase.type !== 'ended'
  const { ballots, isBroken } = usePapers(state, isIn)
  return (
    <div class="booth">
      <Header title={meeting?.name ?? t('booth')}>
        {meeting && t('booth')}
        {/* Another tab would hide a ballot that is still open. */}
        {!isIn && <HelpLink to="chair/hall#a-member-has-no-phone" />}
        <HowConnected state={state} />
      </Header>
      <main>
        {isBroken && <Alarm text={t('broken')} />}
        {poll && visit && isIn ? (
          <Visit
            key={`${poll.id} ${member.id}`}
            {...{ state, poll, member, ballots }}
            votes={visit.votes}
            onDone={leave}
          />
        ) : (
          <div class="step">
            <Waiting state={state} />
          </div>
        )}
      </main>
    </div>
  )
}

/** Ends a visit at once, and tells the server until it knows: not even a reload without a network brings it back. */
function useLeaving({ hall: { visit }, phase }: State): [hasLeft: boolean, leave: () => void] {
  const { client } = useTools()
  const [left, setLeft] = useKept<string | null>('left', null)
  const current = visit?.member ? `${visit.poll} ${visit.member.id}` : null
  const isConnected = phase.type === 'in'
  useEffect(() => {
    if (left === null || !visit || !isConnected) return
    if (visit.member && left === current) client.give({ type: 'leavebooth', as: visit.member.id })
    else setLeft(null)
  }, [left, current, isConnected, visit === undefined])
  return [left !== null && left === current, () => setLeft(current)]
}

function Waiting({ state }: { state: State }): JSX.Element {
  const { phase, wasIn, obstacle, meeting, poll } = state
  const { client } = useTools()
  if (phase.type === 'ended' && phase.code === elsewhereCode)
    return (
      <Standing word={t('elsewhere')}>
        <MainButton look="other" label={t('useHere')} onPress={() => client.comeBack()} />
      </Standing>
    )
  if (phase.type === 'ended' || meeting?.state === 'finished') return <Standing word={t('over')} />
  if (!wasIn) return <Standing sign="wait" word={obstacle ? obstacleText(obstacle) : ofTalk('connecting')} />
  // The last vote ends the question, and with it the visit, before its voter has seen that it was cast.
  if (!poll && currentResult(state)?.ending === 'voted') return <Standing sign="tick" word={t('allIn')} />
  return (
    <Standing word={t('free')}>
      <p>{t(poll?.kind && !poll.manner ? 'free.ask' : 'free.noVote')}</p>
    </Standing>
  )
}
