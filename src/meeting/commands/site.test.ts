import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  ada,
  away,
  bob,
  dan,
  eve,
  meetingOf,
  withoutMutation,
  outcomeOf,
  system,
} from '../../../test/support/view.ts'
import type { Change } from '../model/change.ts'
import type { Fact } from '../model/facts.ts'
import type { Attendee, Meeting } from '../model/view.ts'
import { followSite, type SiteState } from './site.ts'
import { apply } from './view.ts'

type Site = Exclude<SiteState, null>
type Row = Site['keys'] extends ReadonlyMap<number, infer Value> ? Value : never

const rowOf = (attendee: Attendee, changes: Partial<Row> = {}): [number, Row] => [
  attendee.id,
  {
    key: `key of ${attendee.id}`,
    name: attendee.name,
    allowRejoin: true,
    proxyName: null,
    ...changes,
  },
]

/** The site state that matches `meetingOf()`. */
const siteOf = (changes: Partial<Site> = {}): Site => ({
  name: 'Assembly',
  state: 'open',
  admins: new Set([1]),
  banned: new Set(),
  keys: new Map([ada, bob, eve].map((one) => rowOf(one))),
  ...changes,
})

/** The same, but with Bob's row changed or deleted. */
const withBob = (row: Partial<Row> | null): Site =>
  siteOf({ keys: new Map([rowOf(ada), ...(row ? [rowOf(bob, row)] : []), rowOf(eve)]) })

/** Follows the site's tables, by default as read at the view's revision. */
const follow = (meeting: Meeting, site: SiteState, asOf = meeting.revision) =>
  withoutMutation(meeting, (meeting) => followSite(meeting, site, asOf))

const notAllowed = 'You are not allowed to enter this meeting'
const kicked = 'kicked without return'

/** Bob is expelled because of their key; `subscriber` is the connection that ends. */
const bobExpelled = (subscriber: number | null = 102, lost = false): Change => ({
  write: { lines: [system('Member Bob left the meeting')], depart: [2], ...(!lost && { gone: [2] }) },
  facts: [{ type: 'departed', people: [{ member: 2, subscriber, told: notAllowed, lost }] }],
})
const only = (fact: Fact): Change => ({ write: { lines: [], depart: [] }, facts: [fact] })
type Changed = Extract<Fact, { type: 'attendeesChanged' }>['people'][number]
const bobChanged = (changes: Partial<Changed>): Change =>
  only({
    type: 'attendeesChanged',
    people: [{ member: 2, name: 'Bob', admin: false, proxyName: null, isRenamed: false, ...changes }],
  })

const cases: [what: string, Meeting, Site, Change | null][] = [
  ['nothing has changed', meetingOf(), siteOf(), null],
  [
    'the meeting was renamed',
    meetingOf(),
    siteOf({ name: 'Congress' }),
    only({ type: 'renamed', name: 'Congress' }),
  ],
  ...(['pending', 'finished', 'closed'] as const).map((state): (typeof cases)[number] => [
    `the meeting is ${state} on the site`,
    meetingOf(),
    siteOf({ state }),
    only({ type: 'stateChanged', state }),
  ]),
  [
    'the meeting was opened on the site',
    meetingOf({ state: 'pending' }),
    siteOf(),
    only({ type: 'stateChanged', state: 'open' }),
  ],
  ['a member became an admin', meetingOf(), siteOf({ admins: new Set([1, 2]) }), bobChanged({ admin: true })],
  [
    'a member is no longer an admin',
    meetingOf({ attendees: [ada, { ...bob, admin: true }, eve] }),
    siteOf(),
    bobChanged({ admin: false }),
  ],
  ['an absent admin is ignored', meetingOf(), siteOf({ admins: new Set([1, 99]) }), null],
  [
    'a member was renamed',
    meetingOf(),
    withBob({ name: 'Robert' }),
    bobChanged({ name: 'Robert', isRenamed: true }),
  ],
  [
    'the key was given to a proxy, and only the proxy name changed',
    meetingOf(),
    withBob({ proxyName: 'Petra' }),
    bobChanged({ proxyName: 'Petra' }),
  ],
  ['the key was changed', meetingOf(), withBob({ key: 'another' }), bobExpelled(102, true)],
  ['the key or its member was deleted', meetingOf(), withBob(null), bobExpelled(102, true)],
  [
    'an admin’s key was changed',
    meetingOf(),
    siteOf({ keys: new Map([rowOf(ada, { key: 'another' }), rowOf(bob), rowOf(eve)]) }),
    {
      write: { lines: [system('Member Ada left the meeting')], depart: [1] },
      facts: [{ type: 'departed', people: [{ member: 1, subscriber: 101, told: notAllowed, lost: true }] }],
    },
  ],
  [
    'a member who has not reconnected since a restart may have another key, as their old one is unknown',
    meetingOf({ attendees: [ada, away({ ...bob, key: null }, 60_000), eve] }),
    withBob({ key: 'another' }),
    null,
  ],
  [
    'a member who has not reconnected since a restart no longer has a key',
    meetingOf({ attendees: [ada, away({ ...bob, key: null }, 60_000), eve] }),
    withBob(null),
    bobExpelled(null, true),
  ],
  [
    'permission to rejoin was revoked while the meeting is open',
    meetingOf(),
    withBob({ allowRejoin: false }),
    bobExpelled(),
  ],
  [
    'permission to rejoin was revoked while the meeting is pending',
    meetingOf({ state: 'pending' }),
    { ...withBob({ allowRejoin: false }), state: 'pending' },
    null,
  ],
  [
    'permission to rejoin was revoked after the meeting finished',
    meetingOf({ state: 'finished' }),
    { ...withBob({ allowRejoin: false }), state: 'finished' },
    null,
  ],
  [
    'an admin needs no permission to rejoin',
    meetingOf({ attendees: [ada, { ...bob, admin: true }, eve] }),
    { ...withBob({ allowRejoin: false }), admins: new Set([1, 2]) },
    null,
  ],
  [
    'a member was banned from the command line',
    meetingOf(),
    siteOf({ banned: new Set([2]) }),
    {
      write: { lines: [system('User Bob has been disconnected by the operator')], depart: [2], gone: [2] },
      facts: [
        { type: 'departed', people: [{ member: 2, subscriber: 102, told: kicked, lost: false }] },
        { type: 'banned', members: [2] },
      ],
    },
  ],
  [
    'an absent member was banned',
    meetingOf({ departed: [{ who: dan, lostAt: null }] }),
    siteOf({ banned: new Set([4]) }),
    only({ type: 'banned', members: [4] }),
  ],
  ['a ban was lifted', meetingOf({ banned: [4] }), siteOf(), only({ type: 'unbanned', members: [4] })],
  ['a ban is already known', meetingOf({ banned: [4] }), siteOf({ banned: new Set([4]) }), null],
]

