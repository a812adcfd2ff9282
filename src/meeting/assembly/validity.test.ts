import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import {
  assemblyWith,
  ada,
  attendeeOf,
  away,
  bob,
  dan,
  eve,
  meetingOf,
  outcomeOf,
} from '../../../test/support/view.ts'
import { isRejection } from '../../hub/rejection.ts'
import type { Change } from '../model/change.ts'
import type { PollResult } from '../model/poll.ts'
import type { QuestionDraft } from '../model/question.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import { decide, type V1Command, vote } from '../commands/commands.ts'
import { factsOf } from '../commands/batch.ts'
import { due } from '../commands/due.ts'
import { apply } from '../commands/view.ts'
import { revokeOnJoin } from '../voting/mandate.ts'
import type { Majority, Rules } from './rules.ts'
import { countAssembly } from './state.ts'

/** Ada, Bob, Eve and Dan are on the roll; `held` lists the mandates as principal and holder. */
function assemblyOf(
  attendees: Attendee[],
  held: [principal: number, holder: number][] = [],
  { rules = {}, recorded = true }: { rules?: Partial<Rules>; recorded?: boolean | null } = {},
): Meeting {
  const name = (id: number): string => attendeeOf(id).name
  const mandates = held.map(([principal, holder]) => ({
    ...{
      principal,
      principalName: name(principal),
      holder,
      holderName: name(holder),
      source: 'self' as const,
    },
  }))
  const roll = [1, 2, 3, 4].map((id): [number, string, boolean] => [id, name(id), false])
  const meeting = meetingOf({
    attendees,
    assembly: assemblyWith({ rules: { ...houseRules, ...rules }, recorded, roll, mandates }),
  })
  countAssembly(meeting, 0)
  return meeting
}

let lastId = 0

function commit(meeting: Meeting, made: Change, now = 0): string[] {
  const lines = made.write.lines.map(({ text: message }) => {
    const id = ++lastId
    return { id, t: `${id}`, time: '', date: '', message }
  })
  const poll = made.write.openPoll ? { id: ++lastId, endsInMs: 300_000 } : null
  for (const fact of factsOf(meeting, made, { lines, poll })) apply(meeting, fact, now)
  return lines.map(({ message }) => message)
}

/** Applies due changes until none is left. */
function settle(meeting: Meeting, now: number): string[] {
  const said: string[] = []
  for (let turn = 0; turn < 10; turn++) {
    const next = due(meeting, now, new Map(), { of: (items) => items }, 0)
    if (!next) return said
    said.push(...commit(meeting, next.change, now))
  }
  throw new Error('something is due for ever')
}

const motion = (changes: Partial<QuestionDraft> = {}) => ({
  type: 'newPoll' as const,
  draft: {
    ...{ question: `Accept ${++lastId}?`, answers: ['Yes', 'No'], minutes: 5 },
    assembly: {
      ...{ kind: 'motion' as const, mode: 'named' as const, roles: ['yes' as const, 'no' as const] },
      ...{ majority: null, barred: [], repeats: null, anyway: true },
      ...changes,
    },
  },
})

const put = (meeting: Meeting, changes: Partial<QuestionDraft> = {}): string[] =>
  commit(meeting, outcomeOf(decide(meeting, ada, motion(changes), 0)))

function cast(meeting: Meeting, by: number, answer: number, member = by): string {
  const { poll } = meeting
  assert.ok(poll)
  const one = { by, question: poll.question, poll: null, answer, for: member }
  const { answers, change } = vote(meeting, [one], 0)
  commit(meeting, change)
  return answers[0]?.text ?? 'done'
}

function refusal(meeting: Meeting, by: Attendee, command: Parameters<typeof decide>[2]): string {
  const made = decide(meeting, by, command, 0)
  return isRejection(made) ? made.text : 'done'
}

test('a proxy of the site who attends for several members is one person in a secret vote', () => {
  const people = (proxies: string[]): Meeting => {
    const attendees = [ada, bob, eve, ...proxies.map((proxyName, n) => attendeeOf(4 + n, { proxyName }))]
    const roll = attendees.map(({ id, name }): [number, string, boolean] => [id, name, false])
    const assembly = assemblyWith({ rules: { ...houseRules, secretVotes: true }, roll })
    const meeting = meetingOf({ attendees, assembly })
    countAssembly(meeting, 0)
    return meeting
  }
  assert.equal(refusal(people(['Ivan', 'Olga']), ada, motion({ mode: 'secret' })), 'done')
  assert.match(refusal(people(['Ivan', 'ivan']), ada, motion({ mode: 'secret' })), /at least 5 voters/)
})

