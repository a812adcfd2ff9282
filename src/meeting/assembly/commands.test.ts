import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import { assemblyWith, ada, attendeeOf, bob, eve, meetingOf, teaPoll } from '../../../test/support/view.ts'
import { isRejection } from '../../hub/rejection.ts'
import type { Attendee, Meeting, MeetingState } from '../model/view.ts'
import { authorise, decide, type V1Command } from '../commands/commands.ts'
import { parseDraft } from './protocol.ts'
import { packPoll, unpackPoll } from '../voting/poll.ts'
import { voteRefusal } from '../voting/right.ts'
import { countAssembly } from './state.ts'

/** Ada, Bob, Eve and Dan are on the roll, Dan is absent; Gil is a guest. */
const gil = attendeeOf(7, { name: 'Gil' })

function assemblyIn(state: MeetingState, changes: Partial<Parameters<typeof meetingOf>[0]> = {}): Meeting {
  const roll = ['Ada', 'Bob', 'Eve', 'Dan'].map((name, index): [number, string, boolean] => [
    index + 1,
    name,
    false,
  ])
  const isFixed = state !== 'pending'
  const meeting = meetingOf({
    state,
    attendees: [ada, bob, eve, gil],
    assembly: assemblyWith({ rules: houseRules, isFixed, recorded: isFixed ? true : null, roll }),
    ...changes,
  })
  countAssembly(meeting, 0)
  return meeting
}

const commands = {
  rules: { type: 'assembly', command: { type: 'setRules', rules: houseRules } },
  roll: {
    type: 'assembly',
    command: { type: 'changeRoll', change: { member: 7, entitled: true, reason: 'paid today' } },
  },
  census: { type: 'assembly', command: { type: 'census' } },
  delegate: { type: 'assembly', command: { type: 'delegate', holder: 3 } },
  mandate: { type: 'assembly', command: { type: 'mandate', mandate: { principal: 4, holder: 3, note: '' } } },
  tiebreak: {
    type: 'assembly',
    command: { type: 'breakTie', tiebreak: { poll: 5, answer: 0, by: 'chair' } },
  },
  endpoll: { type: 'endPoll' },
  extendpoll: { type: 'extendPoll', minutes: 3 },
  paper: { type: 'ballot', command: { type: 'drawPaper', paper: { poll: 5, member: 2, blinded: '' } } },
  openurn: { type: 'ballot', command: { type: 'openUrn' } },
} as const satisfies Record<string, V1Command>

function judge(meeting: Meeting, by: Attendee, command: V1Command): string {
  const decided = authorise(by, command, meeting) ?? decide(meeting, by, command, 50_000)
  return isRejection(decided) ? decided.text : 'done'
}

const denied = 'Permission denied'
const closed = 'This meeting is closed'
const noPoll = 'There is no active poll'
const fixed = 'The roll is fixed, its rules cannot be changed'
const late = 'It is too late to give a proxy'
const notYet = 'The roll is fixed when the meeting is opened'

test('each command is allowed only for certain roles and states', () => {
  const states = {
    pending: () => assemblyIn('pending'),
    open: () => assemblyIn('open'),
    polling: () => assemblyIn('open', { poll: teaPoll() }),
    finished: () => assemblyIn('finished'),
    closed: () => assemblyIn('closed'),
    'without rules': () => meetingOf({ state: 'pending' }),
  }
  const none = 'This meeting has no rules'
  const notSecret = [noPoll, noPoll, noPoll, noPoll, closed, noPoll]
  const expected: Record<keyof typeof commands, [chair: string[], member: string | string[]]> = {
    rules: [['done', fixed, fixed, fixed, closed, 'done'], denied],
    roll: [[notYet, 'done', 'done', 'done', closed, none], denied],
    census: [['done', 'done', 'done', 'done', closed, none], denied],
    delegate: [
      ['done', 'done', 'done', late, closed, none],
      ['done', 'done', 'done', late, closed, none],
    ],
    mandate: [['done', 'done', 'done', late, closed, none], denied],
    tiebreak: [[...Array<string>(4).fill('This question is not tied'), closed, none], denied],
    endpoll: [[noPoll, noPoll, 'done', noPoll, closed, noPoll], denied],
    extendpoll: [[noPoll, noPoll, 'done', noPoll, closed, noPoll], denied],
    // None of these polls is secret: ballot/rules.test.ts covers the phases of a secret one.
    paper: [notSecret, notSecret],
    openurn: [notSecret, denied],
  }
  for (const [name, command] of Object.entries(commands) as [keyof typeof commands, V1Command][])
    for (const [n, [state, make]] of Object.entries(states).entries()) {
      const [chair, member] = expected[name]
      assert.equal(judge(make(), ada, command), chair[n], `${name}, ${state}, a chair`)
      const ofMember = typeof member === 'string' ? member : member[n]
      assert.equal(judge(make(), bob, command), ofMember, `${name}, ${state}, a member`)
    }
})

