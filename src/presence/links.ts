import { LRUCache } from 'lru-cache'
import type { Sql } from 'postgres'
import { Batcher } from '../hub/batcher.ts'
import { allows } from './access.ts'
import type { Signal } from './commands.ts'
import { type Endpoint, type Endpoints, nodeOfSid } from './endpoint.ts'
import type { CrowdMessage, Introduction, LinkMessage } from './link-messages.ts'
import type { Network } from './network.ts'
import {
  disconnect,
  registerLinks,
  findEnded,
  type Link,
  maxTogether,
  type Party,
  type Side,
} from './store/links.ts'
import type { Key } from './store/store.ts'

/** Limit of peers introduced to a new connection per link: each costs the browsers a WebRTC connection. */
const maxIntroduced = 12
/** During a burst, second tabs have not been batched by an earlier query, and would each cost one here. */
const gatherMs = 10
/** For this long an introduction is under way, and a second one would only disturb it. */
const underWayMs = 5000

const otherSide = (side: Side): Side => (side === 'a' ? 'b' : 'a')

/**
 * WebRTC signaling between linked users. Each pair of connections is introduced once, and the older makes the
 * offer.
 */
export class Links {
  readonly #sql: Sql
  readonly #entries: Batcher<Key, { number: number; links: Link[] }>
  readonly #endpoints: Endpoints
  readonly #network: Network<LinkMessage | CrowdMessage>
  readonly #crowds: Batcher<CrowdMessage['parties'][0], number[]>
  /** The local endpoints of each link, by token. */
  readonly #byToken = new Map<string, Set<Endpoint>>()
  /** When connections were asked for an offer, by their sid and the pair. */
  readonly #askedAt = new LRUCache<string, number>({ max: 10_000 })
  readonly #clock: () => number

  constructor(
    sql: Sql,
    endpoints: Endpoints,
    network: Network<LinkMessage | CrowdMessage>,
    clock: () => number,
  ) {
    this.#clock = clock
    this.#sql = sql
    this.#crowds = new Batcher((parties) => this.#findCrowds(parties))
    this.#entries = new Batcher((keys) => registerLinks(sql, keys), maxTogether, 1, gatherMs)
    this.#endpoints = endpoints
    this.#network = network
  }

  /**
   * Loads the links of an endpoint that others can already see, and returns its number. Rejects on database
   * errors.
   */
  async register(endpoint: Endpoint): Promise<number> {
    const { number, links } = await this.#entries.ask(endpoint.identity)
    if (links.length === 0 || !this.#endpoints.get(endpoint.sid)) return number
    await Promise.all(
      links
        .filter((link) => mayHave(endpoint, link))
        .map(async (link) => {
          this.#join(endpoint, link)
          const { user, client } = link.parties[otherSide(sideOf(endpoint, link))]
          const numbers = await this.#crowds.ask({ domain: link.domain, user, client: client ?? undefined })
          if (numbers.length > maxIntroduced) endpoint.crowds.set(link.token, numbers[maxIntroduced - 1] ?? 0)
        }),
    )
    return number
  }

  /** Gives an endpoint the links of another tab of its device, which need no database. */
  inherit(endpoint: Endpoint, sibling: Endpoint): void {
    for (const link of sibling.links.values()) if (mayHave(endpoint, link)) this.#join(endpoint, link)
  }

  /**
   * After the welcome, introduces an endpoint to older peers and processes deferred introductions. `former`
   * is its previous sid if it was not handed over; peers that remember that sid keep their connection to it.
   */
  begin(endpoint: Endpoint, number: number, former: string | null): void {
    endpoint.number = number
    endpoint.former = former
    for (const link of endpoint.links.values()) {
      if (former !== null) this.#rename(endpoint, link, former, true)
      this.#introduce(endpoint, link, false)
    }
    this.#hearAgain(endpoint)
  }

  /** Like `begin`, for an endpoint handed over by another node, where it was `former`. It is not introduced again. */
  goOn(endpoint: Endpoint, former: string): void {
    for (const link of endpoint.links.values()) this.#rename(endpoint, link, former, false)
    this.#hearAgain(endpoint)
  }

  #rename(endpoint: Endpoint, link: Link, from: string, isForgotten: boolean): void {
    const side = sideOf(endpoint, link)
    this.#all({ type: 'renamed', link, side, from, name: endpoint.sid, isForgotten })
  }

