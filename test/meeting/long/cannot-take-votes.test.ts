import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { chownSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test, type TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import postgres from 'postgres'
import { freePort } from '../../../demo/port.ts'
import { Caretaker } from '../../../src/server/upkeep.ts'
import { Association, openAssociation } from '../../support/association.ts'
import { makeCertificate } from '../../support/certificate.ts'
import { answersOf, type LongVote, makeLongVote } from '../../support/long-vote.ts'
import { moveTime } from '../../support/move-time.ts'
import { startPlenum } from '../../support/server.ts'
import { until } from '../../support/until.ts'

const bus = ['-bus', 'postgres']
const no = { answers: answersOf([1]) }

async function openVote(t: TestContext, flags: string[] = []) {
  const club = await openAssociation(t, flags)
  const [ada, ben] = await club.addMembers([{ name: 'Ada' }, { name: 'Ben' }])
  return { club, ada, ben, sql: club.db.sql, vote: await makeLongVote(club, { chair: ada }) }
}

/** Lets the deadline pass, and the fault last for longer than a restart may. */
async function assertWaitsAtEnd(vote: LongVote): Promise<void> {
  await vote.timeUp()
  await wait(3500)
  assert.equal(await vote.phase(), 'open')
}

async function assertHeld(vote: LongVote): Promise<void> {
  await vote.reaches('interrupted')
  assert.deepEqual(
    (await vote.desk()).holds.map(({ type }) => type),
    ['outage'],
  )
}

const refuseAnswers = ({ db }: Association, state: string) =>
  db.sql.unsafe(`
  create function refuse() returns trigger language plpgsql as $$ begin raise sqlstate '${state}' using message = 'refused'; end $$;
  create trigger refuse before insert on plenum.written_vote execute function refuse()`)

const passQuietMinute = ({ club, id }: LongVote) => moveTime(club.db.sql, id)`
  update plenum.long_clock set refused_at = refused_at - interval '1 minute'`

test('an answer that one node could not store holds the count on all, and the minutes say so', async (t) => {
  const { club, ada, ben, vote } = await openVote(t, bus)
  const idle = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
  await idle.start(bus)
  t.after(() => idle.plenum.kill())
  await vote.cast(ada, 0)
  await refuseAnswers(club, '53100')
  assert.equal((await vote.as(ben, 'answers', no)).status, 503)
  await assertWaitsAtEnd(vote)
  await passQuietMinute(vote)
  await assertHeld(vote)
  await vote.desk('count', {})
  await vote.reaches('over')
  assert.match((await vote.minutes('minutes')).text, /server was down from/)
  assert.deepEqual((await (await makeLongVote(club, { chair: ada })).end()).incidents, [])
})

test('a vote that is refused over the websocket holds the count, also after a restart', async (t) => {
  const { club, ben, vote } = await openVote(t)
  const member = await club.join(vote.id, ben)
  const { question } = (await member.next('poll')).data
  await refuseAnswers(club, '58030')
  member.send({ type: 'vote', question, vote: 1, id: 'no' })
  await member.next('error')
  await club.plenum.kill()
  await club.start()
  await assertWaitsAtEnd(vote)
  await passQuietMinute(vote)
  await assertHeld(vote)
})

test('an answer that is refused for its content is no outage', async (t) => {
  const { club, ben, vote } = await openVote(t)
  await refuseAnswers(club, '22021')
  assert.notEqual((await vote.as(ben, 'answers', no)).status, 200)
  assert.deepEqual((await vote.end()).incidents, [])
})

const health = async ({ plenum }: Association) =>
  Promise.all(['/healthz', '/readyz'].map(async (path) => (await plenum.get(path)).status))

const healthText = async ({ plenum }: Association) => (await plenum.get('/healthz')).body

const allowWrites = ({ db }: Association) =>
  db.sql.begin('read write', (tx) =>
    tx.unsafe(`alter database ${db.name} reset default_transaction_read_only`),
  )

const needs = async (club: Association) => (await club.ok('GET', '/needs')).map(({ kind }) => kind)

test('a used-up quota holds the count, and the monitor and the organisers are told', async (t) => {
  const { club, ada, ben, vote } = await openVote(t)
  await vote.cast(ada, 0)
  await refuseAnswers(club, 'XX000')
  assert.equal((await vote.as(ben, 'answers', no)).status, 503)
  assert.deepEqual(await health(club), [503, 200])
  assert.ok((await needs(club)).includes('noWrites'))
  await assertWaitsAtEnd(vote)
  await passQuietMinute(vote)
  await assertHeld(vote)
})

test('a read-only database is not healthy, once it has refused a vote or as soon as a look finds it so', async (t) => {
  const { club, ben, vote } = await openVote(t)
  assert.deepEqual(await health(club), [200, 200])
  await refuseAnswers(club, '25006')
  await vote.as(ben, 'answers', no)
  assert.deepEqual(await health(club), [503, 200])

  await club.db.sql.unsafe(`alter database ${club.db.name} set default_transaction_read_only = on`)
  const sql = postgres(club.db.url, { max: 1 })
  const backups = { begin: async () => {}, look: async () => {}, cancel: () => {} }
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a stand-in
  const caretaker = new Caretaker({ pollMs: 10, data: null, backups: null }, { backups, lostKeys: null })
  t.after(() => caretaker.stop().then(() => sql.end()))
  caretaker.start(sql)
  await until('a look finds it read-only', () => caretaker.takesNoWrites())
  await allowWrites(club)
  await until('a look finds it writable', () => !caretaker.takesNoWrites())
})

test('answers are stored again once a database that was read-only is writable', async (t) => {
  const { club, ben, sql, vote } = await openVote(t)
  await sql.unsafe(`alter database ${club.db.name} set default_transaction_read_only = on`)
  await sql`select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()`
  await until('the monitor is told', async () => /takes no writes/.test(await healthText(club)))
  assert.equal((await vote.as(ben, 'answers', no)).status, 503)
  await allowWrites(club)
  await until('an answer is stored', async () => (await vote.as(ben, 'answers', no)).status === 200)
})

test('a member’s repeated bad input holds no count, and troubles no monitor', async (t) => {
  const { club, ada, ben, vote } = await openVote(t)
  await vote.cast(ada, 0)
  const choices = [7, -1, 2 ** 53, 'Yes\u0000', '\ud800', [1, 1], { a: 'x'.repeat(9000) }]
  for (const choice of [...choices, ...choices]) {
    const { status } = await vote.as(ben, 'answers', { answers: answersOf([choice]) })
    assert.ok(status >= 400 && status < 500, `${status} for ${JSON.stringify(choice).slice(0, 20)}`)
  }
  assert.deepEqual(await health(club), [200, 200])
  assert.deepEqual((await vote.end()).incidents, [])
})

test('a full disk is an outage until there is room, although members have given up', async (t) => {
  const disk = mkdtempSync(join(tmpdir(), 'plenum-disk-'))
  const { club, ben, sql, vote } = await openVote(t)
  t.after(() => {
    spawnSync('umount', ['--lazy', disk])
    rmSync(disk, { recursive: true })
  })
  if (spawnSync('mount', ['-t', 'tmpfs', '-o', 'size=8m,mode=755', 'tmpfs', disk]).status !== 0)
    return t.skip('only root mounts a disk')
  const [{ data_directory: data }] = await sql`show data_directory`
  const { name } = club.db
  mkdirSync(join(disk, name))
  chownSync(join(disk, name), statSync(data).uid, statSync(data).gid)
  await club.plenum.kill()
  await sql.unsafe(`create tablespace ${name} location '${join(disk, name)}'`)
  try {
    await sql.unsafe(`alter table plenum.written_vote set tablespace ${name}`)
    await sql.unsafe(`alter database ${name} set temp_tablespaces = ${name}`)
    await club.start()
    assert.throws(() => writeFileSync(join(disk, 'filling'), Buffer.alloc(9_000_000)), { code: 'ENOSPC' })
    assert.equal((await vote.as(ben, 'answers', no)).status, 503)
    await passQuietMinute(vote)
    await assertWaitsAtEnd(vote)
    rmSync(join(disk, 'filling'))
    await passQuietMinute(vote)
    await assertHeld(vote)
  } finally {
    await sql`alter table plenum.written_vote set tablespace pg_default`
    await sql.unsafe(`drop tablespace ${name}`)
  }
})

test('a node whose certificate has expired', async (t) => {
  const { club, ada, vote } = await openVote(t, bus)
  const [alone, proxied] = [
    await makeLongVote(club, { chair: ada }),
    await makeLongVote(club, { chair: ada }),
  ]
  const folder = mkdtempSync(join(tmpdir(), 'plenum-test-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const { cert, key } = makeCertificate(folder, 'ec')
  writeFileSync(cert, execFileSync('openssl', ['x509', '-in', cert, '-signkey', key, '-days', '0']))
  async function startExpired(...more: string[]): Promise<string> {
    const admin = `127.0.0.1:${await freePort()}`
    const flags = [...bus, '-adminlisten', admin, '-tlscert', cert, '-tlskey', key, ...more]
    const node = await startPlenum({ database: club.db.url, poll: 0.2, flags, readyAt: admin })
    t.after(() => node.kill())
    return `http://${admin}`
  }
  const admin = await startExpired()

  await t.test('is ready, but not healthy', async () => {
    const [ready, healthy] = [await fetch(`${admin}/readyz`), await fetch(`${admin}/healthz`)]
    assert.deepEqual([ready.status, await ready.text(), healthy.status], [200, 'ok\n', 503])
    assert.match(await healthy.text(), /the certificate expired at 2/)
  })

  await t.test('is no outage while another takes votes', async () => {
    assert.deepEqual((await vote.end()).incidents, [])
  })

  await t.test('counts nothing when it is alone, and that time is an outage', async () => {
    await club.plenum.stop()
    // A stopped node's last report would delay the count by itself.
    await club.db.sql`update plenum.long_backlog set seen_at = seen_at - interval '1 hour'`
    await assertWaitsAtEnd(alone)
    await club.start(bus)
    await assertHeld(alone)
  })

  await t.test('goes on behind a proxy, which has its own', async () => {
    await startExpired('-behindproxy')
    await club.plenum.stop()
    await proxied.timeUp()
    await proxied.reaches('over')
  })
})
