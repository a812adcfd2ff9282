import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { after, test, type TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { sign } from 'hono/jwt'
import { enroll } from '../support/assembly.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createDatabase } from '../support/database.ts'
import { manage } from '../support/manage.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { importModule, outcomeOf } from '../support/modules.ts'
import { apiSecret, jwtSecret, presenceFlags, tokenOf } from '../support/presence-client.ts'
import { secretMotion, secretRules } from '../support/secret-vote.ts'
import { startPlenum } from '../support/server.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

const db = await createDatabase()
const { sql } = db
const plenum = await startPlenum({
  database: db.url,
  poll: 0.2,
  flags: [
    '-chat',
    '-document',
    '-document-maxsize',
    '1',
    '-topic',
    'local:',
    '-topic-publish',
    '#',
    ...(await presenceFlags(['-presence-watch', 'all'])),
  ],
  env: { PLENUM_DOCUMENT_USER: 'app', PLENUM_DOCUMENT_PASSWORD: apiSecret, PLENUM_TOPIC_JWTKEY: jwtSecret },
})
after(async () => {
  await plenum.kill()
  await db.drop()
})

const paths = { meeting: '/ws/meeting', chat: '/ws/chat', document: '/socket', topics: '/ws/topics' }
const modules = Object.fromEntries(
  await Promise.all(Object.keys(paths).map(async (door) => [door, await importModule(door)])),
)

function connect(t: TestContext, door: keyof typeof paths, options: object) {
  const client = modules[door].connect({ url: plenum.socketUrl(paths[door]), ...options })
  t.after(() => client.leave())
  return client
}

async function reaches(client, phase: string) {
  await until(`it is ${phase}`, () => client.state.phase === phase)
  return client
}
const endingOf = async (client): Promise<string> => (await reaches(client, 'ended')).state.ending

test('each module is served with its types, and needs a url where no server has served it', async () => {
  for (const door of Object.keys(paths)) {
    assert.match((await plenum.get(`/${door}/client.js`)).headers['content-type'], /javascript/)
    assert.match((await plenum.get(`/${door}/client.d.ts`)).body, /function connect/)
    const options = { meeting: 1, key: 'k'.repeat(54), id: 'sheet' }
    assert.throws(() => modules[door].connect(options), /connect\(\) needs a url/)
  }
})

test('a chair holds a plain meeting, and a late command misses the next poll', async (t) => {
  const meeting = await createMeetingFixture(sql, plenum, 2)
  const [chair, member] = [0, 1].map((n) =>
    connect(t, 'meeting', { meeting: meeting.id, key: meeting.key(n) }),
  )
  await reaches(member, 'online')
  assert.equal(await outcomeOf(member.open()), 'notPermitted')
  await chair.open()
  assert.deepEqual([chair.details.state, chair.people.size], ['open', 2])
  const tea = { question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 }
  await chair.newPoll(tea)
  const first = chair.poll
  await chair.abortPoll(first)
  await chair.newPoll({ ...tea, question: 'Coffee?' })
  for (const late of [member.vote(first, 0), chair.endPoll(first), chair.abortPoll(first)])
    assert.notEqual(await outcomeOf(late), 'done')
  assert.deepEqual(chair.poll.tally, [0, 0])
  await chair.send({ type: 'endpoll' })
  assert.equal(await outcomeOf(chair.send({ type: 'endpoll' })), 'noPoll')

  const frames = []
  chair.onframe = (frame) => frames.push(frame)
  await chair.send({ type: 'present', search: meeting.name(1) })
  assert.equal(frames.find(({ type }) => type === 'present').data.count, 1)
  await chair.kick(meeting.user(1), { canRejoin: true })
  assert.equal(await endingOf(member), 'kicked')
  assert.equal(await outcomeOf(member.say('Hello?')), 'ended')
  await meeting.join(0)
  assert.equal(await endingOf(chair), 'takenOver')
})

test("a secret ballot is refused, naming Plenum's page and no key", async (t) => {
  const meeting = await createMeetingFixture(sql, plenum, 5)
  const all = [0, 1, 2, 3, 4]
  await enroll(sql, meeting, all)
  const [chair, ...others] = all.map((n) =>
    connect(t, 'meeting', { meeting: meeting.id, key: meeting.key(n) }),
  )
  for (const other of others) await reaches(other, 'online')
  for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }, secretMotion])
    await chair.send(command)
  await assert.rejects(chair.vote(chair.poll, 0), {
    code: 'secret',
    message: `A secret ballot is cast on Plenum's own page: ${plenum.url(`/meeting/${meeting.id}/KEY`)}`,
  })
})

