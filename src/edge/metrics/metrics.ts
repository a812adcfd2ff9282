import { Hono } from 'hono'
import type { LabelValues } from '@prometheus-io/client'
import Counter from '@prometheus-io/client/lib/counter.js'
import Gauge from '@prometheus-io/client/lib/gauge.js'
import Histogram from '@prometheus-io/client/lib/histogram.js'
import Registry from '@prometheus-io/client/lib/registry.js'
import type { ServerEntry } from '../log/events.ts'
import type { LogEntry } from '../log/log.ts'
import { memoryInUse } from './memory.ts'
import type { MetricTable } from './metric-table.ts'
import type { StatsSampler } from './stats-sampler.ts'
import { type RefusalReason, refusalReasons } from '../http/refusals.ts'

/** The server's current stats, read at each scrape. */
export type ServerStats = {
  /** Whether the server's first door is served here. */
  serving: boolean
  connections: number
  /** The connection limit; 0 means none. */
  maxConnections: number
  pending: number
  unsentBytes: number
  databaseConnections: number
  /** Log entries that could not be written since startup. */
  logLost: number
}

/** The metrics that a door records directly, rather than through log entries. */
export type Metrics<Name extends string = string> = {
  /** Records a commit's duration, and adds the `stored` amounts to the named counters. */
  committed(milliseconds: number, stored: Readonly<Partial<Record<Name, number>>>): void
  databaseFailed(): void
  /** Records a broadcast's duration and number of deliveries. */
  fannedOut(milliseconds: number, deliveries: number): void
  /** `reason` must come from the fixed set of rejection texts, to bound label cardinality. */
  rejected(reason: string): void
  /** Increments the named counter. */
  counted(name: Name, labels: Readonly<Record<string, string>>): void
}

type Setter<Label extends string> = (value: number, labels?: LabelValues<Label>) => void

const seconds = [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10]
/** These start at 0, because a rate alert misses the first sample of a new series. */
const refusals = ['origin', 'too many connections', 'too many connections from this address']
const percentiles = [50, 90, 99, 100]

/**
 * This process's metrics in Prometheus text format. Label values are our own constants, never text from
 * clients or the database.
 */
