import { exceedsFrame } from '../../kit/module/frame-size.ts'
import { inDoubt, type Promised, Refusal } from '../../kit/module/refusal.ts'
import type { Arrival } from './transports.ts'

type Publication = Promised & { command: object; isSent: boolean }

const maxFrameBytes = 64 * 1024

/** The messages that wait to be published, or for their answer. The bus knows no ids, so none is sent twice. */
export class Publications {
  readonly #waiting = new Map<string, Publication>()
  #lastId = 0

  get hasUnsent(): boolean {
    return [...this.#waiting.values()].some(({ isSent }) => !isSent)
  }

  add(topic: string, body: unknown): Promise<void> {
    return new Promise((resolve, reject) => {
      // A copy shows at once what cannot be sent, and does not change while it waits.
      const command = JSON.parse(JSON.stringify({ type: 'publish', topic, body })) as object
      if (exceedsFrame(command, maxFrameBytes)) return reject(new Refusal('refused', 'Message too long'))
      this.#waiting.set(String(++this.#lastId), { command, isSent: false, resolve, reject })
    })
  }

  send(say: (command: object) => void): void {
    for (const [id, publication] of this.#waiting) {
      if (!publication.isSent) say({ ...publication.command, id })
      publication.isSent = true
    }
  }

  answered({ id, error, again, isBusy }: Arrival & { type: 'answer' }): void {
    const publication = this.#waiting.get(id)
    this.#waiting.delete(id)
    if (error === undefined) publication?.resolve()
    else if (isBusy) publication?.reject(new Refusal('busy', error))
    else publication?.reject(new Refusal(again ? 'unknown' : 'refused', error))
  }

  /** The connection has ended. Those that were not sent wait for the next, unless there is a `refusal` for them. */
  lost(refusal?: Refusal): void {
    for (const [id, { isSent, reject }] of this.#waiting) {
      const error = isSent ? inDoubt() : refusal
      if (error && this.#waiting.delete(id)) reject(error)
    }
  }
}
