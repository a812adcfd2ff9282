import * as v from 'valibot'
import { idField } from '../../model/fields.ts'
import type { Appointment } from './types.ts'
import { invalid, missing } from '../../model/rejections.ts'

export const Appoint = v.object({
  user: idField(missing('user')),
  role: v.picklist(['chair', 'secretary', 'teller', 'checker', 'usher'], missing('role')),
  appointed: v.optional(v.boolean(invalid('appointed')), true),
}) satisfies v.GenericSchema<unknown, Appointment>
