// runner: deno
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { suite, test, type TestContext } from 'node:test'
import { roomOf } from '../../../src/document/store/claims.ts'
import {
  appendMessage,
  broadcastMessage,
  DocumentClient,
  initMessage,
  type InitOptions,
  setKeyMessage,
} from '../../support/document-client.ts'
import { holdTransaction } from '../../support/held-transaction.ts'
import { type Fields, manage } from '../../support/manage.ts'
import { hasNats, startNats } from '../../support/nats-server.ts'
import { openNodes, talkAcross } from '../../support/nodes.ts'
import { refuseWrites } from '../../support/refused-writes.ts'
import { type Plenum, runPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { Random, seed } from '../../support/random.ts'

const random = new Random(seed)

const credentials = { user: 'application', password: 'a password that is long enough' }
const ask = (node: Plenum, fields: Fields) => manage(node, fields, credentials)
const sessionKey = (name: string): Buffer =>
  setKeyMessage({ stored: false, old: 0, version: 1, name, value: 'here' })

async function start(t: TestContext, more: string[] = [], bus = 'postgres') {
  const flags = ['-document', '-document-user', credentials.user, '-document-password', credentials.password]
  const { nodes, fixture } = await openNodes(t, ['node', 'deno', 'node'], { bus, flags: [...flags, ...more] })
  for (const node of nodes) await node.logged(({ event }) => event === 'busJoined')
  const [a, b, c] = nodes as [Plenum, Plenum, Plenum]
  return { a, b, c, sql: fixture.db.sql }
}

/** Waits for the document or an error. The first node to open a document owns it. */
async function open(node: Plenum, id: string, options: InitOptions = {}): Promise<DocumentClient> {
  const client = await new DocumentClient(node).opened()
  client.send(initMessage(id, options))
  await until('the init message is answered', () => client.heard.length > 0)
  return client
}

/** A client that appends numbered words until it is stopped, and resumes by position when its connection ends. */
class Writer {
  /** The document as this client knows it. */
  text = ''
  readonly acknowledged: string[] = []
  isStopped = false
  client: DocumentClient
  #count = 0

  constructor(node: Plenum, name: string) {
    this.client = this.#connect(node, name)
  }

  #connect(node: Plenum, name: string): DocumentClient {
    const client = new DocumentClient(node)
    // A refused word is sent again. One without an answer is not, because it may be stored.
    let word = `${name}${this.#count++} `
    client.onHeard = (heard) => {
      if (heard.type === 'append') this.text += String(heard.data)
      if (heard.type === 'answer' && heard.status === 1) {
        this.text += word
        this.acknowledged.push(word.trim())
        word = `${name}${this.#count++} `
      }
      const write = (): void => client.send(appendMessage(this.text.length, word))
      if (!this.isStopped && (heard.type === 'answer' || client.heard.length === 1))
        setTimeout(write, random.below(20))
    }
    client.ws.on('open', () => client.send(initMessage('plans', { offset: this.text.length })))
    client.ws.on('close', () => {
      if (!node.hasExited) this.client = this.#connect(node, name)
    })
    return client
  }
}

