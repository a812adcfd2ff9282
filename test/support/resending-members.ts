import { setTimeout as wait } from 'node:timers/promises'
import type { Sql } from 'postgres'
import { type Outcome, type History, type MemberHistory } from './history.ts'
import type { MeetingFixture } from './meeting-fixture.ts'
import type { Random } from './random.ts'
import { Resender } from './resender.ts'
import { until } from './until.ts'

type Asked<What> = What & { id: string }

/**
 * Members who talk and vote, and resend every command until it is answered. The first one opens and ends
 * polls.
 */
export class ResendingMembers {
  readonly clients: readonly Resender[]
  readonly #sql: Sql
  readonly #meeting: MeetingFixture
  readonly #random: Random
  /** These lists are indexed by member. */
  readonly #said: Asked<{ text: string }>[][]
  readonly #votes: Asked<{ poll: number; answer: number }>[][]
  /** The index of the member whom the chair kicks repeatedly, and who rejoins immediately. */
  readonly #kicked: number | null
  #talking: Promise<void> | null = null
  #isOver = true
  #turns = 0
  #request = ''
  /** The line that everybody was last given time to read. */
  #read: { last: number; readWithin: number } | null = null

  constructor(sql: Sql, meeting: MeetingFixture, random: Random, kicked: number | null = null) {
    this.#kicked = kicked
    this.#sql = sql
    this.#meeting = meeting
    this.#random = random
    this.clients = meeting.members.map((_, index) => new Resender(meeting, index))
    this.#said = this.clients.map(() => [])
    this.#votes = this.clients.map(() => [])
  }

  say(index: number, text: string): void {
    const id = this.clients[index]?.send({ type: 'message', message: text }) ?? ''
    this.#said[index]?.push({ text, id })
  }

  /** Each member sends something every `paceMs`, until `settle` is called. */
  resume(paceMs = 10): void {
    if (this.#talking) return
    this.#isOver = false
    this.#read = null
    this.#talking = this.#talk(paceMs)
  }

  /** Stops the talk, waits for all answers, and gives everybody up to `readWithin` to receive the record. */
  async settle(milliseconds = 40_000, readWithin = milliseconds): Promise<void> {
    this.#isOver = true
    await this.#talking
    this.#talking = null
    await until(
      'all is answered',
      () => this.clients.every(({ waiting, isHere }) => waiting === 0 && isHere),
      milliseconds,
    )
    await until('who was kicked is back', () => this.#isKickedBack(), milliseconds)
    await this.#readAll(readWithin)
  }

  async #readAll(readWithin: number): Promise<void> {
    const last = (await this.#meeting.record()).at(-1)?.id ?? 0
    await until(
      'all have read all',
      () => this.clients.every(({ lines }) => (lines.at(-1)?.id ?? 0) >= last),
      readWithin,
    ).catch(() => undefined) // The history will show who is missing what.
    this.#read = { last, readWithin }
  }

  async leave(): Promise<void> {
    this.#isOver = true
    await Promise.all([this.#talking, ...this.clients.map((client) => client.leave())])
  }

  /** Returns the history so far. All members must be present. */
  async history(): Promise<History> {
    for (;;) {
      const history = await this.#snapshot()
      // The server writes lines by itself too, as when a poll ends. They get the same time to arrive.
      if (!this.#read || (history.record.at(-1)?.id ?? 0) === this.#read.last) return history
      await this.#readAll(this.#read.readWithin)
    }
  }

  async #snapshot(): Promise<History> {
    const sql = this.#sql
    const polls = await sql<History['polls'][number][]>`
      select id, question, ending, (select coalesce(json_agg(json_build_array(member_id, answer)), '[]')
        from plenum.vote where poll_id = poll.id) votes
      from plenum.poll where meeting_id = ${this.#meeting.id}`
    const members = this.clients.map((client, index): MemberHistory => {
      const known = <What>(asked: readonly Asked<What>[]): (What & { outcome: Outcome })[] =>
        asked.map((one) => ({ ...one, outcome: client.fateOf(one.id) }))
      return {
        member: this.#meeting.user(index),
        name: this.#meeting.name(index),
        said: known(this.#said[index] ?? []),
        votes: known(this.#votes[index] ?? []),
        first: 0,
        shown: client.lines.map(({ id }) => id),
        endings: client.endings,
        isHere: index !== this.#kicked,
      }
    })
    return { members, polls, record: await this.#meeting.record() }
  }

  /** Their client may not know of the last kick yet, so the database is asked. */
  async #isKickedBack(): Promise<boolean> {
    if (this.#kicked === null) return true
    const { length } = await this.#sql`
      select from plenum.attendance
      where meeting_id = ${this.#meeting.id} and member_id = ${this.#meeting.user(this.#kicked)} and left_at is null`
    return length === 1
  }

  #isVotedIn(poll: number): boolean {
    return this.#votes.some((votes, index) =>
      votes.some((vote) => vote.poll === poll && this.clients[index]?.fateOf(vote.id) === 'done'),
    )
  }

  async #talk(paceMs: number): Promise<void> {
    for (; !this.#isOver; await wait(paceMs)) {
      const turn = ++this.#turns
      for (const [index, client] of this.clients.entries()) {
        if (client.waiting > 20) continue
        this.say(index, `${index} says ${turn}`)
        const { poll } = client
        if (!poll || !this.#random.chance(0.3)) continue
        const answer = this.#random.below(2)
        const vote = { type: 'vote', question: poll.question, poll: poll.id, vote: answer }
        this.#votes[index]?.push({ poll: poll.id, answer, id: client.send(vote) })
      }
      this.#chair(turn)
    }
  }

  /**
   * The chair sends one request at a time, because a stale one would end the next poll. A poll is ended only after it
   * has a vote.
   */
  #chair(turn: number): void {
    const [chair] = this.clients
    if (!chair || chair.isPending(this.#request)) return
    if (turn % 20 === 1 && !chair.poll)
      this.#request = chair.send({
        type: 'newpoll',
        question: `Poll ${turn}?`,
        answers: ['yes', 'no'],
        minutes: 60,
      })
    else if (turn % 50 === 0 && chair.poll && this.#isVotedIn(chair.poll.id))
      this.#request = chair.send({ type: 'abortpoll' })
    else if (turn % 10 === 5 && this.#kicked !== null)
      this.#request = chair.send({ type: 'kick', user: this.#meeting.user(this.#kicked), canrejoin: true })
  }
}
