import type { JSX } from 'preact'
import { useRef } from 'preact/hooks'
import { obstacleText } from '../kit/door-errors.ts'
import { Connection } from '../kit/header.tsx'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { useNow, useTools } from './hooks.ts'
import type { Phase, State } from './state.ts'

/** Shows the connection state. The text for screen readers stays the same through all attempts to connect. */
export function HowConnected({ state: { phase, wasIn, obstacle } }: { state: State }): JSX.Element {
  const isLost = phase.type === 'waiting' || (phase.type === 'connecting' && phase.again)
  const isOffline = useRef(false)
  if (phase.type !== 'connecting') isOffline.current = phase.type === 'waiting' && phase.offline
  if (isLost && wasIn && obstacle)
    return <Connection words={obstacleText(obstacle)} isWell={false} isForGood />
  return (
    <Connection words={connectionWords(phase, wasIn, isOffline.current)} isWell={!isLost}>
      {phase.type === 'waiting' && <Retry until={phase.until} />}
      {isLost && phase.type === 'connecting' && <span>{ofTalk('tryingNow')}</span>}
    </Connection>
  )
}

function connectionWords(phase: Phase, wasIn: boolean, isOffline: boolean): string {
  const lost = wasIn ? `${ofTalk(isOffline ? 'offline' : 'lost')}.` : ''
  switch (phase.type) {
    case 'in':
      return ofTalk('connected')
    case 'connecting':
      return phase.again ? lost : ofTalk('connecting')
    case 'waiting':
      return lost
    case 'left':
    case 'ended':
      return ''
  }
}

function Retry({ until }: { until: number }): JSX.Element {
  const { client } = useTools()
  const now = useNow(500)
  return (
    <>
      <span class="wide-only">
        {ofTalk('tryingIn', { seconds: Math.max(1, Math.ceil((until - now) / 1000)) })}
      </span>
      <button type="button" class="link" onClick={() => client.retryNow()}>
        {ofTalk('tryNow')}
      </button>
    </>
  )
}
