import { reading } from '../../../hub/json.ts'
import type { Millis } from '../../../hub/telling.ts'
import type { PartEvent } from '../../assembly/data.ts'
import type { Fact } from '../../model/facts.ts'
import type { MemberId } from '../../model/member.ts'
import type { Due, Part, PartTelling } from '../../model/part.ts'
import { refuse } from '../../model/rejections.ts'
import { type InAssembly, isAdjourned } from '../../model/view.ts'
import { adjourn, resume, stored, watchBreak } from './adjourn.ts'
import { lapseDue } from './lapse.ts'
import { comeBack, isAsked } from './return.ts'
import { answerSilence, silenceDue, silenceEvent, WasAdjournedFields, watchSilence } from './silence.ts'
import type { Attendance, SittingsTypes } from './types.ts'

const takingPart = ({ present, represented }: Attendance): number => present + represented

/** Fewer people may have more shares, so a quorum ranks above any number without one. */
const isHigher = (census: Attendance, known: Attendance): boolean =>
  census.quorate === known.quorate ? takingPart(census) > takingPart(known) : census.quorate

/** People arrive after the resumption too, so the minutes have a sitting's highest attendance. */
function attendanceDue({ assembly: { census, parts } }: InAssembly): Due | null {
  const { adjournments, attendance } = parts.sittings
  if (adjournments === 0 || !census || (attendance && !isHigher(census, attendance))) return null
  return { at: -Infinity, change: () => stored({ type: 'attended', attendance: census }) }
}

const noSilence = { doubted: [], arrived: [], silentSince: null }

function applyOwn(
  { assembly, attendees, departed }: InAssembly,
  fact: SittingsTypes['fact'],
  now: Millis,
): void {
  const state = assembly.parts.sittings
  switch (fact.type) {
    case 'adjourned':
      state.adjournments++
      state.adjournedAt = now
      state.attendance = null
      Object.assign(state, noSilence)
      return
    case 'resumed':
      state.adjournedAt = null
      state.checkedInAt.clear()
      return
    case 'attended':
      state.attendance = fact.attendance
      return
    case 'fellSilent':
      state.doubted = Array.from(assembly.parts.hall.keys()).sort((one, other) => one - other)
      state.arrived = []
      state.silentSince ??= state.activeAt
      state.activeAt = null
      return
    case 'stayed':
      Object.assign(state, noSilence)
      return
    case 'notBack':
      for (const member of fact.members) {
        const person = attendees.get(member) ?? departed.get(member)
        if (person) person.notBack = 'awaited'
      }
      return
    case 'back':
      delete attendees.get(fact.member)?.notBack
  }
}

/** Turns a time into its age, and an age into its time. */
const before = (now: Millis, time: Millis | null): Millis | null => (time === null ? null : now - time)

/** A null member is a screen. */
const eventFor = (meeting: InAssembly, member: MemberId | null): PartEvent => ({
  type: 'sitting',
  data: {
    isAdjourned: isAdjourned(meeting),
    ...(member !== null && isAsked(meeting, member) && { isAsked: true }),
  },
})

const tellEach = (meeting: InAssembly, members: Iterable<MemberId>): PartTelling[] =>
  Array.from(members, (member) => ({ to: [member], event: eventFor(meeting, member) }))

const hasNews = ({ assembly }: InAssembly): boolean => assembly.parts.sittings.adjournments > 0

function tellSitting(meeting: InAssembly, whole: Fact): PartTelling[] {
  if (whole.type !== 'part' || !hasNews(meeting)) return []
  if (whole.part === 'hall' && whole.fact.type === 'checkedIn') return tellEach(meeting, [whole.fact.member])
  if (whole.part !== 'sittings') return []
  const { fact } = whole
  if (fact.type === 'back') return tellEach(meeting, [fact.member])
  if (fact.type !== 'adjourned' && fact.type !== 'resumed') return []
  return [{ to: 'screens', event: eventFor(meeting, null) }, ...tellEach(meeting, meeting.attendees.keys())]
}

function changesSilence({ assembly }: InAssembly, whole: Fact): boolean {
  if (whole.type === 'part' && whole.part === 'sittings')
    return ['fellSilent', 'stayed', 'adjourned'].includes(whole.fact.type)
  const concernsDesk = whole.type === 'attendeesChanged' || (whole.type === 'part' && whole.part === 'hall')
  return concernsDesk && assembly.parts.sittings.silentSince !== null
}

const firstSitting: SittingsTypes['stored'] = {
  adjournments: 0,
  attendance: null,
  doubted: [],
  arrived: [],
  adjournedAgoMs: null,
  activeAgoMs: null,
  silentAgoMs: null,
  checkedInAgoMs: [],
}

/** The breaks of a meeting. It stays open during one, and its attendance starts anew. */
export const sittings: Part<'sittings'> = {
  commands: {
    adjourn: { for: 'chair', read: () => ({ type: 'adjourn' }) },
    resume: { for: 'chair', read: () => ({ type: 'resume' }) },
    back: { for: 'everybody', read: () => ({ type: 'back' }) },
    wasadjourned: {
      for: 'chair',
      read: reading(WasAdjournedFields, (answer) => ({ type: 'wasadjourned', ...answer })),
    },
  },
  decide(meeting, by, command, now) {
    if (meeting.state !== 'open') return refuse('notOpen')
    switch (command.type) {
      case 'adjourn':
        return adjourn(meeting, by, now)
      case 'resume':
        return resume(meeting, by, now)
      case 'back':
        return isAdjourned(meeting) ? refuse('adjourned') : comeBack(meeting, by)
      case 'wasadjourned':
        return answerSilence(meeting, by, command, now)
    }
  },
  build({ adjournedAgoMs, activeAgoMs, silentAgoMs, checkedInAgoMs, ...rest } = firstSitting, now) {
    return {
      ...rest,
      adjournedAt: before(now, adjournedAgoMs),
      activeAt: before(now, activeAgoMs),
      silentSince: before(now, silentAgoMs),
      checkedInAt: new Map(checkedInAgoMs.map(([member, agoMs]) => [member, now - agoMs])),
    }
  },
  pack({ adjournedAt, activeAt, silentSince, checkedInAt, ...rest }, now) {
    return {
      ...rest,
      adjournedAgoMs: before(now, adjournedAt),
      activeAgoMs: before(now, activeAt),
      silentAgoMs: before(now, silentSince),
      checkedInAgoMs: Array.from(checkedInAt, ([member, at]) => [member, now - at]),
    }
  },
  apply(meeting, whole, now) {
    if (whole.type === 'part' && whole.part === 'sittings') applyOwn(meeting, whole.fact, now)
    watchSilence(meeting, whole, now)
    watchBreak(meeting, whole, now)
  },
  due(meeting) {
    if (meeting.state !== 'open') return null
    const { adjournedAt } = meeting.assembly.parts.sittings
    if (adjournedAt !== null) return lapseDue(meeting, adjournedAt)
    return attendanceDue(meeting) ?? silenceDue(meeting)
  },
  tell(meeting, whole, wallAt) {
    const told = tellSitting(meeting, whole)
    return changesSilence(meeting, whole)
      ? [...told, { to: 'admins', event: silenceEvent(meeting, wallAt) }]
      : told
  },
  greet(meeting, wallAt) {
    const silence = silenceEvent(meeting, wallAt)
    return (member) => [
      ...(hasNews(meeting) ? [eventFor(meeting, member)] : []),
      ...(silence.data && member !== null && meeting.attendees.get(member)?.admin ? [silence] : []),
    ]
  },
}
