import { setTimeout as wait } from 'node:timers/promises'
import type { AttendeeDeps, Attendee } from './attendee.ts'

/** Low enough for a machine that also runs other services. */
const linesPerSecond = 5

/** Simulates the evening's chat: members take turns to send a line. */
export class Talk {
  /** Lines that were acknowledged. */
  readonly said: string[] = []
  readonly #people: readonly Attendee[]
  readonly #attendeeDeps: AttendeeDeps
  readonly #underWay = new Set<Promise<void>>()
  #goesOn = true

  constructor(people: readonly Attendee[], attendeeDeps: AttendeeDeps) {
    this.#people = people
    this.#attendeeDeps = attendeeDeps
  }

  begin(): void {
    void this.#talk()
  }

  /** Resolves when every line sent has been acknowledged. */
  async end(): Promise<void> {
    this.stop()
    await Promise.all(this.#underWay)
  }

  stop(): void {
    this.#goesOn = false
  }

  async #talk(): Promise<void> {
    const { signal } = this.#attendeeDeps
    for (let n = 1; this.#goesOn && !signal.aborted; n++) {
      const one = this.#people[n % this.#people.length]
      if (one?.isIn) this.#say(one, `Line ${n} of the rehearsal`)
      await wait(1000 / linesPerSecond, undefined, { signal }).catch(() => undefined)
    }
  }

  #say(one: Attendee, message: string): void {
    this.#attendeeDeps.figures.sending(message)
    const line = { type: 'message', message }
    // pgeu-system's page gets no acknowledgement for its lines.
    if (!one.isV1) return one.send(line)
    const asked = one.ask(line).then(
      () => void this.said.push(message),
      () => undefined,
    )
    this.#underWay.add(asked)
    void asked.finally(() => this.#underWay.delete(asked))
  }
}
