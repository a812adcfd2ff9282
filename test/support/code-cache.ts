import { createDatabase } from './database.ts'
import { createMeetingFixture, settle } from './meeting-fixture.ts'
import { startPlenum } from './server.ts'

/** Writes the code cache for all later starts, from a server that has done what most tests begin with. */
export async function warmCodeCache(file: string): Promise<void> {
  process.env['PLENUM_TEST_CODE_CACHE'] = file
  const db = await createDatabase()
  const plenum = await startPlenum({ database: db.url, runtime: 'node' })
  const meeting = await createMeetingFixture(db.sql, plenum, 2, { state: 1, allowrejoin: true })
  const [chair, member] = await meeting.joinAll(0, 1)
  await settle(chair, member)
  await Promise.all([chair.close(), member.close()])
  await plenum.stop()
  await db.drop()
}
