// What the routes that edit and correct minutes have in common.

import type { Sql } from 'postgres'
import type { MeetingCaller, MinutesEditor } from '../../access/caller.ts'
import {
  type Act,
  type ActivityActor,
  type NewEntry,
  recordReading,
} from '../../secretariat/activity/record.ts'
import { type Added, appendNote, type Unadded } from '../store/minutes-notes.ts'
import type { KeyRequest } from './route.ts'
import { type Signing, threadedWithSigner } from '../store/threaded.ts'

type EditorsNote = Omit<Added, 'meeting' | 'by'>

/** A note's signature covers the hash of the whole minutes. */
const storeNote = threadedWithSigner(
  'storeNote',
  ({ sql, retry, signer }: Signing<Sql>, _meeting, note: Added, entry: NewEntry | null) =>
    retry(() =>
      sql.begin(async (tx) => {
        const result = await appendNote(tx, note, signer)
        if (result === 'added' && entry) await recordReading(tx, entry)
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
  }: Pick<KeyRequest<MinutesEditor['type']>, 'sql' | 'read' | 'signer' | 'caller'>,
  note: EditorsNote,
  act: Act | null,
): Promise<'added' | Unadded> {
  const { meeting, name } = caller
  const isOrganiser = caller.type === 'editingOrganiser'
  const by = { id: isOrganiser ? 0 : caller.id, name }
  const actor: ActivityActor = isOrganiser ? { type: 'organiser', name } : { type: 'chair', ...by }
  return storeNote(
    { sql, retry: read, signer },
    meeting,
    { ...note, meeting, by },
    act && { actor, act, meeting },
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
