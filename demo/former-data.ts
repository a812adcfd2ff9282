import { execFile } from 'node:child_process'
import { realpath, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Sql } from 'postgres'
import { noCountry } from '../src/association/roll.ts'
import { isOwn } from '../src/association/settings.ts'
import { exists, privatePath } from '../src/db/local/account.ts'
import { foundSample } from './association.ts'
import { people } from './people.ts'

/** Release 0.2 kept root's demo in /var/tmp if PostgreSQL's account could not enter the folder. Copies that data in. */
export async function fetchFormerData(cluster: string): Promise<void> {
  if (process.getuid?.() !== 0 || !(await exists(cluster)) || (await exists(join(cluster, 'data')))) return
  const former = join(privatePath('/var/tmp', await realpath(cluster)), 'data')
  if (!(await exists(former))) return
  const half = join(cluster, 'data.half')
  await rm(half, { recursive: true, force: true })
  await promisify(execFile)('cp', ['-a', former, half])
  await rename(half, join(cluster, 'data'))
}

/** Release 0.2 kept its sample members as a site does. Makes that database Plenum's own, with all that is in it. */
export async function adoptFormerDatabase(sql: Sql, migrate: () => Promise<unknown>): Promise<void> {
  const [table] = await sql`select where to_regclass('membership_member') is not null`
  if (!table || (await isOwn(sql))) return
  const found = await sql<{ id: number }[]>`
    select u.id from unnest(${people.map(({ id }) => id)}::text[]) with ordinality p (username, place)
    join auth_user u using (username) order by place`
  if (found.length < people.length) throw new Error('This folder has a database that the demo did not make.')
  await migrate()
  await sql.begin(async (tx) => {
    await tx`insert into country (iso, printable_name) values (${noCountry}, '') on conflict do nothing`
    await tx`insert into plenum.association default values`
    await tx`insert into plenum.member (member_id) select user_id from membership_member`
    await foundSample(
      tx,
      found.map(({ id }) => id),
    )
  })
}
