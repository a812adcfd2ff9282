// Keeps who may have been turned away, until an organiser has looked into it.
import type { ISql } from 'postgres'
import type { Need } from '../home/data.ts'
import { isMemberOn } from '../roll.ts'
import { today } from '../settings.ts'
import type { AccountData, LockoutCause } from './data.ts'

export type PersonColumn = 'member_id' | 'organiser_id'

export async function noteLockouts(
  tx: ISql,
  column: PersonColumn,
  people: number[],
  { account, cause }: Readonly<{ account: string; cause: LockoutCause }>,
): Promise<void> {
  if (people.length === 0) return
  await tx`
    insert into plenum.lockout (${tx(column)}, account, cause) select unnest(${people}::int[]), ${account}, ${cause}
    on conflict (${tx(column)}) do update set account = excluded.account, cause = excluded.cause`
}

export async function clearLockouts(tx: ISql, column: PersonColumn, people: number[]): Promise<void> {
  await tx`delete from plenum.lockout where ${tx(column)} = any(${people}::int[])`
}

export async function readLockout(sql: ISql, member: number): Promise<AccountData['lockout']> {
  const [found = null] = await sql<NonNullable<AccountData['lockout']>[]>`
    select account, cause from plenum.lockout where member_id = ${member}`
  return found
}

const namedAtMost = 10

/** Their occurrence is a day, so that a stranger can cause no more than one mail a day. */
export async function findLockoutNeeds(sql: ISql): Promise<Need[]> {
  const rows = await sql<{ isMember: boolean; name: string; day: string }[]>`
    select member_id is not null "isMember", coalesce(fullname, o.name) as name, noted_on::text as day
    from plenum.provider, plenum.lockout l left join plenum.organiser o on o.id = organiser_id
      left join plenum.member using (member_id) left join membership_member on user_id = member_id
    where member_id is null or ${isMemberOn(sql, today(sql))} order by noted_on desc, 2`
  return (['memberLockedOut', 'organiserLockedOut'] as const).flatMap((kind) => {
    const people = rows.filter(({ isMember }) => isMember === (kind === 'memberLockedOut'))
    const [latest] = people
    if (!latest) return []
    const named = people.slice(0, namedAtMost).map(({ name }) => name)
    const names = [...named, ...(people.length > namedAtMost ? ['…'] : [])].join(', ')
    return { kind, occurrence: latest.day, values: { n: people.length, names } }
  })
}
