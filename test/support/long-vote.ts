import assert from 'node:assert/strict'
import { type DeskData, type LongTerms, usualTerms } from '../../src/meeting/long/data.ts'
import type { Association, Reply } from './association.ts'
import { moveTime } from './move-time.ts'
import { until } from './until.ts'
import type { Phase } from '../../src/meeting/voting/phase-kinds.ts'

export const motion = (question: string, more = {}) => ({
  item: null,
  text: '',
  draft: { kind: 'motion', question, ...more },
})

export const election = (question: string, answers?: string[], method = 'limited', seats = 1, more = {}) => ({
  item: null,
  text: '',
  draft: { kind: 'election', question, answers, election: { method, seats }, ...more },
})

/** A time as the organiser's form sends it for the zone UTC. */
export const inHours = (hours: number) => new Date(Date.now() + hours * 3_600_000).toISOString().slice(0, 16)

/** A vote without a meeting, driven as its pages do. Its times are moved in the database. */
export class LongVote {
  readonly club: Association
  readonly id: number
  /** The path with the organiser's pass. */
  readonly officers: string
  keys = new Map<number, string>()

  constructor(club: Association, id: number, officers: string) {
    this.club = club
    this.id = id
    this.officers = officers
  }

  /** The path with a member's key. */
  async pathOf(member: number): Promise<string> {
    if (!this.keys.has(member)) this.keys = await this.club.keys(this.id)
    return `/meeting/${this.id}/${this.keys.get(member)}`
  }

  /** Asks as a member, as in `as(7, 'answers', { answers })`. Without a body it is a GET. */
  async as(member: number, name: string, body?: unknown): Promise<Reply> {
    return await this.at(await this.pathOf(member), name, body)
  }

  at(path: string, name: string, body?: unknown): Promise<Reply> {
    const headers = { 'content-type': 'application/json' }
    return this.club.request(body === undefined ? 'GET' : 'POST', `${path}/vote.${name}`, headers, body)
  }

  /** Asks as the organiser, and fails on a refusal. */
  async desk(name = 'desk', body?: unknown): Promise<DeskData> {
    const { status, text, json } = await this.at(this.officers, name, body)
    assert.equal(status, 200, text)
    return json
  }

  /** Sends a member's choices, in the order of the questions, and fails on a refusal. Null leaves a question out. */
  async cast(member: number, ...choices: unknown[]): Promise<void> {
    const { status, text } = await this.as(member, 'answers', { answers: answersOf(choices) })
    assert.equal(status, 200, text)
  }

  /** The first backer nominates a member or an outsider for the first item, and the others second. Fails on a refusal. */
  async nominate(who: number | string, ...backers: number[]): Promise<void> {
    const nominee = typeof who === 'string' ? { member: null, name: who } : { member: who }
    for (const [n, backer] of backers.entries()) {
      const { status, text } = await this.as(backer, 'nomination', {
        item: 1,
        act: n === 0 ? 'nominate' : 'second',
        nominee,
      })
      assert.equal(status, 200, text)
    }
  }

  /** A member stands for the first item, or accepts. Fails on a refusal. */
  async stand(member: number, statement = ''): Promise<void> {
    const { status, text } = await this.as(member, 'candidacy', { item: 1, stands: true, statement })
    assert.equal(status, 200, text)
  }

  async phase(): Promise<Phase> {
    const [{ phase }] = await this.club.db.sql<
      [{ phase: Phase }]
    >`select phase from plenum.long_vote where meeting_id = ${this.id}`
    return phase
  }

  async reaches(phase: Phase): Promise<void> {
    await until(`the vote is ${phase}`, async () => (await this.phase()) === phase, 20_000)
  }

  /** Lets the opening time come, also the end of any nominations, and waits for the clock. */
  async begin(phase: Phase = 'open'): Promise<void> {
    await moveTime(this.club.db.sql, this.id)`
      with moved as (update membership_meeting set dateandtime = now() where id = ${this.id})
      update plenum.long_vote set planned_at = planned_at - interval '1 minute',
        nominations_until = case when nominations_until is not null
          then now() - coalesce((terms ->> 'acceptDays')::int, 0) * interval '24 hours' end
      where meeting_id = ${this.id}`
    await this.reaches(phase)
  }

  /** Makes an open vote `hours` long, of which `left` remain, and lets no server have run for the last `down` hours. */
  async wasDown({ hours = 336, left, down }: { hours?: number; left: number; down: number }): Promise<void> {
    const { sql } = this.club.db
    await moveTime(sql, this.id)`
      with silent as (update plenum.long_clock set seen_at = now() - ${down}::float * interval '1 hour')
      update plenum.long_vote set opened_at = now() - ${hours - left}::float * interval '1 hour',
        until = now() + ${left}::float * interval '1 hour'
      where meeting_id = ${this.id}`
    const signs = () => sql`select from plenum.long_clock where seen_at > now() - interval '1 minute'`
    await until('the clock has seen the gap', async () => (await signs()).length > 0, 20_000)
  }

  /** Lets the closing time come now. */
  async timeUp(): Promise<void> {
    await moveTime(this.club.db.sql, this.id)`
      update plenum.long_vote set until = now() where meeting_id = ${this.id}`
  }

  /** Lets the closing time come, and says that no more forms have arrived. */
  async close(): Promise<void> {
    await this.timeUp()
    await until('the vote has closed', async () => (await this.phase()) !== 'open', 20_000)
    if ((await this.phase()) === 'collecting') await this.desk('count', {})
  }

  /** Closes the vote, and waits for the signed minutes. */
  async end(): Promise<DeskData> {
    await this.close()
    await this.reaches('over')
    return await this.desk()
  }

  async minutes(file = 'minutes.json'): Promise<Reply> {
    return await this.club.request('GET', `${this.officers}/${file}`, {})
  }
}

/** The items of a new vote are numbered from 1. */
export const answersOf = (choices: unknown[]) =>
  choices.flatMap((choice, n) => (choice === null ? [] : [{ item: n + 1, choice }]))

type Options = {
  chair: number
  questions?: object[]
  terms?: Partial<LongTerms>
  /** Further fields of the meeting, such as `members`, and of the plan, such as `nominationsUntil`. */
  meeting?: object
  plan?: object
  rules?: object
  /** By default it is open. A `waiting` one opens in a day. */
  phase?: 'draft' | 'waiting' | 'open'
}

/** Makes a long vote that ends in a week. */
export async function makeLongVote(
  club: Association,
  { chair, questions = [motion('Buy a boat?')], terms, meeting, plan, rules, phase = 'open' }: Options,
): Promise<LongVote> {
  const times = { zone: 'UTC', when: inHours(phase === 'open' ? 0 : 24), until: inHours(7 * 24) }
  const id = await club.schedule(chair, { title: 'Circular resolution', ...times, ...meeting })
  if (rules)
    await club.db
      .sql`update plenum.assembly set rules = ${JSON.stringify(rules)}::text::jsonb where meeting_id = ${id}`
  const { path } = await club.ok('POST', `/meetings/${id}/pass`)
  const vote = new LongVote(club, id, path)
  const usual = { ...usualTerms, ...(terms?.names === 'totals' && { sharesMayTell: true }) }
  const whole = { text: '', terms: { ...usual, ...terms }, nominationsUntil: null, questions, ...plan }
  await vote.desk('plan', whole)
  if (phase !== 'draft') assert.equal((await vote.desk('release', {})).phase, phase)
  return vote
}
