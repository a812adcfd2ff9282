import type { Millis } from '../../../hub/telling.ts'
import type { Census, PartEvent } from '../../assembly/data.ts'
import type { MemberId } from '../../model/member.ts'
import type { Due, Part, PartTelling } from '../../model/part.ts'
import { refuse } from '../../model/rejections.ts'
import { type InAssembly, isAdjourned } from '../../model/view.ts'
import { adjourn, resume, stored } from './adjourn.ts'
import { lapseDue } from './lapse.ts'
import { comeBack, isAsked } from './return.ts'
import type { SittingsTypes } from './types.ts'

const takingPart = ({ present, represented }: Census): number => present + represented

/** Fewer people may have more shares, so a quorum ranks above any number without one. */
const isHigher = (census: Census, known: Census): boolean =>
  census.quorate === known.quorate ? takingPart(census) > takingPart(known) : census.quorate

/** People arrive after the resumption too, so the minutes have a sitting's highest attendance. */
function attendanceDue({ assembly: { census, parts } }: InAssembly): Due | null {
  const { adjournments, attendance } = parts.sittings
  if (adjournments === 0 || !census || (attendance && !isHigher(census, attendance))) return null
  return { at: -Infinity, change: () => stored({ type: 'attended', attendance: census }) }
}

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
      return
    case 'resumed':
      state.adjournedAt = null
      return
    case 'attended':
      state.attendance = fact.attendance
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

const firstSitting: SittingsTypes['stored'] = { adjournments: 0, attendance: null, adjournedAgoMs: null }

/** The breaks of a meeting. It stays open during one, and its attendance starts anew. */
export const sittings: Part<'sittings'> = {
  commands: {
    adjourn: { for: 'chair', read: () => ({ type: 'adjourn' }) },
    resume: { for: 'chair', read: () => ({ type: 'resume' }) },
    back: { for: 'everybody', read: () => ({ type: 'back' }) },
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
    }
  },
  build({ adjournedAgoMs, ...rest } = firstSitting, now) {
    return { ...rest, adjournedAt: before(now, adjournedAgoMs) }
  },
  pack({ adjournedAt, ...rest }, now) {
    return { ...rest, adjournedAgoMs: before(now, adjournedAt) }
  },
  apply(meeting, whole, now) {
    if (whole.type === 'part' && whole.part === 'sittings') applyOwn(meeting, whole.fact, now)
  },
  due(meeting) {
    if (meeting.state !== 'open') return null
    const { adjournedAt } = meeting.assembly.parts.sittings
    return adjournedAt === null ? attendanceDue(meeting) : lapseDue(meeting, adjournedAt)
  },
  tell(meeting, whole) {
    if (whole.type !== 'part' || !hasNews(meeting)) return []
    if (whole.part === 'hall' && whole.fact.type === 'checkedIn')
      return tellEach(meeting, [whole.fact.member])
    if (whole.part !== 'sittings') return []
    const { fact } = whole
    if (fact.type === 'back') return tellEach(meeting, [fact.member])
    if (fact.type !== 'adjourned' && fact.type !== 'resumed') return []
    return [{ to: 'screens', event: eventFor(meeting, null) }, ...tellEach(meeting, meeting.attendees.keys())]
  },
  greet: (meeting) => (member) => (hasNews(meeting) ? [eventFor(meeting, member)] : []),
}
