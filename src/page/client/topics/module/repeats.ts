/** Two nodes receive the same message within this time. */
const apartMs = 2000
/** A replay repeats nothing that is older than this. */
const rememberedMs = 10_000
/** A name of this length may be a hash of the content, which a later message can have too. */
const hashLength = 12

/** What identifies a message on every node: its name, and when its node received it. */
type Identity = { name: string; at: number }

/** Returns null if the broker numbers its messages: those are never repeated. */
function identityOf(cursor: string): Identity | null {
  const [, at, name] = /^n\.[^.]*\.\d+-([\da-z]+)\.(.+)$/.exec(cursor) ?? []
  return at === undefined || name === undefined ? null : { name, at: Number.parseInt(at, 36) }
}

/** Finds the messages that another node replays although they have come. */
export class Repeats {
  /** Oldest first. */
  readonly #recent = new Set<Identity>()
  /** The times of the messages that may be repeated, each once, by name. */
  readonly #expected = new Map<string, number[]>()

  /** Call this before a replay that may overlap. */
  expect(): void {
    this.#expected.clear()
    for (const { name, at } of this.#recent)
      this.#expected.set(name, [...(this.#expected.get(name) ?? []), at])
  }

  isNew(cursor: string): boolean {
    const identity = identityOf(cursor)
    if (!identity) return true
    if (this.#takeTwin(identity)) return false
    for (const old of this.#recent) {
      if (old.at > identity.at - rememberedMs) break
      this.#recent.delete(old)
    }
    this.#recent.add(identity)
    return true
  }

  #takeTwin({ name, at }: Identity): boolean {
    const distance = (other: number): number => Math.abs(other - at)
    const times = this.#expected.get(name)?.sort((one, other) => distance(one) - distance(other)) ?? []
    const [nearest] = times
    if (nearest === undefined || (name.length === hashLength && distance(nearest) >= apartMs)) return false
    times.shift()
    return true
  }
}
