import type { MemberId } from '../model/member.ts'
import type { QuestionResult } from '../assembly/data.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Poll, PollEnding, PackedPoll } from '../model/poll.ts'
import {
  isInAssembly,
  type Meeting,
  type MeetingState,
  type NotBack,
  type Person,
  type Presence,
  rememberedMs,
} from '../model/view.ts'
import { awaitedIn, lookAt, withAwaited } from './awaited.ts'
import { resultOf, unpackPoll } from '../voting/poll.ts'
import { applyToParts } from '../assembly/parts.ts'
import { applyToAssembly, buildAssembly, countAssembly, type StoredAssembly } from '../assembly/state.ts'
import { disconnects } from '../model/disconnects.ts'
import { countCrowd, crowdOf, hearLines, usualCrowd } from './crowd.ts'
import type { IdempotencyKey, Fact } from '../model/facts.ts'
import { forgetRanges, rememberRange } from './forwarded.ts'
import { sameQuestionMs } from '../voting/repeat.ts'
import { boundTo, enterCast } from '../voting/ledger.ts'
import { hiddenAfterCountMs, hidesConnections } from '../parts/ballot/hidden-connections.ts'
import { hasArrived } from '../voting/census.ts'
import { signsAtStart } from '../voting/signs.ts'

/** A command's key in `Meeting.done`. */
export const doneKey = ({ member, id }: IdempotencyKey): string => `${member} ${id}`

/** Whether a command has been done before (docs/clients/plenum-v1.md, Acknowledged commands). */
export function isDone(meeting: Meeting, command: IdempotencyKey): boolean {
  return meeting.done.has(doneKey(command))
}

/** The fingerprint of the site state that was last applied; '' if the view has changed since. */
export const siteFingerprint = ({ followed, revision }: Meeting): string =>
  followed.revision === revision ? followed.fingerprint : ''

/** The stored data from which a view is built. Times are milliseconds from now, as the database has its own clock. */
export type StoredMeeting = {
  name: string
  state: MeetingState
  attendance: (Person & {
    admin: boolean
    isOrganiser?: true
    proxyName: string | null
    present: boolean
    asleepMs?: number
    notBack?: NotBack
  })[]
  banned: MemberId[]
  poll: PackedPoll | null
  /** The polls that ended within the last `sameQuestionMs`. */
  endedPolls: { question: string; endedAgoMs: number }[]
  /** The last poll that ended, however long ago, aborted or not. */
  lastPoll:
    | ({
        id: number
        question: string
        answers: string[]
        ending: PollEnding
        tally: (number | null)[]
      } & Partial<QuestionResult>)
    | null
  /** The commands with an id that were done within the last `rememberedMs`, in that order. */
  done: (IdempotencyKey & { doneAgoMs: number })[]
  lastLine: { id: number; time: string | null }
  lacksOpening?: boolean
  /** Whether the database is an association's own, and not pgeu-system's. */
  isOwn?: boolean
  assembly?: StoredAssembly
}

/**
 * Builds a view from stored data. An attendee without a connection in `here` is away, and has the grace time to come
 * back. After a restart that applies to everyone.
 */
export function buildView(
  id: number,
  stored: StoredMeeting,
  before: Meeting | null,
  here: ReadonlyMap<MemberId, number>,
  { now, graceMs, crowd }: { now: Millis; graceMs: number; crowd: number | null },
): Meeting {
  // Higher than the revision of any earlier query of the site.
  const revision = (before?.revision ?? 0) + 1
  const { poll, lastPoll } = stored
  const assembly = stored.assembly && buildAssembly(stored.assembly, revision, now)
  const view: Omit<Meeting, 'awaited'> = {
    id,
    name: stored.name,
    state: stored.state,
    attendees: new Map(),
    departed: new Map(),
    banned: new Set(stored.banned),
    crowd: {
      ...(before?.crowd ?? crowdOf(crowd ?? usualCrowd[stored.isOwn ? 'own' : 'besideSite'])),
      lastCommon: stored.lastLine.id,
    },
    poll: poll && unpackPoll(poll, assembly?.roll ?? null, now),
    endedPolls: new Map(stored.endedPolls.map(({ question, endedAgoMs }) => [question, now - endedAgoMs])),
    result: lastPoll && { ...lastPoll, tally: lastPoll.ending === 'aborted' ? null : lastPoll.tally },
    done: new Map(),
    forwarded: new Map(),
    lastLine: stored.lastLine,
    ...(before?.hiddenUntil !== undefined && { hiddenUntil: before.hiddenUntil }),
    ...(stored.lacksOpening && { lacksOpening: true }),
    revision,
    stateRevision: revision,
    banRevision: revision,
    followed: { fingerprint: '', revision: -1 },
    ...(assembly && { assembly }),
  }
  if (view.poll && view.poll.kind !== 'plain') view.poll.loadedAt = now
  for (const { present, proxyName, asleepMs, ...person } of stored.attendance) {
    const known = before?.attendees.get(person.id)
    const gone = before?.departed.get(person.id)
    const remote = known?.remote ?? gone?.remote ?? ''
    if (!present) {
      view.departed.set(person.id, {
        ...person,
        remote,
        lostAt: gone?.lostAt === null ? null : now,
        ...(asleepMs !== undefined && { asleepSince: now - asleepMs }),
      })
      continue
    }
    const subscriber = here.get(person.id)
    view.attendees.set(person.id, {
      proxyName,
      ...person,
      ...(known?.ownMember !== undefined && { ownMember: known.ownMember }),
      ...(known?.isPage && { isPage: true }),
      ...(known?.openedAt !== undefined && { openedAt: known.openedAt }),
      key: known?.key ?? null,
      remote,
      // The grace time starts now: nobody could reconnect while the database was down.
      presence: subscriber === undefined ? awayUntil(view, now + graceMs) : { type: 'here', subscriber },
      revision,
    })
  }
  for (const key of stored.done) rememberKey(view, key, now - key.doneAgoMs)
  countCrowd(view)
  const complete = withAwaited(view)
  countAssembly(complete, now)
  return complete
}

