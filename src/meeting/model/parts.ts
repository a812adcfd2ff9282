import type { Rejection } from '../../hub/rejection.ts'
import type { AgendaTypes } from '../parts/agenda/types.ts'
import type { VisitorsTypes } from '../parts/visitors/types.ts'
import type { BoothTypes } from '../parts/booth/types.ts'
import type { DetailsTypes } from '../parts/details/types.ts'
import type { DisplacedTypes } from '../parts/displaced/types.ts'
import type { FloorTypes } from '../parts/floor/types.ts'
import type { GuestsTypes } from '../parts/guests/types.ts'
import type { TimedNoteTypes } from '../parts/timed-notes/types.ts'
import type { DeclaredTypes } from '../parts/declared/types.ts'
import type { LinkLogTypes } from '../parts/link-log/types.ts'
import type { LobbyTypes } from '../parts/lobby/types.ts'
import type { MinutesTypes } from '../minutes/types.ts'
import type { OfficeTypes } from '../parts/office/types.ts'
import type { SittingsTypes } from '../parts/sittings/types.ts'
import type { HallTypes } from '../parts/hall/types.ts'

/** Each part's types: commands, facts, state, stored state and writes. */
export type PartTypes = {
  office: OfficeTypes
  hall: HallTypes
  displaced: DisplacedTypes
  visitors: VisitorsTypes
  booth: BoothTypes
  agenda: AgendaTypes
  declared: DeclaredTypes
  floor: FloorTypes
  timedNotes: TimedNoteTypes
  guests: GuestsTypes
  minutes: MinutesTypes
  lobby: LobbyTypes
  details: DetailsTypes
  linkLog: LinkLogTypes
  sittings: SittingsTypes
}

export type PartName = keyof PartTypes
export type PartStates = { [Name in PartName]: PartTypes[Name]['state'] }
export type StoredParts = { [Name in PartName]?: PartTypes[Name]['stored'] }
/** Each part's writes are stored in their order. */
export type PartWrites = { [Name in PartName]?: readonly PartTypes[Name]['write'][] }

/** A command to a part. `wire` is its name in the protocol. */
export type PartCommand<Any extends PartName = PartName> = {
  [Name in Any]: {
    type: 'part'
    part: Name
    wire: string
    command: PartTypes[Name]['command'] | Rejection
  }
}[Any]

export type PartFact = {
  [Name in PartName]: { type: 'part'; part: Name; fact: PartTypes[Name]['fact'] }
}[PartName]
