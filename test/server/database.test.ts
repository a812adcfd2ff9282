import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { after, before, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import type { Sql } from 'postgres'
import { freePort } from '../../demo/port.ts'
import type { Postgres } from '../support/postgres.ts'
import { administrator, createDatabase, createCluster } from '../support/database.ts'
import type { Database } from '../support/database.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { answerTo, disconnectText, createMeetingFixture, settle } from '../support/meeting-fixture.ts'
import type { MeetingFixture } from '../support/meeting-fixture.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { assertShows, openServerFixture } from '../support/server-fixture.ts'
import type { ServerFixture, ServerFixtureOptions } from '../support/server-fixture.ts'
import type { FrameOf, Member } from '../support/meeting-client.ts'
import { StockPage } from '../support/stock-page.ts'
import { runPlenum } from '../support/server.ts'
import type { Plenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const unavailable = 'The meeting database is not available, please try again'
const newPoll = { type: 'newpoll', question: 'Shall we?', answers: ['yes', 'no'], minutes: 5 }
const open = { state: 1, allowrejoin: true } as const

type Cluster = Awaited<ReturnType<typeof createCluster>>

/** A PostgreSQL for this suite, whose tests take turns stopping or freezing it. */
function ownCluster(): {
  readonly postgres: Postgres
  open(t: TestContext, options?: ServerFixtureOptions): Promise<ServerFixture>
} {
  let cluster: Cluster | undefined
  const get = (): Cluster => {
    if (!cluster) throw new Error('there is no cluster yet')
    return cluster
  }
  before(async () => {
    cluster = await createCluster()
  })
  after(() => cluster?.remove())
  return {
    get postgres() {
      return get().postgres
    },
    open(t, options) {
      // Resume the database before the fixture is cleaned up.
      t.after(() => {
        get().postgres.thaw()
        return get().postgres.start()
      })
      return openServerFixture(t, options, get().createDatabase())
    },
  }
}

async function isReady(plenum: Plenum): Promise<boolean> {
  return (await plenum.get('/readyz')).status === 200
}

const errorsOf = (member: Member): string[] =>
  member.frames.flatMap((frame) => (frame.type === 'error' ? [frame.msg] : []))

/** Waits for the reload after a failure, which sends everybody the user list again. */
async function recovered(members: Member[]): Promise<void> {
  for (const member of members) {
    await member.next('users')
    await member.next('users', undefined, 15_000)
  }
}

async function assertAllSaw(meeting: MeetingFixture, members: Member[]): Promise<void> {
  const record = await meeting.record()
  for (const member of members) {
    assert.equal(member.isClosed, false)
    assertShows(member.lines(), record)
  }
}

/** The database's URL with some of its parts replaced. */
function urlFor(
  url: string,
  changes: { user?: string; password?: string; port?: number; database?: string; lockTimeout?: string },
) {
  const changed = new URL(url)
  if (changes.user !== undefined) changed.username = encodeURIComponent(changes.user)
  if (changes.password !== undefined) changed.password = changes.password
  if (changes.port !== undefined) changed.port = String(changes.port)
  if (changes.database !== undefined) changed.pathname = `/${changes.database}`
  if (changes.lockTimeout !== undefined) changed.searchParams.set('lock_timeout', changes.lockTimeout)
  return changed.href
}

suite('database', { concurrency: 4 }, () => {
  suite('stopped and started', { concurrency: 1 }, () => {
    const cluster = ownCluster()
    for (const mode of ['fast', 'immediate'] as const)
      test(`PostgreSQL stops (${mode}) and restarts: connections stay open, commands are refused, and recovery is automatic`, async (t) => {
        const fixture = await cluster.open(t, { grace: 2 })
        const plenum = await fixture.start()
        const meeting = await createMeetingFixture(fixture.db.sql, plenum, 5, open)
        const members = await meeting.joinAll(0, 1, 2)
        const [chair, ann, bob] = members
        chair.send(newPoll)
        await ann.next('poll', ({ data }) => data !== null)
        ann.send({ type: 'vote', question: newPoll.question, vote: 1 })
        await settle(ann, bob, chair)
        await bob.next('poll', ({ data }) => data?.tally[1] === 1)
        const before = await meeting.texts()
        const seen = bob.frames.length

        await cluster.postgres.stop(mode)
        const commands: [Member, object][] = [
          [ann, { type: 'message', message: 'nobody hears this' }],
          [ann, { type: 'vote', question: newPoll.question, vote: 0 }],
          [chair, { type: 'abortpoll' }],
          [chair, { type: 'kick', user: meeting.user(2), canrejoin: false }],
          [chair, { type: 'finish' }],
        ]
        for (const [member, command] of commands) {
          member.send(command)
          assert.equal((await member.next('error')).msg, unavailable)
        }
        assert.match((await plenum.get('/readyz')).body, /database does not answer/)
        assert.equal((await plenum.get('/livez')).status, 200)
        const newcomer = await meeting.connect(3)
        assert.equal(await answerTo(newcomer), 'dropped')
        assert.equal((await newcomer.closed).code, 1006)
        const page = new StockPage(plenum, { meetingId: meeting.id, key: meeting.key(4), retryAfter: 300 })
        t.after(() => page.leave())
        await page.until(({ closeCodes }) => closeCodes.length > 0)
        assert.deepEqual(bob.frames.slice(seen), [])
        await plenum.logged(({ event }) => event === 'databaseLost', 15_000)

        await cluster.postgres.start()
        await recovered(members)
        await page.until(({ people }) => people.has(meeting.user(4)))
        await meeting.join(3)
        await settle(bob, chair, ann)
        await assertAllSaw(meeting, members)
        assert.deepEqual(new Set(page.closeCodes), new Set([1006]))
        assert.deepEqual(await meeting.texts(), [
          ...before,
          `Member ${meeting.name(4)} joined the meeting`,
          `Member ${meeting.name(3)} joined the meeting`,
        ])
        const poll = chair.frames.findLast((frame) => frame.type === 'poll')
        assert.deepEqual(poll?.data, {
          question: newPoll.question,
          answers: newPoll.answers,
          tally: [0, 1],
          voted: [meeting.user(1)],
        })
        assert.equal(await isReady(plenum), true)
        await plenum.logged(({ event }) => event === 'databaseBack', 15_000)
        const losses = plenum.logs.filter(({ event }) => event === 'databaseLost')
        assert.equal(losses.length, 1, 'it says so once, not every time')
      })

    test('a server started before its database waits, reports that, and serves once the database is up', async (t) => {
      const fixture = await cluster.open(t)
      const meeting = await createMeetingFixture(
        fixture.db.sql,
        { socketUrl: (path) => plenum.socketUrl(path) },
        1,
      )
      await cluster.postgres.stop('fast')
      const plenum: Plenum = await fixture.start({ ready: false })
      await plenum.logged(({ event }) => event === 'waiting', 15_000)
      const { status, body } = await plenum.get('/readyz')
      assert.equal(status, 503)
      assert.match(body, /database does not answer.*ECONNREFUSED/)
      assert.equal((await plenum.get('/livez')).status, 200)
      await cluster.postgres.start()
      await until('it serves', () => isReady(plenum))
      await meeting.join(0)
    })
  })

  suite('frozen', () => {
    const cluster = ownCluster()

    test('PostgreSQL is frozen for a long time, then resumes', { concurrency: 2 }, async (t) => {
      const fixture = await cluster.open(t, { grace: 2 })
      const plenum = await fixture.start()
      const meeting = await createMeetingFixture(fixture.db.sql, plenum, 3, open)
      const members = await meeting.joinAll(0, 1, 2)
      const otherHouse = await cluster.open(t)
      const otherPlenum = await otherHouse.start()
      const otherMeeting = await createMeetingFixture(otherHouse.db.sql, otherPlenum, 1, open)
      const otherMember = await otherMeeting.join(0)
      await cluster.postgres.freeze()

      const goesOn = t.test(
        'nothing is announced unless it is stored, and the meeting continues',
        async () => {
          const [chair, ann, bob] = members
          const seen = bob.frames.length
          ann.say('into the ice')
          // A write is in flight for 15 seconds before it counts as lost; other members get an error sooner.
          for (let n = 1; errorsOf(bob).length === 0; n++) {
            bob.say(`bob ${n}`)
            await wait(500)
          }
          assert.deepEqual(errorsOf(ann), [])
          await until('ann is told', () => errorsOf(ann).length > 0, 25_000)
          assert.deepEqual(
            bob.frames.slice(seen).filter(({ type }) => type !== 'error'),
            [],
          )
          cluster.postgres.thaw()
          await recovered(members)
          await settle(ann, bob, chair)
          await assertAllSaw(meeting, members)
          assert.deepEqual(new Set(members.flatMap(errorsOf)), new Set([unavailable]))
          const left = (await meeting.texts()).filter((text) => text.includes('left'))
          assert.deepEqual(left, [])
        },
      )
      const ends = t.test('a server that gets SIGTERM meanwhile exits within 10 s', async () => {
        otherMember.say('into the ice')
        assert.equal(await otherPlenum.stop('SIGTERM', 10), 0)
        assert.equal((await otherMember.closed).code, 1006)
      })
      await Promise.all([goesOn, ends])
    })
  })

  suite('terminated sessions', () => {
    for (const [how, end] of [
      ['all at once', (sql: Sql) => sql`select pg_terminate_backend(pid) from (${sessions(sql)}) s`],
      [
        'one by one',
        async (sql: Sql) => {
          for (const { pid } of await sessions(sql)) {
            await sql`select pg_terminate_backend(${pid})`
            await wait(20)
          }
        },
      ],
    ] as const)
      test(`sessions are terminated ${how} during a conversation: connections stay open, and everyone gets each line once`, async (t) => {
        const fixture = await openServerFixture(t, { grace: 2 })
        const plenum = await fixture.start()
        const { sql } = fixture.db
        const meeting = await createMeetingFixture(sql, plenum, 4, open)
        const members = await meeting.joinAll(0, 1, 2, 3)
        const arrivals = await meeting.texts()
        const said: string[] = []
        const talk = setInterval(() => {
          for (const [index, member] of members.entries()) {
            said.push(`${index} says ${said.length}`)
            member.say(said.at(-1) ?? '')
          }
        }, 5)
        t.after(() => clearInterval(talk))
        for (let round = 1; round <= 6; round++) {
          const { length } = members[3].frames
          await until('there is talk', () => members[3].lines().length > length + 20, 15_000)
          await end(sql)
        }
        clearInterval(talk)
        const answered = () => members.flatMap(errorsOf).length + members[0].lines().length - arrivals.length
        await until('all that was said is answered', () => answered() >= said.length, 15_000)
        await settle(members[0], ...members.slice(1))
        await assertAllSaw(meeting, members)
        assert.deepEqual(new Set(members.flatMap(errorsOf)), new Set([unavailable]))
        const told = (await meeting.texts()).slice(arrivals.length)
        assert.equal(new Set(told).size, told.length, 'nothing is said twice')
        assert.deepEqual(
          told.filter((text) => !said.includes(text)),
          [],
        )
        assert.equal(plenum.hasExited, false)
      })
  })

  suite('a write whose outcome is unknown', () => {
    /**
     * Lets the command that `act` sends reach the database, then drops the response and all database
     * connections.
     */
    async function loseAnswer(t: TestContext, act: (meeting: MeetingFixture, members: Member[]) => void) {
      const fixture = await openServerFixture(t, { grace: 2 })
      const { sql, url } = fixture.db
      const proxy = await openTcpProxy(Number(new URL(url).port))
      t.after(() => proxy.close())
      // Disable the lock timeout, so that the first attempt is the one that is written.
      const database = urlFor(url, { port: proxy.port, lockTimeout: '0' })
      const plenum = await fixture.start({ database })
      const meeting = await createMeetingFixture(sql, plenum, 3, open)
      const members = await meeting.joinAll(0, 1, 2)
      members[0].send(newPoll)
      for (const member of members) await member.next('poll', ({ data }) => data !== null)
      await settle(...members)
      const before = await meeting.texts()
      // Foreign keys are checked last, by the commit itself, so that is where the write blocks.
      const held = await holdTransaction(
        url,
        (tx) => tx`select from membership_meeting where id = ${meeting.id} for update`,
      )
      act(meeting, members)
      await held.waitedFor()
      proxy.holdAnswers()
      await held.rollback()
      await until('it is stored', async () => (await meeting.texts()).length > before.length)
      proxy.cut()
      return { sql, meeting, members, before }
    }

    test('a vote: the voter is asked to retry, and the stored vote is announced once', async (t) => {
      const { sql, meeting, members, before } = await loseAnswer(t, (_, [, ann]) =>
        ann?.send({ type: 'vote', question: newPoll.question, vote: 1 }),
      )
      const [chair, ann, bob] = members
      assert.equal((await ann.next('error')).msg, unavailable)
      for (const member of members) await member.next('poll', ({ data }) => data?.tally[1] === 1)
      // The retry changes nothing.
      ann.send({ type: 'vote', question: newPoll.question, vote: 1 })
      await settle(ann, bob, chair)
      await assertAllSaw(meeting, members)
      assert.deepEqual(await meeting.texts(), [...before, `${meeting.name(1)} voted no`])
      const votes = await sql`select member_id, answer from plenum.vote`
      assert.deepEqual(
        votes.map((vote) => ({ ...vote })),
        [{ member_id: meeting.user(1), answer: 1 }],
      )
      assert.deepEqual([chair, bob].flatMap(errorsOf), [])
    })

    test('a kick: the admin is asked to retry, and the kicked member is disconnected', async (t) => {
      const { meeting, members, before } = await loseAnswer(t, (meeting, [chair]) =>
        chair?.send({ type: 'kick', user: meeting.user(2), canrejoin: false }),
      )
      const [chair, ann, bob] = members
      assert.equal((await chair.next('error')).msg, unavailable)
      assert.equal(await disconnectText(bob), 'You have been forcibly disconnected from this meeting')
      const kick = `User ${meeting.name(2)} has been disconnected by ${meeting.name(0)}`
      for (const member of [chair, ann]) {
        await member.line(kick)
        const { data } = member.frames.findLast((frame) => frame.type === 'users') as FrameOf<'users'>
        assert.deepEqual(new Set(data.users.map(({ id }) => id)), new Set([meeting.user(0), meeting.user(1)]))
      }
      chair.send({ type: 'kick', user: meeting.user(2), canrejoin: false })
      assert.equal((await chair.next('error')).msg, 'User to kick not found')
      assert.equal(
        await disconnectText(await meeting.connect(2)),
        'You are not allowed to enter this meeting',
      )
      await settle(ann, chair)
      await assertAllSaw(meeting, [chair, ann])
      assert.deepEqual(await meeting.texts(), [...before, kick])
    })

    test('a line: the speaker is asked to retry, and everyone sees it once', async (t) => {
      const { meeting, members, before } = await loseAnswer(t, (_, [, ann]) => ann?.say('heard?'))
      const [chair, ann, bob] = members
      assert.equal((await ann.next('error')).msg, unavailable)
      for (const member of members) await member.line('heard?')
      await settle(bob, chair, ann)
      await assertAllSaw(meeting, members)
      assert.deepEqual(await meeting.texts(), [...before, 'heard?'])
    })
  })

  suite('misconfigured', () => {
    for (const [what, changes, expected] of [
      [
        'a wrong password',
        { password: 'wrongsecret' },
        /28P01: password authentication failed for user "postgres"/,
      ],
      ['an unknown user', { user: 'nobody', password: 'wrongsecret' }, /28P01: .* user "nobody"/],
      ['a missing database', { database: 'nowhere' }, /3D000: database "nowhere" does not exist/],
    ] as const)
      test(`${what} aborts startup with one clear line that omits the password`, async (t) => {
        const { db } = await openServerFixture(t)
        const url = urlFor(db.url, changes)
        for (const command of ['serve', 'check', 'migrate']) {
          const listen = `127.0.0.1:${await freePort()}`
          const run = await runPlenum([command, '-origin', '*', '-listen', listen, '-dburl', url])
          assert.equal(run.code, 1)
          const said = run.stderr.split('\n').filter((line) => !line.startsWith('{'))
          assert.equal(said.length, 1, run.stderr)
          assert.match(said[0] ?? '', expected)
          assert.match(said[0] ?? '', /^plenum: /)
          const all = run.stdout + run.stderr
          assert.equal(all.includes('wrongsecret') || all.includes(new URL(db.url).password), false)
        }
      })

    test("a database that is not the site's is reported as such", async (t) => {
      const { db } = await openServerFixture(t)
      await db.sql`drop table membership_meetingmessagelog`
      const { code, stderr } = await runPlenum(['check', '-origin', '*', '-dburl', db.url])
      assert.equal(code, 1)
      assert.match(stderr, /not the database of pgeu-system.*missing membership_meetingmessagelog/)
    })
  })

  suite(
    "a role that is not the owner can serve with the privileges that the server's messages ask for",
    () => {
      test('a role that may only log in', async (t) => {
        const fixture = await openServerFixture(t, {}, createDatabase({ isNew: true }))
        const role = await createRole(t, fixture.db)
        const named = await followAdvice(fixture.db, role, '-chat')
        assert.deepEqual(
          named.filter((statement) => !/ ON membership_(?!meeting_members)/.test(statement)),
          [
            `CREATE SCHEMA plenum AUTHORIZATION "${role.name}";`,
            `GRANT SELECT ON membership_meeting_members TO "${role.name}";`,
            `CREATE SCHEMA "chat" AUTHORIZATION "${role.name}";`,
          ],
        )
        await assertServes(fixture, role)
      })

      test('a schema that the owner has migrated', async (t) => {
        const fixture = await openServerFixture(t)
        assert.equal((await runPlenum(['migrate', '-dburl', fixture.db.url])).code, 0)
        const role = await createRole(t, fixture.db)
        await followAdvice(fixture.db, role)
        await assertServes(fixture, role)
      })

      test('record ids that come from a sequence, as in older Django releases', async (t) => {
        const fixture = await openServerFixture(t)
        await fixture.db.sql.unsafe(`
        alter table membership_meetingmessagelog alter column id drop identity;
        create sequence membership_meetingmessagelog_id_seq owned by membership_meetingmessagelog.id;
        alter table membership_meetingmessagelog
          alter column id set default nextval('membership_meetingmessagelog_id_seq')`)
        const role = await createRole(t, fixture.db)
        await followAdvice(fixture.db, role)
        await assertServes(fixture, role)
      })
    },
  )
})

const sessions = (sql: Sql) =>
  sql<{ pid: number }[]>`
    select pid from pg_stat_activity where datname = current_database() and application_name = 'plenum'`

/** Creates a role that can only log in. Its name needs quoting. */
async function createRole(t: TestContext, db: Database): Promise<{ name: string; url: string }> {
  const name = `Meetings-${randomBytes(4).toString('hex')}`
  await db.sql.unsafe(`create role "${name}" login password 'walker'`)
  // The fixture's database is dropped first, and its grants with it.
  t.after(async () => {
    await administrator(db.url).unsafe(`drop role "${name}"`)
  })
  return { name, url: urlFor(db.url, { user: name, password: 'walker' }) }
}

/** Runs the statements that one `check` prints, after which nothing may be missing. Returns them. */
async function followAdvice(db: Database, role: { url: string }, ...flags: string[]): Promise<string[]> {
  const check = () => runPlenum(['check', '-origin', '*', '-dburl', role.url, ...flags])
  const { code, stderr } = await check()
  assert.equal(code, 1)
  const [first, ...statements] = stderr.split('\n').map((line) => line.trim())
  assert.equal(first, 'plenum: rights are missing; as a superuser run:')
  for (const statement of statements) {
    assert.match(statement, /^(?:CREATE|GRANT|ALTER) [^;]+;$/)
    await db.sql.unsafe(statement)
  }
  const again = await check()
  assert.equal(again.code, 0, again.stderr)
  return statements
}

/** Serves a meeting as this role from opening to close, exercising every write. */
async function assertServes(fixture: ServerFixture, role: { url: string }): Promise<void> {
  const plenum = await fixture.start({ database: role.url, grace: 0 })
  const meeting = await createMeetingFixture(fixture.db.sql, plenum, 3)
  const [chair, ann, bob] = await meeting.joinAll(0, 1, 2)
  chair.send({ type: 'open' })
  chair.send(newPoll)
  await ann.next('poll', ({ data }) => data !== null)
  ann.send({ type: 'vote', question: newPoll.question, vote: 0 })
  await settle(ann, bob, chair)
  chair.send({ type: 'kick', user: meeting.user(2), canrejoin: false })
  await disconnectText(bob)
  chair.send({ type: 'finish' })
  await chair.line('This meeting is now finished')
  await ann.close()
  await chair.close()
  await until('the meeting is closed', async () => (await meeting.state()) === 3)
  const unban = ['unban', String(meeting.id), String(meeting.user(2)), '-dburl', role.url]
  const { code, stderr } = await runPlenum(unban)
  assert.equal(code, 0, stderr)
  assert.deepEqual(
    plenum.logs.filter(({ level }) => level !== 'info'),
    [],
  )
}
