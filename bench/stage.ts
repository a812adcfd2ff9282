import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { setTimeout as wait } from 'node:timers/promises'
import type { ISql, Sql } from 'postgres'
import { openPostgres } from '../test/support/postgres.ts'
import { tether } from '../src/edge/process/tether.ts'
import { createAssociation, createDatabase, createMeeting, createTemplate } from '../test/support/database.ts'
import type { TestUser } from '../test/support/database.ts'
import {
  denoBinary,
  type Plenum,
  type PlenumOptions,
  type Runtime,
  startPlenum,
} from '../test/support/server.ts'
import type { Target } from './client.ts'
import type { Door } from './document/client.ts'
import { DocumentCrowd } from './document/crowd.ts'
import { Crowd, type Expected, type Guest } from './crowd.ts'
import { type Server, startPeer } from './rival.ts'
import { isTiny, sized } from './size.ts'
import { bundleOf } from './worker.ts'

const floors = {
  floor: 'bench/floor.ts',
  answerFloor: 'bench/answer-floor.ts',
  honoFloor: 'bench/hono-floor.ts',
  libraryFloor: 'bench/library-floor.ts',
  documentFloor: 'bench/document/floor.ts',
  topicFloor: 'bench/topic/floor.ts',
  relayFloor: 'bench/relay-floor.ts',
  socketIo: 'bench/presence/socketio.ts',
  plainSocketIo: 'bench/presence/plain-socketio.ts',
  writeFloor: 'bench/topic/write-floor.ts',
}
const peerLog = 'peer.log'
const collects = './bench/collect.js'

export type Floor = { pid: number; target: Target; stop: () => Promise<void> }

export type Meeting = { id: number; members: TestUser[]; keys: Map<number, string> }

type Given = {
  runtime: Runtime
  /** The server's bundle, if it is not this build's. */
  bundle?: string
  /** The program of another server, which plays in place of Plenum. */
  peer?: string
  /** How many rounds a scenario measures to get its own medians. */
  rounds: number
  /** The folder for the server's CPU profile (Node only). */
  profileFolder: string | null
}

type Setting = Given & {
  /** The database's own log. */
  logFile: string
  sql: Sql
  database: string
  members: TestUser[]
  folder: string
  remove: () => Promise<void>
}

/** A scenario's environment: a PostgreSQL that syncs every commit, members, servers and crowds. */
export class Stage {
  readonly #setting: Setting
  #ends: (() => Promise<unknown>)[] = []
  /** Set while this stage takes turns with others. */
  #passTurn: (() => Promise<void>) | null = null

  private constructor(setting: Setting) {
    this.#setting = setting
  }

  static async open(given: Given): Promise<Stage> {
    const folder = await mkdtemp(join(tmpdir(), 'plenum-bench-'))
    const cluster = await openPostgres({ folder: join(folder, 'postgres'), durable: !isTiny })
    // The cluster's password has one iteration, and the driver of pgeu-meetingserver refuses fewer than 1,000.
    const { password } = new URL(cluster.url('postgres'))
    await cluster.exec('postgres', `set scram_iterations = 1000; alter role postgres password '${password}'`)
    await createTemplate(cluster)
    const { sql, url: database } = await createDatabase({ clusterUrl: cluster.url('postgres') })
    const members = await createAssociation(sql, sized(5000, 100))
    const remove = async (): Promise<void> => {
      await sql.end({ timeout: 1 })
      await cluster.remove()
      await rm(folder, { recursive: true, force: true })
    }
    const { logFile } = cluster
    return new Stage({ ...given, logFile, sql, database, members, folder, remove })
  }

