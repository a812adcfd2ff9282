import { createHash } from 'node:crypto'
import type { ISql, PendingQuery, Row } from 'postgres'
import { readRecordUses, recordListedTwice } from '../../meeting/api.ts'
import { keptSpelling } from '../../secretariat/mail-address.ts'
import type { Touched } from '../data.ts'
import type { Actor } from '../../secretariat/keys/log.ts'
import { addMembers, giveKeys, lockRoll } from '../roll.ts'
import { fieldList } from '../member-sql.ts'
import { findPeople, isFound } from '../../db/find-people.ts'
import { readSettings } from '../settings.ts'
import { todayIn } from '../list/dates.ts'
import { groupsIn, groupsText } from '../list/groups.ts'
import type { StoredSample } from '../list/types.ts'
import { readLeftOutRows, storeLeftOutRows } from './import-choices.ts'
import { logChanges, touchedBy } from './touched.ts'
import type { Found, ImportRequest, RightsChange } from './data.ts'
import { limits, ListError } from '../list/remark.ts'
import { isInvited, type Known, type Plan, planImport } from './match.ts'
import { joinedRecords } from './duplicates.ts'
import { moveNamesakes, readNamesakes } from './namesakes.ts'
import { compareRights } from './rights.ts'
import { readGroupNames, type Regrouped, storeListedGroups, requirePlannableGroups } from './groups.ts'
import { copySeats } from './seats.ts'
import { confirmSiteIds, readSiteMembers } from './site-ids.ts'
import { endBindings, findEndingBindings } from '../sign-in/bindings.ts'
import { suspendFormerEntries } from '../sign-in/suspensions.ts'

const members = (sql: ISql): PendingQuery<Row[]> => sql`
  select m.member_id id, p.fullname as name, ${fieldList(sql, 'selected')},
    m.entitled, m.is_voteless "isVoteless", m.is_unlisted "isUnlisted",
    (select string_agg(name, '; ' order by name) from plenum.group_member join plenum.member_group on id = group_id
      where member_id = m.member_id) "groups"
  from plenum.member m join membership_member p on p.user_id = m.member_id`

/** All members, in the order in which they were added. */
export const readMembers = async (sql: ISql): Promise<Known[]> =>
  await sql<Known[]>`${members(sql)} order by id`

export const readMembersFrom = async (sql: ISql, first: number, limit: number): Promise<Known[]> =>
  await sql<Known[]>`select * from (${members(sql)}) m where id >= ${first} order by id limit ${limit}`

export const readMembersById = async (sql: ISql, ids: readonly number[]): Promise<Known[]> =>
  await sql<Known[]>`${members(sql)} where m.member_id = any(${ids}::int[]) order by id`

export const readMember = async (sql: ISql, id: number): Promise<Known | undefined> =>
  (await sql<Known[]>`${members(sql)} where m.member_id = ${id}`)[0]

/**
 * The members against whom the guesses about a list are tried. Of a large association these are the first and the
 * latest, some of each group, some with a last day, and those who could pass for a caption. A renamed group has both its names.
 */
async function readMemberSample(sql: ISql): Promise<Known[]> {
  const sample = await sql<Known[]>`
    with listed as not materialized (select * from plenum.member where not is_unlisted)
    ${members(sql)} where m.member_id = any(array(
      (select member_id from listed order by member_id limit 1000)
      union (select member_id from listed order by member_id desc limit 100)
      union (select member_id from listed where left_on is not null order by member_id limit 200)
      union (select member_id from listed join membership_member on user_id = member_id
        where email is null and number is null and account is null order by fullname like '% %', member_id limit 1000)
      union (select member_id from plenum.member_group g, lateral (
        select member_id from plenum.group_member join listed using (member_id) where group_id = g.id and entitled limit 5) few)))`
  const listedNames = new Map((await readGroupNames(sql)).map(({ name, listedAs }) => [name, listedAs]))
  return sample.map((one) => ({
    ...one,
    groups: groupsText(groupsIn(one.groups).flatMap((name) => [name, listedNames.get(name) ?? name])),
  }))
}

