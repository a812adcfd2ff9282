import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import type { TestContext } from 'node:test'
import type { Sql } from 'postgres'
import type { Postgres } from '../../test/support/postgres.ts'
import { createCluster } from '../../test/support/database.ts'
import { until as waitUntil } from '../../test/support/until.ts'
import { parseDatabaseUrl } from './conninfo.ts'
import { isOnlyServer, Lease, type LeaseHolder } from './lease.ts'
import { openPool } from './pool.ts'
import { lockSpace, locks, migrate } from './schema.ts'

let pg: Postgres
let sql: Sql

const open = (): Sql =>
  openPool(parseDatabaseUrl(pg.url('postgres'), {}, { osUser: '', home: '', readFile: () => null }), {
    max: 1,
    timezone: null,
  })

before(async () => {
  pg = (await createCluster()).postgres
  sql = open()
  await migrate(sql)
})

after(async () => {
  await sql?.end({ timeout: 1 })
  await pg?.remove()
})

type Event = ['gained', string] | ['lost'] | ['waits', string]

/** A process, reduced to its lease. Its first `failures` attempts to serve fail. */
function start(t: TestContext, failures = 0, holder: LeaseHolder = { type: 'alone', what: 'the meetings' }) {
  const events: Event[] = []
  const told = {
    async gained(epoch: string) {
      events.push(['gained', epoch])
      if (failures-- > 0) throw new Error('injected')
    },
    lost: () => events.push(['lost']),
    waits: (reason: string) => events.push(['waits', reason]),
  }
  const lease = new Lease(open(), told, holder)
  t.after(() => lease.close())
  const epochs = (): string[] => events.flatMap(([type, what]) => (type === 'gained' && what ? [what] : []))
  return { lease, events, epochs }
}

const until = (what: string, look: () => boolean | Promise<boolean>) => waitUntil(what, look, 20_000)

const holders = async (): Promise<number> => {
  const rows = await sql`
    select from pg_locks where locktype = 'advisory' and classid = ${lockSpace} and objid = ${locks.lease}
      and objsubid = 2 and granted`
  return rows.length
}

test('a process that cannot start serving releases the lock and reports why; later it serves with its own epoch', async (t) => {
  const { lease, events, epochs } = start(t, 2)
  await until('it says why', () => events.some(([type]) => type === 'waits'))
  assert.equal(lease.waitsFor, 'the meetings cannot be served: injected')
  assert.equal(await holders(), 0)
  await until('it serves', () => lease.waitsFor === null)
  const [first, second, third] = epochs().map(Number) as [number, number, number]
  assert.deepEqual([second, third, epochs().length], [first + 1, first + 2, 3])
  assert.equal(events.filter(([type]) => type === 'lost').length, 0)
})

test('while one process fails to start, another can serve', async (t) => {
  const failing = start(t, Infinity)
  await until('it has tried', () => failing.events.some(([type]) => type === 'waits'))
  const other = start(t)
  await until('the other one serves', () => other.lease.waitsFor === null)
  const tries = failing.epochs().length
  await until('the first one waits for it', () => /another Plenum process/.test(failing.lease.waitsFor ?? ''))
  assert.ok(failing.epochs().length - tries <= 1)
  // It may have to wait first for the lock, which the first process holds during its attempts.
  assert.equal(other.epochs().length, 1)
  assert.equal(other.events.at(-1)?.[0], 'gained')
})

test('a server is the only one while the database has its lock, and that of no standby or other node', async (t) => {
  const node = (number: number) => ({ type: 'node', what: 'the meetings', number, wire: 1 }) as const
  for (const [own, other] of [[], [node(1), node(2)]]) {
    await until('nobody holds the lease', async () => (await holders()) === 0)
    await until('this server has no lock', async () => !(await isOnlyServer(sql)))
    const first = start(t, 0, own)
    await until('it serves alone', async () => first.lease.waitsFor === null && (await isOnlyServer(sql)))
    const second = start(t, 0, other)
    await until('the other has asked for the lease', () => second.events.length > 0)
    assert.equal(await isOnlyServer(sql), false)
    await second.lease.close()
    await until('it is alone again', () => isOnlyServer(sql))
    await first.lease.close()
  }
})

test('a fenced write from an older epoch does not affect the current epoch', async (t) => {
  const { lease, events, epochs } = start(t, 1)
  await until('it serves', () => lease.waitsFor === null)
  const [old = '', held = ''] = epochs()
  lease.fenced(old)
  assert.equal(lease.waitsFor, null)
  assert.equal(events.filter(([type]) => type === 'lost').length, 0)
  lease.fenced(held)
  assert.equal(events.filter(([type]) => type === 'lost').length, 1)
  assert.match(lease.waitsFor ?? '', /another Plenum process/)
  lease.fenced(held)
  assert.equal(events.filter(([type]) => type === 'lost').length, 1, 'it is told once')
})

test('nodes serve together under one epoch; nodes of another version start when the last of them has stopped', async (t) => {
  const node = (number: number, wire: number) =>
    start(t, 0, { type: 'node', what: 'the meetings', number, wire })
  const older = [node(1, 1), node(2, 1)] as const
  await until('both serve', () => older.every(({ lease }) => lease.waitsFor === null))
  const [epoch] = older[0].epochs()
  assert.deepEqual(older[1].epochs(), [epoch])
  const newer = [node(3, 2), node(4, 2)]
  const isWaiting = ({ lease }: ReturnType<typeof node>) =>
    /nodes of another version/.test(lease.waitsFor ?? '')
  await until('the newer ones wait', () => newer.every(isWaiting))
  await older[0].lease.close()
  // Waiting nodes block nobody.
  const restarted = node(5, 1)
  await until('another one of the older version serves', () => restarted.lease.waitsFor === null)
  assert.ok(newer.every(isWaiting))
  await Promise.all([older[1].lease.close(), restarted.lease.close()])
  await until('the newer ones serve', () => newer.every(({ lease }) => lease.waitsFor === null))
})
