import * as v from 'valibot'
import { idField } from '../../model/fields.ts'
import type { Appointment } from './types.ts'
import { invalid, missing } from '../../model/rejections.ts'
import { allRoles } from './data.ts'

export const Appoint = v.object({
  user: idField(missing('user')),
  role: v.picklist(allRoles, missing('role')),
  appointed: v.optional(v.boolean(invalid('appointed')), true),
  replacesOthers: v.exactOptional(v.boolean(invalid('replacesOthers'))),
  keepsDesk: v.exactOptional(v.boolean(invalid('keepsDesk'))),
}) satisfies v.GenericSchema<unknown, Appointment>

const badOffice = invalid('office')
const OneRole = v.picklist(allRoles, badOffice)

export const OfficeField = v.union(
  [
    OneRole,
    v.pipe(
      v.array(OneRole, badOffice),
      v.check((roles) => roles.length > 0 && new Set(roles).size === roles.length, badOffice),
    ),
  ],
  badOffice,
)
