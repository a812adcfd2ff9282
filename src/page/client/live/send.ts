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

export type Sender = Readonly<{
  send: (...commands: Command[]) => void
  /** Set while commands are under way, and without a connection. */
  isBusy: boolean
  /** The rest is for a form that chooses its commands' ids, and keeps them across a reload. */
  sendAs: (ids: readonly string[], commands: readonly Command[]) => void
  waitFor: (ids: readonly string[] | null) => void
  awaited: readonly string[] | null
}>

/** Sends a form. `onStored` is called only once the server has taken all of it, so that a refusal loses nothing. */
export function useSend(state: State, onStored: () => void, onRefused?: () => void): Sender {
  const { client } = useTools()
  const [waiting, setWaiting] = useState<{ client: unknown; ids: Sender['awaited'] } | null>(null)
  // The client of a new pass has an empty queue, which confirms nothing.
  const awaited = waiting?.client === client ? waiting.ids : null
  const waitFor: Sender['waitFor'] = (ids) => setWaiting({ client, ids })
  useEffect(() => {
    if (!awaited || pendingIn(client.state).some((id) => awaited.includes(id))) return
    waitFor(null)
    if (client.state.refusals.some(({ key }) => awaited.includes(key))) return onRefused?.()
    // It would seem to be the answer to this save.
    for (const { key, code } of client.state.refusals) if (code === 'textChanged') client.dismissRefusal(key)
    onStored()
  }, [awaited, state.queue, state.refusals])
  const sendAs: Sender['sendAs'] = (ids, commands) => {
    for (const { key, command } of state.refusals)
      if (commands.some(({ type }) => type === command?.type)) client.dismissRefusal(key)
    waitFor(commands.map((command, n) => client.give(command, ids[n])))
  }
  const isBusy = awaited !== null || state.phase.type !== 'in'
  return { send: (...commands) => sendAs([], commands), isBusy, sendAs, waitFor, awaited }
}
