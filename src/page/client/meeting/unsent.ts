import { ballotsPrefix } from '../ballot-box/types.ts'
import type { Vault } from '../kit/vault.ts'
import { isAttending, type State } from '../live/state.ts'

/** Whether the page is still sending a vote or a secret ballot. */
export function isSendingVote(state: State, vault: Vault): boolean {
  const papers = vault.read<Record<string, { step: string }>>(`${ballotsPrefix}${state.poll?.id}`, {})
  return (
    Object.values(papers).some(({ step }) => step === 'sealed') ||
    (isAttending(state) && state.queue.some(({ command, asks }) => command.type === 'vote' && !asks))
  )
}
