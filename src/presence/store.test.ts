import assert from 'node:assert/strict'
import { after, before, beforeEach, test } from 'node:test'
import type { Sql } from 'postgres'
import { createDatabase, type Database } from '../../test/support/database.ts'
import { isLong } from '../../test/support/long-form.ts'
import { faultsOf } from '../../test/support/presence-faults.ts'
import { Random } from '../../test/support/random.ts'
import { parseDatabaseUrl } from '../db/conninfo.ts'
import { openPool } from '../db/pool.ts'
import { fencedState, nodeLockSpace } from '../db/schema.ts'
import { connect } from './store/links.ts'
import {
  applyChanges as applyAll,
  type Departure,
  eventColumns,
  type Key,
  leave,
  type PresenceEvent,
  register,
  sweep,
  type Why,
} from './store/store.ts'

let db: Database
let sql: Sql

before(async () => {
  db = await createDatabase()
  const options = parseDatabaseUrl(db.url, {}, { osUser: '', home: '', readFile: () => null })
  sql = openPool(options, { max: 4, timezone: null })
})

after(async () => {
  await sql?.end({ timeout: 1 })
  await db?.drop()
})

beforeEach(async () => {
  await sql`truncate plenum.presence, plenum.presence_event, plenum.presence_node`
})

const domain = 'example'
const applyChanges = async (...args: Parameters<typeof applyAll>): Promise<readonly PresenceEvent[]> =>
  (await applyAll(...args)).events
const keyOf = (user: string, client = 'default'): Key => ({ domain, user, client })
const gone = (node: number, user: string, client = 'default', why: Why = 'left'): Departure => ({
  ...keyOf(user, client),
  node,
  why,
})
const say = ({ seq, kind, user, client, why }: PresenceEvent): string =>
  [seq, kind, user, client, why].filter((part) => part !== null).join(' ')
const log = async (): Promise<PresenceEvent[]> =>
  await sql<PresenceEvent[]>`select ${eventColumns(sql)} from plenum.presence_event order by seq`

test('a change for a person or a device is reported once, whichever nodes they join and leave', async () => {
  const [one, two] = [await register(sql, null), await register(sql, null)]
  const steps: (readonly [node: number, arrived: Key[], gone: Departure[], told: string[]])[] = [
    [one, [keyOf('alice')], [], ['1 userOnline alice', '2 clientOnline alice default']],
    [two, [keyOf('alice')], [], []],
    [two, [keyOf('alice', 'phone')], [gone(two, 'alice')], ['3 clientOnline alice phone']],
    [one, [], [gone(one, 'alice', 'default', 'lost')], ['4 clientOffline alice default lost']],
    [one, [], [gone(one, 'alice')], []],
    [
      two,
      [keyOf('bob', 'a'), keyOf('bob', 'b')],
      [gone(two, 'alice', 'phone')],
      [
        '5 userOnline bob',
        '6 clientOnline bob a',
        '7 clientOnline bob b',
        '8 clientOffline alice phone left',
        '9 userOffline alice left',
      ],
    ],
    // A node cannot remove another node's rows.
    [one, [], [gone(two, 'bob', 'a')], []],
  ]
  for (const [node, arrived, departed, told] of steps)
    assert.deepEqual((await applyChanges(sql, node, domain, arrived, departed)).map(say), told)
  assert.equal((await applyChanges(sql, one, 'other', [keyOf('bob')], []))[0]?.seq, 1)
})

/** The expected events when the devices on the nodes change from `before` to `after`. */
function changesOf(before: readonly Departure[], after: readonly Departure[]): string[] {
  const usersOf = (rows: readonly Departure[]): string[] => rows.map(({ user }) => user)
  const devicesOf = (rows: readonly Departure[]): string[] =>
    rows.map(({ user, client }) => `${user} ${client}`)
  const added = (one: readonly string[], other: readonly string[], kind: string): string[] =>
    [...new Set(other)]
      .filter((name) => !one.includes(name))
      .toSorted()
      .map((name) => `${kind} ${name}`)
  return [
    ...added(usersOf(before), usersOf(after), 'userOnline'),
    ...added(devicesOf(before), devicesOf(after), 'clientOnline'),
    ...added(devicesOf(after), devicesOf(before), 'clientOffline'),
    ...added(usersOf(after), usersOf(before), 'userOffline'),
  ]
}

