import type { Sql } from 'postgres'
import { Batcher } from '../hub/batcher.ts'
import { allows } from './access.ts'
import type { Signal } from './commands.ts'
import { type Endpoint, type Endpoints, nodeOfSid, type Target } from './endpoint.ts'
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

/** What nodes tell each other of links. `to`: whom it is for, of the side that is named. */
export type LinkMessage =
  /** There is this link now, or it was asked for again by the connection `again`. */
  | Readonly<{ type: 'linked'; link: Link; again: string | null }>
  /** The links of these tokens are no more. */
  | Readonly<{ type: 'closed'; tokens: readonly string[] }>
  /**
   * That connection has come: those of the other side that were there before are to offer it one. `youngest`: and have this number or a
   * higher one, for there are too many.
   */
  | Readonly<{
      type: 'introduce'
      link: Link
      side: Side
      from: string
      number: number
      youngest: number
      again: boolean
    }>
  | Readonly<{ type: 'gone'; link: Link; side: Side; from: string }>
  /** That connection goes on by another name. `isForgotten`: the node is no more that knew whom it had found. */
  | Readonly<{
      type: 'renamed'
      link: Link
      side: Side
      from: string
      name: string
      isForgotten: boolean
    }>
  /** For one connection: `from` is of that side. */
  | Readonly<{
      type: 'signal'
      token: string
      side: Side
      from: string
      to: string
      signal: Signal | 'init' | 'gone'
    }>
  | Readonly<{ type: 'unreached'; token: string; from: string; to: string }>

/** Asks a node for the numbers of the youngest connections that it has of each of these parties, as many as are introduced and one more. */
export type CrowdMessage = Readonly<{ type: 'crowd'; parties: readonly (Target & { domain: string })[] }>

/** So many of one side are introduced to one that comes: each more is a connection more for every browser. */
const maxIntroduced = 12

const otherSide = (side: Side): Side => (side === 'a' ? 'b' : 'a')

/** Leads the browsers of linked people to each other: each pair of connections once, the older one makes the offer. */
export class Links {
  readonly #sql: Sql
  readonly #entries: Batcher<Key, { number: number; links: Link[] }>
  readonly #endpoints: Endpoints
  readonly #network: Network<LinkMessage | CrowdMessage>
  readonly #crowds: Batcher<CrowdMessage['parties'][0], number[]>
  /** The connections here that have a link, by its token. */
  readonly #byToken = new Map<string, Set<Endpoint>>()

  constructor(sql: Sql, endpoints: Endpoints, network: Network<LinkMessage | CrowdMessage>) {
    this.#sql = sql
    this.#crowds = new Batcher((parties) => this.#findCrowds(parties))
    this.#entries = new Batcher((keys) => registerLinks(sql, keys), maxTogether)
    this.#endpoints = endpoints
    this.#network = network
  }

