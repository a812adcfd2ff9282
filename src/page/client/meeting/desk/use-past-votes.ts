import { useEffect, useMemo, useState } from 'preact/hooks'
import { sameQuestionMs } from '../../../../meeting/voting/repeat.ts'
import type { State } from '../../live/state.ts'
import { useFetched, useFetchedVersion } from './fetched.ts'

/** Whether the server would still refuse the question of the vote whose end this page saw. */
function useIsJustEnded({ endedDuring, result }: State): boolean {
  const [passed, setPassed] = useState<number | undefined>()
  const poll = endedDuring?.poll
  useEffect(() => {
    const timer = setTimeout(() => setPassed(poll), sameQuestionMs)
    return () => clearTimeout(timer)
  }, [poll])
  return poll !== passed && poll === result?.id
}

/** Adds what the meeting's votes leave to the next ones. The socket brings only the last result, and only its annulment. */
export function usePastVotes(state: State): State {
  const { result, agenda } = state
  const voted = agenda.flatMap(({ id, voted }) => (voted ? id : []))
  const version = result && `${result.id} ${Boolean(result.annulled)} ${voted.join()}`
  const voidVotes = useFetched('void-votes.json', version)
  const items = useMemo(
    () => JSON.stringify(agenda.map((one) => [one.id, one.kind, one.parent, one.title, one.text, one.draft])),
    [agenda],
  )
  const { data: nextTerms, isOutdated } = useFetchedVersion('next-terms.json', version && version + items)
  const demanded = state.declarations.flatMap(({ poll, demandedBy }) => (demandedBy.length > 0 ? poll : []))
  const unseen = demanded.filter((poll) => state.results.every(({ id }) => id !== poll))
  const declaredVotes = useFetched('declared-votes.json', unseen.join() || null)
  const isJustEnded = useIsJustEnded(state)
  return useMemo(
    () =>
      result
        ? { ...state, voidVotes, declaredVotes, nextTerms, areTermsOutdated: isOutdated, isJustEnded }
        : state,
    [state, voidVotes, declaredVotes, nextTerms, isOutdated, isJustEnded],
  )
}
