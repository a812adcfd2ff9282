import type { Millis } from '../../../hub/telling.ts'
import type { Census } from '../../assembly/data.ts'
import type { MemberId } from '../../model/member.ts'

type Sittings = {
  /** How often the meeting has been adjourned. */
  adjournments: number
  /** The highest attendance since it was last resumed. */
  attendance: Census | null
}

type Stored = { type: 'adjourned' } | { type: 'resumed' } | { type: 'attended'; attendance: Census }

export type SittingsTypes = {
  command: { type: 'adjourn' } | { type: 'resume' } | { type: 'back' }
  fact: Stored | { type: 'notBack'; members: MemberId[] } | { type: 'back'; member: MemberId }
  /** `adjournedAt` is null while the meeting sits. */
  state: Sittings & { adjournedAt: Millis | null }
  stored: Sittings & { adjournedAgoMs: number | null }
  write: Stored
}