suite('documents on several nodes', { concurrency: 2 }, () => {
  for (const bus of ['postgres', 'nats'])
    test(
      `clients of three nodes share appends of any length, keys and broadcasts over ${bus}`,
      { skip: bus === 'nats' && !hasNats && 'there is no nats-server' },
      async (t) => {
        const nats = bus === 'nats' ? await startNats() : null
        t.after(() => nats?.stop())
        const { a, b, c } = await start(
          t,
          [],
          nats ? `nats://plenum:secret%20word@127.0.0.1:${nats.port}` : bus,
        )
        const id = 'Pläne * > "für" morgen. '.repeat(10)
        const ann = await open(a, id, { data: 'so ' })
        const bob = await open(b, id)
        bob.send(appendMessage(3, 'far'), appendMessage(3, 'late'), sessionKey('bob'))
        await bob.hears('keyAnswer')
        assert.deepEqual(
          bob.all('answer').map(({ status }) => status),
          [1, 0],
        )
        assert.equal(String((await ann.hears('append', 2)).data), 'far')
        const cyd = await open(c, id, { offset: 3 })
        assert.equal(String((await cyd.hears('append')).data), 'far')
        assert.deepEqual((await cyd.hears('keys')).keys, [{ name: 'bob', value: 'here', version: 1 }])

        const long = randomBytes(16 * 1024 * 1024 - 14)
        const key = { name: 'long', value: 'v'.repeat(1_000_000), version: 1 }
        bob.send(appendMessage(6, long), setKeyMessage({ ...key, old: 0 }), broadcastMessage('done'))
        for (const other of [ann, cyd]) {
          assert.equal((await other.hears('broadcast', 1, 60_000)).data, 'done')
          assert.ok(other.all('append').at(-1)?.data.equals(long))
          assert.deepEqual(other.all('keys').at(-1)?.keys, [key])
        }
        assert.equal((await bob.hears('answer', 3, 60_000)).length, 6 + long.length)

        ann.leave()
        await b.kill()
        assert.deepEqual((await cyd.hears('keys', 3, 15_000)).keys, [{ name: 'bob', value: '', version: 2 }])
      },
    )

  for (const signal of ['SIGKILL', 'SIGSTOP', 'SIGTERM'] as const)
    test(`nothing acknowledged is lost or duplicated when the owner gets ${signal} while clients are writing`, async (t) => {
      const { a, b, c } = await start(t)
      const first = await open(a, 'plans')
      const writers = [new Writer(b, 'b'), new Writer(c, 'c')]
      const write = async (): Promise<void> => {
        for (const { acknowledged } of writers) {
          const goal = acknowledged.length + 15
          await until('appends are acknowledged', () => acknowledged.length >= goal, 60_000)
        }
      }
      await write()
      const connections = writers.map(({ client }) => client)
      a.signal(signal)
      for (const client of connections) await client.ended(60_000)
      await write()
      if (signal === 'SIGSTOP') a.signal('SIGCONT')
      await first.ended(15_000)
      await write()
      for (const writer of writers) writer.isStopped = true
      let stored = ''
      await until('all have what is stored', async () => {
        stored = String((await ask(b, { method: 'dumpDocument', documentID: 'plans' })).body)
        return writers.every(({ text }) => text === stored)
      })
      const words = stored.split(' ')
      assert.equal(new Set(words).size, words.length)
      for (const word of writers.flatMap(({ acknowledged }) => acknowledged)) assert.ok(words.includes(word))
    })

  test('the database refuses a former owner, and a claim without a room is released', async (t) => {
    const { a, b, c, sql } = await start(t)
    const ann = await open(a, 'plans')
    const { node } = await c.logged(({ event }) => event === 'busJoined')
    await sql`update plenum.room set node = ${Number(node)}, term = term + 1 where name = ${roomOf('plans')}`
    ann.send(appendMessage(0, 'stale'))
    await ann.ended()
    assert.deepEqual(ann.all('answer'), [])
    assert.equal(String((await (await open(b, 'plans')).hears('append')).data), '')
  })

  test('documents neither block claims on meetings nor hide meetings in the list of rooms', async (t) => {
    const house = await openNodes(t, [], { flags: ['-document'] })
    const { url } = house.fixture.db
    // Otherwise the timeout of the blocked claim would let the meeting through.
    const node = await house.fixture.start({ database: `${url}&statement_timeout=600000` })
    house.nodes.push(node)
    for (let n = 0; n < 10; n++) await open(node, `sheet ${n}`)
    const held = await holdTransaction(
      url,
      (tx) => tx`insert into plenum.room (name, node) values (${roomOf('slow')}, 0)`,
    )
    try {
      const client = await new DocumentClient(node).opened()
      client.send(initMessage('slow'))
      await held.waitedFor()
      await talkAcross(house)
    } finally {
      await held.rollback()
    }
    assert.match((await runPlenum(['status', '-dburl', url])).stdout, / meeting\.\d+, document/)
  })

  test('a follower that loses the bus closes its connections, so that no append is sent twice', async (t) => {
    const { a, b, sql } = await start(t)
    const ann = await open(a, 'plans')
    const bob = await open(b, 'plans')
    bob.send(sessionKey('bob'))
    await ann.hears('keys')
    await sql`
      select pg_terminate_backend(pid) from pg_stat_activity
      where datname = current_database() and query ~ 'pg_notify|^listen' and pid <> pg_backend_pid()`
    await bob.ended()
    assert.equal((await ann.hears('keys', 2, 60_000)).keys[0]?.value, '')
  })

  test('any node accepts tokens, permissions and deletions, and all share the quota', async (t) => {
    const { a, b, c, sql } = await start(t, ['-document-maxtotal', '1'])
    const documentID = 'plans'
    const made = await Promise.all(
      [a, b, c].map((node) => ask(node, { method: 'createDocument', documentID, contents: 'x' })),
    )
    assert.deepEqual(
      made.map(({ status }) => status).sort((x, y) => x - y),
      [200, 409, 409],
    )
    const expiration = new Date(Date.now() + 3_600_000).toUTCString()
    // This change is older than the token, and must not count for it.
    await ask(c, { method: 'updateUser', userID: 'dee', permissions: '' })
    for (const [token, permissions] of Object.entries({ bob: 'rw', cyd: 'rw', dee: 'r' }))
      await ask(c, { method: 'addToken', documentID, token, userID: token, permissions, expiration })
    const ann = await open(a, documentID)
    const [bob, cyd, dee] = await Promise.all([open(b, 'bob'), open(b, 'cyd'), open(b, 'dee')])
    await ask(c, { method: 'updateUser', userID: 'bob', permissions: '' })
    assert.equal((await bob.hears('error')).code, 4)
    // This change is not announced on the bus.
    await sql`insert into plenum.document_user (id, permissions) values ('cyd', '')`
    assert.equal((await cyd.hears('error', 1, 15_000)).code, 4)
    dee.send(appendMessage(1, 'y'))
    assert.equal((await dee.hears('answer')).status, 2)

    const allow = await refuseWrites(sql, 'delete on plenum.document', 'true')
    assert.equal((await ask(c, { method: 'deleteDocument', documentID })).status, 400)
    await allow()
    assert.equal((await ask(c, { method: 'deleteDocument', documentID })).status, 200)
    for (const client of [ann, dee]) assert.equal((await client.hears('error')).code, 1)

    const again = await open(b, documentID, { data: Buffer.alloc(1024 * 1024 - 1200) })
    assert.deepEqual(again.all('error'), [])
    const isFull = async (): Promise<boolean> => {
      await ask(c, { method: 'deleteDocument', documentID: 'more' })
      return (await open(c, 'more')).all('error').some(({ text }) => text.includes('no more is taken'))
    }
    await until('another node finds the quota used up', isFull)
    await ask(a, { method: 'deleteDocument', documentID })
    await until('it finds the quota free', async () => !(await isFull()))
  })

  test('the webhook is called once, when no node has clients any more', async (t) => {
    const calls: unknown[] = []
    const application = createServer((request, response) => {
      void text(request).then((body) => {
        calls.push(new URLSearchParams(body).get('documentID'))
        // Every node polls for due calls while this call is unanswered.
        setTimeout(() => response.end(), 1500)
      })
    }).listen(0, '127.0.0.1')
    await once(application, 'listening')
    t.after(() => application.close())
    const { port } = application.address() as AddressInfo
    const { a, b, sql } = await start(t, ['-document-webhook', `http://127.0.0.1:${port}`])
    const sessions = async (): Promise<number> => (await sql`select from plenum.document_session`).length
    const leftAre = (count: number) => async (): Promise<boolean> => {
      await sql`update plenum.document_session set due_at = now() where due_at > now()`
      return (await sessions()) === count
    }
    const leaving = [await open(b, 'stays ä'), await open(a, 'ends'), await open(b, 'ends')]
    await open(a, 'stays ä')
    await until('both are in use', async () => (await sessions()) === 2)
    for (const client of leaving) client.leave()
    await until('one session is over', leftAre(1), 20_000)
    assert.deepEqual(calls, ['ends'])
    await a.kill()
    await until('the other is over', leftAre(0), 20_000)
    assert.deepEqual(calls, ['ends', 'stays ä'])
  })

  test('the purge removes unused documents and their claims, but no document that is open at any node', async (t) => {
    const { a, b, c, sql } = await start(t, ['-document-expiration', '2'])
    await Promise.all([open(a, 'a'), open(b, 'b'), open(c, 'c')])
    const unused = await open(b, 'unused')
    unused.leave()
    const left = () =>
      sql`select id from plenum.document union all select name from plenum.room where name = ${roomOf('unused')}`
    await until(
      'it is purged',
      async () => {
        await sql`update plenum.document set accessed_at = '2000-01-01' where id = 'c'`
        return (await left()).length <= 3
      },
      20_000,
    )
    assert.deepEqual((await left()).map(({ id }) => String(id)).sort(), ['a', 'b', 'c'])
  })
})
