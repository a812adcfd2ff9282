import assert from 'node:assert/strict'
import { test, type TestContext } from 'node:test'
import { newSecret } from '../parts/ballot/state.ts'
import type { Telling } from '../model/telling.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import type { Mandate } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import { houseRules } from '../../../test/support/assembly.ts'
import {
  assemblyWith,
  ada,
  attendeeOf,
  bob,
  dan,
  eve,
  meetingOf,
  teaPoll,
  textsOf,
} from '../../../test/support/view.ts'
import { Tail } from '../../hub/tail.ts'
import { announcer } from './announce.ts'
import type { Fact } from '../model/facts.ts'
import { apply } from './view.ts'
import { assemblyDue, assemblyNextDue } from '../assembly/due.ts'
import { voteRefusal } from '../voting/right.ts'
import { countAssembly } from '../assembly/state.ts'
import type { PackedQuestion } from '../model/question.ts'

const now = 40_000
const rules = announcer({
  ...{ version: '0.1.0', timezone: 'Europe/Paris', utcOffset: 3600, graceMs: 10_000 },
  ...{ ratePerSecond: () => 5, wallClock: () => 1_773_514_931_123 },
})

const mandateOf = (principal: MemberId, holder: MemberId): Mandate => ({
  ...{ principal, principalName: `Member ${principal}`, holder, holderName: `Member ${holder}` },
  source: 'self',
})

/** An open meeting in which everybody up to `size` may vote; Ada is its chair. */
function assemblyOf(
  size: number,
  attendees: Attendee[],
  mandates: Mandate[],
  question: Partial<PackedQuestion> | null = null,
): Meeting {
  const ids = Array.from({ length: size }, (_, index) => index + 1)
  const roll = ids.map((id): [MemberId, string, boolean] => [id, `Member ${id}`, false])
  const unlimited = { ...houseRules, mandates: { ...houseRules.mandates, perHolder: null } }
  const census = { entitled: size, present: 3, represented: 0, needed: 0, quorate: true, call: 1 } as const
  const asked: PackedQuestion = {
    ...{ number: 1, kind: 'choice', mode: 'hidden', roles: null, majority: null, repeats: null, barred: [] },
    ...{ census, electors: ids, casters: [] },
    ...question,
  }
  const meeting = meetingOf({
    attendees,
    assembly: assemblyWith({ rules: unlimited, roll, mandates }),
    ...(question && { poll: teaPoll([[2, 1]], { assembly: asked }) }),
  })
  countAssembly(meeting, now)
  return meeting
}

const joined = (who: Attendee): Fact => ({
  type: 'joined',
  people: [{ ...who, key: '', subscriber: 100 + who.id, previous: null, arrival: 'joined' }],
})

/** Returns the individually addressed frames of one type, as subscriber and data. */
function toldAlone(tellings: readonly Telling[], type: string): [subscriber: number, data: unknown][] {
  return tellings.flatMap((telling) =>
    telling.type !== 'one'
      ? []
      : textsOf(telling.v1)
          .map((text) => JSON.parse(text) as { type: string; data: unknown })
          .filter((frame) => frame.type === type)
          .map(({ data }): [number, unknown] => [telling.subscriber, data]),
  )
}

/** Returns an attendee's greeting frames by type. */
function greeted(meeting: Meeting, who: Attendee): Map<string, unknown> {
  const fact = joined(who)
  apply(meeting, fact, now)
  const [join] = rules.tell(meeting, fact, now).filter((telling) => telling.type === 'join')
  assert.ok(join)
  const one = { member: who.id, isScreen: false, format: 'v1', first: 0, behind: null } as const
  const texts = textsOf(Buffer.concat(join.greet(one, new Tail<string>(() => now)).frames))
  return new Map(
    texts.map((text) => JSON.parse(text) as { type: string; data: unknown }).map((it) => [it.type, it.data]),
  )
}

test('a member who joins is not shown how their proxy voted in a hidden vote', () => {
  const question = { casters: [[2, 3]] }
  const meeting = assemblyOf(3, [ada, eve], [mandateOf(2, 3)], question)
  const hello = greeted(meeting, bob)
  assert.equal((hello.get('welcome') as { vote: unknown }).vote, null)
  assert.deepEqual(hello.get('votes'), {
    poll: 5,
    votes: [{ for: 2, name: 'Member 2', state: 'taken', answer: null, by: 'Member 3' }],
  })
  // Joining in person, they see their vote again.
  const own = greeted(assemblyOf(3, [ada, eve], [], {}), bob)
  assert.equal((own.get('welcome') as { vote: unknown }).vote, 1)
})

