import type { MemberId } from '../../model/member.ts'
import type { Officer, OfficesData, Role } from './data.ts'

/** Appoints somebody to an office, or dismisses them with `appointed: false`. */
export type Appointment = {
  user: MemberId
  role: Role
  appointed: boolean
  /** The office's other holders are dismissed in the same step. */
  replacesOthers?: boolean
  /** Refuses the change if nobody who attends would have a chair's desk afterwards. */
  keepsDesk?: boolean
}

export type OfficeTypes = {
  command: Appointment
  fact: { type: 'officesChanged'; officers: OfficesData }
  state: OfficesData
  stored: OfficesData
  write: readonly (Officer & { appointed: boolean; by: MemberId })[]
}
