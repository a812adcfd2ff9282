import assert from 'node:assert/strict'
import { test } from 'node:test'
import { reject } from '../../hub/rejection.ts'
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
  system,
  teaPoll,
  refusalOf,
} from '../../../test/support/view.ts'
import { type Attendee, type Meeting, rememberedMs } from '../model/view.ts'
import { unavailable } from '../model/rejections.ts'
import type { Credential } from './attendance.ts'
import { batch, decideRun, type MeetingDecision, prioritize, factsOf } from './batch.ts'
import type { CommandJob, Job, JoinJob, ScreenJob } from './jobs.ts'
import type { Command } from './commands.ts'
import type { SiteState } from './site.ts'
import { apply } from './view.ts'
import { systemLine } from '../model/lines.ts'

const now = 50_000
const timing = { graceMs: 10_000, closeAfterMs: 300_000, joinWindowMs: null }

const decideAbout = (meeting: Meeting, ...run: Job[]): MeetingDecision =>
  withoutMutation(meeting, (meeting) => decideRun(meeting, run, now, timing))

/** A command from the connection that `attendeeOf` gives its member, or from another one. */
const command = (
  member: number,
  command: Command,
  id: string | null = null,
  subscriber = 100 + member,
): CommandJob => ({ type: 'command', subscriber, member, command, id })
const say = (member: number, text: string, id: string | null = null, subscriber?: number): CommandJob =>
  command(member, { type: 'say', text }, id, subscriber)
const vote = (member: number, answer: number, id: string | null = null): CommandJob =>
  command(member, { type: 'vote', question: 'Tea or coffee?', poll: null, answer }, id)
const join = (who: Attendee, changes: Partial<Credential> = {}, gone = false): JoinJob => ({
  type: 'join',
  subscriber: 200 + who.id,
  first: 0,
  credential: credentialOf(who, changes),
  remote: '198.51.100.9',
  gone,
})
const screen = (who: Attendee, changes: Partial<Credential> = {}, gone = false): ScreenJob => ({
  ...join(who, changes, gone),
  type: 'screen',
})
const ended = (member: number, how: 'left' | 'lost', subscriber = 100 + member): Job => ({
  type: 'ended',
  subscriber,
  member,
  how,
})
const report = (site: SiteState | undefined, revision: number): Job => ({
  type: 'site',
  site,
  fingerprint: 'new',
  revision,
})

const nothing = { write: null, facts: [], answers: [], fallbackFacts: null }
const kick: Command = { type: 'kick', target: { member: 3, canRejoin: true } }

test('lines share a commit, so do votes, joins and ends; nothing else does', () => {
  const runs: [shared: number, ...Job[]][] = [
    [0],
    [1, say(1, 'a')],
    [3, say(1, 'a'), say(1, 'b'), say(2, 'c'), vote(1, 0), say(2, 'd')],
    [2, vote(1, 0), vote(1, 1), say(1, 'a')],
    [2, join(ada), join(bob), say(3, 'a'), join(dan)],
    [2, ended(1, 'left'), ended(1, 'lost'), join(ada)],
    [1, report(null, 1), report(null, 1)],
  ]
  for (const alone of [
    { type: 'open' },
    { type: 'finish' },
    { type: 'newPoll', draft: reject('') },
    { type: 'abortPoll' },
    kick,
  ] as const)
    runs.push([1, command(1, alone), command(1, alone)])
  for (const [shared, ...jobs] of runs) assert.equal(batch(jobs), shared, JSON.stringify(jobs))
})

test('no member joins twice in one commit, and no command id appears in it twice', () => {
  const runs: [shared: number, ...Job[]][] = [
    [2, join(ada), join(bob), join(ada)],
    [1, join(ada), join(ada, {}, true)],
    [2, say(1, 'a', 'x'), say(1, 'b', 'y'), say(1, 'a', 'x'), say(1, 'c', 'z')],
    [1, vote(1, 0, 'x'), vote(1, 0, 'x')],
    // An id is scoped to its connection.
    [3, say(1, 'a', 'x'), say(2, 'b', 'x'), say(1, 'a', 'x', 999), say(2, 'b', 'x')],
    [3, say(1, 'a'), say(1, 'a'), say(1, 'a')],
  ]
  for (const [shared, ...jobs] of runs) assert.equal(batch(jobs), shared, JSON.stringify(jobs))
})

