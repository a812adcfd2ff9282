import { isInBrowser } from '../../kit/heartbeat.ts'
import { exceedsFrame } from '../../kit/module/frame-size.ts'
import { Socket } from '../../kit/socket.ts'
import { randomId } from '../../kit/id.ts'
import type * as api from './api.ts'
import type { Ending, Options, Reply, Self, State } from './api.ts'
import { Link, type PeerNews } from './link.ts'

export class Refusal extends Error {}

/** The refusal of a `watch`, with the requested users who may not be watched. */
class Forbidden extends Refusal {
  readonly users: readonly string[]

  constructor(message: string, users: readonly string[]) {
    super(message)
    this.users = users
  }
}

type Frame =
  | ({
      type: 'welcome'
      resume: string
      iceServers: RTCIceServer[]
      links: { token: string; query: unknown }[]
    } & Self)
  | { type: 'event'; n: number; event: [name: string, ...values: unknown[]] }
  | { type: 'presence'; changes: [user: string, isOnline: boolean][] }
  | ({ type: 'peer'; token: string; query: unknown; error?: string } & PeerNews)
  | ({ type: 'ack'; id: string } & Answer)
  | { type: 'error'; id?: string; msg: string; users?: string[] }
  | ({ type: 'reply'; id: string } & Reply)
  | { type: 'bye'; reason: Ending; again: boolean }

type Answer = { online?: string[]; token?: string }

type Command = { type: string; [field: string]: unknown }

/** An unanswered request. */
type Asked = { command: Command; resolve: (answer: unknown) => void; reject: (error: Error) => void }

const gotMs = 300
const maxFrameBytes = 256 * 1024
/** A link without a channel for this long is requested again, because an introduction can be lost. */
const mendMs = 10_000

export class Presence implements api.Presence {
  state: State = { phase: 'connecting' }
  onstate: ((state: State) => void) | null = null
  onevent: ((name: string, ...values: unknown[]) => void) | null = null
  onpresence: ((user: string, isOnline: boolean) => void) | null = null
  onlink: ((link: api.Link) => void) | null = null
  readonly #options: Options
  readonly #socket: Socket
  readonly #asked = new Map<string, Asked>()
  readonly #links = new Map<string, Link>()
  /** The links that this tab requested. */
  readonly #own = new Set<Link>()
  /** The watched people, and the online state last reported for each. */
  readonly #watched = new Map<string, boolean>()
  readonly #mending: ReturnType<typeof setInterval>
  #resume: { key: string; n: number } | null = null
  #got: ReturnType<typeof setTimeout> | undefined
  #iceServers: RTCIceServer[] = []
  /** Whether the watches could not be renewed after a reconnect, for example because the database is down. */
  #isWatchOwed = false

