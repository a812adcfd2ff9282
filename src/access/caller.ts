// Who makes a request. `find-caller.ts` is the only place that makes these from a cookie, a link or a pass.

import type { Scope } from './group-scope.ts'

/** An administrator may do everything. An organiser has members, meetings and votes, and a group's only those of the group. */
export const everyRole = ['administrator', 'organiser', 'groupOrganiser'] as const
export type OrganiserRole = (typeof everyRole)[number]

/** The roles that are not confined to a group. */
export const wholeAssociation = ['administrator', 'organiser'] as const

/** Signed in by the cookie. `session` is the hash of its secret. */
export type Organiser = Scope &
  Readonly<{ type: OrganiserRole; id: number; name: string; email: string | null; session: string }>

/** pgeu-system hands a member's own key to their `proxy`. */
type HolderOf<Type> = Readonly<{ type: Type; meeting: number; id: number; name: string; proxy?: string }>

/** Has a personal link to one meeting. */
export type KeyHolder = HolderOf<'member'> | HolderOf<'secretary'> | HolderOf<'chair'>

/** Has a pass, which stands in for a link's key. `name` is the organiser's. */
export type PassHolder =
  | (Scope & Readonly<{ type: 'actingOrganiser'; meeting: number; name: string }>)
  | Readonly<{ type: 'readingOrganiser'; meeting: number; name: string }>
  | Readonly<{ type: 'clerk'; meeting: number; name: string; organiser: number }>
  | Readonly<{ type: 'editingOrganiser'; meeting: number; name: string; organiser: number }>
  | Readonly<{ type: 'sharedReader'; meeting: number }>

/** Has the link to their own page, which was mailed to `address`. That is null if they have signed in. */
export type HomeOwner = Readonly<{ type: 'homeOwner'; id: number; name: string; address: string | null }>

export const everyToken = ['readingToken', 'writingToken'] as const

/** Has a token for /api/v1. `maker` is the administrator who made it, or null for the command line. */
export type Program = Readonly<{
  type: (typeof everyToken)[number]
  id: number
  name: string
  maker: string | null
  readsGroups: boolean
  readsMembers: boolean
}>

export type MeetingCaller = KeyHolder | PassHolder
export type Caller = Organiser | MeetingCaller | HomeOwner | Program
export type CallerType = Caller['type']
export type CallerOf<Type extends CallerType> = { [One in Caller as One['type']]: One }[Type]

export const keyHolders = ['member', 'secretary', 'chair'] as const

/** Everybody who may follow a meeting or a vote while it runs. */
export const participants = [...keyHolders, 'actingOrganiser', 'readingOrganiser', 'clerk'] as const

/** Everybody who may read the minutes, and what they rest on. */
export const minutesReaders = [...participants, 'sharedReader'] as const

/** They add to the minutes, and read the birth dates and residences of those elected. */
export const minutesWriters = ['chair', 'secretary'] as const

/** They have the desk or the table of a meeting. */
export const deskUsers = [...minutesWriters, 'clerk'] as const

/** They edit and correct the minutes. An organiser's pass for that opens nothing else. */
export const minutesEditors = [...minutesWriters, 'editingOrganiser'] as const
export type MinutesEditor = CallerOf<(typeof minutesEditors)[number]>

/** They run a written vote. */
export const officers = ['chair', 'actingOrganiser'] as const
export type Officer = CallerOf<(typeof officers)[number]>

export function isOneOf<Type extends CallerType>(
  caller: Caller,
  types: readonly Type[],
): caller is CallerOf<Type> {
  return types.includes(caller.type as Type)
}

/** Tables name who has acted by a member's id. An organiser has none, and is stored as 0. */
export const storedIdOf = (officer: Officer): number => (officer.type === 'chair' ? officer.id : 0)