test('an empty batch of jobs decides nothing', () => {
  assert.deepEqual(decideAbout(meetingOf()), { taken: 0, ...nothing })
})

test('lines make one write, and those with an id are answered; lines from a connection that is gone are dropped', () => {
  const first = say(1, 'one', 'a')
  const last = say(3, 'three', 'b')
  const decision = decideAbout(
    meetingOf(),
    first,
    say(2, 'two'),
    say(2, 'old', 'c', 99),
    say(4, 'who?', 'd'),
    last,
  )
  const done = [
    { member: 1, id: 'a' },
    { member: 3, id: 'b' },
  ]
  assert.deepEqual(decision, {
    taken: 5,
    write: {
      lines: [
        { sender: 1, text: 'one' },
        { sender: 2, text: 'two' },
        { sender: 3, text: 'three' },
      ],
      done,
    },
    facts: [{ type: 'commandsDone', commands: done }],
    answers: [
      { type: 'done', job: first, id: 'a' },
      { type: 'done', job: last, id: 'b' },
    ],
    fallbackFacts: null,
  })
  const away2 = meetingOf({ attendees: [ada, away(bob, 60_000)] })
  assert.deepEqual(decideAbout(away2, say(2, 'two', 'a')), { taken: 1, ...nothing })
})

test('a command that was already done is answered again, but not repeated', () => {
  const meeting = meetingOf({ done: new Map([['1 a', 10]]) })
  const again = say(1, 'one', 'a')
  assert.deepEqual(decideAbout(meeting, again), {
    taken: 1,
    ...nothing,
    answers: [{ type: 'done', job: again, id: 'a' }],
  })
  const other = say(2, 'two', 'a')
  const decision = decideAbout(meeting, other, again)
  assert.deepEqual(decision.write, { lines: [{ sender: 2, text: 'two' }], done: [{ member: 2, id: 'a' }] })
  assert.deepEqual(decision.answers, [
    { type: 'done', job: other, id: 'a' },
    { type: 'done', job: again, id: 'a' },
  ])
})

const forwarded = (node: number, n: number): CommandJob => ({
  ...say(1, `${node}.${n}`),
  origin: { node, n },
})

test('forwarded commands are stored as ranges; when resent, none is done twice or after a later one', () => {
  const meeting = meetingOf()
  const first = decideAbout(meeting, forwarded(2, 7), forwarded(2, 8), forwarded(2, 10), forwarded(3, 11))
  assert.deepEqual(
    first.write?.done?.map(({ id }) => id),
    ['~2.7-8', '~2.10-10', '~3.11-11'],
  )
  assert.deepEqual(first.answers, [])
  for (const fact of first.facts) apply(meeting, fact, now)
  const again = decideAbout(meeting, ...[6, 7, 8, 9, 10, 11].map((n) => forwarded(2, n)))
  assert.deepEqual(
    again.write?.lines.map(({ text }) => text),
    ['2.11'],
  )
  assert.deepEqual(
    again.answers,
    [6, 9].map((n) => ({ type: 'rejected', job: forwarded(2, n), rejection: unavailable })),
  )

  for (const fact of again.facts) apply(meeting, fact, now + 2 * rememberedMs)
  assert.deepEqual(
    Array.from(meeting.forwarded, ([node, { ranges }]) => [node, ranges.length]),
    [[2, 1]],
  )
})

test('a forwarded vote that has failed does not replace a later one when both are sent again', () => {
  const meeting = meetingOf({ poll: teaPoll() })
  const [earlier, later] = [0, 1].map((n) => ({ ...vote(1, n, `id-${n}`), origin: { node: 2, n: n + 1 } }))
  assert.ok(earlier && later)
  for (const fact of decideAbout(meeting, later).facts) apply(meeting, fact, now)
  const again = decideAbout(meeting, earlier, later)
  assert.equal(again.write, null)
  assert.deepEqual(again.answers, [
    { type: 'rejected', job: earlier, rejection: unavailable },
    { type: 'done', job: later, id: 'id-1' },
  ])
})

