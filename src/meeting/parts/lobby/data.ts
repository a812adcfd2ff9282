// The lobby data sent to `plenum.v1` clients. Pages import these types.

import type { MemberId } from '../../model/member.ts'

/** A latecomer whom a chair has to let in. `proxy` names whoever comes in the member's place. */
export type Waiting = { id: MemberId; name: string; proxy?: string; onRoll: boolean }

/** The `lobby` event goes to chairs: on joining if somebody waits, and after changes. */
export type LobbyData = readonly Waiting[]