test('a network failure does not end a question as fully voted, however many ineligible attendees remain', () => {
  const meeting = assemblyOf([ada, away(bob, 10), away(eve, 10)])
  put(meeting, { barred: [1] })
  assert.deepEqual(settle(meeting, 20), ['Member Bob left the meeting', 'Member Eve left the meeting'])
  assert.ok(meeting.poll)
  const voted = assemblyOf([ada, bob])
  put(voted, { barred: [1] })
  cast(voted, 2, 0)
  settle(voted, 20)
  assert.equal(voted.result?.ending, 'voted')
})

test('the votes of represented members are still awaited, whoever loses their connection', () => {
  const meeting = assemblyOf([ada, bob, eve], [[4, 2]])
  put(meeting)
  for (const member of [1, 2, 3]) cast(meeting, member, 0)
  apply(meeting, { type: 'away', people: [{ member: 3, subscriber: 103, told: null }], forMs: 100 }, 0)
  apply(meeting, { type: 'away', people: [{ member: 1, subscriber: 101, told: null }], forMs: 100 }, 50)
  // This makes the attendee whose grace time ends first be examined again.
  apply(meeting, { type: 'voted', votes: [{ member: 3, answer: 1 }] }, 60)
  assert.deepEqual(meeting.awaited.voters, new Set([4]))
  assert.deepEqual(settle(meeting, 60), [])
})

test('mandates that the rules or the roll do not allow neither count nor vote, and end at the opening', () => {
  const forbidden = { ...houseRules.mandates, allowed: false }
  const meeting = assemblyOf([ada, bob], [[4, 2]], { rules: { mandates: forbidden }, recorded: null })
  assert.equal(meeting.assembly?.census?.represented, 0)
  const said = settle(meeting, 0)
  assert.equal(said[0], 'Proxies that ended, as the rules or the roll do not allow them: Bob (for Dan)')
  assert.equal(meeting.assembly?.mandates.size, 0)
  // The newest mandates over the limit, and those held by a guest.
  const one = { ...houseRules.mandates, perHolder: 1 }
  const many = assemblyOf([ada, bob], [[4, 2], [3, 2]], { rules: { mandates: one }, recorded: null }) // oxfmt-ignore
  assert.match(settle(many, 0)[0] ?? '', /: Bob \(for Eve\)$/)
  const guest = assemblyOf([ada, attendeeOf(7)], [[4, 7]])
  assert.equal(guest.assembly?.census?.represented, 0)
  assert.match(settle(guest, 0)[0] ?? '', /: Member 7 \(for Dan\)$/)
})

test('the permanent record begins with the proxies that were given before it', () => {
  const meeting = assemblyOf([ada, bob], [[3, 2], [4, 2]], { recorded: null }) // oxfmt-ignore
  assert.deepEqual(settle(meeting, 0).slice(0, 2), [
    'Members on the roll: 4',
    'Proxies: Bob (for Eve), Bob (for Dan)',
  ])
})

test('a member who may not vote on a question cannot vote on it for others either', () => {
  const meeting = assemblyOf([ada, bob, eve], [[4, 2]])
  const said = put(meeting, { barred: [2] })
  assert.ok(said.includes('Not cast on question 1 by a proxy who may not vote on it: Bob (for Dan)'))
  assert.deepEqual(new Set(meeting.poll?.ledger.entries.keys()), new Set([1, 3]))
  assert.equal(cast(meeting, 2, 0, 4), 'You may not vote on this question')
  // A principal who joins then votes for themselves.
  joinDan(meeting)
  assert.equal(cast(meeting, 4, 0), 'done')
})

function joinDan(meeting: Meeting): void {
  const { presence: _, revision: __, ...person } = dan
  const joined = { ...person, subscriber: 104, previous: null, arrival: 'joined' as const }
  apply(meeting, { type: 'joined', people: [joined] }, 0)
  settle(meeting, 0)
}

test('a latecomer votes on the current question only if the rules allow it', () => {
  const answers = [true, false].map((latecomersVote) => {
    const meeting = assemblyOf([ada, bob], [], { rules: { latecomersVote } })
    put(meeting)
    joinDan(meeting)
    return cast(meeting, 4, 0)
  })
  assert.deepEqual(answers, ['done', 'You may not vote on this question'])
})

test('a principal who joins after their vote was cast is told who cast it', () => {
  const meeting = assemblyOf([ada, bob], [[4, 2]])
  put(meeting)
  assert.equal(cast(meeting, 2, 0, 4), 'done')
  joinDan(meeting)
  assert.equal(cast(meeting, 4, 1), 'The vote of Dan was cast already by Bob')
  assert.equal(meeting.poll?.ledger.entries.get(4)?.choice, 0)
})

