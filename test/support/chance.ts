import type { Sql } from 'postgres'

// Keys and lots do not come from the tests' seed. A file that fails prints them, so that a rare case can become a fixture.

const drawn: string[] = []

process.on('exit', () => {
  if (!process.exitCode || drawn.length === 0) return
  process.stderr.write(`keys and lots of this file, which no seed repeats:\n${drawn.join('\n')}\n`)
})

/** Remembers the keys and lots in a database that is about to be dropped. `sql` has one connection. */
export async function rememberChance(sql: Sql): Promise<void> {
  await sql`set lock_timeout = 100`
  drawn.push(...(await readChance(sql)))
}

export async function readChance(sql: Sql): Promise<string[]> {
  const rows = await sql<{ line: string }[]>`
    select 'ballot keys for "' || question || '": ' || to_json(k) line
      from plenum.ballot_key k join plenum.poll on id = poll_id
    union all select 'teller key: ' || to_json(k) from plenum.teller_key k
    union all select 'election of meeting ' || meeting_id || ': ' || description
      from plenum.election where description is not null
    union all select 'lot in meeting ' || meeting_id || ': ' || message
      from membership_meetingmessagelog where message like '%by lot%'`
  return rows.map(({ line }) => line)
}
