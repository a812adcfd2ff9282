// Records a decision by the hall's own commands: put the question, enter the hands, confirm them.

import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { useTools } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import { sumOf } from '../../live/results.ts'
import { pendingIn, type State } from '../../live/state.ts'
import { countIn } from '../hall/duties.ts'

/** `isOfAll`: the hands are said to be those of everybody who has a vote. */
export type Hands = Readonly<{ question: string; tally: number[]; isOfAll: boolean }>

type Recording = {
  hands: Hands
  steps: Command[]
  awaited: string | null
  /** The last result and the count's version when it began. */
  result: number | undefined
  version: number | undefined
  stage: 'put' | 'entered' | 'confirmed'
}

export type HandsRecorder = Readonly<{ isBusy: boolean; record: (hands: Hands, steps: Command[]) => void }>

/**
 * Gives each command once the one before it is stored. It stops at a refusal, and if "all" turn out to be another number.
 * The vote then stays open, as it does after a reload, and the page asks for its hands again.
 */
export function useShowOfHands(state: State): HandsRecorder {
  const { client } = useTools()
  const recording = useRef<Recording | null>(null)
  const [isBusy, setBusy] = useState(false)

  /** An acknowledgement can arrive before the event that its command causes, so there may be something to `wait` for. */
  function nextCommand(now: Recording): Command | 'wait' | null {
    const step = now.steps.shift()
    if (step) return step
    const { question, tally, isOfAll } = now.hands
    const count = countIn(client.state)
    if (client.state.result?.id !== now.result) return null
    if (!count || now.stage === 'confirmed') return 'wait'
    if (client.state.poll?.question !== question) return null
    const { poll, size, entered } = count
    if (now.stage === 'put') {
      if (isOfAll && sumOf(tally) !== size) return null
      now.stage = 'entered'
      return { type: 'papercount', poll, totals: { papers: sumOf(tally), tally, blank: 0 } }
    }
    if (!entered || entered.version === now.version)
      return (count.outdated ?? 0) > (now.version ?? 0) ? null : 'wait'
    now.stage = 'confirmed'
    const isOwn = String(count.count?.totals?.tally) === String(tally)
    return isOwn ? { type: 'confirmcount', poll, version: entered.version } : null
  }

  useLayoutEffect(() => {
    const now = recording.current
    if (!now) return
    const { queue, refusals } = client.state
    const isStale = queue.some(({ id, asks }) => id === now.awaited && asks)
    if (!isStale && pendingIn(client.state).includes(now.awaited ?? '')) return
    const command = isStale || refusals.some(({ key }) => key === now.awaited) ? null : nextCommand(now)
    if (command === 'wait') return
    if (command) now.awaited = client.give(command)
    else {
      recording.current = null
      setBusy(false)
    }
  }, [state, isBusy])

  function record(hands: Hands, steps: Command[]): void {
    if (recording.current) return
    for (const { key, command } of state.refusals) if (command?.type !== 'item') client.dismissRefusal(key)
    const count = countIn(client.state)
    const version = count?.entered?.version ?? count?.outdated
    recording.current = {
      hands,
      steps: [...steps],
      awaited: null,
      result: client.state.result?.id,
      version,
      stage: 'put',
    }
    setBusy(true)
  }

  return { isBusy, record }
}
