import { wallNow } from '../kit/clock.ts'
import { askServer } from '../kit/lookout.ts'
import type { Channel, Link, Options, State as PresenceState } from './module/api.ts'
import { Presence, Refusal } from './module/presence.ts'

/** `isOnline` is null while it is unknown. `tabs` counts those that are connected, if the application reports that. */
export type Person = { user: string; isOnline: boolean | null; tabs?: number | undefined }

/** One tab of the other side of a link. Times in milliseconds; null before they are known. */
export type ChannelView = { sid: string; isOpen: boolean; roundTripMs: number | null; bytes: number }

export type Line = { number: number; isOwn: boolean; text: string }

export type LinkView = {
  link: Link
  name: string
  /** Whether it was asked for on this page. */
  isWanted: boolean
  channels: readonly ChannelView[]
  lines: readonly Line[]
}

export type News = { number: number; at: number } & (
  | { type: 'came' | 'gone'; user: string }
  | { type: 'sent'; user: string; tabs: number }
  | { type: 'linked' | 'unlinked'; name: string }
  | { type: 'event'; name: string; values: readonly unknown[] }
)

export type State = {
  connection: PresenceState
  /** Whether the server refuses pages of this origin. */
  isOriginRefused: boolean
  /** Whether an application answers this page's actions (docs/clients/presence.md). */
  hasApplication: boolean
  people: readonly Person[]
  links: readonly LinkView[]
  news: readonly News[]
  /** The server's refusal of the latest request. */
  refusal: string | null
}

const maxNews = 200
const measureMs = 2000
const countMs = 1000
/**
 * A deliberately dropped connection stays away until other pages have counted tabs. That is half the default grace
 * period.
 */
const awayMs = 2500
/** A separate path, so that the page never triggers an application's own `/send` or `/logout`. */
const actions = '/presence-page'

/** The page's side of the presence door: the people online, past events, and this tab's links. */
export class PresenceClient {
  state: State
  readonly #presence: Presence
  readonly #url: string
  readonly #changed: (state: State) => void
  readonly #lines = new Map<Link, readonly Line[]>()
  readonly #wanted = new WeakSet<Link>()
  #last = 0
  #wasOnline = false

  constructor(options: Options, changed: (state: State) => void) {
    this.#url = options.url
    this.#changed = changed
    this.state = {
      connection: { phase: 'connecting' },
      isOriginRefused: false,
      hasApplication: false,
      people: [],
      links: [],
      news: [],
      refusal: null,
    }
    this.#presence = new Presence(options)
    this.#presence.onstate = (connection) => this.#connection(connection)
    this.#presence.onpresence = (user, isOnline) => this.#tell(user, isOnline)
    this.#presence.onevent = (name, ...values) => this.#report({ type: 'event', name, values })
    this.#presence.onlink = (link) => this.#addLink(link)
  }

