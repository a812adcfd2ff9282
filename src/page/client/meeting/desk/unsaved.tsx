import type { JSX } from 'preact'
import { useMemo } from 'preact/hooks'
import { headingsName, writerName } from '../../forms/unsaved/names.ts'
import { UnsavedTexts } from '../../forms/unsaved/unsaved-texts.tsx'
import { useTools } from '../../live/hooks.ts'
import { finishedCode, isForGood } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { useFetched } from './fetched.ts'
import { isAtDesk } from './who.ts'
import { readValue } from '../../forms/unsaved/desk-values.ts'
import { formerDrafts, openMeetingDrafts } from '../../forms/unsaved/former.ts'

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
  const { meeting, phase, you } = state
  const drafts = useMemo(() => {
    const writer =
      you && meeting ? ([you.id, meeting.id] as const) : vault.read<[number, number] | null>(writerName, null)
    return writer ? openMeetingDrafts(writer[0], writer[1], vault) : formerDrafts(vault)
  }, [you?.id, meeting?.id])
  const isOver = meeting?.state === 'finished' || meeting?.state === 'closed'
  const hasNotes = isOver && readValue(drafts, 'notes') !== undefined
  // The agenda still takes notes after the finish, so only the minutes tell which came in time.
  const minutes = useFetched('minutes.json', hasNotes && phase.type === 'in' ? '' : null)
  const agenda = isOver ? (minutes?.facts.items ?? []) : state.agenda
  return canNoLongerSave(state) ? (
    <UnsavedTexts drafts={drafts} headings={vault.read(headingsName, {})} agenda={agenda} />
  ) : null
}
