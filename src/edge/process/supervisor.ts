import { execFile } from 'node:child_process'
import { promisify } from 'node:util'

const run = promisify(execFile)
/** Timeout for systemd-notify: systemd may be busy, but hung processes must not pile up. */
const maxMs = 5000

/** The environment that systemd sets for a service of Type=notify (sd_notify(3), sd_watchdog_enabled(3)). */
export type SupervisorOptions = Readonly<{ socket: string | null; watchdogMs: number | null }>

/**
 * Reports the service's state to systemd. Neither runtime can write to its datagram socket, so this runs
 * systemd-notify, and the unit needs NotifyAccess=all.
 */
export class Supervisor {
  readonly #options: SupervisorOptions
  readonly #onError: (error: unknown) => void
  #timer: NodeJS.Timeout | null = null
  #failing = false
  #silent = false
  #beating = false
  #status = ''
  #told: Promise<void> = Promise.resolve()

  /** `onError` is called for the first of each run of failed notifications. */
  constructor(options: SupervisorOptions, onError: (error: unknown) => void) {
    this.#options = options
    this.#onError = onError
  }

  /** Reports readiness and starts the watchdog heartbeat, which continues while the event loop runs. */
  ready(): void {
    void this.#send('--ready')
    const { watchdogMs } = this.#options
    // Three heartbeats per period, so that one may be lost.
    if (watchdogMs !== null)
      this.#timer = setInterval(() => void this.#beat(), Math.max(1, watchdogMs / 3)).unref()
  }

  /** Sets the text of `systemctl status`, if it is new. Updates are sent in order, and one that fails is repeated. */
  status(text: string): void {
    if (text === this.#status) return
    this.#status = text
    const tell = (): void => {
      this.#told = this.#told.then(async () => {
        if (!this.#silent && !(await this.#send(`--status=${text}`)))
          setTimeout(() => {
            if (text === this.#status) tell()
          }, maxMs).unref()
      })
    }
    tell()
  }

  /** Asks for this much time from now on, during a start or a stop. */
  extend(ms: number): void {
    void this.#send(`EXTEND_TIMEOUT_USEC=${ms * 1000}`)
  }

  stopping(): void {
    if (this.#timer) clearInterval(this.#timer)
    // systemd may kill systemd-notify along with the service.
    this.#silent = true
    // Clear the status, which "systemctl status" would still show after exit.
    void this.#send('STOPPING=1', 'STATUS=')
  }

  async #beat(): Promise<void> {
    if (this.#beating) return
    this.#beating = true
    await this.#send('WATCHDOG=1')
    this.#beating = false
  }

  /** Resolves to false if it has failed. */
  async #send(...message: string[]): Promise<boolean> {
    const { socket } = this.#options
    if (socket === null) return true
    try {
      const env = { NOTIFY_SOCKET: socket, PATH: '/usr/bin:/bin' }
      await run('systemd-notify', message, { env, timeout: maxMs, killSignal: 'SIGKILL' })
      this.#failing = false
    } catch (error) {
      if (!this.#failing && !this.#silent) this.#onError(error)
      this.#failing = true
    }
    return !this.#failing
  }
}
