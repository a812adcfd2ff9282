import type { ISql, Sql } from 'postgres'
import {
  deleteFromComing,
  deleteMeetingRows,
  eraseAsMover,
  eraseComments,
  eraseFromNominations,
  eraseNameFromComing,
  findColumns,
  forgetErasedOwners,
  holdMeetingWrites,
  holdNominations,
  keepSettledTies,
  losingAdvance,
  losingNomination,
  losingProxyOrMotion,
  readProxyNames,
} from '../meeting/api.ts'
import { renameAct } from '../secretariat/activity/record.ts'
import { forgetNamesInActivity, readAllNames, readKeptNames, sweepActivity } from './activity/forget.ts'
import { forgetInLog } from './link-log.ts'
import { lockMeeting, open, pending } from './meetings.ts'
import { noMember, notAllowed, Refusal } from './refusal.ts'
import { isMemberOn, lockRoll } from './roll.ts'
import { isOwn, today } from './settings.ts'
import type { Organiser } from '../access/caller.ts'
import { leaveStub } from './decisions.ts'
import { tellOfCancellation } from './mail/cancellation.ts'
import { addressGuestsNews, keepWaitingNews } from './mail/erased-news.ts'

/** What these say about a member is no part of a meeting's record, so it goes even if the meeting was held. */
export const personalTables = [
  'plenum.member',
  'plenum.group_member',
  'plenum.seat',
  'plenum.invitation',
  'plenum.delivery',
  'plenum.invited_guest',
  'plenum.suspended_key',
  'plenum.post',
  'plenum.list_link',
  'plenum.identity',
  'plenum.former_identity',
  'plenum.lockout',
  'plenum.sign_in',
  'plenum.site_member',
  'plenum.namesake',
  'plenum.form_request',
]

const memberColumns = ['member_id', 'principal_id', 'holder_id']
const invitationTables = ['membership_membermeetingkey', 'membership_meeting_members']
const [chairTable, lineTable] = ['membership_meeting_meetingadmins', 'membership_meetingmessagelog']

/**
 * Removes all that Plenum holds about a meeting, its minutes too: they hold the attendance, and rest on the transcript.
 * One that members knew of leaves a stub. On a site's database the site must have deleted the meeting.
 */
export async function eraseMeeting(
  tx: ISql,
  id: number,
  by?: Organiser,
  { tellsInvited = false, onlyIfPlanned = false } = {},
): Promise<void> {
  const isOurs = await isOwn(tx)
  // Without the meeting's row of the lease, the writes that follow fail.
  await holdMeetingWrites(tx, id)
  const isSent = !isOurs || (await wasSent(tx, id))
  if (onlyIfPlanned && (await lockMeeting(tx, id)) !== pending)
    throw new Refusal(409, 'notPlanned', `meeting ${id} has begun or is over`)
  if (!isSent) await renameAct(tx, 'draftErased')
  else if (by && by.type !== 'administrator') throw notAllowed()
  if (isOurs && isSent) {
    await leaveStub(tx, id, by?.name ?? null)
    await keepSettledTies(tx, id)
    await keepWaitingNews(tx, id)
    if (tellsInvited) await tellOfCancellation(tx, id)
  }
  let rows = isOurs ? await eraseFromSiteTables(tx, id) : await requireDeleted(tx, id)
  if (isOurs) await addressGuestsNews(tx, id)
  rows += await deleteMeetingRows(tx, id)
  if (rows === 0) throw new Refusal(404, 'noMeeting', `Plenum holds nothing about a meeting ${id}`)
  if (!isOurs) return
  await sweepActivity(tx)
  await forgetNames(tx)
}

/** Whether members may know of a meeting or vote. */
async function wasSent(tx: ISql, id: number): Promise<boolean> {
  await lockRoll(tx)
  if ((await lockMeeting(tx, id)) !== pending) return true
  const signs = await tx`
    select from plenum.invitation where meeting_id = ${id} union all select from plenum.delivery where meeting_id = ${id}
    union all select from plenum.activity where meeting = ${id} and act = 'released' limit 1`
  return signs.count > 0
}

async function requireDeleted(tx: ISql, id: number): Promise<0> {
  const [known] = await tx`select from membership_meeting where id = ${id}::bigint`
  if (known)
    throw new Refusal(
      409,
      'onSite',
      `pgeu-system still has meeting ${id}, with its transcript: delete it there first`,
    )
  return 0
}

async function eraseFromSiteTables(tx: ISql, id: number): Promise<number> {
  await lockRoll(tx)
  if ((await lockMeeting(tx, id)) === open)
    throw new Refusal(
      409,
      'stillOpen',
      `meeting ${id} is open: its chair has to finish it first, or to announce its result`,
    )
  // These mails name no meeting, so that they outlast it.
  for (const [text, losing] of Object.entries({
    erased: losingAdvance,
    erasedElection: losingNomination,
    erasedMeeting: losingProxyOrMotion,
  }))
    await tx`
      insert into plenum.post (member_id, kind, details, due_at)
      select member_id, 'memo', jsonb_build_object('kind', 'memo', 'text', ${text}::text, 'values', jsonb_build_object('title', m.name)), now()
      from plenum.mail_server, membership_meeting m, lateral (${losing(tx)}) voters where m.id = ${id}`
  for (const table of [...invitationTables, chairTable, lineTable])
    await tx`delete from ${tx(table)} where meeting_id = ${id}`
  return (await tx`delete from membership_meeting where id = ${id}`).count
}

