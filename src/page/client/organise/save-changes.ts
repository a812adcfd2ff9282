// The way in which an organiser's form changes what is stored.

import { useState } from 'preact/hooks'
import { type BaseStamps, changedFields, type FormFields, saveOf } from '../../../hub/base-stamps.ts'
import { noChanges, withChange } from '../kit/drafts/changes.ts'
import type { FormDraft } from '../kit/drafts/use-draft.ts'
import { conflictText, mayReplace, type ShownField } from '../kit/reconcile.tsx'
import { Refused } from './api.ts'

type OpenForm<Fields> = Pick<FormDraft<Fields>, 'values' | 'seen'> &
  Readonly<{
    change: (more: Partial<Fields>) => void
    /** Shows what is stored again, unless more was typed during the save. */
    end: () => void
  }>

/** Like `useDraft`, for a form that the browser does not keep. It begins with `proposed` as if that were typed. */
export function useFields<Fields extends FormFields>(
  stored: Fields,
  proposed: Partial<Fields> = {},
): OpenForm<Fields> {
  const [changes, set] = useState(() => withChange(noChanges, proposed, stored))
  return {
    values: { ...stored, ...changes.changed },
    seen: { ...stored, ...changes.base },
    change: (more) => set((before) => withChange(before, more, stored)),
    end: () => set((now) => (now === changes ? noChanges : now)),
  }
}

type Saving<Fields, Answer> = Readonly<{
  seen: FormFields
  values: Fields
  /** Fields that make sense only together, so that two people's are never mixed. */
  together?: readonly string[]
  /** Puts each field of another person's version into words. */
  describe: (theirs: Fields) => Record<keyof Fields, ShownField>
  send: (save: Partial<Fields> & { base: BaseStamps }) => Promise<Answer>
}>

/** The fields of saves that have failed. Such a field may not be stored as it was seen, so putting it back is a change too. */
const doubted = new Set<string>()
addEventListener('hashchange', () => doubted.clear())

const doubtedIn = (fields: FormFields): FormFields =>
  Object.fromEntries(Object.entries(fields).filter(([field]) => doubted.has(field)))

export const fieldsToSend = <Fields extends FormFields>({
  seen,
  values,
  together,
}: Pick<Saving<Fields, unknown>, 'seen' | 'values' | 'together'>): Partial<Fields> => ({
  ...doubtedIn(values),
  ...changedFields(seen, values, together),
})

/** The person has gone back to their form. `stored` has the fields that they were asked about. */
class Declined extends Refused {}

async function sendOrAsk<Fields extends FormFields, Answer>(
  saving: Saving<Fields, Answer>,
  replaced: FormFields,
): Promise<Answer> {
  const { seen, values, describe, send } = saving
  try {
    return await send(saveOf(fieldsToSend(saving), seen, replaced))
  } catch (error) {
    if (!(error instanceof Refused && error.stored)) throw error
    const theirs = { ...replaced, ...error.stored }
    const described = describe({ ...values, ...seen, ...theirs })
    if (await mayReplace(Object.keys(error.stored).map((field: keyof Fields) => described[field])))
      return await sendOrAsk(saving, theirs)
    throw new Declined('worded', {}, conflictText('unsaved'), error.stored)
  }
}

/** Sends what was changed. If somebody else has changed the same, it shows their version and asks. Throws `Refused`. */
export async function saveChanges<Fields extends FormFields, Answer>(
  saving: Saving<Fields, Answer>,
): Promise<Answer> {
  const sent = Object.keys(fieldsToSend(saving))
  try {
    // A doubted list goes whole, since what it adds or removes is not known.
    const answer = await sendOrAsk(saving, doubtedIn(saving.seen))
    for (const field of sent) doubted.delete(field)
    return answer
  } catch (error) {
    const isUnsure = error instanceof Refused && ['worded', 'unreachable', 'failed'].includes(error.code)
    // A list that nobody has contested can still be changed by what it adds and removes.
    const merges = (field: string): boolean =>
      error instanceof Declined && Array.isArray(saving.values[field]) && !(field in (error.stored ?? {}))
    if (isUnsure) for (const field of sent) if (!merges(field)) doubted.add(field)
    throw error
  }
}
