// How a route takes a form's changes (hub/base-stamps.ts).

import * as v from 'valibot'
import { applySave, type FormFields, type Save } from '../../hub/base-stamps.ts'
import { Id } from '../fields.ts'
import { limits } from '../list/remark.ts'
import { check } from './api.ts'

export const BaseField = v.optional(v.record(v.string(), v.number()))

export const PeopleChange = v.optional(v.pipe(v.array(Id), v.maxLength(limits.members)))

/** The entries of a body that changes some fields of `whole`. */
export const changesTo = <Entries extends v.ObjectEntries>(whole: v.ObjectSchema<Entries, undefined>) => ({
  ...v.partial(whole).entries,
  base: BaseField,
})

/** Returns what is to be stored, once it is valid as a whole. A body without `base` is that already. The caller has locked `stored`. */
export function mergeSave<Whole extends v.GenericSchema>(
  whole: Whole,
  stored: FormFields,
  body: Save,
): v.InferOutput<Whole> {
  const isWhole = !body.base && !body.add && !body.remove
  return check(whole, isWhole ? body : applySave(stored, body))
}
