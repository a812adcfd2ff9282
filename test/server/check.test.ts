import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { test } from 'node:test'
import { findPgDump } from '../support/postgres.ts'
import {
  createAssociation,
  createCluster,
  createDatabase,
  createMeeting,
  createRole,
} from '../support/database.ts'
import { runPlenum } from '../support/server.ts'

const pgDump = await findPgDump()

const check = (url: string, ...flags: string[]) =>
  runPlenum(['check', '-origin', '*', '-dburl', url, ...flags])

/** A site that has a role of its own, and another role for Plenum with the documented rights. */
async function install(t, major?: number) {
  const cluster = major === undefined ? null : await createCluster({}, major)
  const db = await createDatabase({ isNew: true, clusterUrl: cluster?.postgres.url('postgres') })
  t.after(() => db.drop().then(() => cluster?.remove()))
  const [site, own] = [await createRole(db), await createRole(db)]
  await db.sql.unsafe(`
    alter database ${db.name} owner to ${site.role};
    grant select on all tables in schema public to ${site.role};
    grant select on all sequences in schema public to ${site.role};
    grant create on database ${db.name} to ${own.role};
    grant select on membership_meeting, membership_member, membership_meeting_meetingadmins,
      membership_membermeetingkey, membership_meetingmessagelog to ${own.role};
    grant update (state) on membership_meeting to ${own.role};
    grant update (allowrejoin) on membership_membermeetingkey to ${own.role};
    grant insert on membership_meetingmessagelog to ${own.role}`)
  return { db, site, own }
}

test(
  "the site's role can still dump its database, until that right is revoked",
  { skip: !pgDump && 'there is no pg_dump' },
  async (t) => {
    const { db, site, own } = await install(t, pgDump.suitsTests ? undefined : pgDump.major)
    const dumps = () => spawnSync(pgDump.program, [site.url], { stdio: 'ignore' }).status === 0
    const { code, stdout, stderr } = await check(own.url, '-chat')
    assert.equal(code, 0)
    assert.doesNotMatch(stdout, /pg_dump/)
    assert.match(stderr, new RegExp(`the role ${site.role} may read schema plenum`))
    // As a later migration would.
    await db.sql.unsafe(`set local role ${own.role}; create table plenum.later (id serial)`)
    assert.ok(dumps())

    await db.sql.unsafe(`revoke usage on schema plenum, chat from ${site.role}`)
    const revoked = (await check(own.url, '-chat')).stdout
    assert.ok(!dumps())
    assert.match(revoked, new RegExp(`^but pg_dump by the role ${site.role} fails .* schema plenum;`, 'm'))
    for (const statement of revoked.match(/SELECT plenum.*/g)!) await db.sql.unsafe(statement)
    assert.ok(dumps())
  },
)

test('a grant to the site that fails stops no start', async (t) => {
  const { db, site, own } = await install(t)
  await db.sql.unsafe(`
    create schema plenum authorization ${own.role};
    create table plenum.added_by_hand (id integer);
    grant all on plenum.added_by_hand to ${own.role}`)
  const { code, stdout } = await check(own.url)
  assert.equal(code, 0)
  assert.match(stdout, new RegExp(`^but pg_dump by the role ${site.role} fails`, 'm'))
})

test('check finds a roll that cannot be read and a key that cannot be used, and what it prints mends them', async (t) => {
  const { db, own } = await install(t)
  const members = await createAssociation(db.sql, 2)
  const [coming, closed] = [
    await createMeeting(db.sql, { members }),
    await createMeeting(db.sql, { members, state: 3 }),
  ]
  const found = /the roll of|cannot join/
  assert.doesNotMatch((await check(own.url)).stdout, found)
  await db.sql`update membership_meeting set allmembers = false`
  await db.sql`update membership_membermeetingkey set key = '' where member_id = ${members[1]!.id}`
  const { code, stdout } = await check(own.url)
  assert.equal(code, 0)
  assert.match(stdout, new RegExp(`^but the roll .*\\(meeting ${coming.id}\\);`, 'm'))
  assert.ok(stdout.includes(`malformed: "${members[1]!.name}" (meeting ${coming.id});`), stdout)
  for (const statement of stdout.match(/(?:GRANT SELECT ON membership|DELETE FROM).*/g)!)
    await db.sql.unsafe(statement)
  assert.doesNotMatch((await check(own.url)).stdout, found)
  const left = await db.sql`select meeting_id from membership_membermeetingkey order by meeting_id`.values()
  assert.deepEqual(left.flat(), [coming.id, closed.id, closed.id])
})

test("check names the zone in which the site's log shows its times", async (t) => {
  const { db, own } = await install(t)
  await db.sql.unsafe(`alter database ${db.name} set timezone = 'Pacific/Apia'`)
  assert.match((await check(own.url)).stdout, /log shows its times in Pacific\/Apia: .*PLENUM_TIMEZONE/)
  assert.match((await check(own.url, '-timezone', 'Europe/Paris')).stdout, /times in Europe\/Paris/)
})

test('a server that says that it is PostgreSQL 13 is refused by name', async (t) => {
  const db = await createDatabase({ isNew: true })
  t.after(() => db.drop())
  await db.sql.unsafe(`
    create function current_setting(name text) returns text language sql as $$
      select case name when 'server_version_num' then '130020' else pg_catalog.current_setting(name) end $$;
    alter database ${db.name} set search_path = public, pg_catalog`)
  for (const command of ['check', 'migrate', 'serve']) {
    const { code, stderr } = await runPlenum([
      command,
      '-origin',
      '*',
      '-dburl',
      db.url,
      '-listen',
      '127.0.0.1:0',
    ])
    assert.equal(code, 1)
    assert.match(stderr, /^plenum: this is PostgreSQL 13, and Plenum needs 14 or newer$/m)
  }
})

test('commands on a database without the schema say to migrate', async (t) => {
  const db = await createDatabase({ isNew: true })
  t.after(() => db.drop())
  const members = await createAssociation(db.sql, 2)
  const id = String((await createMeeting(db.sql, { members })).id)
  const [first, second] = members.map((member) => String(member.id))
  const commands = [['status'], ['meetings'], ['rules', id, 'fr'], ['mandate', id, first, second]]
  for (const args of [...commands, ...['kick', 'unban', 'admit'].map((name) => [name, id, first])]) {
    const { code, stderr } = await runPlenum([...args, '-dburl', db.url])
    assert.equal(code, 1, args[0])
    assert.match(stderr, /^plenum: this database has no tables of Plenum yet; run "plenum migrate"/, args[0])
  }
})

test('a connection string that requires channel binding is refused with what to use instead', async () => {
  const { code, stderr } = await check('postgres://localhost:1/site?sslmode=require&channel_binding=require')
  assert.equal(code, 2)
  assert.match(stderr, /leave it out and set sslmode=verify-full/)
})