for (const [what, meeting, site, expected] of cases)
  test(what, () => {
    const decision = follow(meeting, site)
    if (expected === null) return assert.equal(decision, null)
    assert.deepEqual(outcomeOf(decision), expected)
    for (const fact of outcomeOf(decision).facts) apply(meeting, fact, 50_000)
    assert.equal(follow(meeting, site), null, 'what has been followed is followed again')
  })

test('a deleted meeting ends for everyone, without a line', () => {
  assert.deepEqual(outcomeOf(follow(meetingOf(), null)), {
    write: { lines: [], depart: [1, 2, 3] },
    facts: [{ type: 'vanished' }],
  })
  assert.deepEqual(outcomeOf(follow(meetingOf({ attendees: [] }), null)), {
    write: { lines: [], depart: [] },
    facts: [{ type: 'vanished' }],
  })
})

test('with several changes together, kicks come first, then expulsions, then the other changes', () => {
  const site = siteOf({
    name: 'Congress',
    state: 'finished',
    admins: new Set([1, 3]),
    banned: new Set([2]),
    keys: new Map([rowOf(ada, { key: 'another' }), rowOf(bob), rowOf(eve)]),
  })
  assert.deepEqual(outcomeOf(follow(meetingOf(), site)), {
    write: {
      lines: [
        system('User Bob has been disconnected by the operator'),
        system('Member Ada left the meeting'),
      ],
      depart: [2, 1],
      gone: [2],
    },
    facts: [
      {
        type: 'departed',
        people: [
          { member: 2, subscriber: 102, told: kicked, lost: false },
          { member: 1, subscriber: 101, told: notAllowed, lost: true },
        ],
      },
      { type: 'renamed', name: 'Congress' },
      { type: 'stateChanged', state: 'finished' },
      { type: 'banned', members: [2] },
      {
        type: 'attendeesChanged',
        people: [{ member: 3, name: 'Eve', admin: true, proxyName: null, isRenamed: false }],
      },
    ],
  })
})

test('local changes made since the site was queried are preserved', () => {
  const at = 10
  const open = meetingOf({ state: 'open', revision: 11, stateRevision: 11 })
  assert.equal(follow(open, siteOf({ state: 'pending' }), at), null)
  assert.deepEqual(
    outcomeOf(follow(open, siteOf({ state: 'pending' }), 11)),
    only({ type: 'stateChanged', state: 'pending' }),
  )

  const bans = meetingOf({ banned: [4], revision: 11, banRevision: 11 })
  assert.equal(follow(bans, siteOf(), at), null)
  assert.deepEqual(outcomeOf(follow(bans, siteOf(), 11)), only({ type: 'unbanned', members: [4] }))

  const joined = meetingOf({ attendees: [ada, { ...bob, revision: 11 }, eve], revision: 11 })
  for (const site of [withBob(null), withBob({ key: 'old' }), withBob({ name: 'Robert' })])
    assert.equal(follow(joined, site, at), null)
  assert.deepEqual(outcomeOf(follow(joined, withBob(null), 11)), bobExpelled(102, true))
  // A member who joined later was no longer banned on the site, or is checked next time.
  assert.equal(follow(joined, siteOf({ banned: new Set([2]) }), at), null)
  assert.equal(outcomeOf(follow(joined, siteOf({ banned: new Set([2]) }), 11)).facts.length, 2)
})
