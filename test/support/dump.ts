import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { findPgDump } from './postgres.ts'
import { holdTransaction } from './held-transaction.ts'

/** Dumps a database, holding a snapshot and locks on all tables while `during` runs. */
export async function dump(url: string, during: () => Promise<void>): Promise<void> {
  const pgDump = await findPgDump()
  if (!pgDump?.suitsTests) return await imitateDump(url, during)
  // INSERT statements are longer than COPY rows. They fill the pipe, so the program blocks with its
  // transaction open.
  const child = spawn(pgDump.program, ['--column-inserts', url], { stdio: ['ignore', 'pipe', 'inherit'] })
  const exited = once(child, 'exit')
  await during()
  child.stdout.resume()
  assert.deepEqual(await exited, [0, null], 'pg_dump succeeds')
}

/** The PostgreSQL from npm has no pg_dump. */
async function imitateDump(url: string, during: () => Promise<void>): Promise<void> {
  const held = await holdTransaction(url, async (tx) => {
    await tx`set transaction isolation level repeatable read, read only`
    await tx`
      lock table membership_meetingmessagelog, membership_meeting, plenum.attendance, plenum.poll, plenum.vote,
        plenum.command, plenum.lease, plenum.room in access share mode`
    await tx`select count(*) from membership_meetingmessagelog`
  })
  await during()
  await held.rollback()
}
