import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { invite } from '../support/chat-client.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { importModule, outcomeOf } from '../support/modules.ts'
import { Random, seed } from '../support/random.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

// Two clients of each door work while their connections are cut, often between a command and its answer, and the
// server is killed.

const steps = 60

async function openDoors(t: TestContext) {
  const flags = ['-rate', '0', '-chat', '-document', '-topic', 'local:', '-topic-publish', '#']
  const fixture = await openServerFixture(t, { flags })
  let plenum = await fixture.start()
  const proxies = [await openTcpProxy(plenum.port), await openTcpProxy(plenum.port)]
  const clients = []
  t.after(async () => {
    for (const client of clients) client.leave()
    for (const proxy of proxies) await proxy.close()
  })
  const random = new Random(seed)
  const allOnline = () =>
    until(
      'all are online',
      () =>
        clients.filter((client) => client.state.phase !== 'online' && (client.retryNow() ?? true)).length ===
        0,
      30_000,
    )
  return {
    sql: fixture.db.sql,
    plenum,
    clients,
    random,
    async connect(
      this: void,
      door: string,
      path: string,
      optionsOf: (n: number) => object | Promise<object>,
    ) {
      const { connect } = await importModule(door)
      const options = await Promise.all(proxies.map(async (_, n) => await optionsOf(n)))
      clients.push(
        ...proxies.map(({ port }, n) => connect({ url: `ws://127.0.0.1:${port}${path}`, ...options[n] })),
      )
    },
    /** Calls `act` at each step, and returns how each of its commands has ended. */
    async play(this: void, act: (client, step: number) => Promise<unknown>): Promise<string[]> {
      await allOnline()
      const outcomes: Promise<string>[] = []
      for (let step = 0; step < steps; step++) {
        const n = random.below(2)
        const fault = random.below(6)
        if (fault === 0) proxies[n].holdAnswers()
        if (fault === 1) proxies[n].swallow()
        outcomes.push(outcomeOf(act(clients[n], step)))
        await wait(random.below(40))
        if (fault < 2) proxies[n].cut()
        if (step === steps / 2) {
          await plenum.kill()
          plenum = await fixture.restart(plenum)
        }
        if (random.chance(0.7)) await allOnline()
      }
      await allOnline()
      return await Promise.all(outcomes)
    },
  }
}

/** Collects what each client's `onmessage` gets. */
const listen = (clients, read) =>
  clients.map((client) => {
    const heard = []
    Object.assign(client, { onmessage: (one) => heard.push(read(one)) })
    return heard
  })

const stepsIn = (texts: string[]): number[] => texts.filter((text) => /^\d+$/.test(text)).map(Number)
const everyStep = Array.from({ length: steps }, (_, step) => step)
const ascending = (numbers: number[]) => numbers.toSorted((a, b) => a - b)

test('a chat: each line is posted once, and everybody has them all in order', async (t) => {
  const { sql, clients, connect, play } = await openDoors(t)
  await connect('chat', '/ws/chat', async (n) => ({ key: await invite(sql, `User ${n}`, 1), limit: n * 500 }))
  const heard = listen(clients, ({ message }) => message)
  await until('both are live', () => clients.every(({ state }) => state.isLive))
  assert.deepEqual(new Set(await play((chat, step) => chat.say(String(step)))), new Set(['done']))
  const stored = (await sql`select message from chat.log order by message_id`).map(({ message }) => message)
  assert.deepEqual(ascending(stepsIn(stored)), everyStep)
  await until('all has come', () => heard.every(({ length }) => length >= steps))
  assert.deepEqual(heard, [stored, stored])
})

