import { createDatabase, createRole, type Database } from './database.ts'

/** Days are YYYY-MM-DD. By default somebody has an address, joined long ago, and has paid for years. */
export type SiteMember = { name: string; email?: string; since?: string | null; paidUntil?: string | null }

/** `readOnlyUrl` is for `plenum import -site`. `ids` are the site's, and become the member numbers. */
export type Site = Database & { readOnlyUrl: string; ids: number[] }

/** Makes the tables of a pgeu-system site with these members, and a role with the grants of docs/operator/site.md. */
export async function createSite(
  t: { after: (end: () => Promise<void>) => void },
  members: readonly SiteMember[],
): Promise<Site> {
  const db = await createDatabase({ isNew: true })
  t.after(() => db.drop())
  const ids = []
  for (const [n, member] of members.entries()) {
    const { name, email = `member${n}@example.org`, since = '2020-01-01', paidUntil = '2199-12-31' } = member
    const [{ id }] = await db.sql<[{ id: number }]>`
      with account as (insert into auth_user (username, email) values (${`member${n}`}, ${email}) returning id)
      insert into membership_member (user_id, fullname, country_id, membersince, paiduntil)
      select id, ${name}, 'SE', ${since}::text::date, ${paidUntil}::text::date from account returning user_id id`
    ids.push(id)
  }
  const { role, url } = await createRole(db)
  await db.sql.unsafe(`
    grant select (user_id, fullname, paiduntil, membersince) on membership_member to ${role};
    grant select (id, email) on auth_user to ${role}`)
  return { ...db, readOnlyUrl: url, ids }
}
