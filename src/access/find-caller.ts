// Turns a cookie, a link, a pass or a token into a caller. Only this file says whether one has expired, is banned, or belongs to
// another meeting. Queries about many people take those conditions from here as SQL.

import type { ISql, PendingQuery, Row } from 'postgres'
import { isReplaced, readLoggedChanges } from '../activity/changes.ts'
import { hashOf } from '../edge/tokens/secret.ts'
import { withoutDirections } from '../hub/text.ts'
import type {
  HomeOwner,
  KeyHolder,
  MeetingCaller,
  Organiser,
  OrganiserRole,
  PassHolder,
  Program,
} from './caller.ts'
import { groupOfMeeting, type Scope } from './group-scope.ts'

type Fragment = PendingQuery<Row[]>
type ExpiringTable =
  | 'organiser_session'
  | 'organiser_link'
  | 'minutes_pass'
  | 'list_link'
  | 'home_pass'
  | 'operator_link'

/** SQL for the rows of a table of secrets that still count. */
export const unexpired = (sql: ISql, table: ExpiringTable): Fragment =>
  sql`(select * from plenum.${sql(table)} where expires_at > now())`

/** SQL for whether the member of row `k` is banned from its meeting. */
export const isBanned = (sql: ISql): Fragment =>
  sql`exists (select from plenum.ban b where b.meeting_id = k.meeting_id and b.member_id = k.member_id)`

/** SQL for a table of the members who have a chair's powers: those who were named, and those whom their meeting has elected. */
export const chairsWithDesk = (sql: ISql): Fragment => sql`(
  select meeting_id, member_id from membership_meeting_meetingadmins
  union all select meeting_id, member_id from plenum.office where role = 'chair' and replaced is not null and to_at is null)`

/** SQL for a table of the organisers who are signed in, with a row for each session. */
const sessions = (sql: ISql): Fragment => sql`(
  select o.id, o.name, o.email, o.role, o.group_id, s.hash session, s.expires_at
  from ${unexpired(sql, 'organiser_session')} s join plenum.organiser o on o.id = s.organiser_id)`

/** SQL for a table of the passes that count. One ends with its session, and when its meeting leaves its organiser's group. */
const passes = (sql: ISql): Fragment => sql`(
  select * from plenum.reading_pass p join ${sessions(sql)} s using (session)
  where s.role <> 'groupOrganiser' or s.group_id = ${groupOfMeeting(sql, sql`p.meeting_id`)})`

type SessionRow = Omit<Organiser, 'type'> & { role: OrganiserRole; group_id: number | null }

const scopeOf = ({ role, group_id }: SessionRow): Scope =>
  role === 'groupOrganiser' ? { group: group_id } : {}

export async function findOrganiser(sql: ISql, cookie: string): Promise<Organiser | null> {
  const [found] = await sql<SessionRow[]>`select * from ${sessions(sql)} s where session = ${hashOf(cookie)}`
  if (!found) return null
  const { role, id, name, email, session } = found
  return { type: role, id, name, email, session, ...scopeOf(found) }
}

/** The id of the organiser whom this link signs in. The link cannot be replaced until the transaction ends. */
export async function findLinkedOrganiser(tx: ISql, link: string): Promise<number | null> {
  const [found] = await tx<{ id: number }[]>`
    select id from plenum.organiser where link_hash = ${hashOf(link)} or (id, email) in (
      select organiser_id, address from ${unexpired(tx, 'organiser_link')} l where hash = ${hashOf(link)} for update)
    for share`
  return found?.id ?? null
}

/** The link works only while the address to which it went is the member's or the guest's. That of a sign-in ends with its binding. */
export async function findHomeOwner(sql: ISql, secret: string): Promise<HomeOwner | null> {
  const [found] = await sql<Omit<HomeOwner, 'type'>[]>`
    select member_id id, p.fullname as name, e.email address
    from ${unexpired(sql, 'list_link')} l join membership_member p on p.user_id = l.member_id
      join (select member_id, email from plenum.member union all select member_id, email from plenum.invited_guest) e using (member_id)
    where l.hash = ${hashOf(secret)} and lower(l.address) = lower(e.email)
    union all select member_id, fullname, null from ${unexpired(sql, 'home_pass')} h
      join plenum.identity i on i.id = h.identity_id join membership_member on user_id = member_id
    where h.hash = ${hashOf(secret)}`
  return found ? { type: 'homeOwner', ...found } : null
}

