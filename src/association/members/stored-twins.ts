// Finds the twins among today's members, and stores what an organiser says about them.
import type { ISql } from 'postgres'
import { holdVotesOf, readRecordUses } from '../../meeting/api.ts'
import type { Actor } from '../../secretariat/keys/log.ts'
import { readAddressKeys } from '../../secretariat/mail-address.ts'
import type { Need } from '../home/data.ts'
import { Refusal } from '../refusal.ts'
import { isMemberOn, lockRoll } from '../roll.ts'
import { today } from '../settings.ts'
import type { Known } from './match.ts'
import { readNamesakes, storeNamesakes } from './namesakes.ts'
import { readMembersById, storeChanges } from './store.ts'
import { findTwins, isTwinOf, planJoining, type Twins } from './twins.ts'
import { personLine } from './words.ts'

/** Reads those who share an address or an account, since only they can be twins. */
async function readLookalikes(sql: ISql): Promise<Known[]> {
  const keyOf = await readAddressKeys(sql, sql`select email from plenum.member`)
  const rows = await sql<{ id: number }[]>`
    with current as not materialized (select * from plenum.member where ${isMemberOn(sql, today(sql))})
    select unnest(array_agg(member_id::int)) id from (
      select member_id, ${keyOf(sql`email`)} from current
      union all select member_id, lower(account collate "C") from current) signs (member_id, sign)
    where sign is not null group by sign having count(*) > 1`
  return await readMembersById(
    sql,
    rows.map(({ id }) => id),
  )
}

export const readTwins = async (sql: ISql): Promise<Twins[]> =>
  findTwins(await readLookalikes(sql), await readNamesakes(sql))

/** Refuses a member who has just been added and has a twin, unless the organiser has said that they differ. */
export async function refuseTwin(tx: ISql, id: number, differsFrom: readonly number[]): Promise<void> {
  const lookalikes = await readLookalikes(tx)
  const added = lookalikes.find((one) => one.id === id)
  if (!added) return
  const twins = lookalikes.filter((other) => other !== added && isTwinOf(other, added))
  const open = twins.find((twin) => !differsFrom.includes(twin.id))
  if (open)
    throw new Refusal(409, 'twin', 'a member who looks like this one is stored already', {
      id: open.id,
      member: personLine(open),
    })
  await storeNamesakes(
    tx,
    id,
    twins.map((twin) => twin.id),
  )
}

const namedAtMost = 10

export async function findTwinNeeds(sql: ISql): Promise<Need[]> {
  const twins = await readTwins(sql)
  if (twins.length === 0) return []
  const named = twins.slice(0, namedAtMost).map(([{ name }]) => name)
  const names = [...named, ...(twins.length > namedAtMost ? ['…'] : [])].join(', ')
  return [{ kind: 'twins', values: { n: twins.length, names } }]
}

async function lockTwins(tx: ISql, ids: readonly number[]): Promise<Twins> {
  await lockRoll(tx)
  const twins = (await readTwins(tx)).find((pair) => pair.every(({ id }) => ids.includes(id)))
  if (!twins)
    throw new Refusal(409, 'noTwins', 'these members do not look like one person, or that is settled')
  return twins
}

export async function joinTwins(tx: ISql, ids: readonly number[], organiser: Actor): Promise<void> {
  await holdVotesOf(tx, ids)
  const twins = await lockTwins(tx, ids)
  await storeChanges(tx, planJoining(twins, await readRecordUses(tx)), organiser)
}

export async function tellTwinsApart(tx: ISql, ids: readonly number[]): Promise<void> {
  const [first, second] = await lockTwins(tx, ids)
  await storeNamesakes(tx, first.id, [second.id])
}
