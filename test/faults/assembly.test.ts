import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkMinutes } from '../../src/meeting/minutes/verify.ts'
import { enroll, houseRules } from '../support/assembly.ts'
import { KilledServer } from '../support/killed-server.ts'
import { isLong } from '../support/long-form.ts'
import { createMeetingFixture, type MeetingFixture } from '../support/meeting-fixture.ts'
import { Random, seed } from '../support/random.ts'
import { Resender } from '../support/resender.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { until } from '../support/until.ts'

const kills = isLong ? 100 : 6
const members = 5
const maxLifeMs = 3000
const timeoutMs = 60_000
const names = ['Ada', 'Ben', 'Cy']

/** People who work through an agenda, and resend each command until it is answered. */
class Evening {
  readonly #people: readonly Resender[]
  readonly #meeting: MeetingFixture
  readonly #random: Random
  /** The acknowledged changes, item by item. */
  readonly titles: string[] = []
  readonly speakers: string[] = []
  readonly tallies: number[][] = []

  constructor(meeting: MeetingFixture, people: readonly Resender[], random: Random) {
    this.#meeting = meeting
    this.#people = people
    this.#random = random
  }

  /** Sends the commands together; each has to succeed. */
  async all(...commands: (readonly [by: number, command: object])[]): Promise<void> {
    const sent = commands.map(([by, command]) => {
      const person = this.#people[by]
      assert.ok(person)
      return { person, command, id: person.send(command) }
    })
    await until('all is answered', () => sent.every(({ person, id }) => !person.isPending(id)), timeoutMs)
    for (const { person, command, id } of sent)
      assert.equal(person.rejected.get(id), undefined, JSON.stringify(command))
  }

  /** An item is added and started, two members speak on it, and an election is held. */
  async dealWithItem(): Promise<void> {
    const random = this.#random
    const number = this.titles.length + 1
    const title = `Matter ${number}`
    await this.all([0, { type: 'item', title, notes: `Notes of ${title}` }])
    this.titles.push(title)
    const speakers = [1 + random.below(2), 3 + random.below(2)]
    await this.all(
      [0, { type: 'goto', item: number }],
      ...speakers.map((by) => [by, { type: 'raise', note: title }] as const),
    )
    await this.all([0, { type: 'call' }], [0, { type: 'call' }], [0, { type: 'endspeech' }])
    this.speakers.push(...speakers.map((by) => this.#meeting.name(by)).sort())

    const question = `Who does ${title}?`
    const election = { method: 'approval', seats: 1 }
    await this.all([
      0,
      { type: 'newpoll', kind: 'election', question, answers: names, election, minutes: 60 },
    ])
    const papers = this.#people.map(() => names.map(() => random.below(2)))
    await this.all(...papers.map((vote, by) => [by, { type: 'vote', question, vote }] as const))
    this.tallies.push(names.map((_, name) => papers.filter((paper) => paper[name] === 1).length))
    const [chair] = this.#people
    await until('the election is over', () => chair?.result?.question === question, timeoutMs)
    assert.deepEqual(chair?.result?.tally, this.tallies.at(-1))
  }
}

test(`kill -9 ${kills} times during agenda, floor, elections and sealing: everything acknowledged is stored once, and the minutes verify`, async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  const first = await fixture.start()
  const meeting = await createMeetingFixture(sql, first, members, { allowrejoin: true })
  const indexes = meeting.members.map((_, index) => index)
  await enroll(sql, meeting, indexes)
  const server = new KilledServer(fixture, first, {
    ...{ random: new Random(seed), times: kills, maxLifeMs },
  })
  const people = indexes.map((index) => new Resender(meeting, index))
  t.after(() => Promise.all(people.map((person) => person.leave())))
  await until('all are here', () => people.every(({ isHere }) => isHere), timeoutMs)
  const evening = new Evening(meeting, people, new Random(seed + 1))
  await evening.all([0, { type: 'rules', rules: houseRules }], [0, { type: 'open' }])
  const killing = server.run()
  while (!server.isOver) await evening.dealWithItem()
  await killing
  await evening.all([0, { type: 'finish' }])

  const items = await sql<{ title: string; notes: string; state: string }[]>`
    select title, notes, state from plenum.item where meeting_id = ${meeting.id} order by position`
  const expected = evening.titles.map((title) => ({ title, notes: `Notes of ${title}`, state: 'done' }))
  assert.deepEqual([...items], expected)
  const spoken = (await meeting.texts()).filter((text) => text.endsWith(' has the floor'))
  assert.deepEqual(spoken.toSorted(), evening.speakers.map((name) => `${name} has the floor`).toSorted())
  const { status, body } = await server.now.get(`/meeting/${meeting.id}/${meeting.key(0)}/minutes.json`)
  assert.equal(status, 200, body)
  const minutes = JSON.parse(body) as { facts: { polls: { tally: number[] }[] } }
  assert.deepEqual(
    minutes.facts.polls.map(({ tally }) => tally),
    evening.tallies,
  )
  const checks = await checkMinutes(minutes, null)
  assert.deepEqual(
    checks?.filter(({ ok }) => ok === false),
    [],
  )
  const repeats = people.reduce((sum, person) => sum + person.repeats, 0)
  t.diagnostic(`${kills} kills in ${items.length} items; ${repeats} commands sent again`)
})
