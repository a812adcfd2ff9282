import type { Sql } from 'postgres'
import type { Target } from './meeting-client.ts'
import { createMeetingFixture } from './meeting-fixture.ts'

// To show that a timer of the server does nothing to one meeting, a test waits until it has acted on another.

/** Waits until every grace time that began before this call has ended. */
export async function graceHasPassed(sql: Sql, target: Target): Promise<void> {
  const meeting = await createMeetingFixture(sql, target, 2)
  const [watcher, lost] = await meeting.joinAll(0, 1)
  await lost.reset()
  await watcher.next('removeuser', () => true, 10_000)
  await watcher.close()
}

/** Waits until the poller has read the site's tables as they are now. */
export async function pollerHasRun(sql: Sql, target: Target): Promise<void> {
  const meeting = await createMeetingFixture(sql, target, 1)
  const watcher = await meeting.join(0)
  await sql`update membership_meeting set state = 1 where id = ${meeting.id}`
  await watcher.next('status', ({ data }) => data.isopen)
  await watcher.close()
}