  /** For a connection that others can see by now: finds its links, and returns its number. Rejects as the database does. */
  async register(endpoint: Endpoint): Promise<number> {
    const { number, links } = await this.#entries.ask(endpoint.identity)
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

  /**
   * It is welcome: introduces it to those who were there before, and those who have come meanwhile to it. `former`: its name at a node
   * that does not answer any more; whom it has found there it goes on with, if they remember it.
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
    for (const again of endpoint.unheard.splice(0)) this.hear(again)
  }

  /** Two are linked. `again`: the connection that has asked for it, and may lack somebody. */
  linked(link: Link, again: string | null): void {
    this.#all({ type: 'linked', link, again })
  }

  closed(tokens: readonly string[]): void {
    if (tokens.length > 0) this.#all({ type: 'closed', tokens })
  }

  /** Has those hear of it whose link has ended while that could not be told. Rejects as the database does. */
  async check(): Promise<void> {
    const tokens = Array.from(this.#byToken.keys())
    if (tokens.length > 0) this.hear({ type: 'closed', tokens: await findEnded(this.#sql, tokens) })
  }

  /** Ends the links of a connection that it had asked for and whose next token does not allow them. Rejects as the database does. */
  async endForbidden(endpoint: Endpoint): Promise<void> {
    for (const link of Array.from(endpoint.links.values()))
      if (!mayHave(endpoint, link)) await this.unlink(link.domain, link.token)
  }

  /** Ends a link; false where there is none. Rejects as the database does. */
  async unlink(domain: string, token: string): Promise<boolean> {
    const isDone = await disconnect(this.#sql, domain, token)
    if (isDone) this.closed([token])
    return isDone
  }

  /** The connection is no more, or no more here: then nobody is told. */
  left(endpoint: Endpoint, { isMoved = false } = {}): void {
    for (const link of Array.from(endpoint.links.values())) {
      this.#part(endpoint, link.token)
      if (isMoved) continue
      this.#all({ type: 'gone', link, side: sideOf(endpoint, link), from: endpoint.sid })
    }
  }

  /** Brings a signal to the connection `to`, or says why not. */
  signal(endpoint: Endpoint, token: string, to: string, signal: Signal): void {
    const link = endpoint.links.get(token)
    if (!link || to === endpoint.sid)
      return endpoint.say({ type: 'peerError', token, to, error: 'FORBIDDEN' })
    this.#one({ type: 'signal', token, side: sideOf(endpoint, link), from: endpoint.sid, to, signal })
  }

  /** Does what this node or another one tells. */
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
            query: queryOf(endpoint, message.link),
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
    // First: what follows of it here is told behind it.
    this.#network.tellAll(message)
    this.hear(message)
  }

  /** For one connection, which may be anywhere. */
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

  /** What is asked by a `CrowdMessage`. */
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
    // Every node hears of every link: an endpoint that already has it has been introduced.
    const coming = both.filter(({ sid, links }) => sid === again || !links.has(link.token))
    for (const endpoint of both) this.#join(endpoint, link)
    for (const endpoint of coming) this.#introduce(endpoint, link, endpoint.sid === again)
  }

  #hearIntroduced(message: Extract<LinkMessage, { type: 'introduce' }>): void {
    const { link, side, from, number, youngest, again } = message
    const others = this.#of(link, otherSide(side))
      .filter((other) => other.number === null || other.number >= youngest)
      .toSorted((one, other) => (other.number ?? 0) - (one.number ?? 0))
    for (const other of others.slice(0, maxIntroduced)) {
      // Nobody knows yet who of both was there before.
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
  }

  /** Has it make an offer to the connection `from`, unless it was asked to before. */
  #init(endpoint: Endpoint, link: Link, from: string, again: boolean): void {
    const pair = `${link.token} ${from}`
    if (endpoint.introduced.has(pair) && !again) return
    endpoint.introduced.add(pair)
    endpoint.say({ type: 'peer', token: link.token, query: queryOf(endpoint, link), from, init: true })
  }

  #hearRenamed(message: Extract<LinkMessage, { type: 'renamed' }>): void {
    const { link, side, from, name, isForgotten } = message
    const { token } = link
    for (const endpoint of this.#of(link, otherSide(side))) {
      const about = { type: 'peer', token, query: queryOf(endpoint, link), from } as const
      const isKnown = endpoint.introduced.delete(`${token} ${from}`)
      if (isKnown) endpoint.introduced.add(`${token} ${name}`)
      if (isKnown || !isForgotten) endpoint.say({ ...about, renamed: name })
      else {
        // Nobody knows any more how far they were: both begin anew.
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
    const about = isMeant && ({ type: 'peer', token, query: queryOf(endpoint, link), from } as const)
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
    endpoint.links.set(link.token, link)
    const known = this.#byToken.get(link.token)
    if (known) known.add(endpoint)
    else this.#byToken.set(link.token, new Set([endpoint]))
  }

  #part(endpoint: Endpoint, token: string): void {
    endpoint.links.delete(token)
    endpoint.crowds.delete(token)
    const known = this.#byToken.get(token)
    known?.delete(endpoint)
    if (known?.size === 0) this.#byToken.delete(token)
  }

  #close(endpoint: Endpoint, token: string): void {
    const link = endpoint.links.get(token)
    if (!link) return
    this.#part(endpoint, token)
    for (const pair of endpoint.introduced) if (pair.startsWith(token)) endpoint.introduced.delete(pair)
    endpoint.say({ type: 'peer', token, query: queryOf(endpoint, link), closed: true })
  }
}

const lengthOf = (signal: Signal): number =>
  'sdp' in signal ? signal.sdp.sdp.length : 'ice' in signal ? signal.ice.length : 0

const isOf = ({ identity }: Endpoint, { user, client }: Party): boolean =>
  identity.user === user && (client === null || identity.client === client)

const sideOf = (endpoint: Endpoint, link: Link): Side => (isOf(endpoint, link.parties.a) ? 'a' : 'b')

/** Whether it may have this link: by its own token where nobody else wants it. */
function mayHave(endpoint: Endpoint, { asker, parties }: Link): boolean {
  if (asker === null || !isOf(endpoint, parties[asker])) return true
  return allows(endpoint.identity.links, parties[otherSide(asker)].user)
}

/** By what it knows the other side. */
export const queryOf = (endpoint: Endpoint, link: Link): unknown =>
  JSON.parse(link.queries[sideOf(endpoint, link)]) as unknown