test('a meeting: everybody has the record, and the last vote of each counts', async (t) => {
  const { sql, plenum, clients, connect, play } = await openDoors(t)
  const meeting = await createMeetingFixture(sql, plenum, 3, { state: 1, allowrejoin: true })
  await connect('meeting', '/ws/meeting', (n) => ({ meeting: meeting.id, key: meeting.key(n) }))
  const heard = listen(clients, ({ id, message }) => ({ id, text: message }))
  const results = clients.map(() => [])
  for (const [n, client] of clients.entries()) client.onresult = ({ tally }) => results[n].push(tally)
  // The poll waits for this member.
  await meeting.join(2)
  await clients[0].newPoll({ question: 'Tea?', answers: ['Yes', 'No', 'Later'], minutes: 60 })
  await until('both have the poll', () => clients.every(({ poll }) => poll))
  const { poll } = clients[0]
  const lastVotes = new Map()
  const outcomes = await play((client, step) => {
    lastVotes.set(client, step % 3)
    return Promise.all([client.say(String(step)), client.vote(poll, step % 3)])
  })
  assert.deepEqual(new Set(outcomes), new Set(['done']))
  await clients[0].endPoll(poll)
  const record = (await meeting.record()).map(({ id, text }) => ({ id, text }))
  assert.deepEqual(ascending(stepsIn(record.map(({ text }) => text))), everyStep)
  await until('all has come', () => heard.every(({ length }) => length >= record.length))
  assert.deepEqual(heard, [record, record])
  const tally = [0, 1, 2].map((answer) => [...lastVotes.values()].filter((vote) => vote === answer).length)
  assert.deepEqual(results, [[tally], [tally]])
  assert.deepEqual([clients[1].poll, clients[1].people.size], [null, 3])
})

test('a document: everybody has the same bytes, and each append stands where it was made, or nowhere', async (t) => {
  const { clients, connect, play } = await openDoors(t)
  await connect('document', '/socket', () => ({ id: 'list' }))
  const texts = clients.map(() => '')
  for (const [n, client] of clients.entries())
    client.ondata = (bytes) => (texts[n] += Buffer.from(bytes).toString())
  const entryOf = (step: number) => `${step}`.padStart(3, '0') + ' '
  const offsets: number[] = []
  const busy = new Map()
  const outcomes = await play((client, step) => {
    const done = Promise.allSettled([busy.get(client)]).then(() => {
      offsets[step] = client.length
      return client.append(entryOf(step))
    })
    busy.set(client, done)
    return done
  })
  await until('both have the same', () => texts[0] === texts[1])
  for (const [step, outcome] of outcomes.entries()) {
    assert.match(outcome, /^(done|conflict|unknown)$/)
    const place = texts[0].indexOf(entryOf(step))
    // No two appends are alike, so one in doubt is one that was stored.
    assert.equal(place, outcome === 'conflict' ? -1 : offsets[step], `step ${step}: ${outcome}`)
    assert.equal(texts[0].lastIndexOf(entryOf(step)), place)
  }
  assert.ok(outcomes.includes('done') && outcomes.includes('unknown'), outcomes.join())
})

test('topics: nothing is published or heard twice, and nothing is missing without a gap being told', async (t) => {
  const { clients, connect, play } = await openDoors(t)
  await connect('topics', '/ws/topics', () => ({ topics: ['news'] }))
  const heard = listen(clients, ({ body }) => body)
  for (const [n, client] of clients.entries()) client.ongap = () => heard[n].push('gap')
  const outcomes = await play((client, step) => client.publish('news', step))
  await clients[0].publish('news', 'end')
  await until('all has come', () => heard.every((bodies) => bodies.includes('end')))
  assert.deepEqual(new Set(outcomes), new Set(['done', 'unknown']))
  for (const bodies of heard) {
    const numbers = bodies.filter(Number.isInteger)
    assert.equal(new Set(numbers).size, numbers.length)
    // This bus has forgotten what came before the kill. Each join tells of that, until a message brings a newer cursor.
    assert.equal(bodies.filter((body, n) => body === 'gap' && bodies[n - 1] !== 'gap').length, 1)
    const missing = everyStep.filter((step) => outcomes[step] === 'done' && !numbers.includes(step))
    assert.deepEqual(
      missing.filter((step) => step > steps / 2),
      [],
    )
  }
})
