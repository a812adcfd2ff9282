import { PatternIndex } from './index.ts'
import type { Message } from './message.ts'
import type { Pattern } from './pattern.ts'

/** The subscribers with the same set of patterns. They share the same encoded messages. */
export type Audience<Member> = {
  readonly patterns: readonly Pattern[]
  readonly key: string
  readonly members: Set<Member>
  /** The messages queued for the next broadcast. */
  waiting: Message[]
  /** The reference count. It includes subscribers that are not in `members` yet. */
  uses: number
  /** The id of the last search that matched it, to avoid duplicates when several patterns match. */
  search: number
}

/** A subscribed pattern, and the audiences that contain it. */
type Wanted<Member> = { readonly id: number; readonly by: Set<Audience<Member>> }

/** Limits the index to about 100 MB, whatever clients subscribe to. */
const defaultMaxPlaces = 400_000

/** All audiences, indexed for matching by topic. */
export class Audiences<Member> {
  readonly #index = new PatternIndex<Wanted<Member>>()
  readonly #byKey = new Map<string, Audience<Member>>()
  readonly #maxPlaces: number
  #lastId = 0
  #search = 0
  #patterns = 0

  constructor(maxPlaces = defaultMaxPlaces) {
    this.#maxPlaces = maxPlaces
  }

  get size(): number {
    return this.#byKey.size
  }

  /** The number of distinct subscribed patterns. */
  get patterns(): number {
    return this.#patterns
  }

  /** Whether the index has room for a pattern. It always does for one that is already subscribed. */
  hasRoomFor(pattern: Pattern): boolean {
    return this.#index.places < this.#maxPlaces || this.#index.get(pattern) !== undefined
  }

  /** Returns the audience for these distinct patterns. Each call needs a matching `leave`. */
  join(patterns: readonly Pattern[]): Audience<Member> {
    const wanted = patterns.map((pattern) => this.#want(pattern))
    // The key uses ids because the patterns may total 50 KB.
    const key = wanted
      .map(({ id }) => id)
      .sort((a, b) => a - b)
      .join()
    const known = this.#byKey.get(key)
    if (known) {
      known.uses++
      return known
    }
    const audience = { patterns, key, members: new Set<Member>(), waiting: [], uses: 1, search: 0 }
    for (const { by } of wanted) by.add(audience)
    this.#byKey.set(key, audience)
    return audience
  }

  leave(audience: Audience<Member>): void {
    if (--audience.uses > 0) return
    this.#byKey.delete(audience.key)
    for (const pattern of audience.patterns) {
      const by = this.#index.get(pattern)?.by
      by?.delete(audience)
      if (by?.size !== 0) continue
      this.#index.delete(pattern)
      this.#patterns--
    }
  }

  /** Calls `found` once for each audience that matches the topic. */
  match(topic: string, found: (audience: Audience<Member>) => void): void {
    const search = ++this.#search
    this.#index.match(topic, ({ by }) => {
      for (const audience of by) {
        if (audience.search === search) continue
        audience.search = search
        found(audience)
      }
    })
  }

  #want(pattern: Pattern): Wanted<Member> {
    const known = this.#index.get(pattern)
    if (known) return known
    const wanted = { id: ++this.#lastId, by: new Set<Audience<Member>>() }
    this.#index.set(pattern, wanted)
    this.#patterns++
    return wanted
  }
}
