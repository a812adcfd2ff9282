import type { CommandJob } from '../rules.ts'
import { partBytes, type Request, splitCommand } from './codec.ts'

/**
 * Called once: with null when the owner has completed the request, otherwise with the reason why its outcome is
 * unknown.
 */
type Done = (error: unknown) => void

/** Requests are made as late as possible, so that a long command is encoded a part at a time. */
type Entry = { next: () => { request: Request; isLast: boolean }; done: Done }

/** The limit of unanswered bytes. The bus also carries heartbeats and other rooms, which must not wait long. */
const windowBytes = 3 * partBytes
const costOf = (request: Request): number => 256 + (request.type === 'command' ? request.bytes.length : 0)

/** Sends one node's requests to a document's owner, in order and with flow control by a sliding window. */
export class RequestQueue {
  readonly #send: (request: Request) => void
  readonly #waiting = new Set<Entry>()
  /** Only the last part of a command has a callback. */
  readonly #sent = new Map<Request, Done | null>()
  #bytes = 0
  #closedBy: Error | null = null

  constructor(send: (request: Request) => void) {
    this.#send = send
  }

  /** The number of queued or unanswered requests. */
  get size(): number {
    return this.#waiting.size + this.#sent.size
  }

  /** Queues a request that needs no parts. */
  request(request: Request, done: Done): void {
    this.#add({ next: () => ({ request, isLast: true }), done })
  }

  /** Queues a client's command. It stays in this node's memory budget until the owner has answered. */
  command({ subscriber, sender, command, cost }: CommandJob): void {
    const { head, data } = splitCommand(command)
    const { length } = data
    let at = 0
    const next: Entry['next'] = () => {
      const bytes = data.toString('base64', at, at + partBytes)
      const { permissions } = sender
      const request = { type: 'command', subscriber, permissions, head, length, at, bytes } as const
      at += partBytes
      return { request, isLast: at >= length }
    }
    this.#add({ next, done: () => sender.answered(cost) })
  }

  /** Handles the owner's answer. Requests that were not sent from here are ignored. */
  answered(request: Request, error: unknown): void {
    const done = this.#sent.get(request)
    if (!this.#sent.delete(request)) return
    this.#bytes -= costOf(request)
    done?.(error)
    this.#fill()
  }

  /** Fails all requests with `error`, including later ones. */
  close(error: Error): void {
    this.#closedBy = error
    const all = [...this.#sent.values(), ...Array.from(this.#waiting, ({ done }) => done)]
    this.#sent.clear()
    this.#waiting.clear()
    for (const done of all) done?.(error)
  }

  #add(entry: Entry): void {
    if (this.#closedBy) return entry.done(this.#closedBy)
    this.#waiting.add(entry)
    this.#fill()
  }

  #fill(): void {
    while (this.#bytes < windowBytes) {
      const [entry] = this.#waiting
      if (!entry) return
      const { request, isLast } = entry.next()
      if (isLast) this.#waiting.delete(entry)
      this.#sent.set(request, isLast ? entry.done : null)
      this.#bytes += costOf(request)
      this.#send(request)
    }
  }
}