  /**
   * Runs on all stages, one at a time: each continues until it calls `passTurn`. A machine's speed varies by
   * a tenth within seconds, so small differences show only if the turns are shorter than that.
   */
  static async inTurns<Result>(
    stages: readonly Stage[],
    play: (stage: Stage, index: number) => Promise<Result>,
  ): Promise<Result[]> {
    const waiting: (() => void)[] = []
    const turn = (): Promise<void> => new Promise((resolve) => waiting.push(resolve))
    const playing = stages.map(async (stage, index) => {
      if (index > 0) await turn()
      stage.#passTurn = () => {
        const next = turn()
        waiting.shift()?.()
        return next
      }
      try {
        return await play(stage, index)
      } finally {
        stage.#passTurn = null
        waiting.shift()?.()
      }
    })
    await Promise.allSettled(playing)
    return await Promise.all(playing)
  }

  /** Runs each variant on its own database, taking turns. */
  async compare<Variant, Result>(
    variants: readonly Variant[],
    play: (stage: Stage, variant: Variant) => Promise<Result>,
  ): Promise<Result[]> {
    const stages: Stage[] = []
    try {
      while (stages.length < variants.length)
        stages.push(await (isTiny ? this.#beside() : Stage.open(this.#setting)))
      return await Stage.inTurns(stages, (stage, index) => play(stage, variants[index] as Variant))
    } finally {
      for (const stage of stages) await stage.close()
    }
  }

  /** A stage on the same PostgreSQL, which spares its start where nothing is measured. */
  async #beside(): Promise<Stage> {
    const db = await createDatabase({ clusterUrl: this.database })
    const members = await createAssociation(db.sql, this.#setting.members.length)
    return new Stage({ ...this.#setting, sql: db.sql, database: db.url, members, remove: () => db.drop() })
  }

  /** Lets the other stages have their turn, if there are any. */
  async passTurn(): Promise<void> {
    await this.#passTurn?.()
  }

  /** Applies a load for `seconds`: in one go, or `slice` seconds at a time if stages take turns. */
  async inSlices<Result>(
    seconds: number,
    slice: number,
    load: (seconds: number) => Promise<Result>,
  ): Promise<Result[]> {
    const count = this.#passTurn ? Math.ceil(seconds / slice) : 1
    const results: Result[] = []
    while (results.length < count) {
      await this.passTurn()
      results.push(await load(seconds / count))
    }
    return results
  }

  /** Registers `end` to be called when the scenario is over. */
  after(end: () => Promise<unknown>): void {
    this.#ends.push(end)
  }

  get rounds(): number {
    return this.#setting.rounds
  }

  /** The build and runtime under test. */
  get program(): Pick<Given, 'runtime' | 'bundle'> {
    const { runtime, bundle } = this.#setting
    return { runtime, ...(bundle === undefined ? {} : { bundle }) }
  }

  get hasPeer(): boolean {
    return this.#setting.peer !== undefined
  }

  get sql(): Sql {
    return this.#setting.sql
  }

  get database(): string {
    return this.#setting.database
  }

  get logFile(): string {
    return this.#setting.logFile
  }

  /** Stops everything that the scenario has started. */
  async clear(): Promise<void> {
    for (const end of this.#ends.splice(0).reverse()) await end()
    // The next server would load these meetings and wait for their attendees, while it is being measured.
    await this.sql`do $$ begin delete from plenum.attendance; exception when undefined_table then end $$`
  }

  async close(): Promise<void> {
    await this.clear()
    await this.#setting.remove()
  }

  /** An open meeting of `size` members, the first of them its admin. */
  async meeting(size: number): Promise<Meeting> {
    const [meeting] = await this.meetings(1, size)
    if (!meeting) throw new Error('no meeting was made')
    return meeting
  }

  /** Creates `count` meetings. */
  async meetings(count: number, size: number): Promise<Meeting[]> {
    const members = this.#setting.members.slice(0, size)
    const meetings: Meeting[] = []
    while (meetings.length < count) {
      const { id, keys } = await createMeeting(this.sql, {
        members,
        admins: members.slice(0, 1),
        state: 1,
        allowrejoin: true,
      })
      meetings.push({ id, members, keys })
    }
    // Autovacuum would do this eventually. Plans made for empty tables are unrealistic.
    await this.sql`analyze membership_membermeetingkey, membership_meetingmessagelog`
    return meetings
  }

  /** Starts the server under test, Plenum or a peer. */
  async server(): Promise<Server> {
    const { peer, folder } = this.#setting
    if (peer === undefined) return await this.plenum()
    const server = await startPeer(peer, this.database, join(folder, peerLog))
    this.#ends.push(server.stop)
    return server
  }

  /** The end of what the peer has printed, if there is one. */
  async peerOutput(): Promise<string> {
    return (await readFile(join(this.#setting.folder, peerLog), 'utf8').catch(() => '')).slice(-1000)
  }

  /** Lets the members of a meeting in, and waits until each has the lines about all arrivals. */
  async gather({ port }: Pick<Server, 'port'>, meeting: Meeting, wantsAcks = false): Promise<Crowd> {
    const crowd = this.crowd({ port })
    const first = await this.lastId(meeting.id)
    const guests = guestsOf(meeting, first).map((guest) => ({ ...guest, wantsAcks }))
    // The chair comes first: pgeu-meetingserver opens a database connection for everybody who finds a meeting empty.
    await crowd.connect(guests.slice(0, 1))
    if (guests.length > 1) await crowd.connect(guests.slice(1))
    await crowd.report({ 0: await this.expected(meeting.id, first, guests.length) })
    return crowd
  }

  async plenum(options: Partial<Omit<PlenumOptions, 'runtime'>> = {}): Promise<Plenum> {
    if (this.hasPeer) throw new Error('this scenario needs Plenum')
    const { flags = [], runtimeFlags = [], database = this.database, ...others } = options
    const { runtime, profileFolder } = this.#setting
    const profile = profileFolder === null ? [] : ['--cpu-prof', `--cpu-prof-dir=${profileFolder}`]
    const plenum = await startPlenum({
      usualTimers: true,
      ...others,
      ...this.program,
      database,
      runtimeFlags:
        runtime === 'deno'
          ? ['-A', '--preload', collects]
          : ['--import', collects, ...profile, ...runtimeFlags],
      flags: ['-rate', '0', ...flags],
    })
    this.#ends.push(() => plenum.stop())
    return plenum
  }

  /** `given` is the server's argument; for `floor` it is the path of a Unix socket to listen on. */
  async floor(given?: string, kind: keyof typeof floors = 'floor'): Promise<Floor> {
    const { pid, line, stop } = await this.#spawn(kind, given === undefined ? [] : [given])
    return { pid, target: line.startsWith('/') ? { socketPath: line } : { port: Number(line) }, stop }
  }

  /** Starts the socket.io comparison server, whose JWTs are signed with `secret`. */
  async socketIo(secret: string): Promise<{ pid: number; port: number }> {
    const { pid, line } = await this.#spawn('socketIo', [this.database, secret])
    return { pid, port: Number(line) }
  }

  async #spawn(kind: keyof typeof floors, given: string[]) {
    const { runtime } = this.#setting
    const floorBundle = bundleOf(floors[kind])
    const [file, ...args] =
      runtime === 'deno'
        ? [denoBinary, 'run', '--quiet', '--no-config', '-A', '--preload', collects, floorBundle]
        : [process.execPath, '--import', collects, floorBundle]
    const child = spawn(file ?? '', [...args, ...given], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    tether(child, 'KILL')
    const [line] = (await once(createInterface(child.stdout), 'line')) as [string]
    const stop = async (): Promise<void> => {
      if (child.exitCode !== null || child.signalCode !== null) return
      child.kill('SIGKILL')
      await once(child, 'exit')
    }
    this.#ends.push(stop)
    return { pid: child.pid ?? -1, line, stop }
  }

  crowd(target: Target): Crowd {
    const crowd = new Crowd(target)
    this.#ends.push(() => crowd.close().catch(() => undefined))
    return crowd
  }

  documentCrowd(door: Door): DocumentCrowd {
    const crowd = new DocumentCrowd(door)
    this.#ends.push(() => crowd.close().catch(() => undefined))
    return crowd
  }

  socketPath(name: string): string {
    return join(this.#setting.folder, name)
  }

  async lastId(meeting: number): Promise<number> {
    const [row] = await this.sql<{ id: number }[]>`
      select coalesce(max(id), 0)::int id from membership_meetingmessagelog where meeting_id = ${meeting}`
    return row?.id ?? 0
  }

  /** Returns each meeting's last line id, keyed by its index in `meetings`. */
  async lastIds(meetings: readonly Meeting[]): Promise<Record<number, number>> {
    const ids: Record<number, number> = {}
    for (const [room, { id }] of meetings.entries()) ids[room] = await this.lastId(id)
    return ids
  }

  /** Fills a meeting's record with lines from its members in turn. */
  async record(meeting: Meeting, lines: number): Promise<void> {
    await this.sql`
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select now() - (${lines} - n) * interval '1 second', 'line ' || n || ' ' || repeat('x', n % 120), ${meeting.id},
        (${meeting.members.slice(0, 50).map(({ id }) => id)}::int[])[1 + n % ${Math.min(50, meeting.members.length)}]
      from generate_series(1, ${lines}) n`
    await this.sql`analyze membership_meetingmessagelog`
  }

  /** Waits until the record has at least `count` lines, and returns what everybody should have received. */
  async expected(meeting: number, after: number, count = 0, sql = this.sql): Promise<Expected> {
    for (const deadline = performance.now() + 5000; ; await wait(20)) {
      const [row] = await sql<[Expected]>`
        select count(*)::int count, coalesce(sum(id), 0)::float8 sum, coalesce(max(id), 0)::int last
        from membership_meetingmessagelog where meeting_id = ${meeting} and id > ${after}`
      if (row.count >= count || performance.now() > deadline) return row
    }
  }

  /** Like `expected`, for several meetings with at least `count` lines each. */
  async expectedIn(
    meetings: readonly Meeting[],
    after: Record<number, number>,
    count: number,
  ): Promise<Record<number, Expected>> {
    const expected: Record<number, Expected> = {}
    for (const [room, { id }] of meetings.entries())
      expected[room] = await this.expected(id, after[room] ?? 0, count)
    return expected
  }
}

/** Stores a line of `length` characters as the simplest server would: with its own INSERT and commit. */
export async function commitLine(sql: ISql, meeting: Meeting, line: number, length: number): Promise<void> {
  const sender = meeting.members[line % meeting.members.length]
  await sql`
    insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
    values (now(), ${'x'.repeat(length)}, ${meeting.id}, ${sender?.id ?? null}) returning id, t`
}

export const portOf = ({ target }: Floor): number => ('port' in target ? target.port : 0)

export const targetOf = ({ listen, port }: Plenum): Target =>
  listen.startsWith('/') ? { socketPath: listen } : { port }

/** The members of a meeting as guests, all with the same `first`. */
export function guestsOf(meeting: Meeting, first = 0, room = 0, from = 0): Guest[] {
  return meeting.members.map(({ id }, index) => ({
    index: from + index,
    path: `/ws/meeting/${meeting.id}/${meeting.keys.get(id)}/{first}`,
    room,
    first,
    historyEnd: 0,
  }))
}

/** Creates guests for a bare server, which sends no greeting. */
export function bareGuests(count: number): Guest[] {
  return Array.from({ length: count }, (_, index) => ({
    index,
    path: '/',
    room: 0,
    first: 0,
    historyEnd: -1,
  }))
}