/** Applies one fact to the view. */
export function apply(meeting: Meeting, fact: Fact, now: Millis): void {
  applyFact(meeting, fact, now)
  if (!meeting.assembly) return
  if (meeting.poll) meeting.poll.isPastDeadline = now >= meeting.poll.endsAt
  if (fact.type === 'banned' || fact.type === 'unbanned' || fact.type === 'gone')
    countAssembly(meeting, now, fact.members)
  if (fact.type === 'joined') {
    const people = fact.people.map(({ id }) => id)
    countAssembly(meeting, now, people)
  }
  if (fact.type === 'departed' || fact.type === 'attendeesChanged')
    countAssembly(meeting, now, membersOf(fact.people))
  if (fact.type === 'vanished' || fact.type === 'pollOpened' || fact.type === 'pollEnded')
    countAssembly(meeting, now)
  if (isInAssembly(meeting)) applyToParts(meeting, fact, now)
  for (const person of signsIn(meeting, fact)) meeting.poll?.signs?.set(person, true)
  if (fact.type === 'part' && fact.part === 'hall')
    countAssembly(meeting, now, fact.fact.type === 'checkedIn' ? [fact.fact.member] : fact.fact.added)
  if (fact.type !== 'part' || fact.part !== 'sittings') return
  if (fact.fact.type === 'back') {
    lookAt(meeting, [fact.fact.member])
    countAssembly(meeting, now, [fact.fact.member])
  } else if (fact.fact.type !== 'attended') countAssembly(meeting, now)
}

/** The people of whom a fact shows that they are there. Nothing may depend on who reconnects to an open ballot box. */
function signsIn(meeting: Meeting, fact: Fact): MemberId[] {
  if (fact.type === 'joined')
    return hidesConnections(meeting) ? [] : fact.people.filter(hasArrived).map(({ id }) => id)
  if (fact.type !== 'part') return []
  if (fact.part === 'sittings' && fact.fact.type === 'back') return [fact.fact.member]
  return fact.part === 'hall' && fact.fact.type === 'checkedIn' && fact.fact.way ? [fact.fact.member] : []
}

function applyFact(meeting: Meeting, fact: Fact, now: Millis): void {
  switch (fact.type) {
    case 'joined':
      join(meeting, fact.people)
      return countCrowd(meeting)
    case 'away':
      return goAway(meeting, fact.people, now + fact.forMs)
    case 'departed':
      depart(meeting, fact.people, now)
      return countCrowd(meeting)
    case 'gone':
      for (const member of fact.members) stopAwaiting(meeting, member)
      return lookAt(meeting, fact.members)
    case 'banned':
      for (const member of fact.members) meeting.banned.add(member)
      meeting.banRevision = ++meeting.revision
      return lookAt(meeting, fact.members)
    case 'unbanned':
      for (const member of fact.members) meeting.banned.delete(member)
      meeting.banRevision = ++meeting.revision
      return lookAt(meeting, fact.members)
    case 'stateChanged':
      meeting.state = fact.state
      if (meeting.assembly && (fact.state === 'finished' || fact.state === 'closed'))
        meeting.assembly.wasFinished = true
      meeting.stateRevision = ++meeting.revision
      return
    case 'renamed':
      meeting.name = fact.name
      return
    case 'attendeesChanged':
      for (const { member, name, admin, proxyName } of fact.people) {
        const attendee = meeting.attendees.get(member)
        if (attendee) Object.assign(attendee, { name, admin, proxyName })
      }
      return
    case 'pollOpened':
      return openPoll(meeting, fact.poll, now)
    case 'voted':
      if (meeting.poll) for (const vote of fact.votes) enterCast(meeting.poll, vote)
      return lookAt(meeting, membersOf(fact.votes))
    case 'pollEnded':
      return endPoll(meeting, fact, now)
    case 'commandsDone':
      return rememberDone(meeting, fact.commands, now)
    case 'followed':
      meeting.followed = { fingerprint: fact.fingerprint, revision: meeting.revision }
      return
    case 'vanished':
      meeting.attendees.clear()
      meeting.awaited = awaitedIn(meeting)
      return
    case 'said':
      meeting.lastLine = { id: fact.lines.at(-1)?.id ?? meeting.lastLine.id, time: fact.time }
      meeting.lacksOpening &&= !fact.lines.some(({ code }) => code === 'opened')
      if (meeting.poll && fact.lines.some(({ code }) => code === 'stillAwaited'))
        meeting.poll.isWaitTold = true
      return hearLines(meeting, fact.lines)
    case 'assembly':
      return applyToAssembly(meeting, fact.fact, now)
    // `apply` passes this fact to the parts, like any other.
    case 'part':
  }
}

