import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { FloorData } from '../../../src/meeting/parts/floor/data.ts'
import { ask, enroll, houseRules, toldOf } from '../../support/assembly.ts'
import type { Member } from '../../support/meeting-client.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { Random } from '../../support/random.ts'
import { openServerFixture } from '../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }
const called = { mode: 'called', quietFirst: true, seconds: { speak: 60 } } as const
const kinds = ['speak', 'speak', 'speak', 'order', 'reply', 'question'] as const
const seed = 20260101

/** Returns the part of the floor that must be the same for everybody. */
const shownIn = ({ speaker, queue, waiting, open }: FloorData): string =>
  [speaker && `${speaker.number} speaks`, ...queue.map(({ number }) => number), `of ${waiting}`, open].join(
    ' ',
  )

const floorsOf = (member: Member): FloorData[] =>
  (member.frames as readonly { type: string; data?: unknown }[])
    .filter(({ type }) => type === 'floor')
    .map(({ data }) => data as FloorData)

test('fifty people see the same list at all times, also after a crash', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const meeting = await createMeetingFixture(sql, { socketUrl: (path) => plenum.socketUrl(path) }, 51, {
    allowrejoin: true,
  })
  const indexes = meeting.members.map((_, index) => index)
  await enroll(sql, meeting, indexes)
  const joinAll = () => Promise.all(indexes.slice(0, 50).map((index) => meeting.join(index, v1)))
  let people = await joinAll()
  const [chair, ben] = people as [Member, Member]
  const stock = await meeting.join(50)

  const raise = { type: 'raise', kind: 'speak' }
  assert.equal(await ask(chair, raise), 'This meeting has no rules')
  assert.equal(await ask(chair, { type: 'rules', rules: { ...houseRules, floor: called } }), 'done')
  assert.equal(await ask(ben, raise), 'Meeting is not open')
  assert.equal(await ask(chair, { type: 'open' }), 'done')

  // Only the speaker may write. People on the stock page write "hand" to ask for the floor.
  const silent = 'Raise your hand: only who has the floor may write now'
  assert.equal(await ask(ben, { type: 'message', message: 'Me too' }), silent)
  stock.say('I want to speak')
  assert.equal((await stock.next('error')).msg, silent)
  stock.say('hand')
  await ben.line('hand')
  assert.equal(await ask(ben, { type: 'call', user: meeting.user(1) }), 'Permission denied')
  assert.equal(await ask(chair, { type: 'call' }), 'There is nobody on the list')
  assert.equal(await ask(chair, { type: 'enqueue', user: meeting.user(50) }), 'done')
  assert.equal(await ask(chair, { type: 'call', user: meeting.user(50) }), 'done')
  await stock.line(`${meeting.name(50)} has the floor`)
  stock.say('Thank you')
  await ben.line('Thank you')
  assert.equal(await ask(ben, { type: 'raise', kind: 'order', note: 'the\nvote' }), 'done')
  await stock.line(`${meeting.name(1)} raised a point of order: the vote`)

  const random = new Random(seed)
  const someCommand = (): [by: Member, command: object] => {
    const user = meeting.user(random.below(51))
    const kind = random.pick(kinds)
    const byChair = [
      { type: 'call' },
      { type: 'call', user },
      { type: 'enqueue', user, kind },
      { type: 'lower', user },
      { type: 'pause', paused: random.chance(0.5) },
      { type: 'endspeech' },
      { type: 'queue', open: random.chance(0.8) },
    ]
    if (random.chance(0.2)) return [chair, random.pick(byChair)]
    return [random.pick(people), random.chance(0.75) ? { type: 'raise', kind } : { type: 'lower', kind }]
  }
  const before = people.map((member) => floorsOf(member).length)
  await Promise.all(Array.from({ length: 400 }, () => ask(...someCommand())))
  const last = { type: 'hands', question: 'A break?' }
  assert.equal(await ask(chair, last), 'done')
  const isLast = ({ hands }: FloorData): boolean => hands?.question === last.question
  const ends = await Promise.all(people.map((member) => toldOf(member, 'floor', isLast)))
  const stories = people.map((member, index) => floorsOf(member).slice(before[index]).map(shownIn))
  assert.ok(new Set(stories[0]).size > 10, 'they have seen many lists')
  for (const story of stories) assert.deepEqual(story, stories[0])
  const [end] = ends
  assert.ok(end && end.waiting > 10, `the list is long enough to be in disorder: ${end?.waiting}`)
  for (const [index, data] of ends.entries()) {
    const place: number = end.queue.findIndex(({ user }) => user === meeting.user(index)) + 1
    if (place > 0 || end.waiting === end.queue.length) assert.equal(data.yourPlace, place || null)
  }

  await plenum.kill()
  plenum = await fixture.restart(plenum)
  people = await joinAll()
  // Rejoining changed nothing: members who were not back yet kept their places.
  assert.equal(await ask(people[0] as Member, { type: 'hands', question: 'Again?' }), 'done')
  for (const member of people) {
    const data = await toldOf(member, 'floor', ({ hands }) => hands?.question === 'Again?')
    assert.equal(shownIn(data), shownIn(end))
  }
})
