import type { Rejection } from '../../hub/rejection.ts'
import { isRejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import { agenda } from '../parts/agenda/agenda.ts'
import { visitors } from '../parts/visitors/visitors.ts'
import { booth } from '../parts/booth/booth.ts'
import { details } from '../parts/details/details.ts'
import { floor } from '../parts/floor/floor.ts'
import { guests } from '../parts/guests/guests.ts'
import { linkLog } from '../parts/link-log/link-log.ts'
import { lobby } from '../parts/lobby/lobby.ts'
import { timedNotes } from '../parts/timed-notes/timed-notes.ts'
import { declared } from '../parts/declared/declared.ts'
import { minutes } from '../minutes/minutes.ts'
import type { Change } from '../model/change.ts'
import type { PartCommand, PartName, PartStates, PartTypes, StoredParts } from '../model/parts.ts'
import { type Attendee, type InAssembly, isInAssembly, type Meeting } from '../model/view.ts'
import { office } from '../parts/office/office.ts'
import type { Fact } from '../model/facts.ts'
import type { Due, Part, Right } from '../model/part.ts'
import { displaced } from '../parts/displaced/displaced.ts'
import { sittings } from '../parts/sittings/sittings.ts'
import { hall } from '../parts/hall/hall.ts'

export const parts: Parts = {
  office,
  hall,
  displaced,
  visitors,
  booth,
  agenda,
  declared,
  floor,
  timedNotes,
  guests,
  minutes,
  lobby,
  details,
  linkLog,
  sittings,
}

type Parts = { readonly [Name in PartName]: Part<Name> }

export const partNames = Object.keys(parts) as PartName[]

/** Parses a command of one of the parts; null if no part has that command. */
export function parseForPart(wire: string, json: object): PartCommand | null {
  const part = partNames.find((name) => Object.hasOwn(parts[name].commands, wire))
  if (!part) return null
  return { type: 'part', part, wire, command: parts[part].commands[wire]?.read(json) } as PartCommand
}

export const rightFor = ({ part, wire }: PartCommand): Right => parts[part].commands[wire]?.for ?? 'chair'

export function decideInPart<Name extends PartName>(
  meeting: InAssembly,
  by: Attendee,
  { part, command }: PartCommand<Name>,
  now: Millis,
): Change | Rejection {
  return isRejection(command) ? command : parts[part].decide(meeting, by, command, now)
}

const build = <Name extends PartName>(
  name: Name,
  stored: PartTypes[Name]['stored'] | undefined,
  now: Millis,
): PartTypes[Name]['state'] => parts[name].build(stored, now)

const pack = <Name extends PartName>(
  name: Name,
  state: PartTypes[Name]['state'],
  now: Millis,
): PartTypes[Name]['stored'] => parts[name].pack(state, now)

/** Maps each part's name to the result of `make`. */
const each = (make: (name: PartName) => unknown): Record<PartName, never> =>
  Object.fromEntries(partNames.map((name) => [name, make(name)])) as Record<PartName, never>

export const buildParts = (stored: StoredParts | undefined, now: Millis): PartStates =>
  each((name) => build(name, stored?.[name], now))

export const packParts = (states: PartStates, now: Millis): StoredParts =>
  each((name) => pack(name, states[name], now))

export function applyToParts(meeting: InAssembly, fact: Fact, now: Millis): void {
  for (const name of partNames) parts[name].apply(meeting, fact, now)
}

/** Returns the earliest scheduled change of any part, or null. */
export function dueInParts(meeting: Meeting): Due | null {
  if (!isInAssembly(meeting)) return null
  const due = partNames.flatMap((name) => parts[name].due?.(meeting) ?? [])
  return due.sort((one, other) => one.at - other.at)[0] ?? null
}
