import { setTimeout as wait } from 'node:timers/promises'
import type { MiddlewareHandler } from 'hono'
import type { Sql } from 'postgres'
import type { Keeper } from '../acme/keeper.ts'
import { plainRoutes } from '../acme/routes.ts'
import { isEnding } from '../acme/schedule.ts'
import { createApps } from '../app.ts'
import type { AutoBackups } from './auto-backups.ts'
import { streamBackup } from './backup.ts'
import type { ServedDatabase } from './cluster.ts'
import { keeperOf } from './domain.ts'
import { type Config, servedDoors } from './settings/config.ts'
import { isLocalPeer } from '../edge/http/remote.ts'
import { statusExposure } from './settings/server-flags.ts'
import { type DatabaseOptions, describeDatabase } from '../db/conninfo.ts'
import { type Bulkhead, openBulkhead } from '../db/contention.ts'
import { openPool } from '../db/pool.ts'
import { doors as allDoors, loadDoor, mainDoor } from '../doors.ts'
import { ConnectionLimits } from '../edge/http/connection-limits.ts'
import { AuthThrottle } from '../edge/http/auth-throttle.ts'
import { type Arrival, isForwarded } from '../edge/http/forwarded.ts'
import { healthPaths } from '../edge/http/health.ts'
import { ownHosts, ownNames } from '../edge/http/host.ts'
import { Keepalive } from '../edge/sockets/keepalive.ts'
import type { Log, LogEntry } from '../edge/log/log.ts'
import { MetricsRegistry } from '../edge/metrics/metrics.ts'
import type { PassedSockets } from '../edge/network/passed-sockets.ts'
import { profileRoutes } from '../edge/metrics/profile.ts'
import { StatsSampler } from '../edge/metrics/stats-sampler.ts'
import { RecentEntries } from '../edge/log/recent.ts'
import { type ListenerName, Refusals } from '../edge/http/refusals.ts'
import type { Brand } from '../edge/branding/brand.ts'
import type { Certificate } from '../edge/network/tls.ts'
import type { About, CertificateEnding, Door, Node, PlainNode } from '../hub/door.ts'
import { nodesMetrics } from '../hub/nodes/figures.ts'
import type { LostKeys } from './folder-keys.ts'
import { Listeners } from './listeners.ts'
import { report } from './report.ts'
import type { ServedDoor } from './owned-doors.ts'
import { Serving } from './serving.ts'
import { takeOverByLink } from './takeover.ts'
import { Caretaker } from './upkeep.ts'

export const maxDatabaseConnections = 10
/** Connections reserved for the lease and the health check. The doors share the rest. */
const controlConnections = 1
/** Shorter than the timeout of a readiness probe. */
const maxAnswerMs = 2000
/** Together with the rest of the shutdown, this stays well below the 10 s limit. */
const drainMs = 6000

type AdjustableName =
  | 'origins'
  | 'adminHosts'
  | 'publicStatus'
  | 'ratePerSecond'
  | 'maxConnections'
  | 'maxPerAddress'
  | 'maxPending'
  | 'requestTimeoutMs'

type ConfiguredDoor = Omit<ServedDoor, 'node'>

export type NodeDeps = {
  version: string
  runtime: string
  passed: PassedSockets
  certificate: Certificate | null
  /** The name, logo and color that pages show. */
  brand: Brand | null
  log: Log<LogEntry>
  backups: AutoBackups
  /** Null without a data folder. */
  lostKeys: LostKeys | null
  /** Number of dropped log entries. */
  logLost: () => number
  /** Called on errors that only the operator can fix. */
  onFatal: (error: Error) => void
}

/**
 * Starts the server and resolves once it listens. Doors are served when the database responds, unless another
 * process holds their lease. With a certificate, the public listeners use TLS. Throws `ListenError`.
 */
export async function startNode(config: Config, deps: NodeDeps): Promise<RunningNode> {
  const loading = servedDoors(config).map(async (served) => ({
    ...served,
    door: await loadDoor(served.door),
  }))
  const node = new RunningNode(config, await Promise.all(loading), deps)
  await node.start()
  return node
}

/** One process that serves doors, from its start to its end. */
export class RunningNode {
  readonly #config: Config
  readonly #deps: NodeDeps
  /** The current origins and limits. */
  #adjusted: Pick<Config, AdjustableName>
  #brand: Brand | null
  readonly #about: About
  readonly #clock = (): number => performance.now()
  readonly #database: ServedDatabase | null
  /** The pools to close at shutdown. */
  readonly #pools: Sql[] = []
  readonly #keepalive: Keepalive
  readonly #connectionLimits: ConnectionLimits
  readonly #sampler: StatsSampler
  readonly #registry: MetricsRegistry
  readonly #recent = new RecentEntries(() => new Date())
  readonly #refusals: Refusals
  readonly #authThrottle: AuthThrottle
  readonly #doors: readonly ServedDoor[]
  readonly #serving: Serving
  readonly #caretaker: Caretaker
  readonly #listeners: Listeners
  /** Null without -domain. */
  readonly #keeper: Keeper | null
  #certificate: Certificate | null
  /** Whether status and health have a listener of their own. */
  readonly #adminApart: boolean
  #databaseConnections = 0
  #stopping = false

