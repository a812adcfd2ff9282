import type { Feed } from './feed.ts'
import type { PresenceEvent } from './store/store.ts'

/** Receives changes of other users' online state. */
export type Watcher = { changed: (seq: number, user: string, online: boolean) => void }

/** `since` is the event after which the watcher is notified; null while the initial state is being read. */
type Watch = { since: number | null; last: { seq: number; online: boolean } | null }

type Domain = {
  readonly users: Map<string, Map<Watcher, Watch>>
  readonly begun: Promise<() => void>
}

export type WatchersDeps = Readonly<{
  feed: Feed
  read: (domain: string, after: number) => Promise<readonly PresenceEvent[]>
  lastSeq: (domain: string) => Promise<number>
  readOnline: (domain: string, users: readonly string[]) => Promise<{ seq: number; online: string[] }>
  onError: (error: unknown) => void
}>

/** Notifies watchers when users go online or offline. */
export class Watchers {
  readonly #deps: WatchersDeps
  readonly #domains = new Map<string, Domain>()

  constructor(deps: WatchersDeps) {
    this.#deps = deps
  }

  /**
   * Returns which of `users` are online, and as of which event. The watcher gets each later event once. Rejects with
   * the database's error.
   */
  async watch(
    watcher: Watcher,
    domain: string,
    users: readonly string[],
  ): Promise<{ seq: number; online: string[] }> {
    const { users: watched, begun } = this.#domain(domain)
    const watches = new Map<string, Watch>()
    for (const user of new Set(users)) {
      const ofUser = watched.get(user) ?? new Map<Watcher, Watch>()
      const watch = ofUser.get(watcher) ?? { since: null, last: null }
      watched.set(user, ofUser)
      ofUser.set(watcher, watch)
      watches.set(user, watch)
    }
    try {
      // Follow the log before reading the snapshot, so that no event falls between them.
      await begun
      const found = await this.#deps.readOnline(domain, Array.from(watches.keys()))
      const online = new Set(found.online)
      let { seq } = found
      for (const [user, watch] of watches) {
        const { last } = watch
        if (last && last.seq > found.seq) {
          seq = Math.max(seq, last.seq)
          if (last.online) online.add(user)
          else online.delete(user)
        }
        watch.since = Math.max(found.seq, last?.seq ?? 0)
      }
      return { seq, online: Array.from(online) }
    } catch (error) {
      this.unwatch(watcher, domain, users)
      throw error
    }
  }

  unwatch(watcher: Watcher, domain: string, users: Iterable<string>): void {
    const known = this.#domains.get(domain)
    if (!known) return
    for (const user of users) {
      const ofUser = known.users.get(user)
      ofUser?.delete(watcher)
      if (ofUser?.size === 0) known.users.delete(user)
    }
    if (known.users.size > 0) return
    this.#domains.delete(domain)
    known.begun.then(
      (end) => end(),
      () => undefined,
    )
  }

  #domain(name: string): Domain {
    const known = this.#domains.get(name)
    if (known) return known
    const users: Domain['users'] = new Map()
    const domain = { users, begun: this.#follow(name, users) }
    domain.begun.catch(() => {
      // Another one may have taken its place.
      if (this.#domains.get(name) === domain) this.#domains.delete(name)
    })
    this.#domains.set(name, domain)
    return domain
  }

  async #follow(domain: string, users: Domain['users']): Promise<() => void> {
    const { feed, read, lastSeq, onError } = this.#deps
    const after = await lastSeq(domain)
    return feed.follow({
      domain,
      after,
      read,
      onError,
      take(events) {
        for (const { kind, user, seq } of events)
          if (kind === 'userOnline' || kind === 'userOffline')
            tell(users.get(user), user, { seq, online: kind === 'userOnline' })
      },
    })
  }
}

function tell(
  watchers: ReadonlyMap<Watcher, Watch> | undefined,
  user: string,
  change: { seq: number; online: boolean },
): void {
  for (const [watcher, watch] of watchers ?? []) {
    watch.last = change
    if (watch.since !== null && change.seq > watch.since) watcher.changed(change.seq, user, change.online)
  }
}