export const readStoredSample = async (sql: ISql): Promise<StoredSample> => ({
  members: await readMemberSample(sql),
  leftOut: await readLeftOutRows(sql),
})

const pageSize = 50

/** SQL for the last word of `name` before a bracket, a comma or a number. It is `lastNameOf` for the usual cases. */
const lastName = (sql: ISql): PendingQuery<Row[]> =>
  sql`reverse(split_part(reverse(rtrim(split_part(split_part(name, '(', 1), ',', 1), ' 0123456789')), ' ', 1))`

/** Searches names, numbers, addresses, accounts and groups. `order` says by which name. */
export async function findMembers(
  sql: ISql,
  search: string,
  skipped: number,
  order: 'first' | 'last',
): Promise<Found> {
  const texts = sql`select id, concat_ws(' ', name, number, email, account, "groups") from (${members(sql)}) m offset 0`
  const ids = await findPeople(sql, texts, search)
  const matching = (): PendingQuery<Row[]> => sql`(${members(sql)}) m where ${isFound(sql, sql`id`, ids)}`
  const sorted = order === 'last' ? sql`${lastName(sql)} || ' ' || name` : sql`name`
  const page = await sql<
    Known[]
  >`select * from ${matching()} order by not entitled, lower(normalize(${sorted}, nfd)), id limit ${pageSize} offset ${skipped}`
  const [{ found, hasWeights }] = await sql<[Omit<Found, 'members'>]>`
    select count(*)::int found, exists (select from plenum.member where weight <> 1) "hasWeights" from ${matching()}`
  return { members: page, found, hasWeights }
}

/** Returns the members for whom to call `giveKeys` before the commit. */
export async function updateMembers(tx: ISql, given: readonly Known[], organiser: Actor): Promise<number[]> {
  const rows = await tx<{ id: number; emails: (string | null)[] }[]>`
    with known as (
      select member_id, email, true is_present from plenum.member
      union all select member_id, address, false from plenum.invitation where address ~ '[^ -~]|xn--')
    select member_id::int id, json_agg(email order by is_present) emails from known
    where member_id = any(${given.map(({ id }) => id)}::int[]) group by 1`
  // An address that comes back takes the spelling to which its link went.
  const stored = new Map(rows.map(({ id, emails }) => [id, emails]))
  const changed = given.map((one) => ({
    ...one,
    email: (stored.get(one.id) ?? []).reduce((email, known) => keptSpelling(known, email), one.email),
  }))
  await logChanges(tx, changed, organiser)
  const ending = await findEndingBindings(tx, changed)
  const suspended = await suspendFormerEntries(tx, ending)
  await endBindings(tx, ending)
  await tx`
    with given as materialized (
      select * from json_to_recordset(${JSON.stringify(changed)}::text::json)
        as g (id int, name text, entitled boolean, "isUnlisted" boolean, "isVoteless" boolean, ${fieldList(tx, 'record')})),
    named as (
      update membership_member p set fullname = g.name from given g where p.user_id = g.id and p.fullname <> g.name),
    -- What the mail server said of the former address does not hold for the new one.
    readdressed as (
      update plenum.invitation i set refusal = null from given g join plenum.member m on m.member_id = g.id
      where i.member_id = g.id and i.refusal is not null and g.email is distinct from m.email)
    update plenum.member m
    set (${fieldList(tx, 'columns')}) = (${fieldList(tx, 'values')}), entitled = g.entitled,
      is_voteless = not g.entitled and coalesce(g."isVoteless", false),
      is_unlisted = not g.entitled and coalesce(g."isUnlisted", m.is_unlisted)
    from given g where m.member_id = g.id`
  return [...changed.map(({ id }) => id), ...suspended]
}

export type PlannedImport = Readonly<{ plan: Plan; stamp: string; touched: Touched[]; rights: RightsChange }>

