// Reads the members of a pgeu-system site, for a Plenum that has a database of its own.
import type { DatabaseOptions } from '../../db/conninfo.ts'
import { codeOf, describeError, openPool } from '../../db/pool.ts'
import { printable } from '../../edge/text/printable.ts'
import { cleaned, isAddress } from '../list/cells.ts'
import { limits } from '../list/remark.ts'
import type { Listed } from '../list/types.ts'
import { Refusal } from '../refusal.ts'
import type { Known, Plan } from './match.ts'
import { personLine } from './words.ts'

const grants =
  'its role needs SELECT (user_id, fullname, paiduntil, membersince) on membership_member, and SELECT (id, email) on auth_user'

const refusal = (reason: string): Refusal => new Refusal(409, 'site', `nothing is imported: ${reason}`)

/** Those who are paid up today. The site's id is both the member's number and their `row`, so an answer to a doubt stays valid. */
export async function readSite(site: DatabaseOptions, today: string): Promise<Listed[]> {
  const sql = openPool(site, { max: 1, timezone: null })
  const rows = await sql<{ id: number; name: string; email: string; left: string; joined: string | null }[]>`
    select user_id id, left(fullname, ${limits.name}) as name, trim(email) email, to_char(membersince, 'YYYY-MM-DD') joined,
      to_char(least(paiduntil, '9999-12-31'), 'YYYY-MM-DD') "left"
    from membership_member join auth_user u on u.id = user_id where paiduntil >= ${today}::text::date order by user_id`.catch(
    async (error: unknown) => {
      await sql.end({ timeout: 1 })
      throw refusal(
        `the site cannot be read: ${describeError(error)}${codeOf(error) === '42501' ? `; ${grants}` : ''}`,
      )
    },
  )
  await sql.end({ timeout: 1 })
  if (rows.length === 0) throw refusal('the site shows no member who is paid up')
  // What the site lacks stays as an organiser has entered it, and so does a vote that they have taken away.
  return rows.map(({ id, name, email, left, joined }) => ({
    row: id,
    number: String(id),
    name: cleaned(name) || `#${id}`,
    email: isAddress(email) ? email : undefined,
    joined: joined ?? undefined,
    left,
    entitled: true,
    isPresumed: true,
  }))
}

/** Nobody watches a timed import, so it stops if more than a tenth of the members are gone before their last day. */
export function requireFewGone({ gone, changed, unchanged }: Plan, today: string): void {
  const early = gone.filter(({ before }) => (before.left ?? today) >= today).length
  if (early * 10 > gone.length + changed.length + unchanged)
    throw refusal(
      `the site lacks ${early} of the members before their last day; -dry-run names them, and -goneknown drops them`,
    )
}

/** A line for each thing that an organiser has to add about a voter. */
export const gapLines = (members: readonly Known[]): string[] =>
  members
    .filter(({ entitled }) => entitled)
    .flatMap((one) =>
      [
        !one.email && 'no usable e-mail address, and gets no mail',
        !one.joined && 'no day of joining, and meets any rule about that',
      ].flatMap((gap) => (gap ? `incomplete: ${printable(personLine(one))} has ${gap}` : [])),
    )
