import type { Ballot } from '../../../meeting/parts/ballot/texts.ts'
import { postAnonymously } from './anonymous.ts'

/** Ballots are sent after a random delay up to this, so that timing does not identify the voter. */
const maxDelayMs = 30_000
const hurrySeconds = 60
const retryMs = 2000
/** A request waits two seconds for its stamp, and a browser has six connections. Two stay free for further ballots. */
const maxWaiting = 4

type SenderDeps = {
  urn: string
  /** The ballot in this slot, while the urn has not answered it. */
  unanswered: (slot: string) => Ballot | undefined
  answered: (slot: string, answer: Response) => Promise<void>
}

const isHidden = (): boolean => document.visibilityState === 'hidden'

/** Decides when each ballot of a vote is sent, and repeats it until the urn answers. Sending one twice is harmless. */
export class BallotSender {
  readonly #deps: SenderDeps
  readonly #timers = new Map<string, ReturnType<typeof setTimeout>>()
  /** The ballots that were already hurried. Every later tally would trigger that again. */
  readonly #hurried = new Set<string>()
  /** The ballots that the server has received, and whose stamps have yet to be asked for. */
  readonly #handedIn = new Set<string>()
  #waiting = 0

  constructor(deps: SenderDeps) {
    this.#deps = deps
    // A locked phone runs no timers, and may discard the page.
    const sendDelayed = (): void => {
      for (const slot of Array.from(this.#timers.keys())) void this.#send(slot)
    }
    window.addEventListener('pagehide', sendDelayed)
    document.addEventListener('visibilitychange', () => {
      if (isHidden()) sendDelayed()
    })
  }

  /** Sends a ballot after its delay; at once if the page is hidden, or the vote ends within a minute. */
  add(slot: string, secondsLeft = 0): void {
    this.#handedIn.delete(slot)
    if (isHidden() || secondsLeft <= hurrySeconds) void this.#send(slot)
    else this.#later(slot, Math.min(Math.random() * maxDelayMs, (secondsLeft - hurrySeconds) * 1000))
  }

  hurry(secondsLeft: number): void {
    if (secondsLeft > hurrySeconds) return
    for (const slot of Array.from(this.#timers.keys())) {
      if (this.#hurried.has(slot)) continue
      this.#hurried.add(slot)
      this.#later(slot, (Math.random() * secondsLeft * 1000) / 3)
    }
  }

  #later(slot: string, milliseconds = retryMs * (0.5 + Math.random())): void {
    clearTimeout(this.#timers.get(slot))
    this.#timers.set(
      slot,
      setTimeout(() => void this.#send(slot), milliseconds),
    )
  }

  async #send(slot: string): Promise<void> {
    clearTimeout(this.#timers.get(slot))
    this.#timers.delete(slot)
    const ballot = this.#deps.unanswered(slot)
    if (!ballot) return
    const waits = this.#waiting < maxWaiting
    if (!waits && this.#handedIn.has(slot)) return this.#later(slot)
    if (waits) this.#waiting++
    const answer = await postAnonymously(this.#deps.urn, ballot, { waits })
    if (waits) this.#waiting--
    if (answer && answer.status !== 202)
      return await this.#deps.answered(slot, answer).catch(() => this.#later(slot))
    if (answer) this.#handedIn.add(slot)
    // A server that has failed has lost its batch too.
    else this.#handedIn.clear()
    this.#later(slot)
  }
}