test('a wrong key ends a meeting and a chat, and a handle is refused at once', async (t) => {
  assert.equal(await endingOf(connect(t, 'meeting', { meeting: 1, key: 'k'.repeat(54) })), 'notAllowed')
  assert.throws(() => connect(t, 'meeting', { meeting: 1, key: `handle-${'k'.repeat(47)}` }), /no handle/)
  const chat = connect(t, 'chat', { key: 'unknown' })
  assert.deepEqual([await outcomeOf(chat.say('Hello')), await endingOf(chat)], ['ended', 'key'])
})

test('a chat gives as much history as was asked for, and a refused line holds up no other', async (t) => {
  const ann = await new ChatClient(plenum, await invite(sql, 'Ann', 1)).joined()
  for (const text of ['one', 'two']) ann.say(text)
  await ann.hears('two')
  const key = await invite(sql, 'Bob', 1)
  const chats = [{}, { limit: 1 }, { limit: 0 }].map((options) => connect(t, 'chat', { key, ...options }))
  const heard = chats.map(() => [])
  for (const [n, chat] of chats.entries())
    Object.assign(chat, { onmessage: ({ message }) => heard[n].push(message) })
  await until('all are live', () => chats.every(({ state }) => state.isLive))
  assert.deepEqual(await Promise.all([' ', 'three'].map((text) => outcomeOf(chats[0].say(text)))), [
    'refused',
    'done',
  ])
  await until('it has come', () => heard.every((texts) => texts.includes('three')))
  assert.deepEqual(heard, [['one', 'two', 'three'], ['two', 'three'], ['three']])
})

test("a document's appends, keys and broadcasts", async (t) => {
  const open = (options = {}) => reaches(connect(t, 'document', { id: 'plan', ...options }), 'online')
  const [ann, bob] = [await open(), await open()]
  const appends = [ann.append('ab'), ann.append('cd'), bob.append('xy'), bob.append('z')]
  const outcomes = (await Promise.all(appends.map(outcomeOf))).join()
  assert.match(outcomes, /^(done,done,conflict,conflict|conflict,conflict,done,done)$/)
  assert.equal(await outcomeOf(ann.append(new Uint8Array(2 ** 20))), 'tooLarge')

  const stored = { isStored: true }
  await Promise.all([
    ann.setKey('title', 'A', stored),
    ann.setKey('title', 'B', stored),
    ann.setKey('cursor', '1'),
  ])
  const late = await open({ offset: 1 })
  assert.deepEqual(Object.fromEntries(late.keys), { title: 'B', cursor: '1' })
  assert.equal(late.length, ann.length)
  await until('bob has the keys', () => bob.keys.size === 2)
  const rivals = [late.setKey('title', 'C', stored), bob.setKey('title', 'D', stored)]
  assert.deepEqual((await Promise.all(rivals.map(outcomeOf))).sort(), ['conflict', 'done'])
  ann.leave()
  await until('her cursor is gone', () => !bob.keys.has('cursor'))
  await bob.setKey('cursor', '2')

  const broadcast = new Promise((resolve) => (late.onbroadcast = resolve))
  assert.ok(bob.broadcast('look'))
  assert.equal(Buffer.from(await broadcast).toString(), 'look')
  await manage(plenum, { method: 'deleteDocument', documentID: 'plan' }, { user: 'app', password: apiSecret })
  assert.equal(await endingOf(bob), 'gone')
})

