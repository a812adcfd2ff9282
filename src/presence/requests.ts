import { LRUCache } from 'lru-cache'
import type { Sql } from 'postgres'
import { KeyUnknown } from '../edge/tokens/jwks.ts'
import { CallFailed } from '../edge/http/outgoing.ts'
import { withMemberText } from '../hub/json-text.ts'
import { RateLimit } from '../hub/rate.ts'
import { reject } from '../hub/rejection.ts'
import { type Access, allows, type Identity } from './access.ts'
import { act } from './actions.ts'
import type { Client, ClientCommand } from './client.ts'
import type { LinkError } from './commands.ts'
import type { Endpoint, Endpoints } from './endpoint.ts'
import type { Log } from './events.ts'
import type { PresenceConfig } from './flags.ts'
import type { Hooks } from './hooks.ts'
import type { Links } from './links.ts'
import { isName, jsonOf, maxWatched, nameLimits } from './protocol.ts'
import { connect, type Party, tooManyLinks } from './store/links.ts'
import type { Watchers } from './watchers.ts'

export type RequestsDeps = Readonly<{
  sql: Sql
  clock: () => number
  log: Log
  access: Access
  endpoints: Endpoints
  watchers: Watchers
  links: Links
  hooks: Hooks
  config: Pick<PresenceConfig, 'hooks'>
  /** Reports a failed database query. */
  onFailed: (error: unknown) => void
}>

/** The other party of a requested link, and what that party is told about the requester. */
type LinkTarget = Readonly<{ other: Party; infoJson: string }>

/** The rate limit of one user's link requests. */
const newLinks = { burst: 20, perMinute: 20 }
const maxRemembered = 10_000
const decideWithinMs = 3000
/** Limit of one person's concurrent calls to the application in this process. */
const maxCalls = 10

const unavailable = reject('The database does not answer', { again: true })
const noKey = reject('The key of this token cannot be had', { again: true })
const notAllowed = reject('You may not watch this user')
const tooMany = reject(`Too many users, at most ${maxWatched}`)
const otherUser = reject('This token is of somebody else, or not good')
const notYours = reject('This link is not yours')
const tooFast = reject('You are sending too fast', { again: true })

/** Handles the commands of clients that have joined. Each command is answered. */
export class Requests {
  readonly #deps: RequestsDeps
  readonly #linkRates = new LRUCache<string, RateLimit>({ max: maxRemembered })
  readonly #calls = new Map<string, number>()

  constructor(deps: RequestsDeps) {
    this.#deps = deps
  }