test('for any sequence of changes, the events match a model', async () => {
  const seed = Date.now() % 100_000
  const random = new Random(seed)
  const nodes = [await register(sql, null), await register(sql, null)]
  const all = nodes.flatMap((node) =>
    ['alice', 'bob'].flatMap((user) => ['a', 'b'].map((client) => gone(node, user, client))),
  )
  let here: Departure[] = []
  for (let round = 0; round < 150; round++) {
    const node = random.pick(nodes)
    const changed = all.filter((row) => row.node === node && random.chance(0.4))
    const left = here.filter((row) => changed.includes(row))
    const came = changed.filter((row) => !here.includes(row))
    const next = [...here.filter((row) => !left.includes(row)), ...came]
    const told = await applyChanges(sql, node, domain, came, left)
    const words = told.map(({ kind, user, client }) => [kind, user, client ?? []].flat().join(' '))
    assert.deepEqual(words, changesOf(here, next), `seed ${seed}, round ${round}`)
    here = next
  }
  assert.deepEqual(faultsOf(await log()), [])
})

// The rows alone determine a step's events, so testing each step from each state covers all sequences.
test('for users with two devices on two nodes, each step from each state emits the events of the model', async () => {
  const nodes = [await register(sql, null), await register(sql, null)]
  const users = isLong ? ['alice', 'bob'] : ['alice']
  const all = nodes.flatMap((node) => users.flatMap((user) => [gone(node, user, 'a'), gone(node, user, 'b')]))
  const visited = new Set<number>()
  const rowsOf = (state: number): Departure[] => all.filter((_, bit) => state & (1 << bit))
  const step = async (from: number, to: number, row: Departure): Promise<void> => {
    const told = await applyChanges(sql, row.node, domain, to > from ? [row] : [], to < from ? [row] : [])
    const words = told.map(({ kind, user, client }) => [kind, user, client ?? []].flat().join(' '))
    assert.deepEqual(words, changesOf(rowsOf(from), rowsOf(to)), `from ${from} to ${to}`)
  }
  const visit = async (state: number): Promise<void> => {
    visited.add(state)
    for (const [bit, row] of all.entries()) {
      const next = state | (1 << bit)
      if (next === state) continue
      await step(state, next, row)
      if (!visited.has(next)) await visit(next)
      await step(next, state, row)
    }
  }
  await visit(0)
  assert.equal(visited.size, 2 ** all.length)
  assert.deepEqual(faultsOf(await log()), [])
})

test('under concurrent writes by nodes, the log has each change once, alternating, nested and without gaps', async () => {
  const seed = Date.now() % 100_000
  const random = new Random(seed)
  const keys = ['alice', 'bob', 'carol'].flatMap((user) => ['a', 'b'].map((client) => keyOf(user, client)))
  await Promise.all(
    [1, 2, 3, 4].map(async () => {
      const node = await register(sql, null)
      const here = new Set<Key>()
      for (let round = 0; round < 60; round++) {
        const changed = keys.filter(() => random.chance(0.3))
        const [left, came] = [changed.filter((key) => here.has(key)), changed.filter((key) => !here.has(key))]
        await applyChanges(
          sql,
          node,
          domain,
          came,
          left.map(({ user, client }) => gone(node, user, client)),
        )
        for (const key of came) here.add(key)
        for (const key of left) here.delete(key)
      }
      const last = Array.from(here, ({ user, client }) => gone(node, user, client))
      await applyChanges(sql, node, domain, [], last)
    }),
  )
  const events = await log()
  assert.deepEqual(faultsOf(events), [], `seed ${seed}`)
  assert.ok(events.length > 20, `${events.length} events`)
  // Everybody has left by the end.
  assert.equal(events.filter(({ kind }) => kind.endsWith('Online')).length * 2, events.length)
  assert.deepEqual([...(await sql`select from plenum.presence`)], [])
})

