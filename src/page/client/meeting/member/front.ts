import { useLayoutEffect, useRef } from 'preact/hooks'
import { hasUnmarked, useSecretChanges } from '../../ballot/secret.ts'
import { isAsked, useKey } from '../../live/hooks.ts'
import { ballotKey } from '../../live/results.ts'
import type { State } from '../../live/state.ts'

/** Whether the user has a paper in front of them that they have not cast. */
export function useIsToVote(state: State): boolean {
  useSecretChanges()
  const { poll, votes } = state
  if (poll?.mode !== 'secret') return isAsked(state)
  return (
    poll.phase === 'urn' &&
    votes?.poll === poll.id &&
    votes.votes.some((vote) => hasUnmarked(poll.id, vote.for))
  )
}

/** Runs once the ballot's tab is shown. */
const focusOn = (...wanted: string[]): void =>
  void requestAnimationFrame(() =>
    wanted
      .map((selector) => document.querySelector<HTMLElement>(`#panel-now ${selector}`))
      .find(Boolean)
      ?.focus(),
  )

export const focusBallot = (): void => focusOn('input:checked', 'input', '.step-title')

/** Brings a vote to the front, over any tab or dialog, when it begins and whenever it has a new paper to mark. */
export function useFront({ poll }: State, isToVote: boolean, showNow: () => void): void {
  const known = useRef<number | undefined>(undefined)
  const writing = useRef<HTMLElement | null>(null)
  useLayoutEffect(() => {
    const isNew = poll !== null && poll.id !== known.current
    known.current = poll?.id ?? known.current
    if (!isNew && !isToVote) {
      // Whoever was writing beside the step goes on where they were.
      if (writing.current?.offsetParent) writing.current.focus()
      writing.current = null
      return
    }
    if (document.activeElement?.id === 'message') writing.current = document.getElementById('message')
    for (const dialog of document.querySelectorAll<HTMLDialogElement>('dialog[open]')) dialog.close()
    showNow()
    window.scrollTo(0, 0)
    // The heading takes the focus, so that keys meant for another field choose no answer.
    focusOn('.step-title')
  }, [poll?.id, isToVote])
  useKey(ballotKey, () => {
    showNow()
    focusBallot()
  })
}