type KeyOwner = Readonly<{
  id: number
  name: string
  proxy: string | null
  isBanned: boolean
  /** Whether the meeting has rules and is finished, so that it has minutes. */
  isMinuted: boolean
  isChair: boolean
  hasOffice: boolean
}>

/** Also finds a member who is banned. Their link still shows the invitation and the minutes, and nothing else. */
export async function findKeyOwner(sql: ISql, meeting: number, key: string): Promise<KeyOwner | null> {
  // The subquery hides the id from the planner, which would take a new meeting to be empty, and read all its keys.
  const [owner = null] = await sql<KeyOwner[]>`
    select k.member_id id, p.fullname as name, k.proxyname proxy, ${isBanned(sql)} "isBanned",
      m.state > 1 and exists (select from plenum.assembly where meeting_id = m.id) "isMinuted",
      exists (select from ${chairsWithDesk(sql)} a where a.meeting_id = k.meeting_id and a.member_id = k.member_id) "isChair",
      exists (select from plenum.office o where o.meeting_id = k.meeting_id and o.member_id = k.member_id
        and o.role in ('chair', 'secretary') and o.to_at is null) "hasOffice"
    from (select * from membership_membermeetingkey where meeting_id = (select ${meeting}::bigint) and key = ${key} limit 1) k
      join membership_meeting m on m.id = k.meeting_id and m.meetingtype = 1
      join membership_member p on p.user_id = k.member_id`
  return owner
}

/**
 * Whether an officer's link has lost its powers. Links are no longer replaced once there are minutes, so one may lie in a
 * mailbox that is somebody else's by now. A meeting under way keeps its chair.
 */
export async function hasPowerEnded(sql: ISql, meeting: number, member: number): Promise<boolean> {
  const [found] = await sql<
    { hasLeft: boolean | null; wentElsewhere: boolean | null; bySignIn: boolean | null }[]
  >`
    select e.left_on < (now() at time zone coalesce(plenum.known_zone(a.zone), current_setting('timezone')))::date
        or not (e.entitled or (e.is_voteless and not e.is_unlisted)) "hasLeft",
      i.address is not null and lower(i.address) is distinct from lower(e.email) "wentElsewhere",
      i.by_sign_in "bySignIn"
    from plenum.association a, plenum.member e join membership_membermeetingkey k using (member_id)
      join membership_meeting m on m.id = k.meeting_id left join plenum.invitation i on i.key_id = k.id
    where m.id = ${meeting} and e.member_id = ${member}::bigint and (m.state > 1 or m.id in (select meeting_id from plenum.long_vote))`
  if (!found) return false
  if (found.hasLeft || found.wentElsewhere) return true
  // The act that has replaced the link does not count.
  const since = sql`
    select greatest(max(made_at), (select max(done_at) from plenum.link_log
      where meeting_id = ${meeting} and member_id = ${member}::bigint and action = 'replaced')) + interval '1 microsecond'
    from plenum.minutes where meeting_id = ${meeting} having count(*) > 0`
  const changes = await readLoggedChanges(sql, { subjects: ['member'], members: [member], since })
  return changes.some(
    (one) =>
      (one.before?.email && isReplaced(one, 'email')) || (found.bySignIn && isReplaced(one, 'account')),
  )
}

function typeOfOwner({ isChair, hasOffice }: KeyOwner): KeyHolder['type'] {
  if (isChair) return 'chair'
  return hasOffice ? 'secretary' : 'member'
}

