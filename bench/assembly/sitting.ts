import type { Choice } from '../../src/meeting/assembly/data.ts'
import type { LineCode } from '../../src/meeting/model/line-codes.ts'
import { leftOut } from '../../src/meeting/model/reading.ts'
import { createAssociation, createMeeting } from '../../test/support/database.ts'
import { secretRules } from '../../test/support/secret-vote.ts'
import type { Plenum } from '../../test/support/server.ts'
import type { Client } from '../client.ts'
import type { Expected } from '../crowd.ts'
import { median, total } from '../process.ts'
import { type Stage, targetOf } from '../stage.ts'
import { Audience } from './audience.ts'

/** A vote, and the page that casts it. */
export type Voter = Readonly<{ client: Client; member: number }>

/** The fields of `pollend` that show whether the count is right. */
export type Result = Readonly<{
  id: number
  tally: number[]
  outcome: { carried: boolean; notVoted: number }
}>

type Parts = Readonly<{
  stage: Stage
  nodes: readonly Plenum[]
  id: number
  keys: readonly string[]
  audience: Audience
  /** Those who attend, the chair first, and then those whom they represent. */
  voters: readonly Voter[]
}>

/** The steps of an assembly, as its chair and its members' pages take them. Each ends when every page knows the outcome. */
export class Sitting {
  readonly id: number
  readonly audience: Audience
  readonly voters: readonly Voter[]
  readonly nodes: readonly Plenum[]
  readonly #stage: Stage
  readonly #keys: readonly string[]
  #countedFrom = 0

  private constructor({ stage, nodes, id, keys, audience, voters }: Parts) {
    this.id = id
    this.audience = audience
    this.voters = voters
    this.nodes = nodes
    this.#stage = stage
    this.#keys = keys
  }

  /** Creates a meeting with a roll of its own. Only its chair has joined, and has set the rules. */
  static async prepare(
    stage: Stage,
    nodes: readonly Plenum[],
    { attending, represented }: { attending: number; represented: number },
  ): Promise<Sitting> {
    const { sql } = stage
    const members = await createAssociation(sql, attending + represented)
    const { id, keys } = await createMeeting(sql, { members, admins: members.slice(0, 1) })
    await sql`update membership_meeting set allmembers = false where id = ${id}`
    await sql`
      with listed as (
        insert into membership_meeting_members (meeting_id, member_id)
        select meeting_id, member_id from membership_membermeetingkey where meeting_id = ${id} returning member_id)
      update membership_member set paiduntil = '2999-12-31' from listed where user_id = member_id`
    // Autovacuum would do this in the weeks between the invitation and the meeting.
    await sql`analyze auth_user, membership_member, membership_meeting_members, membership_membermeetingkey`
    const own = members.slice(0, attending).map((member) => keys.get(member.id) ?? '')
    const paths = own.map(
      (key) => `/ws/meeting/${id}/${key}/{first}?history=newest&crowd=brief&amendments=changes`,
    )
    const audience = new Audience(paths, nodes.map(targetOf))
    stage.after(() => Promise.resolve(audience.close()))
    const voters = members.map(({ id: member }, n) => ({
      client: audience.clients[n % attending] as Client,
      member,
    }))
    const sitting = new Sitting({ stage, nodes, id, keys: own, audience, voters })
    await audience.join(audience.clients.slice(0, 1))
    let hasRoll = false
    const stop = audience.on('assembly', () => (hasRoll = true))
    sitting.chair({ type: 'rules', rules: secretRules })
    await audience.until('the roll is read', () => hasRoll)
    stop()
    return sitting
  }

  /** The bytes that all pages have received on their sockets. */
  received(): number {
    return total(this.audience.clients.map(({ bytes }) => bytes))
  }

  chair(command: object): void {
    this.audience.send(this.audience.clients[0] as Client, command)
  }

  /** The chair records the proxies, one after the other. */
  async recordProxies(): Promise<void> {
    for (const { client, member } of this.voters.slice(this.audience.clients.length))
      this.chair({ type: 'mandate', principal: member, holder: this.voters[client.index]?.member, note: '' })
    await this.audience.acknowledged()
  }

  async join(): Promise<void> {
    await this.audience.join(this.audience.clients.slice(1))
  }