  constructor(options: Options) {
    this.#options = options
    let hello: Promise<object>
    this.#socket = new Socket({
      isPatient: true,
      open: () => {
        this.#change({ phase: 'connecting' })
        hello = this.#hello()
        // It is awaited once the connection is open.
        hello.catch(() => undefined)
        return new WebSocket(options.url, 'plenum.v1')
      },
      opened: (isCurrent) =>
        void hello.then(
          (frame) => isCurrent() && this.#socket.say(frame),
          () => isCurrent() && this.#socket.lose(),
        ),
      heard: (data) => this.#heard(JSON.parse(String(data)) as Frame),
      closed: (_, waitMs) => {
        this.#socket.retry(waitMs)
        this.#change({ phase: 'waiting' })
      },
      // Unwatching nobody has no effect, but is acknowledged.
      ping: () => this.#socket.say({ type: 'unwatch', id: 'alive', users: [] }),
      // The first retry comes well within the grace period for lost connections.
      firstWaitMs: 250,
      // The server treats a close frame without a code, or with 1000, as leaving permanently.
      lostCode: 4000,
    })
    this.#mending = setInterval(() => this.#mend(), mendMs)
    this.#socket.start()
  }

  async watch(users: readonly string[]): Promise<string[]> {
    const { online = [] } = (await this.#ask({ type: 'watch', users })) as Answer
    for (const user of users) this.#watched.set(user, online.includes(user))
    return online
  }

  async unwatch(users: readonly string[]): Promise<void> {
    for (const user of users) this.#watched.delete(user)
    await this.#ask({ type: 'unwatch', users })
  }

  async link(query: unknown): Promise<Link> {
    // If the link exists, its channels stay as they are: `#mend` asks for those that are missing.
    const { token = '' } = (await this.#ask({ type: 'link', query, mend: false })) as Answer
    const link = this.#links.get(token) ?? this.#addLink(token, query)
    this.#own.add(link)
    return link
  }

  async action(
    method: string,
    url: string,
    more: { query?: Record<string, string>; body?: unknown } = {},
  ): Promise<Reply> {
    return (await this.#ask({ type: 'action', method, url, ...more })) as Reply
  }

  retryNow(): void {
    this.#socket.retryNow()
  }

  reconnect(waitMs?: number): void {
    this.#socket.lose(waitMs)
  }

  leave(): void {
    this.#socket.say({ type: 'leave' })
    this.#end('left')
  }

  async #hello(): Promise<object> {
    const { token, client } = this.#options
    const domestic = /(?:^|; *)domestic=([^;]*)/.exec(isInBrowser ? document.cookie : '')?.[1]
    return {
      type: 'hello',
      ...(token && { token: await token() }),
      ...(client !== undefined && { client }),
      ...(domestic !== undefined && { domestic }),
      ...(this.#resume && { resume: this.#resume }),
    }
  }

  #heard(frame: Frame): void {
    switch (frame.type) {
      case 'welcome':
        return this.#welcome(frame)
      case 'event':
        return this.#event(frame.n, frame.event)
      case 'presence':
        for (const [user, isOnline] of frame.changes) this.#tellPresence(user, isOnline)
        return
      case 'peer':
        return this.#peer(frame)
      case 'ack':
      case 'reply':
        return this.#answer(frame.id)?.resolve(frame)
      case 'error':
        return this.#answer(frame.id ?? '')?.reject(
          frame.users ? new Forbidden(frame.msg, frame.users) : new Refusal(frame.msg),
        )
      case 'bye':
        if (!frame.again) this.#end(frame.reason)
    }
  }

  #welcome(frame: Frame & { type: 'welcome' }): void {
    const { sid, domain, user, client, domestic, resumed } = frame
    this.#socket.joined()
    this.#resume = { key: frame.resume, n: resumed ? (this.#resume?.n ?? 0) : 0 }
    this.#iceServers = frame.iceServers
    const tokens = frame.links.map(({ token }) => token)
    for (const [token, link] of this.#links) if (!tokens.includes(token)) this.#closed(link)
    for (const { token, query } of frame.links) this.#linkOf(token, query)
    this.#change({ phase: 'online', self: { sid, domain, user, client, domestic, resumed } })
    for (const [id, { command }] of this.#asked) this.#socket.say({ ...command, id })
    void this.#watchAgain()
  }

  async #watchAgain(): Promise<void> {
    const users = [...this.#watched.keys()]
    this.#isWatchOwed = false
    if (users.length === 0) return
    const answer = (await this.#ask({ type: 'watch', users }).catch((error: unknown) => error)) as
      | Answer
      | Error
    if (answer instanceof Forbidden) {
      for (const user of answer.users) {
        // Users who may no longer be watched must not appear online forever.
        this.#tellPresence(user, false)
        this.#watched.delete(user)
      }
      await this.#watchAgain()
    } else if (answer instanceof Error) this.#isWatchOwed = true
    else for (const user of users) this.#tellPresence(user, answer.online?.includes(user) ?? false)
  }

  #tellPresence(user: string, isOnline: boolean): void {
    if (!this.#watched.has(user) || this.#watched.get(user) === isOnline) return
    this.#watched.set(user, isOnline)
    this.onpresence?.(user, isOnline)
  }

  #event(n: number, [name, ...values]: [string, ...unknown[]]): void {
    if (this.#resume) this.#resume.n = n
    this.#got ??= setTimeout(() => {
      this.#got = undefined
      if (this.#socket.isIn) this.#socket.say({ type: 'got', n: this.#resume?.n ?? 0 })
    }, gotMs)
    this.onevent?.(name, ...values)
  }

  #peer(news: Frame & { type: 'peer' }): void {
    const { token, query } = news
    // An undelivered signal needs no handling: news that its receiver is gone follows soon.
    if (news.error !== undefined) return
    if (!news.closed) return this.#linkOf(token, query).receive(news)
    const link = this.#links.get(token)
    if (link) this.#closed(link)
  }

  #closed(link: Link): void {
    // The side that ended the link is notified twice.
    if (!this.#links.delete(link.token)) return
    this.#own.delete(link)
    link.end()
  }

  #linkOf(token: string, query: unknown): Link {
    const found = this.#links.get(token)
    if (found) return found
    const link = this.#addLink(token, query)
    this.onlink?.(link)
    return link
  }

  #addLink(token: string, query: unknown): Link {
    const link = new Link(token, query, {
      iceServers: () => this.#iceServers,
      signal: (to, signal) => this.#socket.say({ type: 'peer', token, to, ...signal }),
      unlink: async () => {
        await this.#ask({ type: 'unlink', token })
        this.#closed(link)
      },
    })
    this.#links.set(token, link)
    return link
  }

  #mend(): void {
    if (!this.#socket.isIn) return
    if (this.#isWatchOwed) void this.#watchAgain()
    for (const link of this.#own)
      if (link.channels.size === 0) this.#ask({ type: 'link', query: link.query }).catch(() => undefined)
  }

  /** Sends a request as soon as there is a connection, and resends it after a reconnect. */
  #ask(command: Command): Promise<unknown> {
    const id = randomId()
    return new Promise((resolve, reject) => {
      if (this.state.phase === 'ended') return reject(new Refusal(this.state.ending))
      if (exceedsFrame(command, maxFrameBytes)) return reject(new Refusal('Too long'))
      this.#asked.set(id, { command, resolve, reject })
      if (this.#socket.isIn) this.#socket.say({ ...command, id })
    })
  }

  #answer(id: string): Asked | undefined {
    const asked = this.#asked.get(id)
    this.#asked.delete(id)
    return asked
  }

  #change(state: State): void {
    // The application may or may not have done the action: the caller must decide whether to retry.
    if (state.phase === 'waiting')
      for (const [id, { command }] of this.#asked)
        if (command.type === 'action') this.#answer(id)?.reject(new Refusal('The connection was lost'))
    this.state = state
    this.onstate?.(state)
  }

  #end(ending: Ending): void {
    this.#socket.leave()
    this.#socket.end()
    clearInterval(this.#mending)
    clearTimeout(this.#got)
    for (const link of [...this.#links.values()]) this.#closed(link)
    this.#change({ phase: 'ended', ending })
    for (const id of [...this.#asked.keys()]) this.#answer(id)?.reject(new Refusal(ending))
  }
}
