// What `plenum.v1` clients are told about declared outcomes (docs/clients/declared-protocol.md).

import type { MemberId } from '../../model/member.ts'
import type { ItemOutcome } from '../agenda/data.ts'

/** The declarations of which a count can still be demanded. `demandedBy` has null for a demand from the hall. */
export type DeclarationsData = { poll: number; question: string; demandedBy: (MemberId | null)[] }[]

/** A demand for a count, as the minutes have it. `recordedBy` is the officer who heard it in the hall. */
export type MinutedDemand = { name: string; recordedBy: string | null; at: string }

/** The questions that decide no item, and whose result stands. */
export type SideVotesData = { poll: number; question: string; outcome: ItemOutcome }[]