  /** From here on, every line that a page is due is counted. */
  async open(): Promise<void> {
    this.#countedFrom = await this.#stage.lastId(this.id)
    for (const client of this.audience.clients)
      Object.assign(client, { after: this.#countedFrom, count: 0, sum: 0 })
    await this.audience.tellAll('seal', () => this.chair({ type: 'open' }))
  }

  /** Puts a question, and returns its `poll`. */
  async put<Poll extends { id: number }>(terms: object): Promise<Poll> {
    const putting = (): void => this.chair({ type: 'newpoll', minutes: 30, ...terms })
    return await this.audience.tellAll<Poll>('poll', () => this.audience.tellAll('votes', putting))
  }

  /** Does what ends a question, and waits until its result is sealed. Throws unless all votes were counted. */
  async decide(work: () => unknown, carries = true): Promise<Result> {
    const { audience } = this
    let result: Result | undefined
    await audience.tellAll('seal', async () => (result = await audience.tellAll<Result>('pollend', work)))
    await audience.acknowledged()
    if (result?.outcome.notVoted !== 0 || result.outcome.carried !== carries)
      throw new Error(`not the expected result: ${JSON.stringify(result)}`)
    return result
  }

  /** An open vote, in which all vote at the same moment. */
  async vote(
    terms: { question: string },
    choiceOf: (place: number) => Choice,
    carries = true,
  ): Promise<Result> {
    const { id: poll } = await this.put(terms)
    return await this.decide(() => {
      for (const [place, { client, member }] of this.voters.entries())
        this.audience.send(client, {
          type: 'vote',
          question: terms.question,
          poll,
          for: member,
          vote: choiceOf(place),
        })
    }, carries)
  }

  /** Finishes the meeting, and waits until its minutes are stored. */
  async finish(): Promise<void> {
    const { sql } = this.#stage
    await this.audience.tellAll('seal', () => this.chair({ type: 'finish' }))
    await this.audience.until(
      'the minutes are written',
      async () => (await sql`select from plenum.minutes where meeting_id = ${this.id}`).count > 0,
    )
  }

  /** Finishes the meeting, and asks for its minutes as soon as that is acknowledged: they are not written yet. */
  async finishAndRead(): Promise<void> {
    await this.audience.tellAll('seal', async () => {
      this.chair({ type: 'finish' })
      await this.audience.acknowledged()
      await this.readAtOnce('minutes.json', 1)
    })
  }

  /** The first `readers` members fetch one of the meeting's documents. Returns its size in bytes. */
  async readAtOnce(path: string, readers: number): Promise<number> {
    const read = async (key: string, place: number): Promise<number> => {
      const node = this.nodes[place % this.nodes.length] as Plenum
      const { ok, status, body } = await fetch(node.url(`/meeting/${this.id}/${key}/${path}`))
      if (!ok || !body) throw new Error(`${path} was answered with ${status}`)
      let bytes = 0
      for await (const piece of body as AsyncIterable<Uint8Array>) bytes += piece.length
      return bytes
    }
    return median(await Promise.all(this.#keys.slice(0, readers).map(read)))
  }

  async systemLines(code: LineCode): Promise<string[]> {
    const rows = await this.#stage.sql<{ message: string }[]>`
      select l.message from plenum.line c join membership_meetingmessagelog l on l.id = c.line_id
      where c.meeting_id = ${this.id} and c.code = ${code}`
    return rows.map(({ message }) => message)
  }

  /** The lines since the opening that pages lack or got twice. */
  async wrongLines(isCrowd: boolean): Promise<{ lost: number; repeated: number }> {
    const [all, own] = [await this.#linesBut([]), await this.#linesBut(isCrowd ? leftOut.brief : [])]
    return await this.audience.wrongLines(({ index }) => (index === 0 ? all : own))
  }

  /** All close their pages, and the server has stored that. */
  async leave(): Promise<void> {
    const { sql } = this.#stage
    for (const client of this.audience.clients) client.leave()
    await this.audience.until(
      'all have left',
      async () =>
        (await sql`select from plenum.stay where meeting_id = ${this.id} and went is null limit 1`).count ===
        0,
    )
  }

  async #linesBut(codes: readonly string[]): Promise<Expected> {
    const [row] = await this.#stage.sql<[Expected]>`
      select count(*)::int count, coalesce(sum(l.id), 0)::float8 sum, coalesce(max(l.id), 0)::int last
      from membership_meetingmessagelog l left join plenum.line c on (c.meeting_id, c.line_id) = (l.meeting_id, l.id)
      where l.meeting_id = ${this.id} and l.id > ${this.#countedFrom} and coalesce(c.code, '') <> all(${codes}::text[])`
    return row
  }
}
