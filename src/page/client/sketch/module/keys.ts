import { type Promised, inDoubt, Refusal } from '../../kit/module/refusal.ts'
import type { Key, KeyChange } from './protocol.ts'

/** A document's keys, and the changes of them that are not answered. One is sent at a time. */
export class Keys {
  readonly values = new Map<string, string>()
  /** The server's version of each key. `isOwn`: this connection has set it last. */
  readonly #known = new Map<string, { version: number; isOwn: boolean }>()
  #queue: (Promised & KeyChange)[] = []
  isUnderWay = false

  take({ name, value, version }: Key, isOwn = false): void {
    this.#known.set(name, { version, isOwn })
    if (value === '') this.values.delete(name)
    else this.values.set(name, value)
  }

  set(name: string, value: string, isStored: boolean): Promise<void> {
    const known = this.#known.get(name)
    // The key of a connection that has ended comes empty, and no longer exists.
    const exists = isStored || known?.isOwn || this.values.has(name)
    const before = this.#queue.findLast((one) => one.name === name)
    const oldVersion = (before ?? (exists ? known : null))?.version ?? 0
    const change = { name, value, isStored, oldVersion, version: oldVersion + 1, request: 1 }
    return new Promise((resolve, reject) => this.#queue.push({ ...change, resolve, reject }))
  }

  /** Returns the change to send now, if there is one. */
  next(): KeyChange | null {
    const [first] = this.#queue
    if (!first || this.isUnderWay) return null
    this.isUnderWay = true
    return first
  }

  answered(isDone: boolean): void {
    const [first] = this.#queue
    if (!first) return
    this.isUnderWay = false
    if (isDone) {
      this.#queue.shift()
      this.take(first, true)
      return first.resolve()
    }
    // Later changes of that key have counted on this one.
    this.fail(
      new Refusal('conflict', 'The key has changed, or may not be set'),
      ({ name }) => name === first.name,
    )
  }

  /** The next connection gets the keys anew, so no change that has counted on these can be sent. */
  lost(): void {
    this.values.clear()
    this.#known.clear()
    if (this.isUnderWay) this.#queue.shift()?.reject(inDoubt())
    this.isUnderWay = false
    this.fail(new Refusal('conflict', 'The connection was lost'), ({ oldVersion }) => oldVersion > 0)
  }

  fail(refusal: Refusal, isMeant: (change: KeyChange) => boolean = () => true): void {
    for (const { reject } of this.#queue.filter(isMeant)) reject(refusal)
    this.#queue = this.#queue.filter((change) => !isMeant(change))
  }
}
