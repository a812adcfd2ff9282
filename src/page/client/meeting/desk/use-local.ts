// Keeps where this desk has gone, and what it had typed when the meeting went on without it.

import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { fold } from '../../live/prepared.ts'
import type { State } from '../../live/state.ts'
import { amendedFrom, type Local, localNow, preparedFor } from './phase.ts'
import { itemNow } from './order.ts'
import { unstartedAfter, withoutStarted } from './chosen.ts'
import { typedAtDesk } from './typed.ts'
import { useUnrecorded } from './unrecorded.tsx'
import { useDeskValue } from '../../forms/unsaved/meeting-drafts.ts'

type KeptLocal = Readonly<{
  local: Local
  change: (changes: Partial<Local>) => void
  unrecorded: JSX.Element | null
}>

export function useLocal(state: State, first: Local): KeptLocal {
  const [kept, keep] = useDeskValue('desk', first)
  const local = localNow(state, kept)
  const atHand = typedAtDesk(local)
  const overtaken = kept.isRescued
    ? []
    : typedAtDesk(kept).filter((words) => words && !atHand.includes(words))
  function markRescued(): void {
    if (overtaken.length > 0) keep({ ...kept, isRescued: true })
  }
  // A page that loads passes through other moments, so it shows these words without storing them.
  const { notice, rescue } = useUnrecorded(state, overtaken, markRescued)
  const lastAt = useRef(local.at)
  useLayoutEffect(() => {
    const unstarted = withoutStarted(state, kept.unstarted)
    if (kept.at !== local.at && kept.at === lastAt.current) {
      rescue(overtaken)
      // The meeting can return to that moment, but the desk has left the place where it was then.
      keep({
        ...kept,
        unstarted,
        picked: null,
        isEnding: false,
        ...(overtaken.length > 0 && { isRescued: true }),
      })
    } else if (unstarted !== kept.unstarted) keep({ ...kept, unstarted })
    lastAt.current = local.at
  }, [local.at, state.nextTerms])
  const isConfirmed =
    kept.wording !== local.wording && fold(kept.wording ?? '') === fold(itemNow(state.agenda)?.text ?? '')
  useLayoutEffect(() => {
    if (isConfirmed && kept.at === local.at) keep({ ...kept, wording: undefined })
  }, [isConfirmed])
  function change(changes: Partial<Local>): void {
    // A review leaves the last step, which would hide it.
    const next = { ...local, ...(changes.review && { isEnding: false }), ...changes, isRescued: false }
    rescue(overtaken)
    if (local.review && changes.review)
      next.unstarted = unstartedAfter({ ...state, unstarted: local.unstarted }, local.review, changes.review)
    keep({ ...next, prepared: preparedFor(state, next), wordedFrom: amendedFrom(state) })
  }
  return { local, change, unrecorded: notice }
}
