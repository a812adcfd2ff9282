import * as v from 'valibot'
import { erasesUnseen } from '../../hub/base-stamps.ts'
import { Refusal } from '../refusal.ts'

export const BaseField = v.optional(v.record(v.string(), v.number()))

export const textChanged = (): Refusal =>
  new Refusal(409, 'textChanged', 'somebody else has changed this text meanwhile')

/** The caller has locked what is stored. */
export function requireSeenTexts(...save: Parameters<typeof erasesUnseen>): void {
  if (erasesUnseen(...save)) throw textChanged()
}
