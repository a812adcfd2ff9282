import * as v from 'valibot'
import { idField } from '../fields.ts'
import type { Appointment } from './types.ts'

export const Appoint = v.object({
  user: idField('Invalid or no user'),
  role: v.picklist(['chair', 'secretary', 'teller', 'checker'], 'Invalid or no role'),
  appointed: v.optional(v.boolean('Invalid appointed'), true),
}) satisfies v.GenericSchema<unknown, Appointment>
