import { useMemo } from 'preact/hooks'
import type { State } from '../../live/state.ts'
import { useFetched } from './fetched.ts'

/** Adds `voidVotes` to the state. The socket brings only the last result, and only its annulment. */
export function useVoidVotes(state: State): State {
  const { result, agenda } = state
  const voted = agenda.flatMap(({ id, voted }) => (voted ? id : []))
  const version = result && `${result.id} ${Boolean(result.annulled)} ${voted.join()}`
  const voidVotes = useFetched('void-votes.json', version)
  return useMemo(() => (state.result ? { ...state, voidVotes } : state), [state, voidVotes])
}
