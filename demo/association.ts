import type { ISql, Sql } from 'postgres'
import { newListLink } from '../src/association/invitations/own-links.ts'
import { firstOrganiser, linkOrganiser } from '../src/association/organisers.ts'
import { addMembers, giveKeys } from '../src/association/roll.ts'
import { storeSettings } from '../src/association/settings.ts'
import { hashOf } from '../src/edge/tokens/secret.ts'
import { agenda } from './agenda.ts'
import { prepareAssembly } from './assembly.ts'
import { seatBoard } from './board.ts'
import { people, type Person } from './people.ts'

export type Seat = Readonly<{ person: Person; memberId: number; name: string; key: string }>
export type SampleMeeting = Readonly<{ id: number; chair: Seat; seats: readonly Seat[] }>

export type Sample = Readonly<{
  /** Null once the user's own list has replaced the sample members. */
  meeting: SampleMeeting | null
  /** The secret of an organiser's link. */
  organiser: string
  hasOwnMembers: boolean
  /** The secret of the link to a sample member's home; null once the user has members of their own. */
  memberHome: string | null
}>

/** What the demo has made. It plays nobody else, and in no other meeting, whatever the user adds. */
type Made = { members: number[]; meeting: number | null; organiser: string }

/** Names the association, and notes these ids as those of `people`. */
export async function foundSample(tx: ISql, members: number[]): Promise<void> {
  const here = Intl.DateTimeFormat().resolvedOptions().timeZone
  const [isKnown] = await tx`select where plenum.known_zone(${here}) is not null`
  const zone = isKnown ? here : 'UTC'
  await storeSettings(tx, { name: 'Riverside Rowing Club', language: 'en', zone })
  await tx`create schema demo`
  await tx`create table demo.made as select ${members}::int[] members, null::int meeting, ''::text organiser`
  await giveKeys(tx)
}

/** The sample association, with a meeting that is not finished. The database must be Plenum's own. */
export const ensureSample = (sql: Sql): Promise<Sample> =>
  sql.begin(async (tx) => {
    const made = await ensureMembers(tx)
    const organiser = await ensureOrganiser(tx, made)
    const id = await ensureMeeting(tx, made)
    await tx`update demo.made set meeting = ${id}, organiser = ${organiser}`
    const [own] = await tx`select from plenum.member where member_id <> all(${made.members}::int[]) limit 1`
    return {
      meeting: id === null ? null : await seatsIn(tx, id, made.members),
      organiser,
      hasOwnMembers: own !== undefined,
      memberHome: own ? null : await newListLink(tx, made.members[0] ?? 0, `${people[0]?.id}@example.org`),
    }
  })

async function ensureMembers(tx: ISql): Promise<Made> {
  const [isFounded] = await tx`select where to_regclass('demo.made') is not null`
  if (!isFounded) {
    const [anybody] = await tx`select from plenum.member limit 1`
    if (anybody)
      throw new Error('This folder holds an association that is no sample. Serve it by plenum -data.')
    const listed = people.map(({ id, name }, place) => ({
      name,
      number: `S${place + 1}`,
      email: `${id}@example.org`,
    }))
    const members = await addMembers(tx, listed)
    await foundSample(tx, members)
    await seatBoard(tx, members)
  }
  const [made] = await tx<[Made]>`select members, meeting, organiser from demo.made`
  return made
}

/** A new link would sign the organiser out, so the last one is kept while it works. */
async function ensureOrganiser(tx: ISql, { organiser }: Made): Promise<string> {
  const [works] = await tx`select from plenum.organiser where link_hash = ${hashOf(organiser)}`
  return works ? organiser : await linkOrganiser(tx, firstOrganiser)
}

async function ensureMeeting(tx: ISql, { members, meeting }: Made): Promise<number | null> {
  const [unfinished] = await tx`select from membership_meeting where id = ${meeting} and state < 2`
  const entitled = await tx`
    select from membership_member where user_id = any(${members}::int[]) and paiduntil >= current_date`
  if (entitled.length === 0) return null
  if (unfinished) return meeting
  if (entitled.length !== people.length) return null
  return await prepareAssembly(tx, members, { title: 'Annual General Meeting', agenda, language: 'en' })
}

export async function seatsIn(tx: ISql, id: number, members: number[]): Promise<SampleMeeting | null> {
  const keys = await tx<Omit<Seat, 'person'>[]>`
    select k.member_id "memberId", m.fullname as name, k.key
    from membership_membermeetingkey k join membership_member m on m.user_id = k.member_id
    where k.meeting_id = ${id} and k.member_id = any(${members}::int[])`
  const seats = people.flatMap((person, place) =>
    keys.filter(({ memberId }) => memberId === members[place]).map((seat) => ({ ...seat, person })),
  )
  const chair = seats.find(({ person }) => person.part === 'chair')
  return chair ? { id, chair, seats } : null
}
