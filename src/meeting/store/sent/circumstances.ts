// What the activity log says about a meeting's voters and organisers. It is stored at the end, for the minutes.

import type { ISql } from 'postgres'
import { groupOfChange, readLoggedChanges } from '../../../activity/changes.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { countUnreached } from '../../../secretariat/post.ts'
import { readUntold } from '../../incidents/store.ts'
import { type Circumstances, lookBackDays, type MinutesFacts } from '../../minutes/facts.ts'
import { isBoardsDischarge } from '../../voting/item-kinds.ts'
import { readTouchedVotes } from './touched-votes.ts'
import { countNeverInvited, countUnselected, isNoneInvited } from './uninvited.ts'
import { readSignInFacts } from './sign-ins.ts'
import { countChangedVoters } from './changed-voters.ts'
import { readEnablers, sortedDistinct } from './enablers.ts'
import { lookBackStart, openingTime } from './period.ts'

type ActCounts = Pick<Required<Circumstances>, 'reopened' | 'relisted' | 'mailChanges' | 'mailRemovals'>

async function countActs(tx: ISql, meeting: number): Promise<ActCounts> {
  const since = lookBackStart(tx, meeting)
  const edits = { since, meeting, acts: ['meetingChanged'] } as const
  const relistings = [
    ...(await readLoggedChanges(tx, { ...edits, subjects: ['membership_meeting_members', 'meeting_group'] })),
    ...(await readLoggedChanges(tx, { ...edits, subjects: ['membership_meeting'], altered: ['allmembers'] })),
  ]
  const ofMail = { since, subjects: ['mail_server'] } as const
  const changes = await readLoggedChanges(tx, {
    ...ofMail,
    acts: ['mailServerChanged'],
    altered: ['host', 'port', 'username'],
  })
  const removals = await readLoggedChanges(tx, { ...ofMail, acts: ['mailServerRemoved'] })
  const earlier = await tx`
    select from plenum.minutes where meeting_id = ${meeting} and not exists (select from plenum.long_vote where meeting_id = ${meeting})`
  return {
    reopened: earlier.count,
    relisted: new Set(relistings.map(({ entry }) => entry)).size,
    mailChanges: changes.length,
    mailRemovals: removals.length,
  }
}

/** For each organiser who has acted here, whoever else was shown the link with which they did. */
async function readIssuers(sql: ISql, meeting: number): Promise<Required<Circumstances>['issuers']> {
  const enablers = await readEnablers(sql, meeting, [
    'organiserAdded',
    'organiserInvited',
    'organiserRelinked',
    'organiserLinkMailed',
  ])
  return sortedDistinct(
    enablers
      .filter(({ actor }) => actor.type === 'organiser')
      .map(({ name, actor, act }) => ({ name, by: actor.name, isReplaced: act === 'organiserRelinked' })),
  )
}

type MinuteTakers = Required<Circumstances>['minuteTakers']

/** The table's page is opened with a chair's link, so the record has that name for whatever an organiser enters. */
async function readMinuteTakers(sql: ISql, meeting: number): Promise<MinuteTakers> {
  const shown = await sql<MinuteTakers>`
    select distinct fullname as name, organiser as by
    from plenum.link_log join plenum.details using (meeting_id)
      join membership_meeting_meetingadmins using (meeting_id, member_id) join membership_member on user_id = member_id
    where meeting_id = ${meeting} and at_table and action = 'shown' and organiser is not null order by 1, 2`
  return shown.flatMap(({ name, by }) => (name === by ? [] : { name: withoutDirections(name), by }))
}

/** If the board's discharge is on the agenda: the voters who may have decided on their own, unless they were barred. */
export async function readFormerBoard(
  sql: ISql,
  meeting: number,
): Promise<{ member: number; name: string }[]> {
  const items = await sql<{ title: string }[]>`
    select title from plenum.item where meeting_id = ${meeting} and state <> 'withdrawn'`
  if (!items.some(({ title }) => isBoardsDischarge(title))) return []
  return await readLeftBoard(sql, meeting)
}

/** At the opening, records whom a discharge concerns besides the present board. */
export async function keepFormerBoard(tx: ISql, meeting: number): Promise<void> {
  const former = (await readLeftBoard(tx, meeting)).map(({ member }) => member)
  if (former.length > 0)
    await tx`update plenum.assembly set former_board = ${former}::int[] where meeting_id = ${meeting}`
}

/** The voters who were taken off the board shortly before the opening. */
async function readLeftBoard(sql: ISql, meeting: number): Promise<{ member: number; name: string }[]> {
  const removals = await readLoggedChanges(sql, {
    subjects: ['group_member'],
    fate: 'removed',
    since: lookBackStart(sql, meeting),
  })
  const changes = await readLoggedChanges(sql, {
    subjects: ['member_group'],
    altered: ['is_board'],
    since: lookBackStart(sql, meeting),
  })
  const retired = changes.flatMap(({ key, before }) => (before?.is_board ? Number(key) : []))
  const [{ board, replaced }] = await sql<[{ board: number; replaced: number[] }]>`
    select id board, to_json(array(select member_id from plenum.group_member where group_id = any(${retired}::int[])
      except select member_id from plenum.group_member where group_id = g.id)) replaced
    from plenum.member_group g where is_board`
  const boards = [board, ...retired]
  const removed = [
    ...removals.flatMap((one) => (boards.includes(groupOfChange(one)) ? one.member : [])),
    ...replaced,
  ]
  const former = await sql<{ member: number; name: string }[]>`
    select member_id::int member, name from plenum.roll join plenum.assembly using (meeting_id)
    where meeting_id = ${meeting} and not (struck and is_voteless) and member_id = any(${removed}::bigint[])
      and member_id <> all(coalesce(opened_board, '{}')) order by name`
  return former.map(({ member, name }) => ({ member, name: withoutDirections(name) }))
}

