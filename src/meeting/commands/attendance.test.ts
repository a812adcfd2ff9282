import assert from 'node:assert/strict'
import { test } from 'node:test'
import { idsOfNode } from '../../edge/sockets/connection-id.ts'
import {
  ada,
  attendeeOf,
  away,
  bob,
  credentialOf,
  dan,
  eve,
  meetingOf,
  withoutMutation,
  outcomeOf,
  system,
} from '../../../test/support/view.ts'
import type { Attendee, Meeting, MeetingState } from '../model/view.ts'
import {
  type JoiningConnection,
  type Credential,
  endConnections,
  join,
  refusal as refusalBy,
  screenRefusal,
  fallbackFacts,
} from './attendance.ts'
import type { Arrival, Fact } from '../model/facts.ts'

const states = ['pending', 'open', 'finished', 'closed'] as const satisfies MeetingState[]

const notAllowed = 'You are not allowed to enter this meeting'
const over = 'This meeting is already finished and can no longer be joined.'
const inProgress = 'This meeting is already in progress and can no longer be joined.'
const tooEarly = 'This meeting cannot be entered yet.'

/** A connection from a newly loaded page. */
const fresh: JoiningConnection = { subscriber: 42, first: 0 }
const refusal = (credential: Credential | null, meeting: Meeting | null, joinWindowMs: number | null) =>
  refusalBy(credential, meeting, joinWindowMs, fresh)

/** Returns, for each state of the meeting, why this member may not join, or null if they may. */
const inEachState = (
  credential: Credential,
  meeting: Meeting | null = null,
  joinWindowMs: number | null = null,
): (string | null)[] =>
  states.map((state) => refusal({ ...credential, state }, meeting && { ...meeting, state }, joinWindowMs))

test('a member’s database row decides whether they may join a pending, open, finished or closed meeting', () => {
  const guest = { allowRejoin: false }
  const cases: [why: string, Credential, (string | null)[]][] = [
    ['a member who was in before', credentialOf(dan), [null, null, over, over]],
    ['a member who was not', credentialOf(dan, guest), [null, inProgress, over, over]],
    ['an admin who was in before', credentialOf(ada), [null, null, null, over]],
    ['an admin who was not', credentialOf(ada, guest), [null, null, null, over]],
    [
      'a member who is banned',
      credentialOf(dan, { banned: true }),
      [notAllowed, notAllowed, notAllowed, notAllowed],
    ],
    [
      'an admin who is banned',
      credentialOf(ada, { banned: true }),
      [notAllowed, notAllowed, notAllowed, notAllowed],
    ],
  ]
  for (const [why, credential, expected] of cases) {
    assert.deepEqual(inEachState(credential), expected, why)
    // The result is the same if this process has the meeting loaded and they are not in it.
    assert.deepEqual(inEachState(credential, meetingOf()), expected, why)
  }
})

test('a screen may show a meeting until it is closed, even if its member may not join, unless they are banned', () => {
  const judge = (credential: Credential | null, view: Meeting | null = null): (string | null)[] =>
    states.map((state) => screenRefusal(credential && { ...credential, state }, view))
  const never = [notAllowed, notAllowed, notAllowed, notAllowed]
  assert.deepEqual(judge(credentialOf(dan, { allowRejoin: false, startsInMs: 86_400_000 })), [
    null,
    null,
    null,
    over,
  ])
  assert.deepEqual(judge(null), never)
  assert.deepEqual(judge(credentialOf(ada, { banned: true })), never)
  assert.deepEqual(judge(credentialOf(dan), meetingOf({ banned: [4] })), never)
  assert.deepEqual(judge(credentialOf(dan), meetingOf({ state: 'closed' })), [over, over, over, over])
})

test('an unknown key is refused with the same text, whatever else may be wrong', () => {
  for (const state of states) assert.equal(refusal(null, meetingOf({ state }), null), notAllowed)
  assert.equal(refusal(null, null, 1000), notAllowed)
})

test('a ban applies as soon as either the view or the row has it', () => {
  const meeting = meetingOf({ banned: [4] })
  assert.equal(refusal(credentialOf(dan, { banned: false }), meeting, null), notAllowed)
  assert.equal(refusal(credentialOf(dan, { banned: true }), meetingOf(), null), notAllowed)
  assert.equal(refusal(credentialOf(dan), meetingOf({ banned: [5] }), null), null)
})

test('the end of a meeting applies as soon as either the view or the row has it, and so does the opening', () => {
  const judge = (row: MeetingState, view: MeetingState, allowRejoin = true): string | null =>
    refusal(credentialOf(dan, { state: row, allowRejoin }), meetingOf({ state: view }), null)
  assert.deepEqual(
    [
      judge('open', 'closed'),
      judge('closed', 'open'),
      judge('open', 'finished'),
      judge('finished', 'open'),
      judge('pending', 'open', false),
      judge('open', 'pending', false),
      judge('pending', 'open'),
    ],
    [over, over, over, over, inProgress, inProgress, null],
  )
})

