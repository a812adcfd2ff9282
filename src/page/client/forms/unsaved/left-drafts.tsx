import type { JSX } from 'preact'
import type { State } from '../../live/state.ts'
import { useMeetingDrafts } from './meeting-drafts.ts'
import { UnsavedTexts } from './unsaved-texts.tsx'

/** The drafts of the preparation's forms. It stands where none of them is open, as after another officer has opened the meeting. */
export function LeftDrafts({ state: { agenda } }: { state: State }): JSX.Element {
  const headings = Object.fromEntries(agenda.map(({ id, label, title }) => [id, `${label} ${title}`.trim()]))
  return <UnsavedTexts drafts={useMeetingDrafts()} headings={headings} canStillSave />
}
