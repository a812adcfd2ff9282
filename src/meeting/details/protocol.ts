import * as v from 'valibot'
import { atMost, foldText, textField } from '../fields.ts'

const maxLine = 200
const maxAddress = 2000

const line = (invalid: string, limit = maxLine) =>
  v.pipe(textField(invalid), v.transform(foldText), atMost(limit))

/** An offset such as +01:00 is no zone here, because PostgreSQL reads its sign the other way round. */
function isZone(name: string): boolean {
  try {
    return /^[a-z]/i.test(new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone)
  } catch {
    return false
  }
}

const isWebAddress = (text: string): boolean => /^https?:\/\/\S+$/i.test(text) && URL.canParse(text)

export const DetailsFields = v.object({
  association: v.exactOptional(line('Invalid details')),
  kind: v.exactOptional(line('Invalid details')),
  place: v.exactOptional(line('Invalid details')),
  timezone: v.exactOptional(
    v.pipe(
      line('Invalid details'),
      v.check((name) => name === '' || isZone(name), 'There is no such time zone'),
    ),
  ),
  call: v.exactOptional(
    v.pipe(
      line('Invalid details', maxAddress),
      v.check((text) => text === '' || isWebAddress(text), 'A link has to begin with https:// or http://'),
    ),
  ),
})
