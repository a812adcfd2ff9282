import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import type { Checker } from '../../src/meeting/parts/ballot/check.ts'
import { checkBallots } from '../../src/meeting/parts/ballot/published.ts'
import type { Ballot } from '../../src/meeting/parts/ballot/texts.ts'
import { enroll } from '../support/assembly.ts'
import { KilledServer } from '../support/killed-server.ts'
import { isLong } from '../support/long-form.ts'
import { createMeetingFixture, type MeetingFixture } from '../support/meeting-fixture.ts'
import { Random, seed } from '../support/random.ts'
import { Resender } from '../support/resender.ts'
import { checkerOf, makePaper, post, secretMotion, secretRules } from '../support/secret-vote.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { until } from '../support/until.ts'

const kills = Number(process.env['PLENUM_FAULT_KILLS'] ?? (isLong ? 100 : 4))
const present = 40
const holders = 10
/**
 * Ballots are batched for two seconds before they are stored, so a server that never lives longer stores
 * none.
 */
const maxLifeMs = 8000
const timeoutMs = 60_000

/** Members who vote secretly, some also as proxies, and keep retrying. */
class SecretVoters {
  readonly clients: readonly Resender[]
  readonly #meeting: MeetingFixture
  readonly #random: Random
  readonly #server: KilledServer
  /** Each vote, with the client that casts it. */
  readonly #votes: readonly { by: Resender; principal: number }[]

  constructor(meeting: MeetingFixture, server: KilledServer, random: Random) {
    this.clients = Array.from({ length: present }, (_, index) => new Resender(meeting, index))
    this.#meeting = meeting
    this.#server = server
    this.#random = random
    this.#votes = meeting.members.map(({ id }, index) => ({
      by: this.clients[index < present ? index : index - present + 1] ?? this.chair,
      principal: id,
    }))
  }

  get chair(): Resender {
    const [chair] = this.clients
    assert.ok(chair)
    return chair
  }

  /** Sends a command as the chair. `mayBe` is the only acceptable refusal. */
  async order(command: object, mayBe?: string): Promise<void> {
    const id = this.chair.send(command)
    await until(JSON.stringify(command), () => !this.chair.isPending(id), timeoutMs)
    const refused = this.chair.rejected.get(id)
    if (refused !== undefined) assert.equal(refused, mayBe)
  }

  async open(): Promise<void> {
    await this.order({ type: 'rules', rules: secretRules })
    await this.order({ type: 'open' })
    for (const { by, principal } of this.#votes.slice(present)) {
      const holder = this.#meeting.user(this.clients.indexOf(by))
      await this.order({ type: 'mandate', principal, holder, note: 'by letter' })
    }
  }

  /** Runs a secret vote from question to list. Returns the number of ballots counted. */
  async vote(question: string): Promise<number> {
    // A tie would wait for the chair.
    await this.order({ ...secretMotion, question, minutes: 60, majority: 'statutes' })
    await until(
      'all know the question',
      () => this.clients.every(({ poll }) => poll?.question === question),
      timeoutMs,
    )
    const checker = await checkerOf(
      this.#meeting.id,
      this.chair.poll as unknown as Parameters<typeof checkerOf>[1],
    )
    const ballots = await this.#draw(checker)
    await this.order({ type: 'openurn' }, 'The urn is open')
    const stamps = await this.#cast(checker.vote.poll, ballots)
    const { poll } = checker.vote
    await until('the vote is over', () => this.chair.result?.id === poll, timeoutMs)
    const checked = await checkBallots(await this.#list(poll))
    assert.ok(checked?.list)
    assert.deepEqual(
      checked.checks.filter(({ ok }) => !ok),
      [],
    )
    const counted = checked.list.ballots.map(({ pk, stamp }) => [pk, stamp] as const)
    assert.equal(counted.length, stamps.size, 'each that was stamped is counted once, and no other')
    assert.deepEqual(new Map(counted), stamps)
    assert.deepEqual(this.chair.result?.tally, checked.list.tally)
    return stamps.size
  }

  async #draw(checker: Checker): Promise<Ballot[]> {
    const { poll } = checker.vote
    const drawn = await Promise.all(
      this.#votes.map(async ({ by, principal }) => {
        const paper = await makePaper(checker)
        by.send({ type: 'paper', poll, for: principal, blinded: paper.blinded })
        return { ...paper, signed: () => by.papers.get(`${poll} ${principal}`) }
      }),
    )
    await until('all have their papers', () => drawn.every(({ signed }) => signed() !== undefined), timeoutMs)
    return await Promise.all(
      drawn.map(async ({ signed, unblind }) => {
        const write = await unblind(signed() ?? '')
        return await write(this.#random.pick([0, 1, 2, null]))
      }),
    )
  }

  /** Casts the ballots and returns their stamps. Sometimes a few are left out, or the chair ends the vote early. */
  async #cast(poll: number, ballots: readonly Ballot[]): Promise<Map<string, string>> {
    const voting = this.#random.chance(0.5) ? ballots : ballots.slice(3)
    const enough = this.#random.chance(0.5) ? voting.length : Math.ceil(voting.length / 2)
    const stamps = new Map<string, string>()
    const cast = async (ballot: Ballot): Promise<void> => {
      await wait(this.#random.below(4000))
      for (;;) {
        const answer = await post(this.#server.now, poll, ballot).catch(() => null)
        if (answer?.status === 200)
          return void stamps.set(ballot.pk, (JSON.parse(answer.text) as { stamp: string }).stamp)
        if (answer && answer.status < 500) return assert.equal(answer.text, 'The ballot is closed')
        await wait(100)
      }
    }
    const casting = Promise.all(voting.map(cast))
    await until('enough have voted', () => stamps.size >= enough, timeoutMs)
    await this.order({ type: 'endpoll' }, 'There is no active poll')
    await casting
    return stamps
  }

  async #list(poll: number): Promise<string> {
    const path = `/meeting/${this.#meeting.id}/${this.#meeting.key(0)}/ballots/${poll}.json`
    for (;;) {
      const answer = await this.#server.now.get(path).catch(() => null)
      if (answer?.status === 200) return answer.body
      if (answer) assert.equal(answer.status, 503, answer.body)
      await wait(100)
    }
  }
}

test(`kill -9 ${kills} times during secret votes of ${present} members who hold ${holders} extra votes: each stamped ballot is counted once, and nothing else is`, async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  const first = await fixture.start()
  const meeting = await createMeetingFixture(sql, first, present + holders, { allowrejoin: true })
  await enroll(
    sql,
    meeting,
    meeting.members.map((_, index) => index),
  )
  const server = new KilledServer(fixture, first, {
    ...{ random: new Random(seed), times: kills, maxLifeMs },
  })
  const voters = new SecretVoters(meeting, server, new Random(seed + 1))
  t.after(() => Promise.all(voters.clients.map((client) => client.leave())))
  await until('all are here', () => voters.clients.every(({ isHere }) => isHere), timeoutMs)
  await voters.open()
  const killing = server.run()
  const counted: number[] = []
  while (counted.length === 0 || !server.isOver) {
    counted.push(await voters.vote(`Question ${counted.length + 1}?`))
    t.diagnostic(`ballots counted: ${counted.at(-1)}; kills so far: ${server.killed}`)
  }
  await killing
  const repeats = voters.clients.reduce((sum, client) => sum + client.repeats, 0)
  t.diagnostic(
    `${kills} kills in ${counted.length} votes; ballots counted: ${counted.join(', ')}; ${repeats} commands sent again`,
  )
})
