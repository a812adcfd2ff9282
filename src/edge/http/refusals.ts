import type { Server } from 'node:http'
import type { Socket } from 'node:net'
import { type Log, shortHeader } from '../log/log.ts'
import { transportOf } from '../network/tls.ts'

/** Limit of a request's line and headers at every listener, in bytes. Single sign-on cookies may be large. */
export const maxHeaderBytes = 64 * 1024

/** Reasons for refusing a request before routing. */
export const refusalReasons = [
  'headers too large',
  'malformed',
  'no websocket',
  'too slow',
  'too many pending',
  'too many pending from this address',
  'too many at once',
  'no TLS',
  'foreign host',
  'foreign page',
  'not public',
] as const
export type RefusalReason = (typeof refusalReasons)[number]

/** The flag name of a listener that serves one door only. */
export type OwnListener = `${string}-listen`

/** A listener is named after the flag that sets its address. */
export type ListenerName = 'listen' | 'httplisten' | 'adminlisten' | 'profilelisten' | OwnListener

type Refused = Readonly<{ listener: ListenerName; peer?: string; host?: string }>

/** The last of `times` refusals of one kind. */
type Told = Refused & Readonly<{ reason: RefusalReason; times: number }>

/** Minimum interval between log entries of one kind, because anybody can cause any number of refusals. */
const quietMs = 60_000
/**
 * Delay before closing, so that a TCP reset does not overtake the response while the client is still sending.
 */
const lingerMs = 1000

/** Reasons logged at info level: they mostly come from port scans, not from real users. */
const routine: ReadonlySet<RefusalReason> = new Set<RefusalReason>([
  'malformed',
  'no websocket',
  'too slow',
  'too many pending',
  'too many pending from this address',
  'too many at once',
  'no TLS',
  'not public',
])

/**
 * Counts and logs requests that are refused before routing: by the runtime, for their Host, or by a limit. The first of
 * each kind is logged immediately; those in the following minute are logged in one line when it ends.
 */
export class Refusals {
  readonly #log: Log
  readonly #count: (reason: RefusalReason) => void
  /** Keyed by kind. `held` is the latest refusal that has not been logged yet. */
  readonly #quiet = new Map<string, { held: Told | null; timer: NodeJS.Timeout }>()

  constructor({ log, count }: { log: Log; count: (reason: RefusalReason) => void }) {
    this.#log = log
    this.#count = count
  }

  refused(reason: RefusalReason, refused: Refused): void {
    this.#count(reason)
    const quiet = this.#quiet.get(kindOf({ reason, ...refused }))
    if (quiet) quiet.held = { reason, ...refused, times: (quiet.held?.times ?? 0) + 1 }
    else this.#tell({ reason, ...refused, times: 1 })
  }

  /** Records the client errors of `server`, and answers them with an explanation. */
  watch(server: Server, listener: ListenerName): void {
    server.on('clientError', (error: NodeJS.ErrnoException, socket: Socket) => {
      const code = error.code ?? ''
      const reason = reasonOf(code)
      // The connection just ended, or sent more data after being refused.
      if (reason === null || (reason !== 'no TLS' && !socket.writable)) return void socket.destroy()
      this.refused(reason, { listener, peer: transportOf(socket).remoteAddress ?? 'unix' })
      if (reason === 'no TLS' || isAnswering(socket)) return void socket.destroy()
      socket.end(answers[reason])
      setTimeout(() => socket.destroy(), lingerMs).unref()
    })
  }

  /** Logs the refusals that have not been logged yet. */
  close(): void {
    for (const { held, timer } of this.#quiet.values()) {
      clearTimeout(timer)
      if (held) this.#write(held)
    }
    this.#quiet.clear()
  }

  #tell(told: Told): void {
    this.#write(told)
    const kind = kindOf(told)
    const timer = setTimeout(() => {
      const held = this.#quiet.get(kind)?.held
      if (held) this.#tell(held)
      else this.#quiet.delete(kind)
    }, quietMs).unref()
    this.#quiet.set(kind, { held: null, timer })
  }

  #write({ host, ...told }: Told): void {
    this.#log({
      level: routine.has(told.reason) ? 'info' : 'warn',
      event: 'requestRefused',
      ...told,
      ...(host === undefined ? {} : { host: shortHeader(host) }),
    })
  }
}

function kindOf({ listener, reason }: Pick<Told, 'listener' | 'reason'>): string {
  return `${listener} ${reason}`
}

/** Maps the runtime's error code to a reason; null if the error is not a refused request. */
function reasonOf(code: string): 'headers too large' | 'malformed' | 'too slow' | 'no TLS' | null {
  if (code === 'HPE_HEADER_OVERFLOW') return 'headers too large'
  if (code === 'ERR_HTTP_REQUEST_TIMEOUT') return 'too slow'
  // A truncated request means that the client has disconnected.
  if (code === 'HPE_INVALID_EOF_STATE') return null
  if (code.startsWith('HPE_')) return 'malformed'
  return /^ERR_(SSL|TLS)_/.test(code) ? 'no TLS' : null
}

/**
 * Whether a response is in progress, which a second one would corrupt. The runtimes have no public API for
 * this.
 */
function isAnswering(socket: Socket): boolean {
  const { _httpMessage: answer } = socket as { _httpMessage?: { headersSent: boolean } | null }
  return answer?.headersSent ?? false
}

function answer(status: string, text: string): string {
  return `HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: ${text.length}\r\n\r\n${text}`
}

const answers = {
  'headers too large': answer(
    '431 Request Header Fields Too Large',
    `The headers are larger than ${maxHeaderBytes / 1024} KiB: is it the cookies of this site?\n`,
  ),
  malformed: answer('400 Bad Request', 'This is no request of HTTP/1.1.\n'),
  'too slow': answer('408 Request Timeout', 'The request did not come in time.\n'),
}
