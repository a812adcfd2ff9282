import type { JSX } from 'preact'
import { obstacleText } from '../kit/door-errors.ts'
import { Connection } from '../kit/header.tsx'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { useNow, useTools } from './hooks.ts'
import type { Phase, State } from './state.ts'

/** Shows the connection state. The text for screen readers does not change every second. */
export function HowConnected({ state: { phase, wasIn, obstacle } }: { state: State }): JSX.Element {
  const isLost = phase.type === 'waiting' || (phase.type === 'connecting' && phase.again)
  if (isLost && wasIn && obstacle)
    return <Connection words={obstacleText(obstacle)} isWell={false} isForGood />
  return (
    <Connection words={connectionWords(phase, wasIn)} isWell={!isLost}>
      {phase.type === 'waiting' && <Retry until={phase.until} />}
    </Connection>
  )
}

function connectionWords(phase: Phase, wasIn: boolean): string {
  switch (phase.type) {
    case 'in':
      return ofTalk('connected')
    case 'connecting':
      return phase.again ? `${ofTalk('lost')}. ${ofTalk('tryingNow')}` : ofTalk('connecting')
    case 'waiting':
      return wasIn ? `${phase.offline ? ofTalk('offline') : ofTalk('lost')}.` : ''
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