/** Erases a member who has left. What meetings that were held say about them stays, with their name. */
export async function eraseMember(tx: ISql, id: number): Promise<void> {
  await holdNominations(tx)
  await lockRoll(tx)
  const [member] = await tx<{ isMember: boolean; isInMeeting: boolean }[]>`
    select ${isMemberOn(tx, today(tx))} "isMember",
      exists (select from membership_membermeetingkey k join membership_meeting m on m.id = k.meeting_id
        where k.member_id = ${id} and m.state = ${open}) "isInMeeting"
    from membership_member join plenum.member on member_id = user_id where user_id = ${id}`
  if (!member) throw noMember()
  if (member.isMember) throw new Refusal(409, 'stillMember', 'only a member who has left can be erased')
  if (member.isInMeeting) throw new Refusal(409, 'inMeeting', 'they are invited to a meeting that is open')
  await eraseFromComing(tx, id)
}

/** Erases somebody from everything but the meetings that have been opened. */
export async function eraseFromComing(tx: ISql, id: number): Promise<void> {
  await forgetInLog(tx, id)
  await eraseComments(tx, id)
  await eraseAsMover(tx, id)
  await eraseFromNominations(tx, id)
  for (const { table, column, isOfMeeting } of await findColumns(tx, ...memberColumns)) {
    if (table === 'plenum.link_log') continue
    if (personalTables.includes(table)) await tx`delete from ${tx(table)} where ${tx(column)} = ${id}`
    else if (isOfMeeting) await deleteFromComing(tx, { table, column }, id)
  }
  for (const table of invitationTables) await tx`delete from ${tx(table)} where member_id = ${id}`
  await deleteFromComing(tx, { table: chairTable, column: 'member_id' }, id)
  await tx`update membership_member set paiduntil = null where user_id = ${id}`
  await forgetErasedOwners(tx)
  await eraseByName(tx, id)
  await sweepActivity(tx)
  await tx`update plenum.erased_meeting set readers = array_remove(readers, ${id}::int) where ${id} = any(readers)`
  await forgetNames(tx)
}

/** Takes somebody out of the places that have only their name. */
async function eraseByName(tx: ISql, id: number): Promise<void> {
  const names = await readAllNames(tx, tx`select ${id}::int`)
  await forgetNamesInActivity(tx, names)
  await eraseUnusedNames(tx, names)
}

/** Finishes the erasures that 0.4.0 has made, once. They have left no list of names, so it goes by those that only a member can have had. */
export async function finishEarlierErasures(sql: Sql): Promise<void> {
  await sql.begin(async (tx) => {
    const { count } = await tx`delete from plenum.unswept_activity`
    if (count === 0) return
    const members = await tx<{ name: string }[]>`
      select actor as name from plenum.activity where actor_type = 'chair' and actor <> ''
      union select fullname from membership_member where user_id not in (select member_id from plenum.member)`
    // Before the log began, an unknown name may be that of a member who was renamed.
    const [log] = await tx<{ since: Date }[]>`
      select min(done_at) since from plenum.activity having bool_or(act = 'memberErased')`
    if (log) {
      const parties = await readProxyNames(tx, log.since)
      await eraseUnusedNames(tx, new Set([...members.map(({ name }) => name), ...parties]))
    }
    await sweepActivity(tx)
  })
}

/** A planned meeting keeps a name that may mean somebody else. */
async function eraseUnusedNames(tx: ISql, names: ReadonlySet<string>): Promise<void> {
  const others = await readKeptNames(tx)
  for (const { name } of await tx<{ name: string }[]>`select name from plenum.organiser`) others.add(name)
  for (const name of names) {
    if (others.has(name)) continue
    await tx`update plenum.import_notice set reason = replace(reason, ${name}, '...')`
    for (const line of await eraseNameFromComing(tx, name))
      await tx`update membership_meetingmessagelog set message = ${line.text} where id = ${line.id}`
  }
}

/** Removes the names of erased members whom no meeting mentions. */
async function forgetNames(tx: ISql): Promise<void> {
  const erased = await tx<{ id: number }[]>`
    select user_id id from membership_member except select member_id from plenum.member`
  const unused = new Set(erased.map(({ id }) => id))
  const mentions = [
    ...(await findColumns(tx, ...memberColumns)).filter(({ isOfMeeting }) => isOfMeeting),
    { table: chairTable, column: 'member_id' },
    { table: lineTable, column: 'sender_id' },
  ]
  for (const { table, column } of mentions) {
    if (unused.size === 0) return
    const mentioned = await tx<{ id: number }[]>`
      select distinct ${tx(column)}::int id from ${tx(table)} where ${tx(column)} = any(${[...unused]}::int[])`
    for (const { id } of mentioned) unused.delete(id)
  }
  await tx`delete from membership_member where user_id = any(${[...unused]}::int[])`
  await tx`delete from auth_user where id = any(${[...unused]}::int[])`
}