type LaterNames = Required<Circumstances>['renamed']

/** Each other name that somebody on the voting list has had since the opening. */
async function readLaterNames(sql: ISql, meeting: number): Promise<LaterNames> {
  const renamings = await readLoggedChanges(sql, {
    subjects: ['membership_member'],
    since: openingTime(sql, meeting),
  })
  const namesOf = new Map<number | null, Set<string>>()
  for (const { member, after } of renamings)
    if (after?.fullname) namesOf.set(member, (namesOf.get(member) ?? new Set<string>()).add(after.fullname))
  const voters = await sql<{ id: number; name: string }[]>`
    select member_id id, name from plenum.roll
    where meeting_id = ${meeting} and member_id = any(${[...namesOf.keys()]}::bigint[]) order by name, id`
  return voters.flatMap(({ id, name }) =>
    [...(namesOf.get(id) ?? [])]
      .filter((later) => later !== name)
      .map((later) => ({ name: withoutDirections(name), later: withoutDirections(later) })),
  )
}

const bareName = (name: string): string =>
  name
    .normalize('NFKD')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]|\p{Default_Ignorable_Code_Point}/gu, '')

/** Those of these names that read like that of an older organiser, or of one who was removed shortly before. */
async function readNamesakes(sql: ISql, meeting: number, names: readonly string[]): Promise<string[]> {
  const removals = await readLoggedChanges(sql, {
    subjects: ['organiser'],
    fate: 'removed',
    since: lookBackStart(sql, meeting),
  })
  const organisers = [
    ...(await sql<{ id: number; name: string }[]>`select id::int, name from plenum.organiser`),
    ...removals.map(({ key, before }) => ({ id: Number(key), name: before?.name ?? '' })),
  ].sort((one, other) => one.id - other.id)
  return [...new Set(names)].filter((name) => {
    const [, ...later] = organisers.filter((one) => bareName(one.name) === bareName(name))
    return later.some((one) => one.name === name)
  })
}

/** The notices that no mail has carried: of this meeting's incidents, and of changed addresses and organisers. */
async function countUntold(sql: ISql, meeting: number): Promise<number> {
  const [{ untold }] = await sql<[{ untold: number }]>`
    select coalesce(sum(untold), 0)::int untold from plenum.activity, plenum.assembly
    where meeting_id = ${meeting} and done_at > roll_fixed_at - make_interval(days => ${lookBackDays})`
  return (await readUntold(sql, meeting)).reduce((sum, { names }) => sum + names.length, untold)
}

/** Call it in the transaction that finishes a meeting or vote, or holds its result. A site's database has none of this. */
export async function storeCircumstances(tx: ISql, meeting: number): Promise<void> {
  const [isOwn] = await tx`select from plenum.association`
  if (!isOwn) return
  const counts = await countActs(tx, meeting)
  const issuers = await readIssuers(tx, meeting)
  const noneInvited = await isNoneInvited(tx, meeting)
  // Plenum cannot know how a meeting was called that it has learnt of afterwards.
  const [isTypedUp] =
    await tx`select from plenum.details where meeting_id = ${meeting} and typed_up_by is not null`
  const all: Circumstances = {
    ...counts,
    ...(await countChangedVoters(tx, meeting)),
    issuers,
    namesakes: await readNamesakes(
      tx,
      meeting,
      issuers.map(({ name }) => name),
    ),
    minuteTakers: await readMinuteTakers(tx, meeting),
    formerBoard: (await readFormerBoard(tx, meeting)).map(({ name }) => name),
    renamed: await readLaterNames(tx, meeting),
    untold: counts.mailRemovals > 0 ? await countUntold(tx, meeting) : 0,
    unreached: await countUnreached(tx, meeting),
    uninvited: await countNeverInvited(tx, meeting),
    unselected: await countUnselected(tx, meeting),
    ...(await readSignInFacts(tx, meeting)),
    ...(noneInvited && !isTypedUp && { noneInvited }),
  }
  const facts: Circumstances = Object.fromEntries(
    Object.entries(all).filter(([, value]) => (Array.isArray(value) ? value.length : value) !== 0),
  )
  const touched = await readTouchedVotes(tx, meeting, noneInvited)
  // Readers take the numbers for touches in minutes that lack this field.
  if (touched.named.length > 0 || touched.weights || Object.keys(facts).length > 0) facts.touched = touched
  await tx`
    insert into plenum.circumstances (meeting_id, facts) values (${meeting}, ${JSON.stringify(facts)}::text::jsonb)
    on conflict (meeting_id) do update set facts = excluded.facts`
}

export async function readCircumstances(
  sql: ISql,
  meeting: number,
): Promise<Pick<MinutesFacts, 'circumstances'>> {
  const [row] = await sql<
    { facts: Circumstances }[]
  >`select facts from plenum.circumstances where meeting_id = ${meeting} and facts <> '{}'`
  return row ? { circumstances: row.facts } : {}
}
