import { clientNetwork } from './remote.ts'

const minuteMs = 60_000
const perMinute = 10
/** A higher limit for a network that has sent the right secret, so that guessers there cannot lock out its holder. */
const provenPerMinute = 600
const inAllPerMinute = 100
const maxNetworks = 10_000
/** 22 characters of Base64 have 128 bits. */
const minUnguessable = 22

const lateMs = 1000
const apartMs = 100
/** Well within the time that a plain request has (-requesttimeout). */
const maxWaitMs = 5000
const maxWaiting = 2000

/** Whether a secret of this length can be guessed by brute force. */
export const isGuessable = (secret: { length: number }): boolean => secret.length < minUnguessable

type Minute = { count: number; since: number; toldAt: number }

/**
 * Rate-limits attempts to guess secrets, per client network (IPv6: /64) and globally.
 *
 * Guessable secrets are no longer checked after 10 failures per minute from a network, or after one while
 * there are over 100 per minute in total. Even a correct one is then refused until the minute ends.
 * Unguessable secrets (a 320-bit meeting key, a signed token) always pass if correct. Wrong ones only get a
 * delayed answer, so that one attacker cannot lock out hundreds who share their address.
 *
 * `Secret` names a door's kinds of guessable (human-chosen or short) secrets, each counted separately. 'key'
 * stands for the unguessable ones.
 */
export class AuthThrottle<Secret extends string = string> {
  readonly #clock: () => number
  readonly #onMany: (secret: string, address: string) => void
  /** One-minute failure windows, keyed by kind of secret and network, oldest first. */
  readonly #minutes = new Map<string, Minute>()
  /** Networks that have sent a correct secret, most recent last. */
  readonly #proven = new Set<string>()
  readonly #inAll = new Map<string, Minute>()
  #waiting = 0

  /** `onMany` is called when a network reaches its failure limit, once per minute and network. */
  constructor(clock: () => number, onMany: (secret: string, address: string) => void) {
    this.#clock = clock
    this.#onMany = onMany
  }

  /** The remaining lockout of `address` in milliseconds; null if it is not locked out. */
  lockedMs(secret: Secret, address: string): number | null {
    const now = this.#clock()
    const name = nameOf(secret, address)
    const minute = this.#minutes.get(name)
    if (!minute || isOver(minute, now)) return null
    return minute.count < this.#maxOf(secret, name, now) ? null : minute.since + minuteMs - now
  }

  /** Records a correct secret from `address`. */
  proven(secret: Secret, address: string): void {
    const name = nameOf(secret, address)
    this.#proven.delete(name)
    this.#proven.add(name)
    const [oldest = ''] = this.#proven
    if (this.#proven.size > maxNetworks) this.#proven.delete(oldest)
  }

  /** Records a wrong secret from `address`. */
  failed(secret: Secret, address: string): void {
    const now = this.#clock()
    const name = nameOf(secret, address)
    const all = this.#inAll.get(secret)
    if (all && !isOver(all, now)) all.count++
    else this.#inAll.set(secret, { count: 1, since: now, toldAt: now })
    const { count } = this.#count(name, now)
    if (count === this.#maxOf(secret, name, now)) this.#onMany(secret, address)
  }

  /**
   * Records a wrong unguessable secret and calls `tell` to send the refusal. After 10 failures per minute
   * from the network, refusals are delayed by a second and spaced 100 ms apart. If too many are waiting, it
   * calls `drop` instead, which closes the connection silently.
   */
  refuse(address: string, tell: () => void, drop: () => void): void {
    const now = this.#clock()
    const minute = this.#count(nameOf('key', address), now)
    if (minute.count === perMinute + 1) this.#onMany('key', address)
    if (minute.count <= perMinute) return tell()
    const at = Math.max(now + lateMs, minute.toldAt + apartMs)
    if (at - now > maxWaitMs) return drop()
    minute.toldAt = at
    this.#later(at - now, tell, drop)
  }

  /** Promise form of `refuse`, for HTTP handlers: resolves when the answer may be sent; false if too many wait. */
  async refused(address: string): Promise<boolean> {
    return await new Promise((resolve) =>
      this.refuse(
        address,
        () => resolve(true),
        () => resolve(false),
      ),
    )
  }

  /**
   * Refuses a client whose key is valid. `tell` is delayed by a second if their network has sent many wrong
   * keys.
   */
  turnAway(address: string, tell: () => void): void {
    const minute = this.#minutes.get(nameOf('key', address))
    const isLate = minute && !isOver(minute, this.#clock()) && minute.count > perMinute
    if (isLate) this.#later(lateMs, tell, tell)
    else tell()
  }

  #later(ms: number, tell: () => void, drop: () => void): void {
    if (this.#waiting >= maxWaiting) return drop()
    this.#waiting++
    setTimeout(() => {
      this.#waiting--
      tell()
    }, ms)
  }

  #maxOf(secret: Secret, name: string, now: number): number {
    if (this.#proven.has(name)) return provenPerMinute
    const all = this.#inAll.get(secret)
    return all && !isOver(all, now) && all.count > inAllPerMinute ? 1 : perMinute
  }

  #count(name: string, now: number): Minute {
    const known = this.#minutes.get(name)
    if (known && !isOver(known, now)) {
      known.count++
      return known
    }
    const minute = { count: 1, since: now, toldAt: known?.toldAt ?? now }
    this.#minutes.delete(name)
    this.#minutes.set(name, minute)
    for (const [oldest, begun] of this.#minutes) {
      if (this.#minutes.size <= maxNetworks && !isOver(begun, now)) break
      this.#minutes.delete(oldest)
    }
    return minute
  }
}

const isOver = ({ since }: Minute, now: number): boolean => now - since >= minuteMs

const nameOf = (secret: string, address: string): string => `${secret} ${clientNetwork(address) ?? address}`
