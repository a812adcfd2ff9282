import type { Millis } from '../../../hub/telling.ts'
import type { Census } from '../../assembly/data.ts'

type Sittings = {
  /** How often the meeting has been adjourned. */
  adjournments: number
  /** The highest attendance since it was last resumed. */
  attendance: Census | null
}

export type SittingsTypes = {
  command: { type: 'adjourn' } | { type: 'resume' }
  fact: { type: 'adjourned' } | { type: 'resumed' } | { type: 'attended'; attendance: Census }
  /** `adjournedAt` is null while the meeting sits. */
  state: Sittings & { adjournedAt: Millis | null }
  stored: Sittings & { adjournedAgoMs: number | null }
  write: SittingsTypes['fact']
}