test('a second call needs no quorum, and the record says why', () => {
  assert.match(refusal(assemblyOf([ada]), ada, motion({ anyway: false })), /^There is no quorum/)
  const said = put(assemblyOf([ada], [], { rules: { call: 2 } }), { anyway: false })
  assert.match(said.join('\n'), /1 of 4 .*; second call: no quorum is needed$/m)
})

test('the record says who holds votes that the site’s page cannot cast', () => {
  const meeting = assemblyOf([ada, bob], [[3, 2], [4, 2]]) // oxfmt-ignore
  assert.ok(put(meeting).includes("Votes held for others, to be cast on Plenum's page: Bob 2"))
})

test('a mandate ends when its principal joins, not when they reconnect or take over', () => {
  const mandates = { ...houseRules.mandates, presence: 'revokes' as const }
  const meeting = assemblyOf([ada, bob, away(dan, 10)], [[4, 2], [3, 2]], { rules: { mandates } }) // oxfmt-ignore
  assert.equal(revokeOnJoin(meeting, [4]), null)
  assert.deepEqual(
    revokeOnJoin(meeting, [3, 4])?.write.assembly?.mandates?.map(({ principal }) => principal),
    [3],
  )
})

test('the roll cannot change while a question is being voted on', () => {
  const meeting = assemblyOf([ada, bob, eve])
  const change = { member: 2, entitled: false, reason: 'has left' }
  const strike: V1Command = { type: 'assembly', command: { type: 'changeRoll', change } }
  assert.equal(refusal(meeting, ada, strike), 'done')
  put(meeting)
  assert.equal(refusal(meeting, ada, strike), 'The roll cannot be changed during a question')
})

/** Returns a meeting whose last question ended in a tie. */
function tiedBy(tie: Majority['tie'], barred: number[] = []): { meeting: Meeting; result: PollResult } {
  const ordinary: Majority = { base: 'decided', need: [1, 2], atLeast: false, tie }
  const meeting = assemblyOf([ada, bob, eve], [], { rules: { majorities: { ordinary } } })
  put(meeting, { barred })
  cast(meeting, 2, 0)
  cast(meeting, 3, 1)
  commit(meeting, outcomeOf(decide(meeting, ada, { type: 'endPoll' }, 0)))
  assert.ok(meeting.result?.outcome)
  return { meeting, result: meeting.result }
}

const breakTie = ({ id }: PollResult, by: 'chair' | 'lot'): V1Command => ({
  ...{ type: 'assembly', command: { type: 'breakTie', tiebreak: { poll: id, answer: 0, by } } },
})

test('a tie is broken by whoever the rules name, unless they are barred, before anything else proceeds', () => {
  const lot = tiedBy('lot')
  assert.equal(
    refusal(lot.meeting, ada, breakTie(lot.result, 'chair')),
    'By the rules the lot decides this tie',
  )
  const { meeting, result } = tiedBy('chair')
  assert.equal(refusal(meeting, ada, breakTie(result, 'lot')), 'By the rules the chair decides this tie')
  for (const command of [motion(), { type: 'finish' } as const])
    assert.equal(refusal(meeting, ada, command), 'The tie has to be decided first')
  commit(meeting, outcomeOf(decide(meeting, ada, breakTie(result, 'chair'), 0)))
  for (const command of [motion(), { type: 'finish' } as const])
    assert.equal(refusal(meeting, ada, command), 'done')
  // Nobody present can break the tie, so it must not block the meeting for ever.
  const barred = tiedBy('chair', [1])
  assert.equal(
    refusal(barred.meeting, ada, breakTie(barred.result, 'chair')),
    'You may not vote on this question',
  )
  assert.equal(refusal(barred.meeting, ada, { type: 'finish' }), 'done')
  put(meeting)
  assert.equal(refusal(meeting, ada, { type: 'finish' }), 'The question under way has to be ended first')
})

test('a majority’s name must come from the rules, not from the properties that every object has', () => {
  const meeting = assemblyOf([ada, bob, eve])
  for (const majority of ['constructor', 'toString', '__proto__'])
    assert.equal(refusal(meeting, ada, motion({ majority })), 'Invalid majority')
})

test('if only members who are present count for the quorum, the messages say so', () => {
  const quorum = { at: 'vote' as const, need: [3, 4] as [number, number], atLeast: true, represented: false }
  const meeting = assemblyOf([ada, bob], [[4, 2]], { rules: { quorum } })
  assert.equal(
    refusal(meeting, ada, motion({ anyway: false })),
    'There is no quorum: 2 of 4 are present, 3 are needed',
  )
  const [, line] = put(meeting)
  assert.equal(
    line,
    'Present: 2 of 4 (50.0 %); represented, and not counted: 1; at least 3 are needed: there is no quorum',
  )
})