test('topics renew a token that expires, follow other patterns, and end without a token', async (t) => {
  const tokenFor = (seconds: number) =>
    sign({ exp: Math.ceil(Date.now() / 1000) + seconds, topics: ['club.#'], publish: ['club.#'] }, jwtSecret)
  let tokens = 0
  const reader = connect(t, 'topics', {
    topics: ['club.news'],
    token: () => tokenFor(tokens++ === 0 ? 2 : 3600),
  })
  const heard = []
  Object.assign(reader, { onmessage: ({ topic }) => heard.push(topic) })
  const once = connect(t, 'topics', { topics: ['club.news'], token: await tokenFor(2) })
  assert.equal(await endingOf(once), 'expired')
  await until('it has a new token', () => tokens === 2 && reader.state.phase === 'online')
  for (const topic of ['club.boats', 'club.news']) await reader.publish(topic, {})
  assert.equal(await outcomeOf(reader.publish('other', {})), 'refused')
  await until('it has come', () => heard.length === 1)
  reader.follow(['#'])
  await reader.publish('club.boats', {})
  await until('that has come', () => heard.length === 2)
  assert.deepEqual([heard, reader.state.topics], [['club.news', 'club.boats'], ['club.#']])
  assert.equal(await endingOf(connect(t, 'topics', { topics: ['#'] })), 'token')
})

const manageDocument = async (method: string, documentID: string, more = {}): Promise<number> =>
  (await manage(plenum, { method, documentID, ...more }, { user: 'app', password: apiSecret })).status

const deadEnd = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1')
after(() => deadEnd.close())

/** Opens a document on a line that `whileAway` breaks for as long as its argument takes. */
async function openOnWeakLine(t: TestContext, id: string) {
  const proxy = await openTcpProxy(plenum.port)
  const client = connect(t, 'document', { url: `ws://127.0.0.1:${proxy.port}/socket`, id })
  t.after(() => proxy.close())
  await reaches(client, 'online')
  async function whileAway(act: () => unknown): Promise<void> {
    proxy.lead(deadEnd.address().port)
    proxy.cut()
    await reaches(client, 'waiting')
    await act()
    proxy.lead(plenum.port)
    client.retryNow()
    await until('it is back, or has ended', () => ['online', 'ended'].includes(client.state.phase))
  }
  return { client, proxy, whileAway }
}

test('a document that was replaced meanwhile is gone, whatever the new one has', async (t) => {
  for (const [n, contents] of ['a new longer text\n', 'new\n', 'old\nand more\n', 'x'].entries()) {
    const id = `replaced ${n}`
    const { client, whileAway } = await openOnWeakLine(t, id)
    let text = ''
    client.ondata = (bytes) => (text += Buffer.from(bytes).toString())
    await client.append('old\n')
    const saved = { id, offset: client.length, generation: client.generation }
    await whileAway(() => reaches(connect(t, 'document', saved), 'online'))
    assert.equal(client.state.phase, 'online')
    await whileAway(async () => {
      await manageDocument('deleteDocument', id)
      await manageDocument('createDocument', id, { contents })
    })
    assert.deepEqual([client.state.ending, text], ['gone', 'old\n'])
    assert.equal(await endingOf(connect(t, 'document', saved)), 'gone')
  }
})

test('a client that resumes does not create a deleted document again', async (t) => {
  for (const text of ['abc', '']) {
    const id = `deleted ${text}`
    const { client, whileAway } = await openOnWeakLine(t, id)
    await client.append(text)
    await whileAway(() => manageDocument('deleteDocument', id))
    assert.deepEqual([client.state.ending, await manageDocument('checkDocument', id)], ['gone', 404])
  }
  assert.equal(await endingOf(connect(t, 'document', { id: 'deleted', offset: 3 })), 'gone')
  assert.equal(await manageDocument('checkDocument', 'deleted'), 404)
})

test('a key that is set without a connection conflicts only with a change by somebody else', async (t) => {
  const { client: ann, proxy, whileAway } = await openOnWeakLine(t, 'keys')
  const setTitle = (client, value: string) => outcomeOf(client.setKey('title', value, { isStored: true }))
  const outcomes = [setTitle(ann, 'one'), outcomeOf(ann.setKey('cursor', '1'))]
  await Promise.all(outcomes)
  await whileAway(() =>
    outcomes.push(setTitle(ann, 'two'), setTitle(ann, 'three'), outcomeOf(ann.setKey('cursor', '2'))),
  )
  assert.deepEqual(await Promise.all(outcomes), Array(5).fill('done'))

  const bob = connect(t, 'document', { id: 'keys' })
  assert.equal(await setTitle(bob, 'four'), 'done')
  await until('ann has it', () => ann.keys.get('title') === 'four')

  proxy.holdAnswers()
  const unanswered = [setTitle(ann, 'five'), setTitle(ann, 'six')]
  await until('the first is stored', () => bob.keys.get('title') === 'five')
  await whileAway(() => unanswered.push(setTitle(ann, 'seven')))
  assert.deepEqual(await Promise.all(unanswered), ['unknown', 'done', 'done'])
  await until('bob has it', () => bob.keys.get('title') === 'seven')

  for (const value of ['by Bob', '']) {
    const rivals = []
    await whileAway(() => {
      rivals.push(setTitle(ann, 'by Ann'), setTitle(bob, value))
      return rivals[1]
    })
    assert.deepEqual([await Promise.all(rivals), ann.keys.get('title') ?? ''], [['conflict', 'done'], value])
  }
})