  do(client: Client, endpoint: Endpoint, id: string | null, command: ClientCommand): void {
    const { links, watchers } = this.#deps
    const { identity } = endpoint
    switch (command.type) {
      case 'watch':
        return this.watch(client, identity, id, command.users)
      case 'unwatch':
        for (const user of command.users) client.watched.delete(user)
        watchers.unwatch(client, identity.domain, command.users)
        return client.acknowledge(id)
      case 'token':
        return this.#do(client, id, () => this.#renew(client, endpoint, id, command.token))
      case 'link':
        return this.#do(client, id, () => this.#link(client, endpoint, id, command))
      case 'unlink':
        if (!endpoint.links.has(command.token)) return client.refuse(id, notYours)
        return this.#do(client, id, async () => {
          await links.unlink(identity.domain, command.token)
          client.acknowledge(id)
        })
      case 'peer':
        return links.signal(endpoint, command.token, command.to, command.signal)
      case 'action':
        return this.#do(client, id, () => this.#act(client, endpoint, id, command))
    }
  }

  /** Subscribes the client to these users, if permitted, and first sends which of them are online. */
  watch(client: Client, identity: Identity, id: string | null, users: readonly string[]): void {
    const forbidden = users.filter((user) => !allows(identity.watch, user))
    if (forbidden.length > 0) return client.refuse(id, notAllowed, { users: forbidden })
    if (new Set([...client.watched, ...users]).size > maxWatched) return client.refuse(id, tooMany)
    for (const user of users) client.watched.add(user)
    this.#do(client, id, async () => {
      try {
        const { seq, online } = await this.#deps.watchers.watch(client, identity.domain, users)
        if (id !== null) return client.acknowledge(id, { seq, online })
        const isOnline = new Set(online)
        client.tell({ type: 'presence', seq, changes: users.map((user) => [user, isOnline.has(user)]) })
      } catch (error) {
        for (const user of users) client.watched.delete(user)
        throw error
      }
    })
  }

  /** Runs `work`, and rejects the command if the database or the key lookup fails. */
  #do(client: Client, id: string | null, work: () => Promise<void>): void {
    work().catch((error: unknown) => {
      if (error instanceof KeyUnknown) return client.refuse(id, noKey)
      this.#deps.onFailed(error)
      client.refuse(id, unavailable)
    })
  }

  /** Switches to a new token of the same user and device. */
  async #renew(client: Client, endpoint: Endpoint, id: string | null, token: string): Promise<void> {
    const { access, endpoints, watchers, links } = this.#deps
    const { domain, user, client: device } = endpoint.identity
    const hello = { type: 'hello', token, client: device, domestic: null, resume: null, watch: [] } as const
    const identity = await access.identify(hello, client.visit)
    const refuse = (reason: string): void => {
      const { remote: address, request } = client.socket
      this.#deps.log({ level: 'info', event: 'presenceRefused', address, request, reason })
      client.refuse(id, otherUser)
    }
    if ('refused' in identity) return refuse(identity.refused)
    // Logging out another device would revoke that device's token, but leave this connection open.
    if (identity.domain !== domain || identity.user !== user || identity.client !== device)
      return refuse('the next token is of another user or device')
    endpoints.identify(endpoint, identity)
    client.expireAt(identity.expiresAt)
    const unwatched = Array.from(client.watched).filter((user) => !allows(identity.watch, user))
    for (const user of unwatched) client.watched.delete(user)
    watchers.unwatch(client, domain, unwatched)
    await links.endForbidden(endpoint)
    client.acknowledge(id, unwatched.length > 0 ? { unwatched } : {})
  }

  async #link(
    client: Client,
    endpoint: Endpoint,
    id: string | null,
    { queryJson, mend }: Extract<ClientCommand, { type: 'link' }>,
  ): Promise<void> {
    const { sql, clock, links, config } = this.#deps
    const { domain, user, client: device } = endpoint.identity
    const refuse = (error: LinkError): void => client.tell({ type: 'notLinked', id, queryJson, error })
    const name = `${domain}\0${user}`
    const rate = this.#linkRates.get(name) ?? new RateLimit(newLinks.burst, () => newLinks.perMinute / 60)
    this.#linkRates.set(name, rate)
    if (!rate.pass(clock())) return refuse('LIMIT')
    const target = await this.#decide(endpoint, queryJson)
    if (typeof target === 'string') return refuse(target)
    const { other, infoJson } = target
    // People are linked with people, and devices with devices.
    const own = { user, client: other.client === null ? null : device }
    if (own.user === other.user && own.client === other.client) return refuse('DENIED')
    const queries = [queryJson, infoJson] as const
    const made = await connect(sql, domain, [own, other], queries, config.hooks.peer === null)
    if (made === 'OFFLINE') return refuse(made)
    if (made === 'LIMIT')
      return client.tell({ type: 'notLinked', id, queryJson, error: made, detail: tooManyLinks(own) })
    const { link, isNew } = made
    client.tell({ type: 'linked', id, queryJson, token: link.token })
    links.linked(link, isNew || !mend ? null : endpoint.sid)
  }

  /** Finds the other party of a link: the application decides, or else the requester's rights do. */
  async #decide({ identity, sid }: Endpoint, queryJson: string): Promise<LinkTarget | LinkError> {
    const { hooks, config } = this.#deps
    const { domain, user, client, domestic, links: allowed } = identity
    const url = config.hooks.peer
    if (url === null) {
      const query: unknown = JSON.parse(queryJson)
      const other = readParty(typeof query === 'string' ? { user: query } : query)
      if (!other || !allows(allowed, other.user)) return 'DENIED'
      return { other, infoJson: JSON.stringify({ user, ...(other.client !== null && { client }) }) }
    }
    try {
      const who = withMemberText({ domain, user, client, sid, domestic }, 'query', queryJson)
      const answer = await this.#call(identity, () => hooks.ask('peer', url, who, decideWithinMs))
      if (answer === 'busy') return 'LIMIT'
      const other = readParty(answer.value)
      return other ? { other, infoJson: jsonOf(answer.text, 'info') ?? JSON.stringify({ user }) } : 'DENIED'
    } catch (error) {
      if (error instanceof CallFailed) return 'UNAVAILABLE'
      throw error
    }
  }

  async #act(
    client: Client,
    endpoint: Endpoint,
    id: string | null,
    command: Extract<ClientCommand, { type: 'action' }>,
  ): Promise<void> {
    const { hooks, config, clock } = this.#deps
    const answer = await this.#call(endpoint.identity, () =>
      act(hooks, config.hooks.actions, endpoint, command),
    )
    if (answer === 'busy') return client.refuse(id, tooFast)
    const { status, contentJson, events } = answer
    client.tell({ type: 'reply', id, status, contentJson })
    for (const event of events) endpoint.tell(event, clock())
  }

  /** Calls the application for a user, unless they already have `maxCalls` in flight. */
  async #call<Answer>({ domain, user }: Identity, work: () => Promise<Answer>): Promise<Answer | 'busy'> {
    const name = `${domain}\0${user}`
    const count = this.#calls.get(name) ?? 0
    if (count >= maxCalls) return 'busy'
    this.#calls.set(name, count + 1)
    try {
      return await work()
    } finally {
      const left = (this.#calls.get(name) ?? 1) - 1
      if (left > 0) this.#calls.set(name, left)
      else this.#calls.delete(name)
    }
  }
}

/** Returns null if the value does not name a valid party. */
function readParty(value: unknown): Party | null {
  const { user, client = null } = (typeof value === 'object' && value !== null ? value : {}) as Record<
    string,
    unknown
  >
  if (!isName(user, nameLimits.user) || (client !== null && !isName(client, nameLimits.client))) return null
  return { user, client }
}
