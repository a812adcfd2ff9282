import assert from 'node:assert/strict'
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { createCluster } from '../support/database.ts'
import { isLong } from '../support/long-form.ts'
import { ScriptedMeeting } from '../support/scripted-meeting.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import type { MeetingFixture } from '../support/meeting-fixture.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import { openServerFixture, openPages } from '../support/server-fixture.ts'
import type { ServerFixture } from '../support/server-fixture.ts'
import type { Member } from '../support/meeting-client.ts'
import { Random, seed } from '../support/random.ts'
import type { Plenum } from '../support/server.ts'
import { shortenPolls } from '../support/short-polls.ts'
import { serverStatus } from '../support/status.ts'
import { until } from '../support/until.ts'
import { openRaw } from '../support/raw-connection.ts'
import type { RawConnection } from '../support/raw-connection.ts'

const open = { state: 1, allowrejoin: true } as const
const unavailable = 'The meeting database is not available, please try again'
/** The acceptable errors for commands that race with the start or end of a poll. */
const tooLate =
  /^(There is no active poll|There is already an active poll|Vote for the wrong question received)$/

interface Talk {
  meeting: MeetingFixture
  script: ScriptedMeeting
  /** The earlier system lines. */
  arrivals: string[]
}

async function beginTalk(t: TestContext, fixture: ServerFixture, plenum: Plenum, paceMs = 5): Promise<Talk> {
  const meeting = await createMeetingFixture(fixture.db.sql, plenum, 5, open)
  const pages = await openPages(t, meeting, plenum, [0, 1, 2, 3], 200)
  const script = new ScriptedMeeting(fixture.db.sql, meeting, pages, { random: new Random(seed), paceMs })
  t.after(() => script.pause())
  return { meeting, script, arrivals: await script.comings() }
}

/** Checks that everybody was answered and has each line once. `times` is the expected number of reconnects. */
async function assertUnharmed(
  t: TestContext,
  { script, arrivals }: Talk,
  { times = 0, alsoTold = [] as string[] } = {},
): Promise<void> {
  await script.settle(40_000)
  assert.deepEqual(await script.comings(), arrivals, 'nobody has come or gone')
  for (const page of script.pages) {
    const codes = new Set(page.closeCodes)
    assert.deepEqual([...codes], times === 0 ? [] : [1006])
    const errors = page.errors.filter((error) => !tooLate.test(error) && !alsoTold.includes(error))
    assert.deepEqual([...new Set(errors)], [])
  }
  t.diagnostic(JSON.stringify(await script.figures()))
}

async function grows({ script }: Talk, lines: number, milliseconds = 15_000): Promise<void> {
  const from = script.pages.map((page) => page.lines.length)
  const grown = (): boolean =>
    script.pages.every((page, index) => page.lines.length >= (from[index] ?? 0) + lines)
  await until(`everyone is shown ${lines} lines more`, grown, milliseconds)
}