test('a member within the grace time can return to a finished meeting; one who has left, or is connected, cannot', () => {
  const meeting = meetingOf({
    attendees: [ada, away(bob, 60_000), eve],
    departed: [{ who: dan, lostAt: 1 }],
  })
  assert.deepEqual(inEachState(credentialOf(bob), meeting), [null, null, null, over])
  assert.deepEqual(inEachState(credentialOf(eve), meeting), [null, null, over, over])
  assert.deepEqual(inEachState(credentialOf(dan), meeting), [null, null, over, over])
  // If the site has revoked the permission to rejoin, that applies to them too.
  assert.equal(refusal(credentialOf(bob, { allowRejoin: false }), meeting, null), inProgress)
})

test('with a join window, only admins can join before it opens', () => {
  const window = 600_000
  const at = (startsInMs: number, who = dan): string | null =>
    refusal(credentialOf(who, { state: 'pending', startsInMs }), null, window)
  assert.deepEqual(
    [at(600_001), at(600_000), at(0), at(-1), at(86_400_000), at(86_400_000, ada)],
    [tooEarly, null, null, null, tooEarly, null],
  )
  assert.equal(refusal(credentialOf(dan, { startsInMs: 86_400_000 }), null, null), null)
  // A finished or running meeting gives its own refusal.
  const late = credentialOf(dan, { startsInMs: 86_400_000, allowRejoin: false })
  assert.deepEqual(inEachState(late, null, window), [tooEarly, inProgress, over, over])
})

test('each kind of arrival has its own record lines and writes', () => {
  const meetings: Record<Arrival, Meeting> = {
    joined: meetingOf({ attendees: [ada] }),
    rejoined: meetingOf({ attendees: [ada], departed: [{ who: bob, lostAt: 5 }] }),
    returned: meetingOf({ attendees: [ada, away(bob, 60_000)] }),
    tookOver: meetingOf({ attendees: [ada, bob] }),
  }
  const lines: Record<Arrival, string[]> = {
    joined: ['Member Bob joined the meeting'],
    rejoined: ['Member Bob re-joined the meeting'],
    returned: [],
    tookOver: ['Member Bob re-joined the meeting'],
  }
  const throughProxy: Record<Arrival, string[]> = {
    joined: ['Member Bob joined the meeting (through proxy Petra)'],
    rejoined: ['Member Bob re-joined the meeting (through proxy Petra)'],
    returned: [],
    tookOver: ['Member Bob re-joined the meeting (through proxy Petra)'],
  }
  /** Whether their attendance row is written, with and without permission to rejoin. */
  const isWritten: Record<Arrival, [boolean, boolean]> = {
    joined: [true, true],
    rejoined: [true, true],
    returned: [false, true],
    tookOver: [true, true],
  }
  for (const arrival of Object.keys(meetings) as Arrival[])
    for (const [proxyName, said] of [
      [null, lines],
      ['Petra', throughProxy],
    ] as const)
      for (const allowRejoin of [true, false]) {
        const decision = withoutMutation(meetings[arrival], (meeting) =>
          join(meeting, [
            {
              credential: credentialOf(bob, { proxyName, allowRejoin, key: 'new' }),
              ...fresh,
              remote: '198.51.100.9',
            },
          ]),
        )
        assert.deepEqual(
          outcomeOf(decision),
          {
            write: {
              lines: said[arrival].map(system),
              attend: isWritten[arrival][allowRejoin ? 0 : 1] ? [2] : [],
            },
            facts: [
              {
                type: 'joined',
                people: [
                  {
                    id: 2,
                    name: 'Bob',
                    color: '2',
                    admin: false,
                    proxyName,
                    key: 'new',
                    remote: '198.51.100.9',
                    subscriber: 42,
                    previous: arrival === 'tookOver' ? 102 : null,
                    arrival,
                  },
                ],
              },
            ],
          },
          `${arrival}, proxy ${proxyName}, ${allowRejoin}`,
        )
      }
})

test('a page that resumes at another node counts as returned, whatever is known of its former node, even in a finished meeting', () => {
  const elsewhere = idsOfNode + 1
  const meeting = meetingOf({ attendees: [ada, bob], state: 'finished' })
  const cases: [why: string, JoiningConnection, Arrival, refused: string | null][] = [
    ['the page goes on at another node', { subscriber: elsewhere, first: 7 }, 'returned', null],
    ['a new page at another node', { subscriber: elsewhere, first: 0 }, 'tookOver', over],
    ['a page goes on at the same node', { subscriber: 42, first: 7 }, 'tookOver', over],
  ]
  for (const [why, coming, arrival, refused] of cases) {
    const credential = credentialOf(bob, { state: 'finished' })
    assert.equal(refusalBy(credential, meeting, null, coming), refused, why)
    const { write, facts } = outcomeOf(join(meeting, [{ ...coming, credential, remote: '' }]))
    assert.equal(write.lines.length, arrival === 'returned' ? 0 : 1, why)
    const [fact] = facts
    assert.ok(fact?.type === 'joined')
    // The former connection is ended, in case it still exists.
    assert.deepEqual(
      fact.people.map(({ arrival, previous }) => [arrival, previous]),
      [[arrival, 102]],
      why,
    )
  }
  // If the meeting is not loaded, the stored state counts.
  const [stays, gone] = [true, false].map((attends) => credentialOf(bob, { attends, state: 'finished' }))
  assert.deepEqual([refusal(stays ?? null, null, null), refusal(gone ?? null, null, null)], [null, over])
})

