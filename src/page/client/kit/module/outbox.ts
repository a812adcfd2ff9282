import { randomId } from '../id.ts'
import { answered, type CommandQueue, enqueue, type Moment } from '../talk/command-queue.ts'
import { type Promised, hasEnded, inDoubt, Refusal } from './refusal.ts'

/** Where a client keeps the commands that the server has not answered. A page has one that outlasts a reload. */
export interface Outbox<Command extends { type: string }> {
  /** The commands that this connection sends. */
  readonly queue: CommandQueue<Command>
  change(by: (queue: CommandQueue<Command>) => CommandQueue<Command>): void
  /** Takes out a command that is done, or that the server has refused for good. */
  settle(id: string, refusal?: Refusal): void
}

/** An outbox in memory, with a promise for each command. */
export class PromisedCommands<Command extends { type: string }> implements Outbox<Command> {
  queue: CommandQueue<Command> = []
  readonly #awaited = new Map<string, Promised & { wasSent?: true }>()
  #ending: string | null = null

  add(command: Command, now: Moment): Promise<void> {
    return new Promise((resolve, reject) => {
      if (this.#ending !== null) return reject(hasEnded(this.#ending))
      const id = randomId()
      this.#awaited.set(id, { resolve, reject })
      this.queue = enqueue(this.queue, id, command, now)
    })
  }

  change(by: (queue: CommandQueue<Command>) => CommandQueue<Command>): void {
    this.queue = by(this.queue)
    for (const { id, onWire, asks } of this.queue) {
      const awaited = this.#awaited.get(id)
      if (awaited && onWire) awaited.wasSent = true
      // A page would ask its user whether it is still wanted.
      if (asks) this.#giveUp(id, new Refusal('stale', 'It has waited too long, and was not sent'))
    }
  }

  settle(id: string, refusal?: Refusal): void {
    const awaited = this.#awaited.get(id)
    this.#awaited.delete(id)
    this.queue = answered(this.queue, id)
    if (refusal) awaited?.reject(refusal)
    else awaited?.resolve()
  }

  end(ending: string): void {
    this.#ending = ending
    for (const { id } of this.queue) this.#giveUp(id, hasEnded(ending))
  }

  #giveUp(id: string, ifUnsent: Refusal): void {
    this.settle(id, this.#awaited.get(id)?.wasSent ? inDoubt() : ifUnsent)
  }
}