  #hearAgain(endpoint: Endpoint): void {
    for (const message of endpoint.unheard.splice(0))
      if (endpoint.links.has(message.link.token)) this.#meet(endpoint, message)
  }

  /** Announces a link. `again` is a connection that requested it again, and needs new introductions. */
  linked(link: Link, again: string | null): void {
    this.#all({ type: 'linked', link, again })
  }

  closed(tokens: readonly string[]): void {
    if (tokens.length > 0) this.#all({ type: 'closed', tokens })
  }

  /** Closes links that ended without this node being notified. Rejects on database errors. */
  async check(): Promise<void> {
    const tokens = Array.from(this.#byToken.keys())
    if (tokens.length > 0) this.hear({ type: 'closed', tokens: await findEnded(this.#sql, tokens) })
  }

  /**
   * Ends the links that an endpoint requested and its new token no longer allows. Rejects on database errors.
   */
  async endForbidden(endpoint: Endpoint): Promise<void> {
    for (const link of Array.from(endpoint.links.values()))
      if (!mayHave(endpoint, link)) await this.unlink(link.domain, link.token)
  }

  /** Ends a link; returns false if it does not exist. Rejects on database errors. */
  async unlink(domain: string, token: string): Promise<boolean> {
    const isDone = await disconnect(this.#sql, domain, token)
    if (isDone) this.closed([token])
    return isDone
  }

  /** Removes an endpoint from its links. Its peers are notified unless it moved to another node. */
  left(endpoint: Endpoint, { isMoved = false } = {}): void {
    for (const link of Array.from(endpoint.links.values())) {
      this.#part(endpoint, link.token)
      if (isMoved) continue
      this.#all({ type: 'gone', link, side: sideOf(endpoint, link), from: endpoint.sid })
    }
  }

  /** Forwards a signal to the connection `to`, or sends back an error. */
  signal(endpoint: Endpoint, token: string, to: string, signal: Signal): void {
    const link = endpoint.links.get(token)
    if (!link || to === endpoint.sid)
      return endpoint.say({ type: 'peerError', token, to, error: 'FORBIDDEN' })
    this.#one({ type: 'signal', token, side: sideOf(endpoint, link), from: endpoint.sid, to, signal })
  }

  /** Handles a link message from this node or another. */
  hear(message: LinkMessage): void {
    switch (message.type) {
      case 'linked':
        return this.#hearLinked(message)
      case 'closed':
        for (const token of message.tokens)
          for (const endpoint of Array.from(this.#byToken.get(token) ?? [])) this.#close(endpoint, token)
        return
      case 'introduce':
        return this.#hearIntroduced(message)
      case 'gone':
        for (const endpoint of this.#of(message.link, otherSide(message.side))) {
          const { token } = message.link
          endpoint.introduced.delete(`${token} ${message.from}`)
          endpoint.say({
            type: 'peer',
            token,
            queryJson: queryOf(endpoint, message.link),
            from: message.from,
            gone: true,
          })
        }
        return
      case 'renamed':
        return this.#hearRenamed(message)
      case 'signal':
        return this.#hearSignal(message)
      case 'unreached': {
        const { token, from, to } = message
        return this.#endpoints.get(from)?.say({ type: 'peerError', token, to, error: 'OFFLINE' })
      }
    }
  }

  #all(message: LinkMessage): void {
    // Publish first, so that messages caused by the local handling come after it.
    this.#network.tellAll(message)
    this.hear(message)
  }

  /** Routes a signal to the node of its recipient. */
  #one(message: Extract<LinkMessage, { type: 'signal' }>): void {
    const node = nodeOfSid(message.to)
    if (node === this.#network.number) this.hear(message)
    else if (this.#network.hears(node)) this.#network.tell(node, message)
    else if (typeof message.signal === 'object') this.hear({ ...message, type: 'unreached' })
  }

  #of(link: Link, side: Side): Endpoint[] {
    const { user, client } = link.parties[side]
    const found = this.#endpoints.find(link.domain, [{ user, client: client ?? undefined }])
    return Array.from(found).filter((endpoint) => mayHave(endpoint, link))
  }

  /** Answers a `CrowdMessage` for this node. */
  youngest(parties: CrowdMessage['parties']): number[][] {
    return parties.map((party) => {
      const numbers = Array.from(this.#endpoints.find(party.domain, [party]), ({ number }) => number ?? 0)
      return numbers.toSorted((one, other) => other - one).slice(0, maxIntroduced + 1)
    })
  }

  async #findCrowds(parties: CrowdMessage['parties']): Promise<number[][]> {
    const { answers } = await this.#network.ask({ type: 'crowd', parties })
    const all = [this.youngest(parties), ...(answers as number[][][])]
    return parties.map((_, place) =>
      all.flatMap((numbers) => numbers[place] ?? []).toSorted((one, other) => other - one),
    )
  }

  #introduce(endpoint: Endpoint, link: Link, again: boolean): void {
    const { sid: from, number, crowds } = endpoint
    const [side, youngest] = [sideOf(endpoint, link), crowds.get(link.token) ?? 0]
    if (number !== null) this.#all({ type: 'introduce', link, side, from, number, youngest, again })
  }

  #hearLinked({ link, again }: Extract<LinkMessage, { type: 'linked' }>): void {
    const both = [...this.#of(link, 'a'), ...this.#of(link, 'b')]
    // Every node is notified of every link: an endpoint that already has it has been introduced.
    const coming = both.filter(({ sid, links }) => sid === again || !links.has(link.token))
    for (const endpoint of both) this.#join(endpoint, link)
    for (const endpoint of coming) this.#introduce(endpoint, link, endpoint.sid === again)
  }

  #hearIntroduced(message: Introduction): void {
    const { link, side, youngest } = message
    const others = this.#of(link, otherSide(side))
      .filter((other) => other.number === null || other.number >= youngest)
      .toSorted((one, other) => (other.number ?? 0) - (one.number ?? 0))
    for (const other of others.slice(0, maxIntroduced)) this.#meet(other, message)
  }

  #meet(other: Endpoint, message: Introduction): void {
    const { link, side, from, number, youngest, again } = message
    if (other.number !== null && other.number < youngest) return
    // Without a number it is unknown which of the two is older, so defer the message.
    if (other.number === null) other.unheard.push(message)
    else if (other.number < number) this.#init(other, link, from, again)
    else if (again)
      this.#one({
        type: 'signal',
        token: link.token,
        side: otherSide(side),
        from: other.sid,
        to: from,
        signal: 'init',
      })
  }

  /** Asks the endpoint to send `from` an offer: only once, unless `again` is set and that was a while ago. */
  #init(endpoint: Endpoint, link: Link, from: string, again: boolean): void {
    const pair = `${link.token} ${from}`
    const now = this.#clock()
    const isUnderWay = now - (this.#askedAt.get(`${endpoint.sid} ${pair}`) ?? -Infinity) < underWayMs
    if (endpoint.introduced.has(pair) && (!again || isUnderWay)) return
    this.#askedAt.set(`${endpoint.sid} ${pair}`, now)
    endpoint.introduced.add(pair)
    endpoint.say({ type: 'peer', token: link.token, queryJson: queryOf(endpoint, link), from, init: true })
  }

  #hearRenamed(message: Extract<LinkMessage, { type: 'renamed' }>): void {
    const { link, side, from, name, isForgotten } = message
    const { token } = link
    for (const endpoint of this.#of(link, otherSide(side))) {
      const about = { type: 'peer', token, queryJson: queryOf(endpoint, link), from } as const
      const isKnown = endpoint.introduced.delete(`${token} ${from}`)
      if (isKnown) endpoint.introduced.add(`${token} ${name}`)
      if (isKnown || !isForgotten) endpoint.say({ ...about, renamed: name })
      else {
        // The state of their negotiation is lost, so both sides start over.
        endpoint.say({ ...about, gone: true })
        for (const own of new Set([endpoint.former ?? endpoint.sid, endpoint.sid]))
          this.#one({ type: 'signal', token, side: otherSide(side), from: own, to: name, signal: 'gone' })
      }
    }
  }

  #hearSignal(message: Extract<LinkMessage, { type: 'signal' }>): void {
    const { token, side, from, to, signal } = message
    const endpoint = this.#endpoints.get(to)
    const link = endpoint?.links.get(token)
    const isMeant = endpoint && link && sideOf(endpoint, link) !== side
    if (signal === 'init') {
      if (isMeant) this.#init(endpoint, link, from, true)
      return
    }
    const about = isMeant && ({ type: 'peer', token, queryJson: queryOf(endpoint, link), from } as const)
    if (signal === 'gone') {
      if (about) endpoint.say({ ...about, gone: true })
      return
    }
    if (about && endpoint.hear({ ...about, signal }, lengthOf(signal))) {
      if ('sdp' in signal) endpoint.introduced.add(`${token} ${from}`)
      return
    }
    const unreached = { ...message, type: 'unreached' } as const
    const node = nodeOfSid(from)
    return node === this.#network.number ? this.hear(unreached) : this.#network.tell(node, unreached)
  }

  #join(endpoint: Endpoint, link: Link): void {
    endpoint.addLink(link)
    const known = this.#byToken.get(link.token)
    if (known) known.add(endpoint)
    else this.#byToken.set(link.token, new Set([endpoint]))
  }

  #part(endpoint: Endpoint, token: string): void {
    endpoint.deleteLink(token)
    const known = this.#byToken.get(token)
    known?.delete(endpoint)
    if (known?.size === 0) this.#byToken.delete(token)
  }

  #close(endpoint: Endpoint, token: string): void {
    const link = endpoint.links.get(token)
    if (!link) return
    this.#part(endpoint, token)
    for (const pair of endpoint.introduced) if (pair.startsWith(token)) endpoint.introduced.delete(pair)
    endpoint.say({ type: 'peer', token, queryJson: queryOf(endpoint, link), closed: true })
  }
}

const lengthOf = (signal: Signal): number =>
  'sdp' in signal ? signal.sdp.sdp.length : 'ice' in signal ? signal.ice.length : 0

const isOf = ({ identity }: Endpoint, { user, client }: Party): boolean =>
  identity.user === user && (client === null || identity.client === client)

const sideOf = (endpoint: Endpoint, link: Link): Side => (isOf(endpoint, link.parties.a) ? 'a' : 'b')

/**
 * Whether the endpoint may use this link. If only its side requested the link, its own rights must allow it.
 */
function mayHave(endpoint: Endpoint, { asker, parties }: Link): boolean {
  if (asker === null || !isOf(endpoint, parties[asker])) return true
  return allows(endpoint.identity.links, parties[otherSide(asker)].user)
}

/** The query by which the endpoint identifies the link's other side, as JSON text. */
export function queryOf(endpoint: Endpoint, link: Link): string {
  const json = link.queries[sideOf(endpoint, link)]
  // It goes into frames as it is, so a damaged row has to fail here.
  JSON.parse(json)
  return json
}
