import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import { changeBundle } from '../support/changed-bundle.ts'
import { createDatabase } from '../support/database.ts'
import { ResendingMembers } from '../support/resending-members.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { faultsOf, type History, type MemberHistory } from '../support/history.ts'
import type { PollResult } from '../support/meeting-client.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { hasNats, startNats } from '../support/nats-server.ts'
import { type NodesFixture, openNodes } from '../support/nodes.ts'
import { Random } from '../support/random.ts'
import type { Plenum } from '../support/server.ts'
import type { ServerFixtureOptions } from '../support/server-fixture.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

const ending: PollResult = { id: 5, question: 'Tea?', answers: ['Yes', 'No'], tally: [1, 1], ending: 'voted' }

const ada: MemberHistory = {
  member: 1,
  name: 'Ada',
  said: [
    { text: 'first', outcome: 'done' },
    { text: 'refused', outcome: 'refused' },
    { text: 'lost', outcome: 'unknown' },
    { text: 'last', outcome: 'unknown' },
  ],
  votes: [
    { poll: 5, answer: 1, outcome: 'done' },
    { poll: 5, answer: 0, outcome: 'unknown' },
  ],
  first: 10,
  shown: [11, 12, 13],
  endings: [ending],
  isHere: true,
}
const bob: MemberHistory = {
  ...ada,
  member: 2,
  name: 'Bob',
  said: [],
  votes: [{ poll: 5, answer: 1, outcome: 'done' }],
}

const history: History = {
  members: [ada, bob],
  record: [
    { id: 10, sender: null, text: 'Member Ada joined the meeting' },
    { id: 11, sender: 1, text: 'first' },
    { id: 12, sender: null, text: 'Ada voted Yes' },
    { id: 13, sender: 1, text: 'last' },
  ],
  polls: [
    {
      id: 5,
      question: 'Tea?',
      ending: 'voted',
      votes: [
        [1, 0],
        [2, 1],
      ],
    },
  ],
}

test('the checker finds no fault in a valid history, and detects each kind of violation', () => {
  assert.deepEqual(faultsOf(history), [])
  const { record, polls } = history
  const [joined, first, voted, last] = record
  assert.ok(joined && first && voted && last)
  const [poll] = polls
  assert.ok(poll)
  const withAda = (changes: Partial<MemberHistory>): History => ({
    ...history,
    members: [{ ...ada, ...changes }, bob],
  })
  const withRecord = (...lines: History['record'][number][]): History => ({
    ...history,
    record: lines,
    members: [{ ...ada, shown: lines.map(({ id }) => id).filter((id) => id > 10) }],
  })
  const cases: [History, ...string[]][] = [
    [withRecord(joined, voted, last), 'Ada: acknowledged, and not stored: first'],
    [withRecord(joined, first, voted, last, { ...last, id: 14 }), 'Ada: stored 2 times: last'],
    [withRecord(joined, first, { ...first, id: 12, text: 'refused' }), 'Ada: refused, and stored: refused'],
    [withRecord(joined, first, { ...first, id: 12, text: 'forged' }), 'Ada: never said: forged'],
    [
      withRecord(joined, { ...last, id: 11 }, { ...first, id: 12 }),
      'Ada: stored after what was said later: first',
    ],
    [
      withRecord(joined, first, { ...joined, id: 12, text: 'Member Ada left the meeting' }),
      'Ada: was there all the time: Member Ada left the meeting',
    ],
    [
      withRecord(joined, first, { ...joined, id: 12, text: 'User Ada has been disconnected by Bob' }, last),
      'Ada: was disconnected, and stored: last',
    ],
    [withAda({ shown: [11, 13] }), 'Ada: shown line 13 where the record has 12'],
    [withAda({ shown: [11, 12, 13, 13] }), 'Ada: shown line 13 where the record has none'],
    [withAda({ shown: [11, 12] }), 'Ada: not shown the last 1 lines'],
    [withAda({ shown: [11, 12], isHere: false })],
    [
      withAda({
        votes: [
          { poll: 5, answer: 0, outcome: 'done' },
          { poll: 5, answer: 0, outcome: 'refused' },
        ],
      }),
    ],
    [withAda({ votes: [{ poll: 5, answer: 1, outcome: 'done' }] }), 'Ada: in poll 5 answer 0 counts, not 1'],
    [
      withAda({ endings: [{ ...ending, ending: 'time' }] }),
      'Ada: poll 5 has ended by time, stored is voted',
      'Bob: poll 5 has ended otherwise than for Ada',
    ],
    [withAda({ endings: [{ ...ending, tally: [2, 0] }] }), 'Bob: poll 5 has ended otherwise than for Ada'],
    [{ ...history, polls: [poll, { ...poll, id: 6, votes: [] }] }, 'asked twice: Tea?'],
  ]
  for (const [wrong, ...found] of cases) assert.deepEqual(faultsOf(wrong), found)
})

type Options = Pick<ServerFixtureOptions, 'bundle'>

/** A commit that somebody is waiting for fails. */
async function loseCommit(t: TestContext, options: Options): Promise<History> {
  const house = await openNodes(t, ['node'], options)
  const { url } = house.fixture.db
  const script = await open(t, house, 1)
  const held = await holdTransaction(
    url,
    (tx) => tx`lock table membership_meetingmessagelog in exclusive mode`,
  )
  script.say(0, 'not stored at once')
  await held.cutWaiting()
  await held.rollback()
  await script.settle()
  return await script.history()
}