export class MetricsRegistry {
  readonly #registry = new Registry()
  readonly #counters = new Map<string, { counter: Counter; perSecond: boolean }>()
  readonly #tables: MetricTable[] = []
  readonly #rejections = this.#counter('rejections', 'Commands answered by an error, by its text', ['reason'])
  readonly #refused = this.#counter('connections_refused', 'Upgrades refused, by why', ['reason'])
  readonly #requestsRefused = this.#counter(
    'requests_refused',
    'Requests that were refused before any route had seen them, by why',
    ['reason'],
  )
  readonly #logEntries = this.#counter('log_entries', 'Entries of the log', ['level', 'event'])
  readonly #slowReaders = this.#counter('slow_readers', 'Connections cut because too much was left unread')
  readonly #databaseFailures = this.#counter(
    'database_failures',
    'Commits, look-ups of who enters and looks at the site that the database failed',
  )
  readonly #commits = this.#histogram('commit_seconds', 'How long commits took')
  readonly #fanOuts = this.#histogram(
    'fan_out_seconds',
    'How long it took to hand frames to all in a meeting',
  )
  readonly #deliveries = this.#counter('deliveries', 'Frames handed to connections, each of them counted')
  readonly #stats: () => ServerStats
  readonly #sampler: StatsSampler
  #now: ServerStats
  /** Stats are read once per scrape and shared by all gauges. */
  readonly #refreshes = [() => void (this.#now = this.#stats())]

  /** `sampler` also receives the per-second counts and the latencies. `title` is that of the main door. */
  constructor(
    build: { version: string; runtime: string },
    stats: () => ServerStats,
    sampler: StatsSampler,
    title: string,
  ) {
    this.#stats = stats
    this.#sampler = sampler
    this.#now = stats()
    for (const reason of refusals) this.#refused.inc({ reason }, 0)
    for (const reason of refusalReasons) this.#requestsRefused.inc({ reason }, 0)
    this.#gauge('build_info', 'What is running', ['version', 'runtime'], (set) => set(1, build))
    this.#gauge('connections', 'Websockets', [], (set) => set(this.#now.connections))
    this.#gauge('connections_limit', 'How many websockets there may be; 0 is without limit', [], (set) =>
      set(this.#now.maxConnections),
    )
    this.#gauge('connections_pending', 'Connections that are no websockets, or not yet', [], (set) =>
      set(this.#now.pending),
    )
    this.#gauge('unsent_bytes', 'What waits for clients to read it', [], (set) => set(this.#now.unsentBytes))
    this.#gauge('database_connections', 'Connections to PostgreSQL', [], (set) =>
      set(this.#now.databaseConnections),
    )
    this.#total('log_entries_lost', 'Entries of the log that could not be written', [], (set) =>
      set(this.#now.logLost),
    )
    this.#gauge('serving', `1 where this process serves ${title}, or what it has without them`, [], (set) =>
      set(Number(this.#now.serving)),
    )
    this.#gauge(
      'event_loop_delay_seconds',
      'Delay of the event loop since the last scrape',
      ['percentile', 'quantile'],
      (set) => {
        const delays = sampler.takeLoopDelays()
        // Installed alerts select by either label. Separate series keep the history of each.
        for (const percentile of percentiles) {
          const delay = (delays.quantile(percentile / 100) ?? 0) / 1000
          set(delay, { percentile: String(percentile) })
          set(delay, { quantile: String(percentile / 100) })
        }
      },
    )
    this.#process()
  }

  /**
   * Registers a door's metrics. `stats` feeds its gauges, and returns null while the door is not served here.
   */
  add<Stats, Name extends string>(
    table: MetricTable<never, Stats, Name>,
    stats: () => Stats | null,
  ): Metrics<Name> {
    for (const [name, { help, labels = [], perSecond = false }] of Object.entries<
      MetricTable['counters'][string]
    >(table.counters)) {
      const known = this.#counters.get(name)
      this.#counters.set(name, {
        counter: known?.counter ?? this.#counter(name, help, [...labels]),
        perSecond,
      })
      if (perSecond) this.#sampler.counts(name)
    }
    let now = stats()
    this.#refreshes.push(() => {
      now = stats()
    })
    const { gauges, totals = {} } = table
    for (const [name, figure] of Object.entries({ ...gauges, ...totals })) {
      const { help, label } = figure
      const collect = (set: Setter<string>): void => {
        const found = figure.read(now)
        if (typeof found === 'number') set(found)
        else for (const [word, count] of Object.entries(found)) set(count, { [label ?? '']: word })
      }
      const labels = label === undefined ? [] : [label]
      if (name in totals) this.#total(name, help, labels, collect)
      else this.#gauge(name, help, labels, collect)
    }
    for (const [name, read] of Object.entries(table.series ?? {}))
      this.#sampler.reads(name, () => read(stats()))
    this.#tables.push(table)
    return this.metrics
  }

  /** Updates the counters for a log entry. */
  count(entry: LogEntry): void {
    this.#logEntries.inc({ level: entry.level, event: entry.event })
    this.#countOwn(entry as ServerEntry)
    for (const table of this.#tables) {
      const [name = '', labels = {}] = table.counted?.(entry) ?? []
      this.#counters.get(name)?.counter.inc(labels)
    }
  }

  #countOwn(entry: ServerEntry): void {
    if (entry.event === 'connectionRefused') this.#refused.inc({ reason: entry.reason })
    else if (entry.event === 'originRefused') this.#refused.inc({ reason: 'origin' })
    else if (entry.event === 'slowReader') this.#slowReaders.inc()
    else if (entry.event === 'entryFailed') this.#databaseFailures.inc()
  }

  refusedRequest(reason: RefusalReason): void {
    this.#requestsRefused.inc({ reason })
  }

  /** `GET /metrics`. */
  routes(): Hono {
    const app = new Hono()
    app.get('/metrics', async (c) => {
      for (const refresh of this.#refreshes) refresh()
      return c.body(await this.#registry.metrics(), 200, { 'content-type': this.#registry.contentType })
    })
    return app
  }

  /** The interface through which doors record their metrics. */
  readonly metrics: Metrics = {
    committed: (milliseconds, stored) => {
      this.#commits.observe(milliseconds / 1000)
      this.#sampler.committed(milliseconds)
      for (const name in stored) this.#stored(name, stored[name] ?? 0)
    },
    databaseFailed: () => this.#databaseFailures.inc(),
    fannedOut: (milliseconds, deliveries) => {
      this.#fanOuts.observe(milliseconds / 1000)
      this.#deliveries.inc(deliveries)
      this.#sampler.fannedOut(milliseconds, deliveries)
    },
    rejected: (reason) => this.#rejections.inc({ reason }),
    counted: (name, labels) => this.#counters.get(name)?.counter.inc(labels),
  }

  #stored(name: string, count: number): void {
    const known = this.#counters.get(name)
    if (!known || count === 0) return
    known.counter.inc(count)
    if (known.perSecond) this.#sampler.counted(name, count)
  }

  #counter<Label extends string>(name: string, help: string, labelNames: Label[] = []): Counter<Label> {
    return new Counter({ name: `plenum_${name}_total`, help, labelNames, registers: [this.#registry] })
  }

  /** Exports a counter whose value is maintained elsewhere. */
  #total<Label extends string>(
    name: string,
    help: string,
    labelNames: Label[],
    collect: (set: Setter<Label>) => void,
  ): void {
    const counter = new Counter<Label>({
      name: `plenum_${name}_total`,
      help,
      labelNames,
      registers: [this.#registry],
      collect() {
        counter.reset()
        collect((value, labels) => (labels ? counter.inc(labels, value) : counter.inc(value)))
      },
    })
  }

  #histogram(name: string, help: string): Histogram {
    return new Histogram({ name: `plenum_${name}`, help, buckets: seconds, registers: [this.#registry] })
  }

  #gauge<Label extends string>(
    name: string,
    help: string,
    labelNames: Label[],
    collect: (set: Setter<Label>) => void,
  ): void {
    const gauge = new Gauge<Label>({
      name: `plenum_${name}`,
      help,
      labelNames,
      registers: [this.#registry],
      collect() {
        gauge.reset()
        collect((value, labels) => (labels ? gauge.set(labels, value) : gauge.set(value)))
      },
    })
  }

  /** Registers Prometheus' standard process metrics. */
  #process(): void {
    const registers = [this.#registry]
    const startedAt = Date.now() / 1000 - process.uptime()
    const read = (name: string, help: string, value: () => number): void => {
      const gauge: Gauge = new Gauge({ name, help, registers, collect: () => gauge.set(value()) })
    }
    read('process_start_time_seconds', 'When this process began', () => startedAt)
    read('process_resident_memory_bytes', 'Memory in use', () => memoryInUse().residentBytes)
    read('nodejs_heap_size_used_bytes', 'JavaScript heap in use', () => memoryInUse().heapBytes)
    const cpu: Counter = new Counter({
      name: 'process_cpu_seconds_total',
      help: 'Processor time used',
      registers,
      collect() {
        const { user, system } = process.cpuUsage()
        cpu.reset()
        cpu.inc((user + system) / 1e6)
      },
    })
  }
}
