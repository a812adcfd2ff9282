import type { Log } from '../edge/log/log.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import { describeError } from './pool.ts'

type Deps = {
  /** The door's name, as it appears in the log. */
  door: string
  log: Log
  metrics: Pick<Metrics, 'databaseFailed'>
}

/**
 * Tracks database availability for a door that polls. It logs the loss and the recovery once each, however
 * many queries fail in between.
 */
export class Outage {
  readonly #deps: Deps
  #failures = 0

  constructor({ door, log, metrics }: Deps) {
    this.#deps = { door, log, metrics }
  }

  /** Number of consecutive failed queries. */
  get failures(): number {
    return this.#failures
  }

  /** Records a successful query. */
  answered(): void {
    const { door, log } = this.#deps
    if (this.#failures > 0) log({ level: 'info', event: 'databaseBack', door })
    this.#failures = 0
  }

  /** Records a failed query. */
  failed(error: unknown): void {
    const { door, log, metrics } = this.#deps
    this.#failures++
    metrics.databaseFailed()
    if (this.#failures === 1) log({ level: 'warn', event: 'databaseLost', door, error: describeError(error) })
  }
}
