import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { after, before, test, type TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { promisify } from 'node:util'
import type { Postgres } from '../../test/support/postgres.ts'
import { createCluster } from '../../test/support/database.ts'
import { isLong } from '../../test/support/long-form.ts'
import { Random } from '../../test/support/random.ts'
import { until } from '../../test/support/until.ts'
import { parseDatabaseUrl } from '../db/conninfo.ts'
import { openBulkhead } from '../db/contention.ts'
import { migrate } from '../db/schema.ts'
import { Registrar } from './registrar.ts'
import { presenceSchema } from './schema.ts'
import type { Key, PresenceEvent } from './store/store.ts'

let pg: Postgres
let database: ReturnType<typeof openBulkhead>
const clock = (): number => performance.now()

before(async () => {
  pg = (await createCluster()).postgres
  const options = parseDatabaseUrl(pg.url('postgres'), {}, { osUser: '', home: '', readFile: () => null })
  database = openBulkhead(options, { max: 3, timezone: null }, clock)
  await migrate(database.sql, [presenceSchema.migrations])
})
after(async () => {
  await database?.sql.end({ timeout: 1 })
  await pg?.remove()
})

/** Starts a process that has connections; `told` lists the events it has written, in order. */
async function start(t: TestContext) {
  await database.sql`truncate plenum.presence, plenum.presence_event`
  const told: PresenceEvent[] = []
  const registrar = new Registrar({
    ...database,
    clock,
    log: () => undefined,
    member: null,
    told: ({ events }) => void told.push(...events),
    onFailed: () => undefined,
  })
  t.after(() => registrar.close())
  return { registrar, told }
}

const keyOf = (user: string): Key => ({ domain: 'example', user, client: 'default' })
const online = async (): Promise<string[]> =>
  (await database.sql<{ user: string }[]>`select user_id "user" from plenum.presence order by user_id`).map(
    ({ user }) => user,
  )

test('a second connection writes nothing, and neither does a user who joins and leaves between two commits', async (t) => {
  const { registrar, told } = await start(t)
  const ada = keyOf('ada')
  await Promise.all([registrar.hold(ada), registrar.hold(ada)])
  registrar.release(ada, 'left')
  await registrar.hold(ada)
  registrar.release(ada, 'left')
  const ben = registrar.hold(keyOf('ben'))
  registrar.release(keyOf('ben'), 'left')
  await ben
  assert.deepEqual(
    told.map(({ kind }) => kind),
    ['userOnline', 'clientOnline'],
  )
  registrar.release(ada, 'lost')
  await until('they are gone', () => told.length === 4)
  assert.equal(told[3]?.why, 'lost')
  assert.equal(registrar.size, 0)
})

test('however people join and leave, the database ends up listing those who are online', async (t) => {
  const { registrar, told } = await start(t)
  const seed = Date.now() % 100_000
  const random = new Random(seed)
  const keys = Array.from({ length: 8 }, (_, n) => keyOf(`user-${n}`))
  const counts = new Map<Key, number>()
  await Promise.all(
    Array.from({ length: 300 }, async () => {
      const key = random.pick(keys)
      await wait(random.below(200))
      await registrar.hold(key)
      counts.set(key, (counts.get(key) ?? 0) + 1)
      await wait(random.below(50))
      if (random.chance(0.02)) return
      registrar.release(key, 'left')
      counts.set(key, (counts.get(key) ?? 0) - 1)
    }),
  )
  const left = keys.filter((key) => (counts.get(key) ?? 0) > 0).map(({ user }) => user)
  await until(
    `those who are left are there, seed ${seed}`,
    async () => (await online()).join() === left.join(),
  )
  for (const { user } of keys) {
    const changes = told.filter((event) => event.user === user && event.client === null)
    const turns = changes.map(({ kind }, index) => kind === (index % 2 === 0 ? 'userOnline' : 'userOffline'))
    assert.ok(turns.every(Boolean), `seed ${seed}: ${user} ${changes.map(({ kind }) => kind).join()}`)
  }
})

test('a database restart is not a departure; joins during it must be retried, and departures are written later', async (t) => {
  const { registrar, told } = await start(t)
  const people = Array.from({ length: isLong ? 2000 : 200 }, (_, n) =>
    keyOf(`user-${String(n).padStart(3, '0')}`),
  )
  await Promise.all(people.map((key) => registrar.hold(key)))
  const [first, ...others] = people as [Key, ...Key[]]
  await pg.stop('fast')
  registrar.release(first, 'left')
  await registrar.hold(others[0] as Key)
  await assert.rejects(registrar.hold(keyOf('late')))
  await pg.start()
  await until('who has gone is gone', async () => (await online().catch(() => [])).length === others.length)
  await registrar.hold(keyOf('late'))
  assert.deepEqual(
    told.slice(2 * people.length).map(({ kind, user }) => `${kind} ${user}`),
    ['clientOffline user-000', 'userOffline user-000', 'userOnline late', 'clientOnline late'],
  )
})

test('a node that was presumed dead rewrites all its users, without emitting events', async (t) => {
  const { registrar, told } = await start(t)
  const people = [keyOf('ada'), keyOf('ben')]
  await Promise.all(people.map((key) => registrar.hold(key)))
  const { sql } = database
  await sql`delete from plenum.presence_node`
  await sql`update plenum.presence set expires_at = now() + interval '10 seconds'`
  await until('they are written again', async () => {
    const rows = await sql`select from plenum.presence where expires_at is null`
    return rows.length === 2
  })
  await sql`update plenum.presence set expires_at = now() where expires_at is not null`
  await until('the old rows are gone', async () => (await online()).length === 2)
  assert.equal(told.length, 4)
})

test('a user who leaves while or after their process gets a new number goes offline immediately', async (t) => {
  const { registrar, told } = await start(t)
  const [ada, ben] = [keyOf('ada'), keyOf('ben')]
  await Promise.all([ada, ben].map((key) => registrar.hold(key)))
  const { sql } = database
  await sql`select plenum.presence_leave(number, interval '10 minutes') from plenum.presence_node`
  registrar.release(ada, 'left')
  const hasGone = (user: string): boolean =>
    told.some((event) => event.user === user && event.kind === 'userOffline')
  await until('they are gone', () => hasGone('ada'))
  await until('they are written again', async () => {
    const rows = await sql`select from plenum.presence where expires_at is null`
    return rows.length === 1
  })
  registrar.release(ben, 'lost')
  await until('they are gone', () => hasGone('ben'))
  assert.deepEqual(await online(), [])
  assert.deepEqual(
    told.slice(4).map(({ kind, user, why }) => `${kind} ${user} ${why}`),
    ['clientOffline ada left', 'userOffline ada left', 'clientOffline ben lost', 'userOffline ben lost'],
  )
})

test('one sweep finds all users who have not returned from a dead node, however many there are', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] })
  const { told } = await start(t)
  await database.sql`
    insert into plenum.presence (domain, user_id, client, node, expires_at)
    select 'example', n, 'default', 0, now() from generate_series(1, 2500) n`
  t.mock.timers.tick(1000)
  await until('all are gone', () => told.length === 5000)
  assert.deepEqual(await online(), [])
})

