import { type Promised, inDoubt, Refusal } from '../../kit/module/refusal.ts'
import { type Key, type KeyChange, setKeyMessage } from './protocol.ts'

type Change = Promised & { name: string; value: string; isStored: boolean }

/** The server takes no larger key, and leaves one above its limit for messages unanswered. */
const maxMessageBytes = 1024 * 1024

const conflict = (): Refusal => new Refusal('conflict', 'The key has changed, or may not be set')

/**
 * A document's keys, and the changes of them that are not answered. One is sent at a time, against the version that the
 * key has then. A change that waits fails when somebody else's value arrives.
 */
export class Keys {
  readonly values = new Map<string, string>()
  /** The server's version of each key. `isOwn`: this connection has set it last. */
  readonly #known = new Map<string, { version: number; isOwn: boolean }>()
  /** The values as they were last seen, on any connection. It is null until the first has brought them. */
  #lastSeen: Map<string, string> | null = null
  #unsent: Change[] = []
  #underWay: (Change & KeyChange) | null = null
  /** The change whose answer was lost with the last connection. The next may bring its value. */
  #unanswered: Change | null = null

  /** Takes a key that the server has sent. */
  heard(key: Key): void {
    const { name, value } = key
    const isOwn = name === this.#unanswered?.name && value === this.#unanswered.value
    const isChanged = this.#lastSeen !== null && value !== (this.#lastSeen.get(name) ?? '') && !isOwn
    // A key that has ended with its connection is free.
    if (isChanged)
      this.fail(conflict(), (change) => change.name === name && (change.isStored || value !== ''))
    this.#take(key, false)
  }

  set(name: string, value: string, isStored: boolean): Promise<void> {
    if (setKeyMessage({ name, value, oldVersion: 0, version: 0, request: 0 }).length > maxMessageBytes)
      return Promise.reject(new Refusal('tooLarge', 'The key is too long'))
    return new Promise((resolve, reject) => this.#unsent.push({ name, value, isStored, resolve, reject }))
  }

  /** Returns the change to send now, if there is one. */
  next(): KeyChange | null {
    const first = this.#underWay ? null : this.#unsent.shift()
    if (!first) return null
    const known = this.#known.get(first.name)
    // The key of a connection that has ended comes empty, and no longer exists.
    const exists = first.isStored || known?.isOwn || this.values.has(first.name)
    const oldVersion = known && exists ? known.version : 0
    this.#underWay = { ...first, oldVersion, version: oldVersion + 1, request: 1 }
    return this.#underWay
  }

  answered(isDone: boolean): void {
    const change = this.#underWay
    if (!change) return
    this.#underWay = null
    if (isDone) {
      this.#take(change, true)
      return change.resolve()
    }
    change.reject(conflict())
    // Later changes of that key have counted on this one.
    this.fail(conflict(), ({ name }) => name === change.name)
  }

  /** A connection has brought all keys. */
  joined(): void {
    this.#lastSeen = new Map(this.values)
    this.#unanswered = null
  }

  lost(): void {
    this.values.clear()
    this.#known.clear()
    this.#underWay?.reject(inDoubt())
    this.#unanswered ??= this.#underWay
    this.#underWay = null
  }

  /** Fails changes that were not sent. */
  fail(refusal: Refusal, isMeant: (change: Change) => boolean = () => true): void {
    for (const { reject } of this.#unsent.filter(isMeant)) reject(refusal)
    this.#unsent = this.#unsent.filter((change) => !isMeant(change))
  }

  #take({ name, value, version }: Key, isOwn: boolean): void {
    this.#known.set(name, { version, isOwn })
    this.#lastSeen?.set(name, value)
    if (value === '') this.values.delete(name)
    else this.values.set(name, value)
  }
}
