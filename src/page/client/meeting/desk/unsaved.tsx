import type { JSX } from 'preact'
import { notesName } from '../../forms/unsaved/names.ts'
import { UnsavedTexts } from '../../forms/unsaved/unsaved-texts.tsx'
import { useTools } from '../../live/hooks.ts'
import { finishedCode, isForGood } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { useFetched } from './fetched.ts'
import { isAtDesk } from './who.ts'

/** The meeting is over, the user has lost their office, or their key has stopped working. */
function canNoLongerSave(state: State): boolean {
  const { phase, meeting, assembly, wasIn } = state
  if (phase.type === 'ended' && (phase.code === finishedCode || (wasIn && isForGood(phase.code)))) return true
  const isUnderWay = meeting?.state === 'pending' || meeting?.state === 'open'
  return assembly !== null && !(isAtDesk(state) && isUnderWay)
}

/** It stands above whichever page the user has by then. */
export function Unsaved({ state }: { state: State }): JSX.Element | null {
  const { vault } = useTools()
  const { meeting, phase } = state
  const isOver = meeting?.state === 'finished' || meeting?.state === 'closed'
  const hasNotes = Object.keys(vault.read(notesName, {})).length > 0
  // The agenda still takes notes after the finish, so only the minutes tell which came in time.
  const minutes = useFetched('minutes.json', isOver && hasNotes && phase.type === 'in' ? '' : null)
  const agenda = isOver ? (minutes?.facts.items ?? []) : state.agenda
  return canNoLongerSave(state) ? <UnsavedTexts vault={vault} agenda={agenda} /> : null
}