const membersOf = (people: readonly { member: MemberId }[]): MemberId[] => people.map(({ member }) => member)

type FactOf<Type extends Fact['type']> = Extract<Fact, { type: Type }>

function join(meeting: Meeting, people: FactOf<'joined'>['people']): void {
  for (const { subscriber, previous: _, arrival: __, entry, ...attendee } of people) {
    const presence = { type: 'here', subscriber } as const
    meeting.attendees.set(attendee.id, {
      presence,
      ...attendee,
      ...(entry && { isPage: true }),
      revision: ++meeting.revision,
    })
    meeting.departed.delete(attendee.id)
  }
  lookAt(
    meeting,
    people.map(({ id }) => id),
  )
}

function stopAwaiting({ attendees, departed }: Meeting, member: MemberId): void {
  delete departed.get(member)?.asleepSince
  const attendee = attendees.get(member)
  if (attendee?.notBack) attendee.notBack = 'gone'
}

const awayUntil = ({ hiddenUntil = -Infinity }: Pick<Meeting, 'hiddenUntil'>, until: Millis): Presence => ({
  type: 'away',
  until: Math.max(until, hiddenUntil),
})

/** Holds those who are away with a ballot paper, and whoever goes away soon. Nothing dates the ballot of somebody without one. */
function holdAfterCount(meeting: Meeting, { ledger }: Poll, now: Millis): void {
  meeting.hiddenUntil = now + hiddenAfterCountMs
  for (const attendee of meeting.attendees.values())
    if (attendee.presence.type === 'away' && boundTo(ledger, attendee.id).length > 0)
      attendee.presence = awayUntil(meeting, attendee.presence.until)
  meeting.awaited = awaitedIn(meeting)
}

function goAway(meeting: Meeting, people: FactOf<'away'>['people'], until: Millis): void {
  for (const { member } of people) {
    const attendee = meeting.attendees.get(member)
    if (attendee) attendee.presence = awayUntil(meeting, until)
  }
  lookAt(meeting, membersOf(people))
}

function openPoll(meeting: Meeting, opened: FactOf<'pollOpened'>['poll'], now: Millis): void {
  const poll = unpackPoll({ ...opened, votes: [] }, meeting.assembly?.roll ?? null, now)
  meeting.poll = poll
  if (poll.kind !== 'plain') {
    meeting.assembly?.questions.set(poll.id, poll.number)
    poll.signs = signsAtStart(meeting)
  }
  meeting.awaited = awaitedIn(meeting)
}

function endPoll(meeting: Meeting, { ending, outcome }: FactOf<'pollEnded'>, now: Millis): void {
  for (const [question, endedAt] of meeting.endedPolls)
    if (endedAt + sameQuestionMs <= now) meeting.endedPolls.delete(question)
  if (!meeting.poll) return
  if (hidesConnections(meeting)) holdAfterCount(meeting, meeting.poll, now)
  meeting.endedPolls.set(meeting.poll.question, now)
  meeting.result = resultOf(meeting.poll, ending, outcome)
  if (outcome) meeting.assembly?.decided.add(meeting.poll.id)
  meeting.poll = null
  meeting.awaited.voters.clear()
}

function rememberDone(meeting: Meeting, commands: FactOf<'commandsDone'>['commands'], now: Millis): void {
  for (const [key, at] of meeting.done) {
    if (at + rememberedMs > now) break
    meeting.done.delete(key)
  }
  forgetRanges(meeting.forwarded, now - rememberedMs)
  for (const command of commands) rememberKey(meeting, command, now)
}

function rememberKey(view: Pick<Meeting, 'done' | 'forwarded'>, key: IdempotencyKey, at: Millis): void {
  if (!rememberRange(view.forwarded, key, at)) view.done.set(doneKey(key), at)
}

function depart(meeting: Meeting, people: FactOf<'departed'>['people'], now: Millis): void {
  for (const { member, lost, told } of people) {
    const attendee = meeting.attendees.get(member)
    if (!attendee) continue
    const { id, name, color, admin, remote, notBack } = attendee
    meeting.revision++
    meeting.attendees.delete(id)
    const why = told === disconnects.kicked && ({ wasKicked: true } as const)
    meeting.departed.set(id, {
      id,
      name,
      color,
      admin,
      remote,
      lostAt: lost ? now : null,
      ...(lost && notBack !== 'gone' && { asleepSince: now }),
      ...(notBack && { notBack }),
      ...why,
    })
  }
  lookAt(meeting, membersOf(people))
}
