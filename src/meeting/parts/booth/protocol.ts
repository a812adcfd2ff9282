import * as v from 'valibot'
import { idField } from '../../model/fields.ts'
import { invalid, missing } from '../../model/rejections.ts'

export const SetBooth = v.object({
  type: v.literal('setbooth'),
  key: v.pipe(v.string(invalid('key')), v.regex(/^[\w-]{54}$/, invalid('key'))),
})

export const BoothFor = v.object({
  type: v.picklist(['openbooth', 'closebooth']),
  user: idField(missing('user')),
  anyway: v.exactOptional(v.boolean(invalid('anyway'))),
})

/** Each command of a booth names the member for whom it acts, so that a late one never counts for the next. */
export const ActingFields = v.object({ as: idField(missing('as')) })
