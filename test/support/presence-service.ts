import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import { after, before, type TestContext } from 'node:test'
import { sign } from 'hono/jwt'
import { createDatabase, type Database } from './database.ts'
import { RecordingSocket } from './recording-socket.ts'
import { until } from './until.ts'
import { parseDatabaseUrl } from '../../src/db/conninfo.ts'
import { type Bulkhead, openBulkhead } from '../../src/db/contention.ts'
import { AuthThrottle } from '../../src/edge/http/auth-throttle.ts'
import type { Metrics } from '../../src/edge/metrics/metrics.ts'
import type { Node } from '../../src/hub/door.ts'
import type { PresenceClient } from '../../src/presence/commands.ts'
import type { PresenceConfig } from '../../src/presence/flags.ts'
import { parseRequest, v1Wire } from '../../src/presence/protocol.ts'
import { PresenceService } from '../../src/presence/service.ts'

const secret = 'a secret of thirty-two characters or more'
export const clock = (): number => performance.now()

export const presenceConfig: PresenceConfig = {
  domain: 'default',
  graceMs: 0,
  pingMs: 10_000,
  cookie: 'session',
  foreign: false,
  tokenKey: { type: 'secret', key: Buffer.from(secret) },
  audience: null,
  issuer: null,
  keys: [],
  listen: null,
  watch: 'all',
  links: 'any',
  hooks: { peer: null, connect: null, webhook: null, actions: null },
  hookSecret: '',
  iceServers: [],
  keepDays: 7,
}

type Options = Partial<PresenceConfig> & { ratePerSecond?: number; now?: () => number; database?: Bulkhead }

/** The presence door with a real database but no server, shared by the tests of one file. */
export class PresenceFixture {
  #db: Database | null = null
  #database: Bulkhead | null = null

  constructor() {
    before(async () => {
      this.#db = await createDatabase()
      this.#database = openPresenceDatabase(this.#db.url)
    })
    after(async () => {
      await this.#database?.sql.end({ timeout: 1 })
      await this.#db?.drop()
    })
  }

  get url(): string {
    return this.#db?.url ?? ''
  }

  get database(): Bulkhead {
    if (!this.#database) throw new Error('no test has begun')
    return this.#database
  }

  /** Starts an empty presence service that runs until the test ends. */
  async open(t: TestContext, options: Options = {}): Promise<PresenceService> {
    const { ratePerSecond = 0, now = clock, database = this.database, ...flags } = options
    await database.sql`truncate plenum.presence, plenum.presence_event, plenum.presence_link`
    const nothing = (): undefined => undefined
    const node = {
      ...database,
      version: '',
      clock: now,
      log: nothing,
      metrics: { databaseFailed: nothing, rejected: nothing, counted: nothing } as unknown as Metrics,
      authThrottle: new AuthThrottle(clock, nothing),
      pingMs: 10_000,
      ratePerSecond: () => ratePerSecond,
    }
    const ownership = { epoch: '', onFenced: nothing, nodes: null }
    const config = { ...presenceConfig, ...flags }
    const service = await PresenceService.open(node as unknown as Node, config, ownership)
    t.after(() => service.close())
    return service
  }
}

export function openPresenceDatabase(url: string): Bulkhead {
  const options = parseDatabaseUrl(url, {}, { osUser: '', home: '', readFile: () => null })
  return openBulkhead(options, { max: 3, timezone: null }, clock)
}

export type Frame = Readonly<Record<string, unknown>> &
  Partial<{ type: string; sid: string; from: string; init: true; msg: string; reason: string }>

/** Creates a JWT for a user. */
export const tokenOf = async (user: string, claims: object = {}): Promise<string> =>
  await sign({ sub: user, exp: Math.floor(Date.now() / 1000) + 600, ...claims }, secret, 'HS256')

/** A simulated page that records its frames. */
export class Page {
  readonly socket = new RecordingSocket('plenum.v1')
  readonly client: PresenceClient
  readonly #frames: Frame[] = []

  constructor(service: PresenceService, session: string | null = null) {
    this.client = service.hub.accept(this.socket, v1Wire, { session, token: null })
  }

  static async join(service: PresenceService, user: string, hello: object = {}): Promise<Page> {
    const page = new Page(service)
    page.say({ type: 'hello', token: await tokenOf(user), ...hello })
    await until('it is welcome', () => page.frames.length > 0)
    return page
  }

  get frames(): readonly Frame[] {
    this.#frames.push(...this.socket.heard().map((text) => JSON.parse(text) as Frame))
    return this.#frames
  }

  get sid(): string {
    return this.frames[0]?.sid ?? ''
  }

  say(command: object): void {
    this.client.receive(parseRequest(JSON.stringify(command)))
  }
}

/** Starts a stub application and returns its URL. */
export async function listen(t: TestContext, answer: RequestListener): Promise<string> {
  const application = createServer(answer)
  await new Promise<void>((resolve) => application.listen(0, '127.0.0.1', resolve))
  t.after(() => application.close())
  return `http://127.0.0.1:${(application.address() as AddressInfo).port}/`
}
