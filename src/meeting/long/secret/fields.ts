// What members, tellers and officers send in a secret vote.

import * as v from 'valibot'
import { idField } from '../../model/fields.ts'
import { invalid } from '../../model/rejections.ts'
import { refusalCauses, tellerSteps } from './data.ts'

const badKeys = invalid('keys')

export const KeysField = v.variant(
  'holders',
  [
    v.object({ holders: v.literal('server') }),
    v.object(
      {
        holders: v.literal('tellers'),
        tellers: v.array(idField(badKeys), badKeys),
        threshold: v.pipe(v.number(badKeys), v.integer(badKeys)),
      },
      badKeys,
    ),
  ],
  badKeys,
)

/** The format's texts are compact JSON in ASCII. */
const jsonText = (field: string) => v.pipe(v.string(invalid(field)), v.regex(/^[ -~]+$/, invalid(field)))

export const BallotFields = v.object({
  ballot: jsonText('ballot'),
  replaces: v.optional(v.nullable(v.string(invalid('replaces')))),
  changedAt: v.nullish(v.string(invalid('changedAt'))),
})

export const StepFields = v.object({
  step: v.picklist(tellerSteps, invalid('step')),
  text: jsonText('text'),
  signs: v.exactOptional(v.boolean(invalid('signs'))),
  proof: v.exactOptional(jsonText('proof')),
})

export const RefusalFields = v.object({ cause: v.picklist(refusalCauses, invalid('cause')) })