test('a dead node’s users go offline once each unless they return in time, and the node can no longer write', async () => {
  const [dead, alive] = [await register(sql, null), await register(sql, null)]
  await applyChanges(sql, dead, domain, [keyOf('alice'), keyOf('bob')], [])
  const age = (seconds: number): Promise<unknown> =>
    sql`update plenum.presence_node set beat_at = now() - ${seconds} * interval '1 second' where number = ${dead}`
  await age(1)
  assert.deepEqual(await sweep(sql, alive), [])
  assert.deepEqual([...(await sql`select from plenum.presence where expires_at is not null`)], [])
  await age(3)
  const [before] = await sql<{ time: string }[]>`select now()::text as time`
  assert.deepEqual(await sweep(sql, alive), [])
  const [expiry] = await sql<{ right: boolean }[]>`
    select max(expires_at) between ${before!.time}::text::timestamptz + interval '7 seconds'
      and now() + interval '10 seconds' as right
    from plenum.presence`
  assert.equal(expiry?.right, true, 'the grace period, less the time until the sweep')
  await assert.rejects(applyChanges(sql, dead, domain, [keyOf('carol')], []), { code: fencedState })
  await assert.rejects(sweep(sql, dead), { code: fencedState })
  assert.deepEqual((await applyChanges(sql, alive, domain, [keyOf('bob')], [])).map(say), [])
  await sql`update plenum.presence set expires_at = now() where expires_at is not null`
  const expired = await sweep(sql, alive)
  assert.deepEqual(expired.map(({ user }) => user).toSorted(), ['alice', 'bob'])
  const [first, again] = await Promise.all([1, 2].map(() => applyChanges(sql, alive, domain, [], expired)))
  assert.deepEqual([...(first ?? []), ...(again ?? [])].map(say), [
    '5 clientOffline alice default node',
    '6 userOffline alice node',
  ])
  assert.deepEqual(faultsOf(await log()), [])
})

test('a node whose lock is held was stopped, and counts as dead only after a long silence', async () => {
  const member = 7
  const [stopped, alive] = [await register(sql, member), await register(sql, null)]
  const session = await sql.reserve()
  await session`select pg_advisory_lock(${nodeLockSpace}, ${member})`
  for (const [seconds, isDead] of [
    [14, false],
    [16, true],
  ] as const) {
    await sql`update plenum.presence_node set beat_at = now() - ${seconds} * interval '1 second' where number = ${stopped}`
    await sweep(sql, alive)
    const left = await sql`select from plenum.presence_node where number = ${stopped}`
    assert.equal(left.length === 0, isDead, `${seconds} seconds`)
  }
  await session`select pg_advisory_unlock_all()`
  session.release()
})

test('the users of a node that shuts down get time to reconnect, and its later writes are refused', async () => {
  const node = await register(sql, null)
  await applyChanges(sql, node, domain, [keyOf('alice')], [])
  await leave(sql, node)
  await leave(sql, node)
  await assert.rejects(applyChanges(sql, node, domain, [], [gone(node, 'alice')]))
  assert.equal((await log()).length, 2)
  const [row] = await sql`select from plenum.presence where expires_at > now() + interval '9 seconds'`
  assert.ok(row)
})

test('a user cannot use up another user’s links, however many devices they have', async () => {
  const node = await register(sql, null)
  const devices = Array.from({ length: 101 }, (_, n) => keyOf('mallory', `device-${n}`))
  const others = Array.from({ length: 101 }, (_, n) => keyOf(`user-${n}`))
  await applyChanges(sql, node, domain, [...devices, ...others, keyOf('alice')], [])
  const link = async (user: string, client: string | null = null): Promise<string> => {
    const parties = [
      { user, client },
      { user: 'alice', client: client && 'default' },
    ] as const
    const made = await connect(sql, domain, parties, ['1', '2'], true)
    return typeof made === 'string' ? made : 'linked'
  }
  const count = async (keys: readonly Key[], linked: (key: Key) => Promise<string>): Promise<number> => {
    let count = 0
    for (const key of keys) if ((await linked(key)) === 'linked') count++
    return count
  }
  assert.equal(await count(devices, ({ user, client }) => link(user, client)), 20)
  assert.equal(await count(others, ({ user }) => link(user)), 99)
  assert.equal(await link('user-0', 'default'), 'linked')
})
