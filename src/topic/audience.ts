import { PatternIndex } from './index.ts'
import type { Message } from './message.ts'
import type { Pattern } from './pattern.ts'

/** All who want the same patterns. They get the same messages, in the same bytes. */
export type Audience<Member> = {
  readonly patterns: readonly Pattern[]
  readonly key: string
  readonly members: Set<Member>
  /** What is to be told to all of them next. */
  waiting: Message[]
  /** How many have entered and not left; some of them may be no members yet. */
  uses: number
  /** The last search that has found it: several of its patterns may match. */
  search: number
}

/** A pattern that somebody wants, and those sets of patterns in which it is. */
type Wanted<Member> = { readonly id: number; readonly by: Set<Audience<Member>> }

/** So that the index takes some 100 MB at most, whatever clients ask for. */
const maxPlaces = 400_000

/** The audiences of all readers, and which of them a topic is for. */
export class Audiences<Member> {
  readonly #index = new PatternIndex<Wanted<Member>>()
  readonly #byKey = new Map<string, Audience<Member>>()
  #lastId = 0
  #search = 0
  #patterns = 0

  get size(): number {
    return this.#byKey.size
  }

  /** How many different patterns are wanted. */
  get patterns(): number {
    return this.#patterns
  }

  /** Whether there is room for a pattern: always for one that somebody wants already. */
  hasRoomFor(pattern: Pattern): boolean {
    return this.#index.places < maxPlaces || this.#index.get(pattern) !== undefined
  }

  /** The audience of these patterns, no two of which are the same. `leave` is to be called as often as this. */
  join(patterns: readonly Pattern[]): Audience<Member> {
    const wanted = patterns.map((pattern) => this.#want(pattern))
    // Ids are short, where patterns may have 50 KB.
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

  /** Calls `found` once with each audience that a topic is for. */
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
