import type { Attendee, Meeting } from '../model/view.ts'
import type { Census, Mandate } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import { isQuorate, quorumOf } from './needed.ts'
import type { Rules } from '../assembly/rules.ts'

export { countedIn, isQuorate } from './needed.ts'

/** `mandates`: the valid ones. `barred`: the members who may not vote on this question. */
export type People = Readonly<{
  attendees: ReadonlyMap<MemberId, Pick<Attendee, 'proxyName' | 'notBack'>>
  mandates: ReadonlyMap<MemberId, Pick<Mandate, 'holder'>>
  barred?: readonly MemberId[]
  /** Whoever is checked in is present, with or without a connection. */
  hall?: ReadonlyMap<MemberId, unknown> | undefined
  /** Their check-in does not count for this question. */
  late?: readonly MemberId[] | undefined
}>

/** Returns the people who can cast votes now, optionally on a given question. */
export const peopleIn = (
  { attendees, assembly }: Pick<Meeting, 'attendees' | 'assembly'>,
  question?: { barred: readonly MemberId[]; hall?: Pick<People, 'late'> | undefined },
): People => ({
  attendees,
  mandates: assembly?.valid ?? new Map(),
  barred: question?.barred ?? [],
  hall: assembly?.parts.hall,
  late: question?.hall?.late,
})

/** Whether somebody's connection makes them present. */
export const hasArrived = (attendee: Pick<Attendee, 'notBack'> | undefined): boolean =>
  attendee !== undefined && attendee.notBack === undefined

/** Whether somebody has only a page that stayed open over a break. It must not take their vote from their holder. */
export const isNotBack = (
  { attendees, assembly }: Pick<Meeting, 'attendees' | 'assembly'>,
  person: MemberId,
): boolean => attendees.get(person)?.notBack !== undefined && !assembly?.parts.hall.has(person)

export const isCheckedIn = ({ hall, late }: People, person: MemberId): boolean =>
  hall?.has(person) === true && !late?.includes(person)

/**
 * Returns how a member could vote now: in person, through somebody using their key, or through a mandate holder who is
 * present in person and not barred. Returns null if they could not.
 */
export function standingOf(people: People, member: MemberId): 'present' | MemberId | null {
  const { attendees, mandates, barred = [] } = people
  if (hasArrived(attendees.get(member)) || isCheckedIn(people, member)) return 'present'
  const mandate = mandates.get(member)
  const holder = mandate && attendees.get(mandate.holder)
  const isHere =
    mandate && (isCheckedIn(people, mandate.holder) || (hasArrived(holder) && !holder?.proxyName))
  return isHere && !barred.includes(mandate.holder) ? mandate.holder : null
}

/** Builds the census. `reached` means that the quorum was met when required, and cannot be lost. */
export function censusOf(
  { quorum, call }: Pick<Rules, 'quorum' | 'call'>,
  sums: Pick<Census, 'entitled' | 'members' | 'present' | 'represented' | 'advance' | 'shares'>,
  reached: boolean,
): Census {
  const counted = { ...sums, ...(quorum?.represented === false && { presentAlone: true as const }) }
  const needed = quorumOf({ quorum, call }, sums.members ?? sums.entitled)
  return { ...counted, needed, quorate: reached || isQuorate({ ...counted, needed }), call }
}

/** A proxy named on the site has nothing but a name, so equal names count as one person. */
export const proxyIdOf = (name: string): string => name.replace(/\s+/g, '').toLowerCase()

/** Who an attendee is: a proxy of the site may attend with the keys of several members. */
export const personOf = (attendees: People['attendees'], member: MemberId): MemberId | string =>
  proxyIdOf(attendees.get(member)?.proxyName ?? '') || member

/** How many people these attendees are. */
export const personsAmong = (attendees: People['attendees'], members: Iterable<MemberId>): number =>
  new Set(Array.from(members, (member) => personOf(attendees, member))).size

/** The members for whom a proxy of the site attends under this name. */
export const representedBy = (attendees: People['attendees'], name: string): MemberId[] =>
  Array.from(attendees).flatMap(([member, { proxyName }]) =>
    proxyName && proxyIdOf(proxyName) === proxyIdOf(name) ? [member] : [],
  )