test('a forwarded command does not share a commit with its own repetition', () => {
  assert.equal(batch([forwarded(2, 7), forwarded(3, 1), forwarded(2, 8), forwarded(2, 7)]), 3)
})

test('when lines are rejected, each of them is answered, even without an id', () => {
  const run = [say(1, 'one', 'a'), say(2, 'two')]
  const rejection = refusalOf('This meeting is closed')
  assert.deepEqual(decideAbout(meetingOf({ state: 'closed' }), ...run), {
    taken: 2,
    ...nothing,
    answers: run.map((job) => ({ type: 'rejected', job, rejection })),
  })
})

test('votes that can share a commit are taken, with everything between them; the rest wait', () => {
  const meeting = meetingOf({
    attendees: [ada, bob, eve, dan],
    poll: teaPoll([[3, 0]]),
    done: new Map([['2 x', 10]]),
  })
  const [first, before, wrong, second] = [vote(1, 0, 'a'), vote(2, 0, 'x'), vote(2, 7), vote(1, 1, 'b')]
  const decision = decideAbout(meeting, first, before, wrong, second, vote(2, 1, 'c'))
  assert.deepEqual(decision, {
    taken: 3,
    write: {
      lines: [system('Ada voted Tea')],
      votes: { poll: 5, cast: [{ member: 1, answer: 0 }] },
      done: [{ member: 1, id: 'a' }],
    },
    facts: [
      { type: 'voted', votes: [{ member: 1, answer: 0 }] },
      { type: 'commandsDone', commands: [{ member: 1, id: 'a' }] },
    ],
    answers: [
      { type: 'done', job: first, id: 'a' },
      { type: 'done', job: before, id: 'x' },
      { type: 'rejected', job: wrong, rejection: refusalOf('Invalid vote') },
    ],
    fallbackFacts: null,
  })
})

test('a rejected vote is not remembered, but one that changes nothing is', () => {
  const meeting = meetingOf({ poll: teaPoll([[1, 0]]) })
  const [same, wrong] = [vote(1, 0, 'a'), vote(2, 7, 'b')]
  const done = [{ member: 1, id: 'a' }]
  assert.deepEqual(decideAbout(meeting, same, wrong), {
    taken: 2,
    write: { lines: [], done },
    facts: [{ type: 'commandsDone', commands: done }],
    answers: [
      { type: 'done', job: same, id: 'a' },
      { type: 'rejected', job: wrong, rejection: refusalOf('Invalid vote') },
    ],
    fallbackFacts: null,
  })
  // Without an id there is nothing to write at all.
  assert.deepEqual(decideAbout(meeting, vote(1, 0)), { taken: 1, ...nothing })
})

test('an admin command is done, but rejected if a member sends it or it makes no sense', () => {
  const open = command(1, { type: 'open' }, 'a')
  const decision = decideAbout(meetingOf({ state: 'pending' }), open)
  assert.deepEqual(decision.write?.state, { from: 'pending', to: 'open' })
  assert.deepEqual(decision.facts, [
    { type: 'stateChanged', state: 'open' },
    { type: 'commandsDone', commands: [{ member: 1, id: 'a' }] },
  ])
  assert.deepEqual(decision.answers, [{ type: 'done', job: open, id: 'a' }])
  assert.deepEqual([decision.taken, decision.fallbackFacts], [1, null])
  const denied = command(2, { type: 'open' })
  for (const [job, text] of [
    [open, 'Meeting is already open'],
    [denied, 'Permission denied'],
  ] as const)
    assert.deepEqual(decideAbout(meetingOf(), job), {
      taken: 1,
      ...nothing,
      answers: [{ type: 'rejected', job, rejection: refusalOf(text) }],
    })
})

