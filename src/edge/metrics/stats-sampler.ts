import { Histogram } from './histogram.ts'
import { memoryInUse } from './memory.ts'

const everyMs = 5000
const kept = 120
/** The timer that measures the event loop's delay. At its busy pace it would take half the CPU of a resting server. */
const lookAfterMs = { busy: 50, resting: 250 }
/** Below this share of a core the process is resting. */
const restingLoad = 0.03

/** The server stats included in each sample. */
export type SampledStats = {
  connections: number
  unsentBytes: number
  databaseConnections: number
}

/**
 * One interval's values by name: rates per second, latencies in milliseconds (null if there were none), and
 * gauges at its end.
 */
type Sample = Readonly<Record<string, number | null>>

/** One list per figure, all of equal length, oldest first. */
export type History = {
  everySeconds: number
  /** When the newest sample was taken, in milliseconds since 1970. */
  at: number
  series: Readonly<Record<string, (number | null)[]>>
}

/** The figures of the last ten minutes, for the status page. */
export class StatsSampler {
  readonly #stats: () => SampledStats
  readonly #samples: Sample[] = []
  readonly #commits = new Histogram()
  readonly #fanOuts = new Histogram()
  readonly #delays = new Histogram()
  #delaysSinceScrape = new Histogram()
  readonly #sampling = setInterval(() => this.#take(), everyMs).unref()
  #looking = this.#lookAfter(lookAfterMs.busy)
  /** By name, since the last sample. */
  readonly #counts = new Map<string, number>()
  readonly #readings = new Map<string, () => number>()
  #deliveries = 0
  #cpu = process.cpuUsage()
  #began = performance.now()
  #at = Date.now()

  constructor(stats: () => SampledStats) {
    this.#stats = stats
  }

  /** Adds the series `NAMEPerSecond`, fed by `counted`. */
  counts(name: string): void {
    this.#counts.set(name, 0)
  }

  /** Adds a gauge series, sampled from `read`. */
  reads(name: string, read: () => number): void {
    this.#readings.set(name, read)
  }

  counted(name: string, count: number): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + count)
  }

  committed(milliseconds: number): void {
    this.#commits.add(milliseconds)
  }

  fannedOut(milliseconds: number, deliveries: number): void {
    this.#fanOuts.add(milliseconds)
    this.#deliveries += deliveries
  }

  /** What has been sampled so far. */
  history(): History {
    const series = Object.fromEntries(
      Object.keys(this.#samples[0] ?? {}).map((name) => [
        name,
        this.#samples.map((sample) => sample[name] ?? null),
      ]),
    )
    return { everySeconds: everyMs / 1000, at: this.#at, series }
  }

  /** Returns the event loop's delays since the previous call, in milliseconds. */
  takeLoopDelays(): Histogram {
    const delays = this.#delaysSinceScrape
    this.#delaysSinceScrape = new Histogram()
    return delays
  }

  close(): void {
    clearInterval(this.#sampling)
    clearTimeout(this.#looking)
  }

  /**
   * Measures event loop delay. monitorEventLoopDelay is not used because its meaning differs between
   * runtimes.
   */
  #lookAfter(ms: number): NodeJS.Timeout {
    const begun = performance.now()
    const cpu = process.cpuUsage()
    return setTimeout(() => {
      const delay = Math.max(0, performance.now() - begun - ms)
      this.#delays.add(delay)
      this.#delaysSinceScrape.add(delay)
      const { user, system } = process.cpuUsage(cpu)
      const isResting = (user + system) / 1000 < restingLoad * ms
      this.#looking = this.#lookAfter(isResting ? lookAfterMs.resting : lookAfterMs.busy)
    }, ms).unref()
  }

  #take(): void {
    const now = performance.now()
    // This exceeds `everyMs` if the event loop was blocked.
    const seconds = (now - this.#began) / 1000
    const { user, system } = process.cpuUsage(this.#cpu)
    const { connections, unsentBytes, databaseConnections } = this.#stats()
    const counts = Array.from(this.#counts, ([name, count]) => [`${name}PerSecond`, round(count / seconds)])
    const readings = Array.from(this.#readings, ([name, read]) => [name, read()])
    this.#samples.push({
      ...(Object.fromEntries(counts) as Sample),
      deliveriesPerSecond: round(this.#deliveries / seconds),
      commitP50: round(this.#commits.quantile(0.5)),
      commitP99: round(this.#commits.quantile(0.99)),
      fanOutP50: round(this.#fanOuts.quantile(0.5)),
      fanOutP99: round(this.#fanOuts.quantile(0.99)),
      loopP50: round(this.#delays.quantile(0.5)),
      loopP99: round(this.#delays.quantile(0.99)),
      cpuPercent: round((user + system) / 1e4 / seconds),
      connections,
      ...(Object.fromEntries(readings) as Sample),
      unsentBytes,
      databaseConnections,
      ...memoryInUse(),
    })
    if (this.#samples.length > kept) this.#samples.shift()
    for (const name of this.#counts.keys()) this.#counts.set(name, 0)
    this.#deliveries = 0
    this.#commits.clear()
    this.#fanOuts.clear()
    this.#delays.clear()
    this.#cpu = process.cpuUsage()
    this.#began = now
    this.#at = Date.now()
  }
}

function round<T extends number | null>(value: T): T {
  return (value === null ? null : Number(value.toPrecision(3))) as T
}