  start(people: readonly string[]): void {
    setInterval(() => void this.#measure(), measureMs)
    void this.watch(people).then(() => this.#countTabs())
  }

  /** Watches these people and nobody else. */
  async watch(people: readonly string[]): Promise<void> {
    const before = this.state.people
    const gone = before.filter(({ user }) => !people.includes(user)).map(({ user }) => user)
    const come = people.filter((user) => !before.some((person) => person.user === user))
    this.#update({
      people: people.map((user) => before.find((person) => person.user === user) ?? { user, isOnline: null }),
    })
    await this.#try(async () => {
      if (gone.length > 0) await this.#presence.unwatch(gone)
      if (come.length === 0) return
      const online = await this.#presence.watch(come)
      this.#update({
        people: this.state.people.map((person) =>
          come.includes(person.user) ? { ...person, isOnline: online.includes(person.user) } : person,
        ),
      })
    })
  }

  async link(user: string): Promise<void> {
    await this.#try(async () => {
      const link = await this.#presence.link(user)
      this.#wanted.add(link)
      this.#addLink(link)
    })
  }

  async unlink(link: Link): Promise<void> {
    await this.#try(() => link.close())
  }

  say(link: Link, text: string): void {
    link.send(text)
    this.#addLine(link, true, text)
  }

  /** Asks the application to send an event to all tabs of `user`. */
  async send(user: string): Promise<void> {
    await this.#try(async () => {
      const sent = (await this.#act('send', { user })) as { delivered?: number } | null
      this.#report({ type: 'sent', user, tabs: sent?.delivered ?? 0 })
    })
  }

  /** Asks the application to log this device out. */
  async logOut(): Promise<void> {
    await this.#try(async () => {
      await this.#act('logout', {})
    })
  }

  retryNow(): void {
    this.#presence.retryNow()
  }

  reconnect(): void {
    this.#presence.reconnect(this.state.hasApplication ? awayMs : undefined)
  }

  leave(): void {
    this.#presence.leave()
  }

  async #act(name: string, body: object): Promise<unknown> {
    const reply = await this.#presence.action('POST', `${actions}/${name}`, { body }).catch(() => null)
    if (reply?.status !== 200) throw new Refusal(reply?.status === 403 ? 'FORBIDDEN' : 'UNAVAILABLE')
    return reply.content
  }

  /**
   * Polls the application, because a second tab or a brief disconnect is not a transition that anybody is notified of.
   */
  async #countTabs(waitedMs = countMs): Promise<void> {
    if (this.state.connection.phase === 'ended') return
    const asked = this.state.people.filter(({ isOnline }) => isOnline)
    const body = { users: asked.map(({ user }) => user) }
    const reply = await this.#presence.action('POST', `${actions}/tabs`, { body }).catch(() => null)
    const isAnswered = reply?.status === 200 && Array.isArray(reply.content)
    const hasApplication = isAnswered || this.state.hasApplication
    if (!hasApplication && reply && reply.status < 500 && reply.status !== 429) return
    const counts = isAnswered ? (reply.content as (number | null)[]) : []
    // A person who arrived or left during the request is a new object, and so gets no stale count.
    const people = this.state.people.map((person) => ({
      ...person,
      tabs: counts[asked.indexOf(person)] ?? undefined,
    }))
    this.#update({ hasApplication, people })
    const waitMs = reply && !isAnswered ? Math.min(2 * waitedMs, 30 * countMs) : countMs
    setTimeout(() => void this.#countTabs(waitMs), waitMs)
  }

  #connection(connection: PresenceState): void {
    this.#update({ connection })
    // No more presence updates will arrive.
    if (connection.phase === 'ended')
      this.#update({ people: this.state.people.map(({ user }) => ({ user, isOnline: null })) })
    this.#wasOnline ||= connection.phase === 'online'
    if (connection.phase !== 'waiting' || this.#wasOnline) return
    void askServer(this.#url).then((found) => this.#update({ isOriginRefused: found === 'origin' }))
  }

  #tell(user: string, isOnline: boolean): void {
    this.#update({
      people: this.state.people.map((person) => (person.user === user ? { user, isOnline } : person)),
    })
    this.#report({ type: isOnline ? 'came' : 'gone', user })
  }

  #addLink(link: Link): void {
    if (this.#lines.has(link)) return
    this.#lines.set(link, [])
    const name = nameOf(link.query)
    Object.assign(link, {
      onmessage: (text) => this.#addLine(link, false, text),
      onchange: () => void this.#measure(),
      onclose: () => {
        this.#lines.delete(link)
        this.#report({ type: 'unlinked', name })
        void this.#measure()
      },
    } satisfies Partial<Link>)
    this.#report({ type: 'linked', name })
    void this.#measure()
  }

  #addLine(link: Link, isOwn: boolean, text: string): void {
    const lines = [...(this.#lines.get(link) ?? []), { number: ++this.#last, isOwn, text }].slice(-maxNews)
    this.#lines.set(link, lines)
    this.#update({ links: this.state.links.map((view) => (view.link === link ? { ...view, lines } : view)) })
  }

  /** Checks the state of the channels. */
  async #measure(): Promise<void> {
    const views = Array.from(this.#lines.keys(), async (link) => ({
      link,
      name: nameOf(link.query),
      isWanted: this.#wanted.has(link),
      channels: await Promise.all(Array.from(link.channels, ([sid, channel]) => measure(sid, channel))),
    }))
    const links = await Promise.all(views)
    // Meanwhile a message may have been exchanged, or a link may have ended.
    this.#update({
      links: links.flatMap((view) => {
        const lines = this.#lines.get(view.link)
        return lines ? { ...view, lines } : []
      }),
    })
  }

  #report(what: DistributiveOmit<News, 'number' | 'at'>): void {
    const news = { ...what, number: ++this.#last, at: wallNow() }
    this.#update({ news: [...this.state.news, news].slice(-maxNews) })
  }

  async #try(ask: () => Promise<void>): Promise<void> {
    this.#update({ refusal: null })
    try {
      await ask()
    } catch (error) {
      if (!(error instanceof Refusal)) throw error
      // The reason for the disconnect is already shown.
      if (this.state.connection.phase !== 'ended') this.#update({ refusal: error.message })
    }
  }

  #update(change: Partial<State>): void {
    this.state = { ...this.state, ...change }
    this.#changed(this.state)
  }
}

type DistributiveOmit<T, Key extends PropertyKey> = T extends unknown ? Omit<T, Key> : never

/** The application identifies people by a name, or by an object that has one. */
function nameOf(query: unknown): string {
  if (typeof query === 'string') return query
  const { user } = (query ?? {}) as { user?: unknown }
  return typeof user === 'string' ? user : JSON.stringify(query)
}

async function measure(sid: string, { connection, isOpen }: Channel): Promise<ChannelView> {
  const view = { sid, isOpen, roundTripMs: null as number | null, bytes: 0 }
  for (const report of (await connection.getStats()).values() as Iterable<Report>) {
    if (report.type === 'candidate-pair' && report.nominated && report.currentRoundTripTime !== undefined)
      view.roundTripMs = report.currentRoundTripTime * 1000
    if (report.type === 'data-channel') view.bytes += (report.bytesSent ?? 0) + (report.bytesReceived ?? 0)
  }
  return view
}

/** The fields used from the browser's statistics (w3c.github.io/webrtc-stats). */
type Report = {
  type: string
  nominated?: boolean
  currentRoundTripTime?: number
  bytesSent?: number
  bytesReceived?: number
}
