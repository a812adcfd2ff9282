import * as v from 'valibot'
import { idField } from '../fields.ts'
import type { MemberId } from '../rules/member.ts'
import type { Role } from './data.ts'

/** Appoints somebody to an office, or dismisses them with `appointed: false`. */
export type Appointment = { user: MemberId; role: Role; appointed: boolean }

export const Appoint = v.object({
  user: idField('Invalid or no user'),
  role: v.picklist(['chair', 'secretary', 'teller', 'checker'], 'Invalid or no role'),
  appointed: v.optional(v.boolean('Invalid appointed'), true),
}) satisfies v.GenericSchema<unknown, Appointment>