test('in a run of joins, gone clients are skipped, some are refused, and the rest join in one write', () => {
  const tim = attendeeOf(12, { name: 'Tim' })
  const run = [join(dan), join(ada, {}, true), join(tim, { banned: true }), join(bob)] as const
  const { facts, ...decision } = decideAbout(meetingOf(), ...run)
  assert.deepEqual(decision, {
    taken: 4,
    write: {
      lines: [system('Member Dan joined the meeting'), system('Member Bob re-joined the meeting')],
      attend: [4, 2],
    },
    answers: [
      { type: 'dropped', job: run[1] },
      { type: 'refused', job: run[2], text: 'You are not allowed to enter this meeting' },
    ],
    fallbackFacts: null,
  })
  const [fact, ...others] = facts
  assert.ok(fact?.type === 'joined' && others.length === 0)
  assert.deepEqual(
    fact.people.map(({ id, subscriber, previous, remote }) => [id, subscriber, previous, remote]),
    [
      [4, 204, null, '198.51.100.9'],
      [2, 202, 102, '198.51.100.9'],
    ],
  )
  assert.deepEqual(decideAbout(meetingOf(), run[1], run[2]), {
    ...nothing,
    taken: 2,
    answers: decision.answers,
  })
})

test('a join before the window is refused; a member who returns causes no write', () => {
  const early = join(dan, { state: 'pending', startsInMs: 600_001 })
  const meeting = meetingOf({ state: 'pending', attendees: [ada, away(bob, 60_000)] })
  const { taken, answers } = decideRun(meeting, [early], now, { ...timing, joinWindowMs: 600_000 })
  assert.deepEqual(
    [taken, answers],
    [1, [{ type: 'refused', job: early, text: 'This meeting cannot be entered yet.' }]],
  )
  const returned = decideAbout(meeting, join(bob))
  assert.deepEqual([returned.write, returned.facts.map(({ type }) => type)], [null, ['joined']])
})

test('ends of connections make one write, and still apply if it is refused: a member who left is then away and due', () => {
  const meeting = meetingOf({ attendees: [ada, bob, eve, away(dan, 60_000)] })
  // Ada's and Dan's ended connections are not their current ones.
  const run = [ended(2, 'left'), ended(1, 'lost', 99), ended(4, 'left'), ended(3, 'lost')]
  const { fallbackFacts, ...decision } = decideAbout(meeting, ...run)
  const lost = { type: 'away', people: [{ member: 3, subscriber: 103, told: null }], forMs: 10_000 } as const
  assert.deepEqual(decision, {
    taken: 4,
    write: { lines: [system('Member Bob left the meeting')], depart: [2], gone: [2] },
    facts: [lost, { type: 'departed', people: [{ member: 2, subscriber: 102, told: null, lost: false }] }],
    answers: [],
  })
  assert.deepEqual(
    fallbackFacts?.map((fact) =>
      fact.type === 'away'
        ? { forMs: fact.forMs, people: fact.people.map(({ member, subscriber }) => [member, subscriber]) }
        : fact,
    ),
    [
      { forMs: 10_000, people: [[3, 103]] },
      { forMs: 0, people: [[2, 102]] },
    ],
  )
  // If nobody has left, there is nothing to write.
  assert.deepEqual(decideAbout(meeting, ended(3, 'lost')), {
    ...nothing,
    taken: 1,
    facts: [lost],
    fallbackFacts: [lost],
  })
  assert.deepEqual(decideAbout(meeting, ended(1, 'lost', 99)), { taken: 1, ...nothing })
})

const site: Exclude<SiteState, null> = {
  name: 'Assembly',
  state: 'open',
  admins: new Set([1]),
  banned: new Set(),
  keys: new Map(
    [ada, bob, eve].map(({ id, name }) => [
      id,
      { key: `key of ${id}`, name, allowRejoin: true, proxyName: null },
    ]),
  ),
}