test('everybody is sent their mandates, even if they have none (any more)', () => {
  assert.deepEqual(greeted(assemblyOf(4, [ada, eve], []), bob).get('mandates'), [])
  const held = { ...mandateOf(4, 3), counts: true }
  const meeting = assemblyOf(4, [ada, bob, eve], [mandateOf(4, 3)])
  const all = [
    [101, [held]],
    [102, []],
    [103, [held]],
  ]
  assert.deepEqual(toldAlone(rules.reloaded(meeting, meeting, now), 'mandates'), all)
  assert.equal(rules.looksSame(meeting, assemblyOf(4, [ada, bob, eve], [])), false)
  // A member who becomes a chair sees the mandates of others.
  const people = [{ member: 2, name: 'Bob', admin: true, proxyName: null, isRenamed: false }]
  const fact: Fact = { type: 'attendeesChanged', people }
  apply(meeting, fact, now)
  assert.deepEqual(toldAlone(rules.tell(meeting, fact, now), 'mandates'), [[102, [held]]])
})

test('however many people join and leave, chairs are sent the full list of mandates only occasionally', () => {
  const principals = Array.from({ length: 300 }, (_, index) => 10 + index)
  const meeting = assemblyOf(
    310,
    [ada, bob, eve],
    principals.map((principal) => mandateOf(principal, 2)),
  )
  let at = now
  const toldBy = (fact: Fact): number => {
    apply(meeting, fact, at)
    return toldAlone(rules.tell(meeting, fact, at), 'mandates').length
  }
  /** Counts the messages that due changes send to chairs and holders. */
  const due = (): number => {
    let told = 0
    for (let change = assemblyDue(meeting, at); change; change = assemblyDue(meeting, at))
      for (const fact of change.facts) told += toldBy(fact)
    return told
  }
  due()
  at += 5000
  assert.equal(toldBy(joined(attendeeOf(10))), 0)
  assert.equal(due(), 2)
  for (const member of principals.slice(1, 20)) {
    at += 100
    assert.equal(toldBy(joined(attendeeOf(member))) + due(), 0)
  }
  // They eventually get the remaining changes.
  const next = assemblyNextDue(meeting)
  assert.ok(next !== null)
  at += 2200
  assert.equal(due(), 2)
  at += 60_000
  assert.equal(due(), 0)
  // A member is notified of their own mandate immediately.
  apply(meeting, joined(dan), at)
  const mandated: Fact = {
    type: 'assembly',
    fact: { type: 'mandated', given: [mandateOf(4, 3)], ended: [] },
  }
  apply(meeting, mandated, at)
  assert.deepEqual(toldAlone(rules.tell(meeting, mandated, at), 'mandates'), [
    [104, [{ ...mandateOf(4, 3), counts: false }]],
  ])
})

/** Returns a count of how often these maps are iterated in full from now on. */
function walksOf(t: TestContext, ...maps: Map<MemberId, unknown>[]): () => number {
  const ways = [Symbol.iterator, 'keys', 'values'] as const
  const mocks = maps.flatMap((map) => ways.map((way) => t.mock.method(map, way as 'values')))
  return () => mocks.reduce((sum, { mock }) => sum + mock.callCount(), 0)
}

test('the cost of sending everybody their votes does not grow as mandates times people', (t) => {
  const people = Array.from({ length: 300 }, (_, index) => attendeeOf(index + 1))
  const meeting = assemblyOf(400, people, [mandateOf(301, 2)], {})
  assert.ok(meeting.assembly)
  const walks = walksOf(t, meeting.assembly.mandates)
  const told = toldAlone(rules.reloaded(meeting, meeting, now), 'votes')
  assert.equal(told.length, 300)
  const [, ben] = told[1] ?? []
  assert.deepEqual(
    (ben as { votes: { for: number }[] }).votes.map((vote) => vote.for),
    [2, 301],
  )
  assert.ok(walks() < 10, `${walks()} walks`)
})

test("a ballot paper is checked, issued and sent without a look at others' papers or mandates", (t) => {
  const secret = { ...newSecret(65), key: '', stampKey: '', keyHash: '' }
  const meeting = assemblyOf(9, [ada, bob], [mandateOf(8, 1), mandateOf(9, 2)], { mode: 'secret', secret })
  assert.ok(meeting.assembly)
  meeting.assembly.rules = houseRules
  const walks = walksOf(t, meeting.assembly.mandates, meeting.poll.secret.papers, meeting.poll.ledger.entries)
  assert.equal(voteRefusal(meeting, meeting.poll, 2, 9), null)
  const paper = { member: 9, by: 2, blinded: 'b', signed: 's' }
  const fact: Fact = { type: 'assembly', fact: { type: 'paperDrawn', paper } }
  apply(meeting, fact, now)
  const [[, told] = []] = toldAlone(rules.tell(meeting, fact, now), 'votes')
  assert.deepEqual((told as { votes: object[] }).votes[1], {
    for: 9,
    name: 'Member 9',
    state: 'drawn',
    answer: null,
  })
  assert.equal(walks(), 0)
})
