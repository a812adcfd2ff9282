import type { ISql } from 'postgres'
import { isMemberOn } from '../roll.ts'
import { today } from '../settings.ts'
import type { Need } from './data.ts'

/** Finds an organiser with a leaver's name, address or account. A present member of that name may be the same person. */
export async function findLeftOrganiser(sql: ISql): Promise<Need[]> {
  const [values] = await sql<{ organiser: number; name: string }[]>`
    with leaver as materialized (
      select fullname, lower(email) email, lower(account) account from plenum.member join membership_member on user_id = member_id
      where not ${isMemberOn(sql, today(sql))})
    select id organiser, name from plenum.organiser o
      join leaver l on l.fullname = o.name or l.email = lower(o.email) or l.account = lower(o.account)
    where not stays_on and not exists (select from plenum.member join membership_member p on user_id = member_id
      where p.fullname in (o.name, l.fullname) and ${isMemberOn(sql, today(sql))})
    order by id limit 1`
  return values ? [{ kind: 'organiserLeft', values }] : []
}