suite('process faults', { concurrency: 3 }, () => {
  test('repeated SIGTERM while members talk: the process exits by itself, and nothing is stored that was not announced', async (t) => {
    const random = new Random(seed)
    const fixture = await openServerFixture(t, { grace: 60 })
    let server = await fixture.start()
    const talk = await beginTalk(t, fixture, server)
    const { script, meeting } = talk
    const rounds = isLong ? 20 : 5
    for (let round = 1; round <= rounds; round++) {
      script.resume()
      await grows(talk, 50)
      await wait(random.below(500))
      assert.equal(await server.stop('SIGTERM', 10), 0)
      await until('all have noticed', () => script.pages.every(({ state }) => state !== 'open'))
      script.pause()
      await script.check()
      const { length } = await meeting.record()
      for (const page of script.pages) assert.equal(page.lines.length, length)
      server = await fixture.restart(server)
    }
    await assertUnharmed(t, talk, { times: rounds })
  })

  test('a process that is suspended for longer than the silence timeout resumes with all its attendees', async (t) => {
    const fixture = await openServerFixture(t, { grace: 60, flags: ['-rate', '0', '-ping', '2'] })
    const server = await fixture.start()
    const talk = await beginTalk(t, fixture, server)
    const { script } = talk
    const [witness] = await (await createMeetingFixture(fixture.db.sql, server, 1, open)).joinAll(0)
    for (let round = 1; round <= (isLong ? 3 : 1); round++) {
      script.resume()
      await grows(talk, 50)
      server.signal('SIGSTOP')
      await wait(isLong ? 20_000 : 8000)
      server.signal('SIGCONT')
      await grows(talk, 50)
      // The next checks would disconnect anybody who was mistaken for silent.
      await witness.pinged(2)
      await grows(talk, 50)
    }
    // The database aborts a transaction that is idle for 10 s, and the server stops waiting for an answer
    // after 15 s.
    await assertUnharmed(t, talk, { alsoTold: isLong ? [unavailable] : [] })
  })

  test('a line sent while the process is suspended in the middle of a commit is not refused', async (t) => {
    const fixture = await openServerFixture(t, { grace: 60 })
    const server = await fixture.start()
    const meeting = await createMeetingFixture(fixture.db.sql, server, 2, open)
    const [ann, bob] = await meeting.joinAll(0, 1)
    const held = await holdTransaction(
      fixture.db.url,
      (tx) => tx`select from membership_meeting where id = ${meeting.id} for update`,
    )
    ann.say('begun before')
    await held.waitedFor()
    server.signal('SIGSTOP')
    bob.say('said meanwhile')
    // The line reaches the server's kernel before the database's answer does.
    await wait(100)
    await held.rollback()
    await wait(7000)
    server.signal('SIGCONT')
    for (const text of ['begun before', 'said meanwhile']) await ann.line(text)
    assert.deepEqual(
      bob.frames.filter(({ type }) => type === 'error'),
      [],
    )
  })

  test("the clock is set forward and back by an hour: polls end by the database's clock, pings continue, and the record has the database's times", async (t) => {
    const folder = await mkdtemp(join(tmpdir(), 'plenum-clock-'))
    t.after(() => rm(folder, { recursive: true, force: true }))
    const offsetFile = join(folder, 'offset')
    const fixture = await openServerFixture(t, {
      grace: 60,
      flags: ['-rate', '0', '-ping', '1'],
      runtimeFlags: ['--import', fileURLToPath(new URL('../support/clock.js', import.meta.url))],
      env: { CLOCK_OFFSET_FILE: offsetFile },
    })
    const { sql } = fixture.db
    const server = await fixture.start()
    const setClock = async (hours: number): Promise<void> => {
      await writeFile(offsetFile, String(hours * 3_600_000))
      server.signal('SIGUSR2')
      await until(`the clock is wrong by ${hours} h`, async () => {
        const { timestamp } = await serverStatus(server)
        return Math.abs(Date.parse(timestamp) - Date.now() - hours * 3_600_000) < 60_000
      })
    }
    const talk = await beginTalk(t, fixture, server, 50)
    talk.script.resume()
    // How far the machine's own clock, which the database also uses, was set back meanwhile, for example by its host.
    const wallAhead = (): number => (Date.now() - performance.now()) / 1000
    let furthestAhead = wallAhead()
    let setBack = 0
    const watch = setInterval(() => {
      furthestAhead = Math.max(furthestAhead, wallAhead())
      setBack = Math.max(setBack, furthestAhead - wallAhead())
    }, 50)
    t.after(() => clearInterval(watch))

    // Long enough for the first poll to see both changes of the clock.
    await shortenPolls(sql, 'Shall we?', 15)
    const beginPoll = async (): Promise<{ meeting: MeetingFixture; chair: Member }> => {
      const meeting = await createMeetingFixture(sql, server, 2, open)
      const [chair] = await meeting.joinAll(0, 1)
      chair.send({ type: 'newpoll', question: 'Shall we?', answers: ['yes', 'no'], minutes: 1 })
      await chair.next('poll', ({ data }) => data !== null)
      return { meeting, chair }
    }
    const before = await beginPoll()
    const pings: number[] = []
    before.chair.ws.on('ping', () => pings.push(performance.now()))
    await setClock(1)
    await before.chair.pinged(2)
    const ahead = await beginPoll()
    await before.chair.pinged(2)
    await setClock(-1)
    await before.chair.pinged(2)
    const behind = await beginPoll()

    await grows(talk, 20)
    talk.script.pause()

    for (const { meeting, chair } of [before, ahead, behind]) {
      await chair.next('poll', ({ data }) => data === null, 20_000)
      await chair.line('Poll has completed')
      const [late] = await sql<{ seconds: number; minutes: number; ending: string }[]>`
        select extract(epoch from l.t - p.closes_at)::float8 seconds, p.ending,
          extract(epoch from p.closes_at - p.opened_at)::float8 / 60 as minutes
        from membership_meetingmessagelog l join plenum.poll p using (meeting_id)
        where l.meeting_id = ${meeting.id} and l.message = 'Poll has completed'`
      assert.ok(
        late && late.seconds > -0.1 - setBack,
        `${late?.seconds} seconds late, clock set back by ${setBack}`,
      )
      assert.deepEqual({ minutes: late.minutes, ending: late.ending }, { minutes: 0.25, ending: 'time' })
    }
    await assertUnharmed(t, talk)
    await before.chair.pinged(1)
    const gaps = pings.slice(1).map((at, index) => at - (pings[index] ?? 0))
    const lasted = gaps.reduce((sum, gap) => sum + gap, 0)
    // A jump forward must not cause thousands of pings.
    assert.ok(pings.length < lasted / 1000 + 3, `between pings: ${gaps.map((gap) => Math.round(gap)).join()}`)
    const [times] = await sql<{ oldest: number; newest: number }[]>`
      select extract(epoch from now() - min(t))::float8 oldest, extract(epoch from now() - max(t))::float8 newest
      from membership_meetingmessagelog`
    assert.ok(times && times.oldest < 3000 && times.newest >= 0, JSON.stringify(times))
  })

  test('descriptors run out: attendees continue, new connections are turned away, and nothing spins', async (t) => {
    const fixture = await openServerFixture(t, besieged)
    const server = await fixture.start()
    const talk = await beginTalk(t, fixture, server)
    const { script, meeting } = talk
    script.resume()
    await grows(talk, 50)
    const siege = await Siege.begin(t, server)
    await grows(talk, 200)

    await script.settle()
    // A server that spins on its listener never sleeps, however long it is watched.
    const slept = await sleepsOf(server.pid)
    await siege.goOn()
    await until('the server sleeps between strangers', async () => (await sleepsOf(server.pid)) > slept + 100)

    script.resume()
    await grows(talk, 100)
    assert.equal(server.hasExited, false)
    await siege.lift()
    await until(
      'the server has noticed that the strangers are gone',
      async () => (await readdir(`/proc/${server.pid}/fd`)).length < descriptors - 5,
    )
    const late = await meeting.join(4)
    late.say('at last')
    await late.line('at last')
    script.pause()
    await late.close()
    talk.arrivals.push(
      `Member ${meeting.name(4)} joined the meeting`,
      `Member ${meeting.name(4)} left the meeting`,
    )
    await assertUnharmed(t, talk)
  })

  suite('with a dedicated database', () => {
    let cluster: Awaited<ReturnType<typeof createCluster>>
    before(async () => {
      cluster = await createCluster()
    })
    after(() => cluster.remove())

    test('the database restarts while no descriptor is free to reach it: the server recovers when one is', async (t) => {
      const fixture = await openServerFixture(t, besieged, cluster.createDatabase())
      const server = await fixture.start()
      const talk = await beginTalk(t, fixture, server)
      const { script } = talk
      script.resume()
      await grows(talk, 50)
      const siege = await Siege.begin(t, server)
      await cluster.postgres.stop('fast')
      // Other connections take the descriptors that the database connections have freed.
      await siege.goOn()
      await cluster.postgres.start()
      await until(
        'all are told',
        () => script.pages.every(({ errors }) => errors.includes(unavailable)),
        10_000,
      )
      await siege.goOn()
      assert.equal(server.hasExited, false)
      const sessions = await fixture.db.sql`select from pg_stat_activity where application_name = 'plenum'`
      assert.equal(sessions.length, 0, 'the server had a descriptor left')
      await siege.lift()
      const isReady = async (): Promise<boolean> =>
        await server.get('/readyz').then(
          ({ status }) => status === 200,
          () => false,
        )
      await until('it serves', isReady, 15_000)
      await grows(talk, 50)
      await assertUnharmed(t, talk, { alsoTold: [unavailable] })
    })
  })
})