/** Runs a command in the database's folder, where files keep their owner. */
const shell = (command: string): Promise<unknown> =>
  promisify(execFile)('sh', ['-ec', command], { cwd: pg.folder })

/** Replaces the database with a standby that lacks everything committed after its folder was copied. */
async function takeOver(): Promise<void> {
  await pg.stop('fast')
  await shell(`rm -r data; mv copy data; cp -p data/PG_VERSION data/recovery.signal
    echo "restore_command = 'false'" >> data/postgresql.auto.conf`)
  await pg.start()
}

test('after a failover, rows that the standby lacks are rewritten, and new events reuse no sequence number', async (t) => {
  const { registrar, told } = await start(t)
  const [ada, ben, cleo] = ['ada', 'ben', 'cleo'].map(keyOf) as [Key, Key, Key]
  await registrar.hold(ada)
  await pg.stop('fast')
  await shell('cp -a data copy')
  await pg.start()
  await until('it writes again', () =>
    registrar.hold(ben).then(
      () => true,
      () => false,
    ),
  )
  await registrar.hold(cleo)
  registrar.release(ada, 'left')
  await until('they are gone', () => told.length === 8)
  await takeOver()
  registrar.release(cleo, 'left')
  await until('what follows is told', () =>
    told.some(({ user, kind }) => user === 'cleo' && kind === 'userOffline'),
  )
  await until('who is here is there', () =>
    online().then(
      (users) => users.includes('ben'),
      () => false,
    ),
  )
  const seqs = told.map(({ seq }) => seq)
  assert.deepEqual(
    seqs,
    [...new Set(seqs)].toSorted((a, b) => a - b),
  )
  await until('nobody else is', async () => {
    await database.sql`update plenum.presence set expires_at = now() where expires_at is not null`
    return (await online()).join() === 'ben'
  })
})

test('a departure that the database refuses to record blocks no other user, and is not forgotten', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval'] })
  const { registrar, told } = await start(t)
  const { sql } = database
  const people = ['ada', 'ben', 'cleo'].map(keyOf)
  await Promise.all(people.map((key) => registrar.hold(key)))
  await sql`
    insert into plenum.presence (domain, user_id, client, node, expires_at)
    select 'example', name, 'default', 0, now() from unnest(array['dan', 'eve']) name`
  await sql`alter table plenum.presence_event add constraint never check (user_id not in ('ada', 'dan') or why is null)`
  for (const key of people.slice(0, 2)) registrar.release(key, 'left')
  await until('they are gone', () => told.length === 6 + 2)
  t.mock.timers.tick(1000)
  await until('eve is, too', async () => !(await online()).includes('eve'))
  assert.deepEqual(await online(), ['ada', 'cleo', 'dan'])
  await sql`alter table plenum.presence_event drop constraint never`
  // The first sweep may still be running: it then postpones dan again, and a tick starts no other sweep.
  await until('all have been told of', async () => {
    await sql`update plenum.presence set expires_at = now() where expires_at is not null`
    t.mock.timers.tick(10_000)
    return told.length >= 6 + 4 + 4
  })
  assert.deepEqual(await online(), ['cleo'])
  assert.equal(told.length, 6 + 4 + 4)
})