test('a vote can be delegated only to somebody who can use it', () => {
  const give = (by: Attendee, holder: number | null): V1Command & { by: Attendee } => ({
    ...{ type: 'assembly', command: { type: 'delegate', holder }, by },
  })
  const withMandates = (...given: [number, number][]): Meeting => {
    const meeting = assemblyIn('open')
    for (const [principal, holder] of given)
      meeting.assembly?.mandates.set(principal, {
        ...{ principal, holder, principalName: '', holderName: '', source: 'self' },
      })
    return meeting
  }
  const refusal = (meeting: Meeting, { by, ...command }: V1Command & { by: Attendee }): string =>
    judge(meeting, by, command)
  const chain = 'A proxy cannot be passed on'
  assert.equal(refusal(withMandates(), give(bob, 3)), 'done')
  assert.equal(refusal(withMandates(), give(bob, 2)), chain)
  assert.equal(refusal(withMandates([4, 2]), give(bob, 3)), chain)
  assert.equal(refusal(withMandates([3, 1]), give(bob, 3)), chain)
  assert.equal(
    refusal(withMandates([1, 3], [4, 3]), give(bob, 3)),
    'Eve holds as many votes as the rules allow',
  )
  assert.equal(refusal(withMandates([2, 3]), give(bob, null)), 'done')
  const byChair = { type: 'mandate', mandate: { principal: 2, holder: null, note: 'by mail' } } as const
  const ended = decide(withMandates([2, 3]), ada, { type: 'assembly', command: byChair }, 0)
  assert.match(
    isRejection(ended) ? '' : (ended.write.lines[0]?.text ?? ''),
    / back \(recorded by Ada: by mail\)$/,
  )
  assert.equal(refusal(withMandates(), give(bob, 7)), 'There is no such member')
  assert.equal(refusal(withMandates(), give(gil, 2)), 'You are not on the roll')
  const represented = { ...bob, proxyName: 'Ivan' }
  const meeting = assemblyIn('open', { attendees: [ada, represented, eve] })
  assert.equal(refusal(meeting, give(represented, 3)), "You have a proxy through the association's site")
  const mandates = { ...houseRules.mandates, allowed: false }
  for (const [changes, text] of [
    [{ rules: { ...houseRules, mandates } }, 'Proxies are not allowed in this meeting'],
    [{ roll: null }, 'The roll has not been read yet, please try again'],
  ] as const) {
    const changed = assemblyIn('open')
    Object.assign(changed.assembly ?? {}, changes)
    assert.equal(refusal(changed, give(bob, 3)), text)
  }
})

test('a plain poll accepts no proxy votes', () => {
  const meeting = assemblyIn('open', { poll: teaPoll() })
  assert.equal(voteRefusal(meeting, meeting.poll ?? teaPoll(), 2, 2), null)
  assert.equal(
    voteRefusal(meeting, meeting.poll ?? teaPoll(), 2, 4)?.text,
    'You do not hold the vote of this member',
  )
})

test('an election needs as many names as it has seats', () => {
  const answerTo = (seats: number): string => {
    const json = { kind: 'election', election: { method: 'limited', seats } }
    const draft = parseDraft({ ...json, question: 'Board', answers: ['Ada', 'Bob'], minutes: 3 })
    return isRejection(draft) ? draft.text : 'read'
  }
  assert.deepEqual([2, 3].map(answerTo), ['read', 'There are fewer names than seats'])
})

test('a question is put to those who may vote on it, and fixed as plain data', () => {
  const put = (changes: object, meeting = assemblyIn('open')) =>
    decide(
      meeting,
      ada,
      {
        type: 'newPoll',
        draft: {
          ...{ question: 'Accept?', answers: ['Yes', 'No'], minutes: 3 },
          assembly: {
            ...{
              kind: 'motion',
              mode: 'named',
              roles: ['yes', 'no'],
              majority: null,
              barred: [],
              repeats: null,
            },
            anyway: false,
            ...changes,
          },
        },
      },
      0,
    )
  const made = put({ barred: [2, 7] })
  assert.ok(!isRejection(made))
  const { terms, electors } = made.write.openPoll?.assembly ?? {}
  assert.deepEqual(terms?.barred, [2])
  assert.deepEqual(
    electors?.map(({ member, barred }) => [member, barred]),
    [
      [1, false],
      [3, false],
      [2, true],
    ],
  )
  const refusals = [
    [{ majority: 'of the moon' }, 'Invalid majority'],
    [{ repeats: 99 }, 'Invalid repeats'],
    [{ mode: 'secret' }, 'The rules of this meeting have no secret votes'],
    [{ barred: [1, 2, 3] }, 'Nobody here may vote on this question'],
  ] as const
  for (const [changes, text] of refusals) {
    const refused = put(changes)
    assert.equal(isRejection(refused) && refused.text, text)
  }
  const few = assemblyIn('open', { attendees: [ada] })
  const refused = put({}, few)
  assert.equal(
    isRejection(refused) && refused.text,
    'There is no quorum: 1 of 4 are present or represented, 2 are needed',
  )
  // The counted reason contains no names or numbers.
  assert.equal(isRejection(refused) && refused.reason, 'There is no quorum')
  const anyway = put({ anyway: true }, few)
  assert.ok(!isRejection(anyway))
  assert.ok(anyway.write.lines.some(({ text }) => text === 'Ada put this question without a quorum'))
  assert.ok(terms)
  const assembly = { ...terms, electors: [1, 3], casters: [[3, 1]], present: [1] }
  const packed = { id: 5, question: 'Q', answers: [], votes: [[3, 0]], endsInMs: 9, assembly }
  assert.deepEqual(JSON.parse(JSON.stringify(packPoll(unpackPoll(packed, null, 0), 0))), packed)
})
