import { useEffect, useState } from 'preact/hooks'
import { useTools } from './hooks.ts'
import type { Command } from './protocol.ts'
import { isUnderWay, pendingIn, type State } from './state.ts'

/** Returns what a button does to give a command: null without a connection, or while one of its kind is under way. */
export function useGive(state: State): (command: Command) => (() => void) | null {
  const { client } = useTools()
  return (command) =>
    state.phase.type === 'in' && !isUnderWay(state, command.type) ? () => void client.give(command) : null
}

/** Sends a form. `onStored` is called only once the server has taken it, so that a refusal loses nothing. */
export function useSend(state: State, onStored: () => void): ((command: Command) => void) | null {
  const { client } = useTools()
  const [sent, setSent] = useState<string | null>(null)
  useEffect(() => {
    const { refusals } = client.state
    if (sent === null || pendingIn(client.state).includes(sent)) return
    setSent(null)
    if (!refusals.some(({ key }) => key === sent)) onStored()
  }, [sent, state.queue, state.refusals])
  if (sent !== null || state.phase.type !== 'in') return null
  return (command) => {
    for (const one of state.refusals) if (one.command?.type === command.type) client.dismissRefusal(one.key)
    setSent(client.give(command))
  }
}