/** How often the main thread of a process has gone to sleep (Linux). */
async function sleepsOf(pid: number): Promise<number> {
  const status = await readFile(`/proc/${pid}/status`, 'utf8')
  return Number(/^voluntary_ctxt_switches:\s+(\d+)/m.exec(status)?.[1])
}

const descriptors = 64
/** Idle connections stay open, so that no descriptor is freed. */
const besieged = { grace: 60, descriptors, flags: ['-rate', '0', '-requesttimeout', '600'] }

/**
 * Strangers who take every descriptor that the server has left, and each one that becomes free, until the
 * siege ends.
 */
class Siege {
  turnedAway = 0
  readonly #server: Plenum
  readonly #connections = new Set<RawConnection>()
  readonly #connecting: Promise<void>
  #isLifted = false

  private constructor(server: Plenum) {
    this.#server = server
    this.#connecting = this.#connect()
  }

  /** Resolves when no descriptor is left. */
  static async begin(t: TestContext, server: Plenum): Promise<Siege> {
    const siege = new Siege(server)
    t.after(() => siege.lift())
    await siege.goOn()
    return siege
  }

  get size(): number {
    return this.#connections.size
  }

  /** Waits until the siege has been complete for so long that nothing short-lived holds a descriptor. */
  async goOn(): Promise<void> {
    const { turnedAway } = this
    await until('strangers are turned away', () => this.turnedAway >= turnedAway + 100, 20_000)
    // libuv reserves one, to turn away connections that it cannot accept.
    await until(
      'all descriptors are in use',
      async () => (await readdir(`/proc/${this.#server.pid}/fd`)).length >= descriptors - 1,
    )
  }

  async lift(): Promise<void> {
    this.#isLifted = true
    await this.#connecting
    await Promise.all(Array.from(this.#connections, (connection) => connection.reset()))
  }

  async #connect(): Promise<void> {
    for (; !this.#isLifted; await wait(10)) {
      const connection = await openRaw(this.#server.port).catch(() => null)
      if (!connection) {
        this.turnedAway++
        continue
      }
      this.#connections.add(connection)
      void connection.ended.then(() => {
        this.#connections.delete(connection)
        this.turnedAway++
      })
    }
  }
}
