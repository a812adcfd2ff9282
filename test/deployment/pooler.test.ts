import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import postgres, { type Sql } from 'postgres'
import { refuseSharedSessions } from '../../src/db/pooler.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { hasPgBouncer, startPgBouncer } from '../support/pgbouncer.ts'
import type { PgBouncer } from '../support/pgbouncer.ts'
import { runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'
import { appendMessage, initMessage, DocumentClient } from '../support/document-client.ts'

const skip = hasPgBouncer ? false : 'pgbouncer is not installed'
const words = /gives a session to others between transactions.*pool_mode = session/

async function pool(t: TestContext, ...args: Parameters<typeof startPgBouncer>): Promise<PgBouncer> {
  const pooler = await startPgBouncer(...args)
  t.after(() => pooler.stop())
  return pooler
}

suite('PgBouncer in front of the database', { concurrency: 3, skip }, () => {
  test('all doors work with session pooling', async (t) => {
    const fixture = await openServerFixture(t)
    const { sql } = fixture.db
    const { url } = await pool(t, fixture.db.url, 'session')
    const plenum = await fixture.start({ database: url, flags: ['-rate', '0', '-chat', '-document'] })
    const meeting = await createMeetingFixture(sql, plenum, 2, { state: 1, allowrejoin: true })
    const [ann, bob] = await meeting.joinAll(0, 1)
    await settle(ann, bob)
    const chatter = await new ChatClient(plenum, await invite(sql, 'Ann', 1)).joined()
    await sql`select chat.new_message(1, now(), 'app', 'from elsewhere')`
    await chatter.hears('from elsewhere')
    const client = await new DocumentClient(plenum).opened()
    t.after(() => client.leave())
    client.send(initMessage('a document'))
    await client.hears('append')
    client.send(appendMessage(0, 'change'))
    assert.equal((await client.hears('answer')).length, 6)
    const { code, stderr } = await runPlenum(['check', '-origin', 'http://localhost', '-dburl', url])
    assert.equal(code, 0, stderr)
  })

  for (const mode of ['transaction', 'statement'] as const)
    test(`with ${mode} pooling the server refuses to start, and explains why`, async (t) => {
      const fixture = await openServerFixture(t)
      const { url } = await pool(t, fixture.db.url, mode)
      const checked = await runPlenum(['check', '-origin', 'http://localhost', '-dburl', url])
      assert.equal(checked.code, 1)
      assert.match(checked.stderr, words)
      const plenum = await fixture.start({ database: url, ready: false })
      await until('it has ended', () => plenum.hasExited)
      assert.equal((await plenum.exited).code, 1)
      await until('its last line is read', () => words.test(plenum.stderr.at(-1) ?? ''))
    })

  for (const roundRobin of [0, 1])
    test(`the pooling mode is detected while other clients use the pool (server_round_robin = ${roundRobin})`, async (t) => {
      const fixture = await openServerFixture(t)
      const { url } = await pool(t, fixture.db.url, 'transaction', `server_round_robin = ${roundRobin}`)
      const connect = (): Sql => postgres(url, { max: 1, prepare: false, fetch_types: false })
      const [own, neighbour] = [connect(), connect()]
      t.after(() => Promise.all([own.end({ timeout: 0 }), neighbour.end({ timeout: 0 })]))
      // The neighbour's session returns to the pool just before the second connection needs one.
      await neighbour`begin`
      const openAnother = (): Sql => {
        neighbour`commit`.catch(() => undefined)
        return connect()
      }
      await assert.rejects(refuseSharedSessions(own, openAnother), words)
    })
})
