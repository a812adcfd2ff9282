import type { ISql } from 'postgres'
import { keepSent, type Way } from '../../meeting/api.ts'

/** Returns the version of what a meeting's invitation says now, which is new if that has changed. Call it under the roll's lock. */
export async function presentVersion(tx: ISql, meeting: number): Promise<number> {
  const [{ version }] = await tx<[{ version: number }]>`
    with last as (select version, told from plenum.notice where meeting_id = ${meeting} order by version desc limit 1),
    added as (
      insert into plenum.notice (meeting_id, version, told)
      select ${meeting}, coalesce((select version + 1 from last), 0), present from plenum.notice_of(${meeting}) present
      where present is distinct from (select told from last) returning version)
    select coalesce((select version from added), (select version from last)) as version`
  return version
}

export type Delivery = Readonly<{ meeting: number; version: number; way: Way; address?: string }>

/** Keeps that these members were invited. Nobody is invited to a meeting that is over. */
export async function noteDelivery(
  tx: ISql,
  { meeting, version, way, address = '' }: Delivery,
  members: readonly number[],
): Promise<void> {
  await tx`
    insert into plenum.delivery (meeting_id, member_id, version, way, address)
    select ${meeting}, member, ${version}, ${way}, ${address} from unnest(${members as number[]}::int[]) member
    where exists (select from membership_meeting where id = ${meeting} and state < 2)
      and exists (select from membership_membermeetingkey where meeting_id = ${meeting} and member_id = member offset 0)
    on conflict do nothing`
}

/** Keeps that these members' invitations were taken out. A card or a link alone tells of no change, so it counts only as the first. */
export async function noteHandedOut(
  tx: ISql,
  meeting: number,
  form: 'letters' | 'exported' | 'cards' | 'shown',
  members: readonly number[],
): Promise<void> {
  const invited = await tx<{ id: number }[]>`
    select member_id id from plenum.delivery where meeting_id = ${meeting} and ${form === 'cards' || form === 'shown'}`
  const known = new Set(invited.map(({ id }) => id))
  const told = members.filter((id) => !known.has(id))
  if (told.length === 0) return
  // One link is shown to let a chair prepare, or a teller make a key.
  if (form !== 'shown') await keepSent(tx, meeting, { isLinksOnly: form === 'exported' })
  const way = form === 'letters' ? 'letter' : 'link'
  await noteDelivery(tx, { meeting, version: await presentVersion(tx, meeting), way }, told)
}

/** Returns the UID of the meeting's event. The first one stays, even if what it was made from changes. */
export async function keepUid(sql: ISql, meeting: number, made: string): Promise<string> {
  await sql`update plenum.notice set uid = ${made} where meeting_id = ${meeting} and version = 0 and uid is null`
  const [first] = await sql<
    { uid: string }[]
  >`select uid from plenum.notice where meeting_id = ${meeting} and version = 0`
  return first?.uid ?? made
}
