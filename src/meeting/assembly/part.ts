import type { Rejection } from '../../hub/rejection.ts'
import type { Millis } from '../../hub/telling.ts'
import type { Role } from '../office/data.ts'
import { type Change, change, type Fact, systemLine } from '../rules/facts.ts'
import type { MemberId } from '../rules/member.ts'
import type { Attendee, Meeting } from '../rules/view.ts'
import type { PartName, PartTypes } from './parts.ts'
import type { Assembly } from './state.ts'
import type { PartEvent } from './data.ts'

/** A meeting that decides by rules. */
export type InAssembly = Meeting & { assembly: Assembly }

export const isInAssembly = (meeting: Meeting): meeting is InAssembly => meeting.assembly !== undefined

/** The role that a command requires. Chairs may give every command, including those of an office. */
export type Right = 'everybody' | 'chair' | Role

/** What clients of `plenum.v1` are told; `everyone` is members, chairs and screens. The same event is encoded once for all who get it. */
export type PartTelling = { to: 'everyone' | 'admins' | 'screens' | readonly MemberId[]; event: PartEvent }

/** The wall's clock at a moment of the steady one, in milliseconds; without one it is now. */
export type WallAt = (at?: Millis) => number

/** What a part does by itself, and when. */
export type Due = { at: Millis; change: () => Change }

/**
 * What a part of an assembly, as its agenda, is to the rest: plain functions, which import nothing that knows the parts. What is stored of
 * it stands in `PartStore` (`src/meeting/store/parts.ts`).
 */
export type Part<Name extends PartName> = {
  /** By their names on the wire. What is wrong in a command is told to those alone who may give it. */
  commands: Readonly<
    Record<string, { for: Right; read: (json: object) => PartTypes[Name]['command'] | Rejection }>
  >
  decide: (
    meeting: InAssembly,
    by: Attendee,
    command: PartTypes[Name]['command'],
    now: Millis,
  ) => Change | Rejection
  /** `stored`: none where nothing was ever stored. It is also what other nodes get. */
  build: (stored: PartTypes[Name]['stored'] | undefined, now: Millis) => PartTypes[Name]['state']
  pack: (state: PartTypes[Name]['state'], now: Millis) => PartTypes[Name]['stored']
  /** Changes its state in `meeting.assembly` by any fact, which the meeting itself has already. */
  apply: (meeting: InAssembly, fact: Fact, now: Millis) => void
  /** What is due next without a command; null: nothing is. */
  due?: (meeting: InAssembly) => Due | null
  /** What any fact has somebody told. */
  tell: (meeting: InAssembly, fact: Fact, wallAt: WallAt) => PartTelling[]
  /** What somebody is told at entry, and after the meeting was read anew; null: a screen. */
  greet: (meeting: InAssembly, wallAt: WallAt) => (member: MemberId | null) => readonly PartEvent[]
}

export type PartFact = {
  [Name in PartName]: { type: 'part'; part: Name; fact: PartTypes[Name]['fact'] }
}[PartName]

function factOf<Name extends PartName>(part: Name, fact: PartTypes[Name]['fact']): PartFact {
  // The fact belongs to this part, but the compiler cannot see that.
  const whole: unknown = { type: 'part', part, fact }
  return whole as PartFact
}

/** What is to be said in the record, written and true then of one part; without `write` there is nothing to write but the lines. */
export const changeIn = <Name extends PartName>(
  part: Name,
  lines: readonly string[],
  write?: PartTypes[Name]['write'],
  ...facts: PartTypes[Name]['fact'][]
): Change =>
  change(
    { lines: lines.map(systemLine), ...(write !== undefined && { parts: { [part]: write } }) },
    ...facts.map((fact) => factOf(part, fact)),
  )