  constructor(config: Config, doors: readonly ConfiguredDoor[], deps: NodeDeps) {
    const { version, runtime, passed, certificate } = deps
    this.#config = config
    this.#deps = deps
    this.#adjusted = config
    this.#brand = deps.brand
    this.#caretaker = new Caretaker(config, { ...deps, log: this.log })
    this.#about = { version, runtime, upSince: new Date() }
    this.#adminApart = config.adminListen !== null || passed.admin.length > 0
    this.#database = config.database && this.#openDatabase(config.database)
    this.#keepalive = new Keepalive({ pingMs: config.pingMs, clock: this.#clock })
    this.#connectionLimits = new ConnectionLimits(config, this.#clock, (reason, cut) =>
      this.#refusals.refused(reason, cut),
    )
    this.#sampler = new StatsSampler(() => this.#stats())
    this.#registry = new MetricsRegistry(
      { version, runtime },
      () => this.#stats(),
      this.#sampler,
      mainDoor.title,
    )
    this.#refusals = new Refusals({
      log: this.log,
      count: (reason) => this.#registry.refusedRequest(reason),
    })
    this.#authThrottle = new AuthThrottle(this.#clock, (secret, address) =>
      this.log({ level: 'warn', event: 'guessing', secret, address }),
    )
    this.#doors = this.#supplyDoors(doors)
    this.#serving = new Serving(this.#doors, {
      config,
      clock: this.#clock,
      log: this.log,
      database: this.#database,
      beforeMigration: (logProgress) => deps.backups.beforeMigration(logProgress),
      onFatal: deps.onFatal,
      self: {
        figures: () => ({ version, connections: this.#connectionLimits.connections }),
        // Without -bus, export no cluster metrics: an alert would mistake them for a lost bus.
        metrics:
          config.bus === null
            ? this.#registry.metrics
            : this.#registry.add(nodesMetrics, () => this.#serving?.nodes?.stats() ?? null),
      },
    })
    const { domain } = config
    this.#certificate = certificate
    this.#keeper =
      domain &&
      this.#database &&
      keeperOf(domain, config.data, this.#database, {
        version,
        log: this.log,
        certify: (one) => this.certify(one),
      })
    this.#listeners = new Listeners(config, {
      ...this.#createApps(),
      plain: domain && this.#keeper && plainRoutes(this.#keeper, domain.origin),
      profiles: profileRoutes(this.#ownHost('profilelisten')),
      passed,
      certificate,
      connectionLimits: this.#connectionLimits,
      refusals: this.#refusals,
    })
  }

  /** Logs an entry, and records it for the metrics and the status page. */
  readonly log: Log<LogEntry> = (entry) => {
    this.#registry.count(entry)
    this.#recent.add(entry)
    this.#caretaker.note(entry)
    this.#deps.log(entry)
  }

  /** A human-readable status line. */
  readonly standing = (): string => this.#uncertified() ?? this.#serving.standing()

  /** Resolves once the server is listening. */
  async start(): Promise<void> {
    const { version, runtime, onFatal } = this.#deps
    // A folder's certificate is there for the first connection. The keeper tells a failure when it runs.
    if (this.#config.data !== null) await this.#keeper?.load().catch(() => undefined)
    const addresses = await this.#listeners.open()
    const database = this.#config.database ? describeDatabase(this.#config.database) : 'none'
    this.log({ level: 'info', event: 'started', version, runtime, ...addresses, database })
    for (const { door, config } of this.#doors)
      for (const exposed of door.exposures?.(config) ?? []) this.log({ level: 'warn', ...exposed })
    this.#serving
      .prepare()
      .then(() => this.#warnOfStatus(addresses.listen.split(', ')))
      .then(() => void this.#keeper?.run())
      .then(() => this.#database && this.#caretaker.start(this.#database.control))
      .catch((error: unknown) => onFatal(error instanceof Error ? error : new Error(String(error))))
  }

  #warnOfStatus(listening: readonly string[]): void {
    const hidesStatus = this.#hidesStatus
    const exposure = statusExposure({ ...this.#config, adminApart: this.#adminApart, listening, hidesStatus })
    if (exposure !== null) this.log({ level: 'warn', event: 'statusPublic', reason: exposure })
  }

  /** Applies the origins and limits of `config`; existing connections stay. */
  adjust(config: Pick<Config, AdjustableName>): void {
    if (this.#stopping) return
    this.#adjusted = config
    this.#connectionLimits.limit(config)
    this.#listeners.limit(config)
  }

  /** Sets the certificate for new TLS connections. */
  certify(certificate: Certificate): void {
    this.#listeners.certify(certificate)
    this.#certificate = certificate
  }

  /** Sets the brand for pages loaded from now on. */
  show(brand: Brand | null): void {
    this.#brand = brand
  }

  /** Shuts down gracefully: finishes in-flight work, closes all connections and releases all resources. */
  async stop(): Promise<void> {
    this.#stopping = true
    if (this.#connectionLimits.connections > 0) this.#deps.backups.hurry()
    this.#keeper?.stop()
    await this.#serving.forewarn()
    this.#serving.stop()
    const lookedAfter = this.#caretaker.stop()
    await this.#listeners.close()
    const drained = this.#serving.drain().then(() => this.#keepalive.emptied())
    await Promise.race([drained, wait(drainMs, undefined, { ref: false })])
    this.#keepalive.close()
    this.#connectionLimits.close()
    this.#refusals.close()
    this.#sampler.close()
    await Promise.all([this.#serving.close(), ...this.#pools.map((sql) => sql.end({ timeout: 1 }))])
    await lookedAfter
    this.log({ level: 'info', event: 'stopped' })
  }

  get #poolOptions() {
    return {
      timezone: this.#config.timezone,
      onConnection: (change: number) => {
        this.#databaseConnections += change
      },
    }
  }

  #openDatabase(options: DatabaseOptions): ServedDatabase {
    // Like all pools, this one connects lazily.
    const control = openPool(options, { ...this.#poolOptions, max: controlConnections })
    this.#pools.push(control)
    return { options, control, openOne: () => openPool(options, { ...this.#poolOptions, max: 1 }) }
  }

  /** Builds each served door's dependencies, including its share of the database connections. */
  #supplyDoors(served: readonly ConfiguredDoor[]): ServedDoor[] {
    const config = this.#config
    const share = sharesOf(served.map(({ door }) => door))
    // Disabled doors export their metrics too, as 0.
    const metrics = new Map(
      allDoors.map((door: Door) => [
        door.name,
        this.#registry.add(door.metrics, () => this.#serving?.hub(door.name)?.stats() ?? null),
      ]),
    )
    let mainBulkhead: Bulkhead | null = null
    return served.map(({ door, config: own }) => {
      const node: PlainNode = {
        version: this.#deps.version,
        clock: this.#clock,
        log: this.log,
        metrics: metrics.get(door.name) ?? this.#registry.metrics,
        authThrottle: this.#authThrottle,
        pingMs: config.pingMs,
        ratePerSecond: () => this.#adjusted.ratePerSecond,
      }
      // A door that needs no database is not given one: it sees a `PlainNode`.
      if (door.serving === 'without a database' || !config.database)
        return { door, config: own, node: node as Node }
      const { options, pool } = { options: config.database, pool: this.#poolOptions }
      const borrowed = door.connections === 'borrowed' ? mainBulkhead : null
      const bulkhead = borrowed ?? openBulkhead(options, { ...pool, max: share(door) }, this.#clock)
      if (!borrowed) this.#pools.push(bulkhead.sql)
      if (door.name === mainDoor.name) mainBulkhead = bulkhead
      const { pollMs } = config
      const backup = () => streamBackup(config, node.version)
      return {
        door,
        config: own,
        node: {
          ...node,
          ...bulkhead,
          pollMs,
          backup,
          certificateEnding: () => this.#certificateEnding(),
          isOutOfService: () => this.#isOutOfService(),
          upkeep: this.#caretaker,
          database: { options, pool },
        },
      }
    })
  }

  #createApps(): ReturnType<typeof createApps> {
    const { log } = this
    const serving = this.#serving
    const restorable = this.#doors.find(({ door }) => door.schema.publicUrl !== undefined)
    return createApps({
      takeOver: takeOverByLink({
        database: () => (restorable && serving.hub(restorable.door.name) ? restorable.node : null),
        behindProxy: this.#config.behindProxy,
        log,
      }),
      about: this.#about,
      doors: this.#doors,
      serving,
      proxy: this.#config,
      logsRequests: this.#config.logLevel === 'debug',
      isExposed: this.#config.domain !== null,
      registry: this.#registry,
      origins: () => this.#adjusted.origins,
      brand: () => this.#brand,
      clock: this.#clock,
      log,
      keepalive: this.#keepalive,
      connectionLimits: this.#connectionLimits,
      databaseAnswers: () => this.#databaseAnswers(),
      readiness: async () =>
        (await this.#caretaker.obstacle()) ??
        serving.waiting() ??
        this.#uncertified() ??
        (await this.#databaseAnswers()),
      worry: () =>
        this.#caretaker.worry(this.#doors.map(({ door }) => serving.hub(door.name)?.worry?.() ?? null)),
      expiry: () => this.#expiry(),
      home: this.#config.home,
      report: () =>
        report({
          about: this.#about,
          maxDatabaseConnections: this.#database ? maxDatabaseConnections : 0,
          serving,
          stats: () => this.#stats(),
          sampler: this.#sampler,
          recent: this.#recent,
        }),
      adminApart: this.#adminApart,
      ownHost: this.#ownHost(this.#adminApart ? 'adminlisten' : 'listen'),
      upgradeRefused: (listener) => (reason, peer) => this.#refusals.refused(reason, { listener, peer }),
    })
  }

  #ownHost(listener: ListenerName): MiddlewareHandler {
    const { listen, adminListen, profileListen } = this.#config
    const listeners = [listen, adminListen, profileListen]
    return ownHosts({
      names: () => ownNames(this.#adjusted.adminHosts, this.#adjusted.origins, listeners),
      // A heap profile holds every secret, so it does not rest on telling programs from browsers.
      programs: listener !== 'profilelisten',
      open: healthPaths,
      // Other sites may link to the status page, but a link must not trigger an expensive profile.
      links: listener !== 'profilelisten',
      isPublic: (request, path) => this.#isPublic(request, path, listener),
      refused: (reason, request) => this.#refusals.refused(reason, { listener, ...request }),
    })
  }

  /** Whether status and metrics are kept from this request. Beside a site, its web server decides that. */
  #isPublic(request: Arrival, path: string, listener: ListenerName): boolean {
    const { publicStatus, origins } = this.#adjusted
    const { domain } = this.#config
    if (publicStatus) return false
    if (domain && listener === 'listen') return true
    if (!this.#hidesStatus) return false
    if (isForwarded(request, ownNames([], origins, []))) return true
    const namesNobody = path === '/metrics' || healthPaths.some((one) => one === path)
    return listener === 'listen' && !namesNobody && !isLocalPeer(request.socket.remoteAddress)
  }

  get #hidesStatus(): boolean {
    return this.#config.data !== null || this.#serving.hidesStatus
  }

  /** Why nobody can connect to a server with -domain; null once it has a certificate. */
  #uncertified(): string | null {
    if (!this.#keeper || this.#certificate) return null
    return `no certificate yet: ${this.#keeper.failure?.reason ?? 'it is being ordered'}`
  }

  #expiry(): string | null {
    const end = this.#certificate?.validTo
    return end && end.getTime() < Date.now() ? `the certificate expired at ${end.toISOString()}` : null
  }

  async #isOutOfService(): Promise<boolean> {
    // Behind a proxy members see its certificate, and most proxies ignore the end of ours.
    const isExpired = !this.#config.behindProxy && this.#expiry() !== null
    return isExpired || this.#uncertified() !== null || (await this.#caretaker.isOwnDiskFull())
  }

  #certificateEnding(): CertificateEnding | null {
    const [certificate, keeper] = [this.#certificate, this.#keeper]
    // A server that was off for long renews at its start, and has nothing to warn of.
    if (!certificate || !isEnding(certificate, Date.now()) || (keeper && !keeper.failure)) return null
    return { at: certificate.validTo.toISOString(), reason: keeper?.failure?.reason ?? null }
  }

  #stats() {
    return {
      serving: this.#serving?.isServing ?? false,
      connections: this.#connectionLimits.connections,
      maxConnections: this.#adjusted.maxConnections,
      pending: this.#connectionLimits.pending,
      unsentBytes: this.#keepalive.unsentBytes,
      databaseConnections: this.#databaseConnections,
      logLost: this.#deps.logLost(),
    }
  }

  /** Resolves to null if the database responds or none is configured, otherwise to the reason. */
  async #databaseAnswers(): Promise<string | null> {
    if (!this.#database) return null
    const silence = 'the database does not answer'
    const timeout = new AbortController()
    const answers = this.#database.control`select 1`.then(
      () => null,
      () => silence,
    )
    const late = wait(maxAnswerMs, silence, { signal: timeout.signal }).catch(() => silence)
    return await Promise.race([answers, late]).finally(() => timeout.abort())
  }
}

/** Each door's number of connections for transactions: the number it requests, or its share of the rest. */
function sharesOf(doors: readonly Door[]): (door: Door) => number {
  let rest = maxDatabaseConnections - controlConnections
  for (const { connections } of doors)
    if (typeof connections === 'object') rest -= connections.pool + connections.listening
  const sharing = doors.filter(({ connections }) => connections === 'the rest').length
  return ({ connections }) =>
    typeof connections === 'object' ? connections.pool : Math.max(1, Math.floor(rest / sharing))
}
