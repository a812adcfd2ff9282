// The data about the booth that is sent to `plenum.v1` clients (docs/clients/hall-protocol.md). Pages import these types.

import type { MemberId } from '../../model/member.ts'

type Named = { id: MemberId; name: string }

/** The `booth` event goes to chairs and ushers once there is a booth. `waiting` have not been there for the running question. */
export type BoothData = { at: Named | null; waiting: Named[] }