/** What a list would change. `stamp` is another as soon as any member is. */
export async function planOf(sql: ISql, request: ImportRequest): Promise<PlannedImport> {
  requirePlannableGroups(request.members)
  const before = await readMembers(sql)
  const today = todayIn((await readSettings(sql)).zone)
  const fromSite = request.hasStableIds ? await readSiteMembers(sql) : undefined
  const areTwoPeople = await readNamesakes(sql)
  const options = { ...request, today, fromSite, areTwoPeople, groups: await readGroupNames(sql) }
  let plan = planImport(before, request.members, options)
  if (plan.gone.some(({ duplicateOf }) => duplicateOf !== undefined))
    plan = planImport(before, request.members, { ...options, uses: await readRecordUses(sql) })
  const staying = before.filter(isInvited).length - plan.gone.length
  if (staying + plan.added.length > limits.members) throw new ListError('tooMany', { most: limits.members })
  const hash = createHash('sha256')
  for (const member of before) hash.update(JSON.stringify(member))
  const touched = await touchedBy(
    sql,
    [...plan.changed, ...plan.gone, ...plan.freed].map(({ after }) => after),
  )
  return { plan, stamp: hash.digest('base64url'), touched, rights: compareRights(before, plan, today) }
}

/** One statement's worth, which keeps the memory of a large import small. */
const batch = 5000

/** Stores a plan, with all that follows for groups, links and open votes. The caller has locked the list. */
export async function storeChanges(
  tx: ISql,
  plan: Pick<Plan, 'changed' | 'gone'> & Partial<Plan>,
  organiser: Actor,
): Promise<void> {
  const { added: newcomers = [], freed = [], relisted = [] } = plan
  const changed = [...plan.changed, ...plan.gone, ...freed].map(({ after }) => after)
  const concerned = [...relisted]
  for (let at = 0; at < changed.length; at += batch)
    concerned.push(...(await updateMembers(tx, changed.slice(at, at + batch), organiser)))
  await tx`update plenum.member set is_unlisted = false where member_id = any(${relisted}::int[])`
  const regrouped: Regrouped[] = plan.changed.flatMap(({ before, after }) =>
    before.groups === after.groups ? [] : after,
  )
  for (let at = 0; at < newcomers.length; at += batch) {
    const added = newcomers.slice(at, at + batch)
    const ids = await addMembers(
      tx,
      added.map(({ number = null, email = null, left = null, weight = '1', ...rest }) => ({
        ...rest,
        number,
        email,
        leftOn: left,
        weight,
      })),
    )
    concerned.push(...ids)
    regrouped.push(...ids.map((id, n) => ({ id, groups: added[n]?.groups })).filter(({ groups }) => groups))
  }
  await storeListedGroups(tx, regrouped)
  for (const { before, duplicateOf } of plan.gone)
    if (duplicateOf !== undefined) {
      await moveNamesakes(tx, before.id, duplicateOf)
      await copySeats(tx, before.id, duplicateOf)
    }
  await giveKeys(tx, organiser, { members: concerned })
  await recordListedTwice(tx, joinedRecords(plan))
}

/**
 * Imports a list in the transaction `tx`, unless a doubt is open.
 *
 * @throws ListError if the members are no longer those of the request's preview
 */
export async function importList(
  tx: ISql,
  request: ImportRequest,
  organiser: Actor = null,
): Promise<PlannedImport & { isMade: boolean }> {
  await lockRoll(tx)
  const planned = await planOf(tx, request)
  const { plan, stamp } = planned
  if ((request.stamp ?? stamp) !== stamp) throw new ListError('changedMeanwhile')
  if (plan.doubts.some(({ isSame }) => isSame === null)) return { ...planned, isMade: false }
  await storeChanges(tx, plan, organiser)
  if (request.leftOut) await storeLeftOutRows(tx, request.leftOut, request.keepsOthers)
  if (request.hasStableIds) await confirmSiteIds(tx, request.members)
  return { ...planned, isMade: true }
}