test('a joining member gets the role and the name that the database has at that moment', () => {
  const credential = credentialOf({ ...bob, admin: true, name: 'Robert' })
  const { facts } = outcomeOf(join(meetingOf(), [{ ...fresh, credential, remote: '' }]))
  const [fact] = facts
  assert.ok(fact?.type === 'joined')
  assert.deepEqual(
    fact.people.map(({ name, admin, arrival }) => [name, admin, arrival]),
    [['Robert', true, 'tookOver']],
  )
})

test('several joins make one write and one fact, in order', () => {
  const meeting = meetingOf({ attendees: [ada, away(bob, 60_000)] })
  const joining = [dan, bob, ada].map((who, n) => ({
    credential: credentialOf(who),
    subscriber: 41 + n,
    first: 0,
    remote: `198.51.100.${n}`,
  }))
  const { write, facts } = outcomeOf(withoutMutation(meeting, (meeting) => join(meeting, joining)))
  assert.deepEqual(write, {
    lines: [system('Member Dan joined the meeting'), system('Member Ada re-joined the meeting')],
    attend: [4, 1],
  })
  const [fact, ...others] = facts
  assert.ok(fact?.type === 'joined' && others.length === 0)
  assert.deepEqual(
    fact.people.map(({ id, remote, subscriber, previous, arrival }) => [
      id,
      remote,
      subscriber,
      previous,
      arrival,
    ]),
    [
      [4, '198.51.100.0', 41, null, 'joined'],
      [2, '198.51.100.1', 42, null, 'returned'],
      [1, '198.51.100.2', 43, 101, 'tookOver'],
    ],
  )
})

const left = (attendee: Attendee) => ({ attendee, how: 'left' }) as const
const lost = (attendee: Attendee) => ({ attendee, how: 'lost' }) as const

test('a lost connection starts the grace time, and nothing is written', () => {
  assert.deepEqual(outcomeOf(endConnections([lost(bob)], 10_000)), {
    write: { lines: [], depart: [] },
    facts: [{ type: 'away', people: [{ member: 2, subscriber: 102, told: null }], forMs: 10_000 }],
  })
})

test('a member who says goodbye leaves immediately; without a grace time so does a lost one, who is marked as lost', () => {
  const written = { lines: [system('Member Bob left the meeting')], depart: [2] }
  const departed = (lost: boolean): Fact => ({
    type: 'departed',
    people: [{ member: 2, subscriber: 102, told: null, lost }],
  })
  assert.deepEqual(outcomeOf(endConnections([left(bob)], 10_000)), {
    write: { ...written, gone: [2] },
    facts: [departed(false)],
  })
  assert.deepEqual(outcomeOf(endConnections([left(bob)], 0)), {
    write: { ...written, gone: [2] },
    facts: [departed(false)],
  })
  assert.deepEqual(outcomeOf(endConnections([lost(bob)], 0)), {
    write: written,
    facts: [departed(true)],
  })
})

test('the ends of several connections make one write, in order', () => {
  const tim = attendeeOf(12, { name: 'Tim' })
  assert.deepEqual(outcomeOf(endConnections([left(eve), lost(bob), left(tim)], 10_000)), {
    write: {
      lines: [system('Member Eve left the meeting'), system('Member Tim left the meeting')],
      depart: [3, 12],
      gone: [3, 12],
    },
    facts: [
      { type: 'away', people: [{ member: 2, subscriber: 102, told: null }], forMs: 10_000 },
      {
        type: 'departed',
        people: [
          { member: 3, subscriber: 103, told: null, lost: false },
          { member: 12, subscriber: 112, told: null, lost: false },
        ],
      },
    ],
  })
  assert.deepEqual(outcomeOf(endConnections([], 10_000)), {
    write: { lines: [], depart: [] },
    facts: [],
  })
})

test('a departure that the database refuses is due immediately and still ends its connection; other facts are kept', () => {
  const told = 'You are not allowed to enter this meeting'
  const renamed: Fact = { type: 'renamed', name: 'Congress' }
  const kept: Fact[] = [
    { type: 'away', people: [{ member: 3, subscriber: 103, told: null }], forMs: 10_000 },
    renamed,
    { type: 'vanished' },
  ]
  assert.deepEqual(fallbackFacts(kept), kept)
  const [fact, ...others] = fallbackFacts([
    { type: 'departed', people: [{ member: 2, subscriber: 102, told, lost: true }] },
    renamed,
  ])
  assert.deepEqual(others, [renamed])
  assert.ok(fact?.type === 'away' && fact.forMs === 0)
  assert.deepEqual(
    fact.people.map(({ member, subscriber, told }) => ({ member, subscriber, told })),
    [{ member: 2, subscriber: 102, told }],
  )
})
