// Keeps the agenda of the opening, and compares each question with it. The opening has compared that with what was sent.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import { readAssociationLanguage } from '../../../secretariat/activity/field-words.ts'
import type { Rules } from '../../assembly/rules.ts'
import { recordIncident } from '../../incidents/store.ts'
import type { Roll } from '../../model/assembly.ts'
import type { MemberId } from '../../model/member.ts'
import type { Write } from '../../model/writes.ts'
import { agenda as agendaPart } from '../../parts/agenda/agenda.ts'
import { wordsOfWhole } from '../../parts/agenda/standing/wording.ts'
import { agendaStore } from '../../parts/agenda/store.ts'
import type { Agenda } from '../../parts/agenda/types.ts'
import { guess } from '../../voting/item-kinds.ts'
import { rollOf } from '../../voting/roll.ts'
import { leftByMeeting, type OpenedItem } from './left-by-meeting.ts'
import { membersNamedBy, putDifferences, type Withdrawal } from './put-differences.ts'

export async function keepOpenedAgenda(tx: ISql, meeting: number): Promise<void> {
  const { agenda = [] } = (await readSinceOpening(tx, meeting)) ?? {}
  const opened = agenda
    .filter(({ proposed }) => !proposed)
    .map((item) => {
      const { id, kind, parent, relation, title, text, draft, candidates } = item
      return { id, kind, parent, relation, title, text, draft, candidates, whole: wordsOfWhole(agenda, item) }
    })
  await tx`update plenum.assembly set opened_agenda = ${JSON.stringify(opened)}::text::jsonb where meeting_id = ${meeting}`
}

type Stored = { opened: OpenedItem[]; agenda: Agenda; rules: Rules; withdrawals: Withdrawal[] }

/** Undefined for a meeting that is typed up and whose agenda Plenum did not send, as the order of typing tells nothing. */
async function readSinceOpening(sql: ISql, meeting: number): Promise<Stored | undefined> {
  const [stored] = await sql<Stored[]>`
    select coalesce(y.opened_agenda, '[]') opened, ${agendaStore.stored(sql)} agenda, y.rules,
      coalesce((select json_agg(json_build_object('item', item_id, 'member', member_id, 'name', act -> 'name', 'isOwn', act ? 'isOwn') order by id)
        from plenum.item_act where meeting_id = m.id and act ->> 'type' = 'withdrew' and acted_at >= y.roll_fixed_at), '[]') withdrawals
    from membership_meeting m join plenum.assembly y on y.meeting_id = m.id where m.id = ${meeting}
      and (not exists (select from plenum.details where meeting_id = m.id and typed_up_by is not null)
        or exists (select from plenum.delivery where meeting_id = m.id and way <> 'link'))`
  return stored && { ...stored, agenda: agendaPart.build(stored.agenda, 0) }
}

/** `parts` are the late items that only take up a part of an announced motion. */
export type Announced = Readonly<{ parts: readonly number[]; elections: readonly number[] }>

/** Null if nothing was announced. */
export async function readAnnounced(sql: ISql, meeting: number): Promise<Announced | null> {
  const stored = await readSinceOpening(sql, meeting)
  if (!stored) return null
  const { opened, agenda } = stored
  return {
    parts: leftByMeeting(opened, agenda).flatMap(({ id }) => (opened.some((one) => one.id === id) ? [] : id)),
    elections: opened
      .filter((one) => one.kind === 'election' || guess(one).kind === 'election')
      .map(({ id }) => id),
  }
}

async function readEntitled(tx: ISql, meeting: number, members: MemberId[]): Promise<Roll> {
  if (members.length === 0) return new Map()
  const rows = await tx<{ id: MemberId; name: string; isVoteless: boolean; place: MemberId }[]>`
    select member_id id, name, is_voteless "isVoteless", coalesce(place_of, member_id) place from plenum.roll
    where meeting_id = ${meeting} and (member_id = any(${members}::bigint[]) or place_of is not null) and not struck
    order by name, member_id`
  return rollOf(
    rows.map(({ id, name, isVoteless, place }) => [
      id,
      withoutDirections(name),
      false,
      '1',
      isVoteless,
      place,
    ]),
  )
}

/** Records how the question of this write differs from its item at the opening. */
export async function compareWithOpened(
  tx: ISql,
  meeting: number,
  { openPoll, putBy, isWorded: wasChairAsked }: Write,
): Promise<void> {
  if (!openPoll?.assembly || putBy === undefined) return
  const setting = await readSinceOpening(tx, meeting)
  if (!setting) return
  const put = { ...openPoll.assembly.terms, question: openPoll.question, answers: openPoll.answers }
  const whole = {
    ...setting,
    wasChairAsked,
    entitled: await readEntitled(tx, meeting, membersNamedBy(put, setting)),
    language: await readAssociationLanguage(tx),
  }
  // Without its member, a withdrawal counts only if the name was announced.
  const withdrawals = setting.withdrawals.map((one) => ({ ...one, member: null }))
  const lacksAnnounced = (): boolean =>
    putDifferences(put, { ...whole, withdrawals }).some(({ what }) => what === 'candidates')
  for (const { isWorded, preparedMajority, ...difference } of putDifferences(put, whole))
    await recordIncident(tx, meeting, {
      type: 'putDiffers',
      by: putBy,
      number: put.number,
      ...difference,
      ...(isWorded && { ids: { isWorded } }),
      ...(preparedMajority && { ids: { preparedMajority } }),
      ...(difference.what === 'candidates' && !lacksAnnounced() && { ids: { isOfFloor: true } }),
    })
}
