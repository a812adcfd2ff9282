import type { Rejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Role } from '../parts/office/data.ts'
import { type Change, change } from './change.ts'
import type { Fact } from './facts.ts'
import type { SystemLine } from './lines.ts'
import type { MemberId } from './member.ts'
import type { PartEvent } from '../assembly/data.ts'
import type { PartFact, PartName, PartTypes } from './parts.ts'
import type { Attendee, InAssembly } from './view.ts'

/** The role that a command requires. Chairs may give every command, including those of an office. */
export type Right = 'everybody' | 'chair' | Role

/** An event for `plenum.v1` clients, encoded once for all recipients. `everyone` means members, chairs and screens. */
export type PartTelling = { to: 'everyone' | 'admins' | 'screens' | readonly MemberId[]; event: PartEvent }

/** Converts a monotonic time, by default now, to wall-clock milliseconds. */
export type WallAt = (at?: Millis) => number

/** A part's scheduled change. */
export type Due = { at: Millis; change: () => Change }

/**
 * The interface of a part of an assembly, such as the agenda: plain functions, which must not import anything that
 * knows the parts. Its storage is a `PartStore` (`src/meeting/store/part-store.ts`).
 */
export type Part<Name extends PartName> = {
  /** The commands by wire name. Only people who may give a command see its validation errors. */
  commands: Readonly<
    Partial<Record<string, { for: Right; read: (json: object) => PartTypes[Name]['command'] | Rejection }>>
  >
  decide: (
    meeting: InAssembly,
    by: Attendee,
    command: PartTypes[Name]['command'],
    now: Millis,
  ) => Change | Rejection
  /** `stored` is undefined if nothing was ever stored. Other nodes get the same form. */
  build: (stored: PartTypes[Name]['stored'] | undefined, now: Millis) => PartTypes[Name]['state']
  pack: (state: PartTypes[Name]['state'], now: Millis) => PartTypes[Name]['stored']
  /**
   * Applies any fact to the part's state in `meeting.assembly`. The fact has already been applied to the
   * meeting.
   */
  apply: (meeting: InAssembly, fact: Fact, now: Millis) => void
  /** Returns the next scheduled change, or null. */
  due?: (meeting: InAssembly) => Due | null
  /** Returns the events that a fact causes. It is called for facts of every kind. */
  tell: (meeting: InAssembly, fact: Fact, wallAt: WallAt) => PartTelling[]
  /** Returns the events sent on joining and after a reload. A null member is a screen. */
  greet: (meeting: InAssembly, wallAt: WallAt) => (member: MemberId | null) => readonly PartEvent[]
}

function factOf<Name extends PartName>(part: Name, fact: PartTypes[Name]['fact']): PartFact {
  // The fact belongs to this part, but the compiler cannot see that.
  const whole: unknown = { type: 'part', part, fact }
  return whole as PartFact
}

/** Builds a part's change from record lines, a write and facts. Without `write`, only the lines are stored. */
export const changeIn = <Name extends PartName>(
  part: Name,
  lines: readonly SystemLine[],
  write?: PartTypes[Name]['write'],
  ...facts: PartTypes[Name]['fact'][]
): Change =>
  change(
    { lines: [...lines], ...(write !== undefined && { parts: { [part]: [write] } }) },
    ...facts.map((fact) => factOf(part, fact)),
  )
