import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { ResendingMembers } from '../support/resending-members.ts'
import { faultsOf } from '../support/history.ts'
import { isLong } from '../support/long-form.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { Random, seed } from '../support/random.ts'
import type { Plenum } from '../support/server.ts'

const kills = isLong ? 200 : 20
const memberCount = 5

test(`kill -9 ${kills} times, and lost database sessions: a command that is resent until it is answered is executed once`, async (t) => {
  const random = new Random(seed)
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let server: Plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, server, memberCount, { state: 1, allowrejoin: true })
  const members = new ResendingMembers(sql, meeting, random)
  t.after(() => members.leave())
  members.resume()
  for (let kill = 1; kill <= kills; kill++) {
    await wait(random.below(600))
    if (random.chance(0.3))
      await sql`
        select pg_terminate_backend(pid) from pg_stat_activity
        where datname = current_database() and application_name = 'plenum'`
    else {
      await server.kill()
      server = await fixture.restart(server)
    }
  }
  await members.settle()
  const history = await members.history()
  assert.deepEqual(faultsOf(history), [])
  const repeats = members.clients.reduce((sum, client) => sum + client.repeats, 0)
  const votes = history.polls.reduce((sum, poll) => sum + poll.votes.length, 0)
  t.diagnostic(`${history.record.length} lines, ${votes} votes that count, ${repeats} commands sent again`)
  assert.ok(repeats > 0, 'something was sent again')
  assert.ok(votes > 0, 'somebody voted')
})