/** The node that owns the meeting hangs, loses ownership, and resumes. */
async function haltOwner(t: TestContext, options: Options): Promise<History> {
  // This rule lives in the database schema, which the server creates.
  const house = await openNodes(t, ['node', 'node'], { ...options, db: createDatabase({ isNew: true }) })
  const { sql } = house.fixture.db
  const script = await open(t, house, 2)
  const numbers = (await sql<{ number: number }[]>`select number from plenum.node order by number`).map(
    ({ number }) => number,
  )
  const [room] = await sql<{ name: string; node: number }[]>`select name, node from plenum.room`
  assert.ok(room)
  // Each member is connected to the node with the same index.
  const owner = numbers.indexOf(room.node)
  const other = 1 - owner
  house.nodes[owner]?.signal('SIGSTOP')
  // The other node would do this after 10 s.
  await sql`select plenum.claim_room(${room.name}, ${numbers[other] ?? 0}, true)`
  script.say(owner, 'said to the former owner')
  script.say(other, 'said to the next one')
  await until('the other node has the meeting', () => script.clients[other]?.waiting === 0)
  house.nodes[owner]?.signal('SIGCONT')
  await until('the former owner has answered', () => script.clients[owner]?.waiting === 0)
  script.say(other, 'the end')
  // A server without the rule may never deliver the last line to some member.
  await script.settle(40_000, options.bundle === undefined ? 40_000 : 1000)
  return await script.history()
}

/**
 * The node that owns the meeting fails to store a line, stores the next, cannot report that, and is killed.
 */
async function silenceOwner(t: TestContext, options: Options): Promise<History> {
  const nats = await startNats()
  const network = await openTcpProxy(nats.port)
  t.after(() => Promise.all([nats.stop(), network.close()]))
  const house = await openNodes(t, [], options)
  const start = async (port: number): Promise<Plenum> => {
    const bus = `nats://plenum:secret%20word@127.0.0.1:${port}`
    const node = await house.fixture.start({ flags: ['-rate', '0', '-bus', bus] })
    house.nodes.push(node)
    return node
  }
  const owner = await start(network.port)
  const meeting = await createMeetingFixture(house.fixture.db.sql, house, 2, { state: 1, allowrejoin: true })
  await meeting.join(0)
  await start(nats.port)
  house.out.add(owner)
  // A page of the site, whose lines have no ids of their own.
  const page = await meeting.join(1)
  const texts = ['before', 'overtaken', 'once', 'after']
  page.say('before')
  await page.line('before')
  network.isolate('questions')
  const { sql } = house.fixture.db
  await sql`alter table membership_meetingmessagelog add constraint for_now check (message <> 'overtaken')`
  page.say('overtaken')
  page.say('once')
  await until('it is stored', async () => (await meeting.texts()).includes('once'))
  await sql`alter table membership_meetingmessagelog drop constraint for_now`
  await owner.kill()
  page.say('after')
  await page.line('after', 20_000)
  const member: MemberHistory = {
    member: meeting.user(1),
    name: meeting.name(1),
    said: texts.map((text) => ({ text, outcome: 'unknown' })),
    votes: [],
    first: 0,
    shown: page.lines().map(({ id }) => id),
    endings: [],
    isHere: true,
  }
  return { members: [member], record: await meeting.record(), polls: [] }
}

/** Joins members, each at the next node in turn. */
async function open(t: TestContext, house: NodesFixture, members: number): Promise<ResendingMembers> {
  const { sql } = house.fixture.db
  const meeting = await createMeetingFixture(sql, house, members, { state: 1, allowrejoin: true })
  const script = new ResendingMembers(sql, meeting, new Random(1))
  t.after(() => script.leave())
  await script.settle()
  return script
}

/** `place` matches the rule in the built server; `instead` replaces it in a server that lacks the rule. */
const rules = [
  {
    name: 'answers are sent after the commit',
    place: /(await this\.#carryOut\(view\d*, decision\);)\s*(hooks\.answer\(decision\.answers\);)/,
    instead: '$2 $1',
    play: loseCommit,
    found: /acknowledged, and not stored: not stored at once/,
    isPlayed: true,
  },
  {
    name: 'a node that has lost a meeting stores nothing in it',
    place: /( where door = 'meeting ' \|\| meeting) and epoch = reading/g,
    instead: '$1',
    play: haltOwner,
    found: /shown line/,
    isPlayed: true,
  },
  {
    name: 'the next node knows which commands a node was asked to run',
    place: /keys\d*\.concat\(keysOfOrigins\(\w+\)\)/,
    instead: '[]',
    play: silenceOwner,
    found: /stored 2 times: once/,
    isPlayed: hasNats,
  },
]

suite(
  'the checker catches a server that lacks a rule, and finds no fault in one that has it',
  { concurrency: 3 },
  () => {
    for (const { name, place, instead, play, found, isPlayed } of rules)
      test(name, { skip: !isPlayed && 'there is no nats-server' }, async (t) => {
        assert.deepEqual(faultsOf(await play(t, {})), [])
        const { bundle, remove } = await changeBundle(place, instead)
        t.after(remove)
        assert.match(faultsOf(await play(t, { bundle })).join('\n'), found)
      })
  },
)
