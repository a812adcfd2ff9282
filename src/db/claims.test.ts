import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { createDatabase, type Database } from '../../test/support/database.ts'
import { until } from '../../test/support/until.ts'
import { Claims, readCluster, registerNode } from './claims.ts'
import { migrate, nodeLockSpace } from './schema.ts'

let db: Database

before(async () => {
  db = await createDatabase({ isNew: true })
  await migrate(db.sql)
})
after(() => db.drop())

test('a copy of the database has its own bus name and key, so its nodes receive nothing from those of the original', async (t) => {
  const copy = await createDatabase({ isNew: true })
  t.after(() => copy.drop())
  await migrate(copy.sql)
  const [row] = await db.sql<{ id: string; secret: Buffer }[]>`select id, secret from plenum.cluster`
  assert.ok(row)
  await copy.sql`update plenum.cluster set id = ${row.id}, secret = ${row.secret}`
  const [first, again, other] = [
    await readCluster(db.sql),
    await readCluster(db.sql),
    await readCluster(copy.sql),
  ]
  assert.deepEqual(first, again)
  assert.equal(first.secret.length, 32)
  assert.notEqual(other.id, first.id)
  assert.notDeepEqual(other.secret, first.secret)
})

test('a room belongs to the node that claimed it while that node is alive, unless another takes it by force', async () => {
  // Two nodes with the same name are distinct.
  const [first, second] = [await registerNode(db.sql, 'twin'), await registerNode(db.sql, 'twin')]
  assert.notEqual(first, second)
  const [ours, theirs] = [new Claims(db.sql, first), new Claims(db.sql, second)]
  const session = await db.sql.reserve()
  await session`select pg_advisory_lock(${nodeLockSpace}, ${first})`
  assert.deepEqual(await theirs.gone([first, second]), [second])
  assert.deepEqual(await ours.claim('room.1', false), { owner: first, term: 1 })
  assert.deepEqual(await ours.claim('room.1', true), { owner: first, term: 1 }, 'from nobody')
  assert.deepEqual(await theirs.claim('room.1', false), { owner: first, term: 1 })
  assert.deepEqual(await theirs.claim('room.1', true), { owner: second, term: 2 })
  assert.deepEqual([await ours.owned(), await theirs.owned()], [new Set(), new Set(['room.1'])])
  // A former owner's release has no effect.
  await ours.release('room.1', 1)
  assert.deepEqual(await theirs.owned(), new Set(['room.1']))
  assert.deepEqual(
    await ours.claim('room.1', false),
    { owner: first, term: 3 },
    'the second one does not live',
  )
  await ours.release('room.1', 3)
  assert.deepEqual(await ours.owned(), new Set())
  assert.deepEqual(await theirs.claim('room.1', false), { owner: second, term: 4 })
  await session`select pg_advisory_unlock_all()`
  session.release()
})

test('rooms that are released together share a commit, and a claim waits for that commit', async () => {
  const node = await registerNode(db.sql, 'stopping')
  const claims = new Claims(db.sql, node)
  const rooms = Array.from({ length: 20 }, (_, n) => `many.${n}`)
  for (const room of rooms) await claims.claim(room, false)
  const released = Promise.all(rooms.map((room) => claims.release(room, room === 'many.0' ? 7 : 1)))
  assert.deepEqual(await claims.claim('many.1', false), { owner: node, term: 2 })
  await released
  assert.deepEqual(await claims.owned(), new Set(['many.0', 'many.1']), 'one was released in another term')
  const commits =
    await db.sql`select distinct xmin::text from plenum.room where name like 'many.%' and node = 0`
  assert.equal(commits.count, 1)
})

test('a room locked by a write is released later, without delaying the others', async () => {
  const claims = new Claims(db.sql, await registerNode(db.sql, 'stopping'))
  const rooms = ['some.free', 'some.locked']
  for (const room of rooms) await claims.claim(room, false)
  const { released } = await db.sql.begin(async (tx) => {
    await tx`select from plenum.room where name = 'some.locked' for share`
    const released = Promise.all(rooms.map((room) => claims.release(room, 1)))
    await until('the other is free', async () => !(await claims.owned()).has('some.free'))
    assert.deepEqual(await claims.owned(), new Set(['some.locked']))
    return { released }
  })
  await released
  assert.deepEqual(await claims.owned(), new Set())
})