async function findOrganisersPass(sql: ISql, meeting: number, pass: string): Promise<PassHolder | null> {
  const [found] = await sql<
    (SessionRow & { may_act: boolean; may_edit: boolean; member_id: number | null })[]
  >`
    select * from ${passes(sql)} p where hash = ${hashOf(pass)} and meeting_id = ${meeting}`
  if (!found) return null
  if (found.may_act && found.member_id !== null) {
    const [opensDesk] = await sql`select from ${deskPasses(sql)} d where key = ${hashOf(pass)}`
    return opensDesk ? { type: 'clerk', meeting, name: found.name, organiser: found.id } : null
  }
  if (found.may_edit) return { type: 'editingOrganiser', meeting, name: found.name, organiser: found.id }
  return {
    type: found.may_act ? 'actingOrganiser' : 'readingOrganiser',
    meeting,
    name: found.name,
    ...scopeOf(found),
  }
}

/** A pass to shared minutes opens nothing while their meeting is open again. */
async function findSharedReader(sql: ISql, meeting: number, pass: string): Promise<PassHolder | null> {
  const [found] = await sql`
    select from ${unexpired(sql, 'minutes_pass')} p join membership_meeting m on m.id = meeting_id
    where hash = ${hashOf(pass)} and meeting_id = ${meeting} and m.state > 1`
  return found ? { type: 'sharedReader', meeting } : null
}

/** `key` is the secret in an address below /meeting/: a member's key, or a pass. */
export async function findMeetingCaller(
  sql: ISql,
  meeting: number,
  key: string,
): Promise<MeetingCaller | null> {
  const owner = await findKeyOwner(sql, meeting, key)
  if (!owner)
    return (await findOrganisersPass(sql, meeting, key)) ?? (await findSharedReader(sql, meeting, key))
  // A ban ends attendance and any office, and leaves the right to the minutes.
  if (owner.isBanned) return owner.isMinuted ? { type: 'sharedReader', meeting } : null
  const given = typeOfOwner(owner)
  const type = given === 'member' || (await hasPowerEnded(sql, meeting, owner.id)) ? 'member' : given
  return {
    type,
    meeting,
    id: owner.id,
    name: withoutDirections(owner.name),
    ...(owner.proxy && { proxy: withoutDirections(owner.proxy) }),
  }
}

/** A pass to a desk begins with this, so that other unknown keys cost a websocket no second query. */
export const deskPrefix = 'desk-'

/** Any other pass to a meeting begins with this. */
export const passPrefix = 'pass-'

/** A pass has the length of a key. */
export const asPass = (prefix: string, secret: string): string => (prefix + secret).slice(0, 54)

export const isPass = (key: string): boolean => key.startsWith(deskPrefix) || key.startsWith(passPrefix)

/** A pass to a member's page can still sign out for this long after it has expired. */
export const signOutHours = 23

/** How long a pass, or the link to a member's page, has left. It is 0 for one that is unknown. */
export async function findSecondsLeft(sql: ISql, secret: string): Promise<number> {
  const [found] = await sql<{ seconds: number }[]>`
    select floor(extract(epoch from expires_at - now()))::int seconds from (
      select hash, expires_at from ${passes(sql)} p
      union all select hash, expires_at from plenum.minutes_pass
      union all select hash, expires_at from plenum.list_link
      union all select hash, expires_at + make_interval(hours => ${signOutHours}) from plenum.home_pass) ends
    where hash = ${hashOf(secret)}`
  return Math.max(found?.seconds ?? 0, 0)
}

/** SQL for a table of the passes that open a desk now. `key` is the hash of the secret. Only a clerk's, which `may_act`, outlasts the opening. */
export const deskPasses = (sql: ISql): Fragment => sql`(
  select k.meeting_id meeting, k.member_id member, k.hash as key, k.name, k.id organiser
  from ${passes(sql)} k
  where k.member_id is not null and not (select mails_only from plenum.association) and not ${isBanned(sql)}
    and (k.may_act or (select state from membership_meeting where id = k.meeting_id) = 0))`

export async function findProgram(sql: ISql, token: string): Promise<Program | null> {
  const [found = null] = await sql<Program[]>`
    select case when may_write then 'writingToken' else 'readingToken' end as type, t.id, t.name, o.name maker,
      reads_groups "readsGroups", reads_members "readsMembers"
    from plenum.api_token t left join plenum.organiser o on o.id = t.organiser_id where hash = ${hashOf(token)}`
  return found
}