test('the site’s state is followed, even if it cannot be written; its fingerprint is kept if the view has nothing newer', () => {
  const followed = { type: 'followed', fingerprint: 'new' } as const
  const renamed = { type: 'renamed', name: 'Congress' } as const
  const congress = { ...site, name: 'Congress' }
  const looks: [what: SiteState | undefined, revision: number, facts: unknown[]][] = [
    [site, 10, [followed]],
    [site, 9, []],
    [congress, 10, [renamed, followed]],
    [congress, 9, [renamed]],
  ]
  for (const [what, revision, facts] of looks)
    assert.deepEqual(decideAbout(meetingOf(), report(what, revision)), {
      taken: 1,
      write: null,
      facts,
      answers: [],
      fallbackFacts: facts,
    })
  // Nothing has changed since the site was last polled.
  assert.deepEqual(decideAbout(meetingOf(), report(undefined, 10)), { taken: 1, ...nothing })

  const told = 'kicked without return'
  const banned = { type: 'banned', members: [2] } as const
  const { fallbackFacts, ...decision } = decideAbout(
    meetingOf(),
    report({ ...site, banned: new Set([2]) }, 10),
  )
  assert.deepEqual(decision, {
    taken: 1,
    write: { lines: [system('User Bob has been disconnected by the operator')], depart: [2], gone: [2] },
    facts: [
      { type: 'departed', people: [{ member: 2, subscriber: 102, told, lost: false }] },
      banned,
      followed,
    ],
    answers: [],
  })
  const [gone, ...others] = fallbackFacts ?? []
  assert.ok(gone?.type === 'away' && gone.forMs === 0 && gone.people[0]?.told === told)
  assert.deepEqual(others, [banned, followed])
})

test('a meeting that the site has deleted vanishes, even if that cannot be written', () => {
  const { write, facts, fallbackFacts } = decideAbout(meetingOf(), report(null, 9))
  assert.deepEqual(write, { lines: [], depart: [1, 2, 3] })
  assert.deepEqual([facts, fallbackFacts], [[{ type: 'vanished' }], [{ type: 'vanished' }]])
})

test('a screen is shown the meeting without changing it, or is given the reason for its refusal', () => {
  const meeting = meetingOf({ banned: [5] })
  const shown = screen(bob)
  assert.equal(batch([shown, screen(ada)]), 1)
  assert.deepEqual(decideAbout(meeting, shown), {
    ...nothing,
    taken: 1,
    answers: [{ type: 'shown', job: shown }],
  })
  const banned = screen(attendeeOf(5))
  const text = 'You are not allowed to enter this meeting'
  assert.deepEqual(decideAbout(meeting, banned).answers, [{ type: 'refused', job: banned, text }])
  const gone = screen(bob, {}, true)
  assert.deepEqual(decideAbout(meeting, gone).answers, [{ type: 'dropped', job: gone }])
})

test('a commit signs about 16 papers, however many of them each member draws', () => {
  const requests = (more: string[]): Job[] =>
    Array.from({ length: 40 }, (_, member) => ({
      ...say(member, ''),
      command: {
        type: 'ballot',
        command: { type: 'drawPaper', paper: { poll: 1, member, blinded: '', more } },
      },
    }))
  const batches = [0, 3, 29].map((more) => batch(requests(Array(more).fill(''))))
  assert.deepEqual(batches, [16, 4, 1])
})

test('after ballot papers, other members’ lines go first, but overtake no other command', () => {
  const paper = (member: number): Job => ({
    ...say(member, ''),
    command: { type: 'ballot', command: { type: 'drawPaper', paper: { poll: 1, member, blinded: '' } } },
  })
  const [one, two, three] = [say(1, 'one'), say(2, 'two'), say(3, 'three')]
  assert.deepEqual(prioritize(paper(9), [paper(8), one, paper(7), two]), [one, two])
  assert.deepEqual(prioritize(paper(9), [paper(2), one, two, three]), [one], 'no line overtakes another')
  assert.deepEqual(prioritize(paper(9), [paper(8), one, command(1, kick), three]), [one])
  assert.deepEqual(prioritize(three, [paper(8), one]), [], 'papers have their turn too')
})

test('a stored line is told as a system line only if the decision or the store wrote one', () => {
  const said = { sender: ada.id, text: 'Hello' }
  const added = systemLine('voteFingerprint', { digest: '9f3a' })
  const stored = [said, added].map(({ text }, id) => ({ id, t: '', time: '', date: '', message: text }))
  const told = (more: object) =>
    factsOf(meetingOf(), { write: { lines: [said] }, facts: [] }, { lines: stored, poll: null, ...more })
      .flatMap((fact) => (fact.type === 'said' ? fact.lines : []))
      .map(({ from, code }) => [from, code])
  assert.deepEqual(told({ written: [said, added] }), [
    [ada.id, undefined],
    [-1, 'voteFingerprint'],
  ])
  assert.throws(() => told({}), /more lines were stored than written/)
})
