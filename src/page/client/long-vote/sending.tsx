import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { longLimits } from '../../../meeting/long/data.ts'
import { refusalText } from '../live/refusals.ts'
import { Alarm } from '../ballot/step.tsx'
import type { Change, Refusal, VoteClient } from './client.ts'
import { t } from './texts.ts'

export type Sending = {
  /** `stuck`: an attempt got no answer, and the page goes on trying. */
  state: 'idle' | 'sending' | 'stuck'
  refusal: Refusal | null
  /** Resolves with whether the change is stored. */
  send: (change: Change) => Promise<boolean>
  refuse: (refusal: Refusal | null) => void
}

export function useSending(client: VoteClient): Sending {
  const [state, set] = useState<Sending['state']>('idle')
  const [refusal, refuse] = useState<Refusal | null>(null)
  return {
    state,
    refusal,
    refuse,
    async send(change) {
      refuse(null)
      set('sending')
      const answer = await client.send(change, () => set('stuck'))
      refuse(answer)
      set('idle')
      return answer === null
    },
  }
}

export function Refused({ refusal }: { refusal: Refusal | null }): JSX.Element | null {
  if (!refusal) return null
  const key = `refused.${refusal.code}`
  return (
    <Alarm
      text={
        t.has(key) ? t(key, { ...longLimits, ...refusal.values }) : `${t('refused')} ${refusalText(refusal)}`
      }
    />
  )
}

export const Progress = ({ state, refusal }: Sending): JSX.Element =>
  state === 'idle' ? <Refused refusal={refusal} /> : <p role="status">{t(`candidacy.${state}`)}</p>
