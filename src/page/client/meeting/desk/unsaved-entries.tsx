// Tasks, timed notes and the details of open items that are typed but not saved.

import type { JSX } from 'preact'
import { t } from '../../forms/terms/texts.ts'
import { type FormPlace, isEntry, placeOfForm } from '../../forms/unsaved/form-names.ts'
import { useMeetingDrafts } from '../../forms/unsaved/meeting-drafts.ts'
import type { NamedDraft } from '../../kit/drafts/store.ts'
import { useDraftList } from '../../kit/drafts/use-draft.ts'
import type { State } from '../../live/state.ts'
import { Warning } from './heading.tsx'
import { nameOf } from './order.ts'

export const unsavedEntryAt = (drafts: readonly NamedDraft[], item: number | null): FormPlace | undefined =>
  drafts.flatMap(({ form }) => placeOfForm(form) ?? []).find((one) => isEntry(one.kind) && one.item === item)

/** Says before the end of a meeting where an entry would be lost. */
export function UnsavedWarning({ state: { agenda } }: { state: State }): JSX.Element | null {
  const drafts = useDraftList(useMeetingDrafts())
  const places = agenda.filter(({ id }) => unsavedEntryAt(drafts, id)).map(nameOf)
  if (unsavedEntryAt(drafts, null)) places.push(t('follow.between'))
  return places.length > 0 ? <Warning>{t('follow.unsaved', { items: t.list(places) })}</Warning> : null
}