const publisherToken = () =>
  sign({ exp: Math.ceil(Date.now() / 1000) + 3600, topics: ['club.#'], publish: ['club.#'] }, jwtSecret)

test('a command that no frame can hold is refused at once, and holds up no other', async (t) => {
  const fixture = await createMeetingFixture(sql, plenum, 1)
  const chat = connect(t, 'chat', { key: await invite(sql, 'Cid', 2) })
  const meeting = connect(t, 'meeting', { meeting: fixture.id, key: fixture.key(0) })
  const topics = connect(t, 'topics', { token: await publisherToken() })
  const shared = connect(t, 'document', { id: 'long key' })
  const presence = (await importModule('presence')).connect({
    url: plenum.socketUrl('/ws/presence'),
    token: () => tokenOf('cid'),
  })
  t.after(() => presence.leave())
  const watch = (user: string) =>
    presence
      .watch([user])
      .catch(({ message }) => Promise.reject(Object.assign(new Error(message), { code: message })))
  const commands = {
    chat: [(text) => chat.say(text), 70_000],
    meeting: [(text) => meeting.say(text), 270_000],
    question: [(question) => meeting.newPoll({ question, answers: ['Yes', 'No'], minutes: 5 }), 270_000],
    topics: [(text) => topics.publish('club.news', text), 70_000],
    key: [(text) => shared.setKey('note', text), 17 * 2 ** 20],
    presence: [watch, 270_000],
  } as const
  await meeting.open()
  const outcomes = {}
  for (const [name, [send, bytes]] of Object.entries(commands)) {
    const both = ['é'.repeat(bytes / 2), 'Hello'].map((text) => outcomeOf(send(text)))
    outcomes[name] = await Promise.race([Promise.all(both), wait(3000, 'pending', { ref: false })])
  }
  assert.deepEqual(outcomes, {
    chat: ['refused', 'done'],
    meeting: ['messageTooLong', 'done'],
    question: ['tooLong', 'done'],
    topics: ['refused', 'done'],
    key: ['tooLarge', 'done'],
    presence: ['Too long', 'done'],
  })
})

test('a publication over the rate limit fails as busy, and is not published', async (t) => {
  const topics = connect(t, 'topics', { topics: ['club.burst'], token: await publisherToken() })
  const heard = []
  Object.assign(topics, { onmessage: ({ body }) => heard.push(body) })
  const numbers = Array.from({ length: 260 }, (_, n) => n)
  const outcomes = await Promise.all(numbers.map((n) => outcomeOf(topics.publish('club.burst', n))))
  assert.deepEqual(new Set(outcomes), new Set(['done', 'busy']))
  await connect(t, 'topics', { token: await publisherToken() }).publish('club.burst', 'end')
  await until('all has come', () => heard.includes('end'))
  assert.deepEqual(heard, [...numbers.filter((n) => outcomes[n] === 'done'), 'end'])
})

test("the manual's snippet for documents works on every run", async (t) => {
  const page = await readFile(new URL('../../docs/clients/document.md', import.meta.url), 'utf8')
  const [, snippet] = /```js\nimport .*\n([^`]*)```/.exec(page)
  const { run } = await import(
    `data:text/javascript,${encodeURIComponent(`export async function run(connect, console) {${snippet}}`)}`
  )
  for (const runs of [1, 2]) {
    let printed = ''
    await run((options) => connect(t, 'document', options), { log: (text: string) => (printed += text) })
    assert.equal(printed, 'Apples\n'.repeat(runs))
  }
})
