// What the routes that edit and correct minutes have in common.

import type { Sql } from 'postgres'
import type { MeetingCaller, MinutesEditor } from '../../access/caller.ts'
import {
  type Act,
  type ActivityActor,
  type NewEntry,
  recordReading,
} from '../../secretariat/activity/record.ts'
import { findDone, storeDone } from '../../secretariat/form-requests.ts'
import type { Language } from '../../texts/languages.ts'
import { minutesTexts } from '../documents/minutes/wording.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { type Added, appendNote, type Unadded } from '../store/minutes-notes.ts'
import type { KeyRequest } from './route.ts'
import { type Signing, threadedWithSigner } from '../store/threaded.ts'

type EditorsNote = Omit<Added, 'meeting' | 'by'>

/** A note's signature covers the hash of the whole minutes. */
const storeNote = threadedWithSigner(
  'storeNote',
  (
    { sql, retry, signer }: Signing<Sql>,
    meeting,
    note: Added,
    entry: NewEntry | null,
    formRequest: string | null,
  ) =>
    retry(() =>
      sql.begin(async (tx) => {
        if (await findDone(tx, formRequest)) return 'added'
        // An erasure that is under way would miss what this stores.
        await holdMeetingWrites(tx, meeting)
        const result = await appendNote(tx, note, signer)
        if (result !== 'added') return result
        if (entry) await recordReading(tx, entry)
        await storeDone(tx, formRequest, { made: null, meeting, member: null })
        return result
      }),
    ),
)

/** Adds a note in the caller's name. The activity log gets `act`, if there is one and the note was stored. */
export function addEditorsNote(
  {
    sql,
    read,
    signer,
    caller,
    language,
  }: Pick<KeyRequest<MinutesEditor['type']>, 'sql' | 'read' | 'signer' | 'caller'> & { language: Language },
  note: EditorsNote,
  act: Act | null,
  formRequest: string | null = null,
): Promise<'added' | Unadded> {
  const { meeting } = caller
  const isOrganiser = caller.type === 'editingOrganiser'
  const name =
    !isOrganiser && caller.proxy
      ? minutesTexts(language)('later.asProxy', { proxy: caller.proxy, name: caller.name })
      : caller.name
  const by = { id: isOrganiser ? 0 : caller.id, name }
  const actor: ActivityActor = isOrganiser ? { type: 'organiser', name } : { type: 'chair', ...by }
  return storeNote(
    { sql, retry: read, signer },
    meeting,
    { ...note, meeting, by },
    act && { actor, act, meeting },
    formRequest,
  )
}

/** An organiser has one pass for reading and another for editing, and gets each by their cookie. A copied address then gives no more than it shows. */
export function addressFor(
  { type, meeting }: MeetingCaller,
  page: 'minutes' | 'minutes?form=short' | 'minutes.write',
): string {
  return type === 'readingOrganiser' || type === 'clerk' || type === 'editingOrganiser'
    ? `../../../organise/api/meetings/${meeting}/visit?to=${page.replace('?', '&')}`
    : page
}
