import * as v from 'valibot'
import { atMost, baseField, foldText, isDay, textField } from '../../model/fields.ts'
import { fault, invalid } from '../../model/rejections.ts'

const maxLine = 200
const maxAddress = 2000

const line = (message: string, limit = maxLine) =>
  v.pipe(textField(message), v.transform(foldText), atMost(limit))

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
  seen: v.exactOptional(v.literal('agenda', invalid('details'))),
  base: baseField(invalid('base')),
  association: v.exactOptional(line(invalid('details'))),
  register: v.exactOptional(line(invalid('details'))),
  kind: v.exactOptional(line(invalid('details'))),
  place: v.exactOptional(line(invalid('details'))),
  timezone: v.exactOptional(
    v.pipe(
      line(invalid('details')),
      v.check((name) => name === '' || isZone(name), fault('noZone')),
    ),
  ),
  call: v.exactOptional(
    v.pipe(
      line(invalid('details'), maxAddress),
      v.check((text) => text === '' || isWebAddress(text), fault('invalidLink')),
    ),
  ),
})

export const ConvenedFields = v.pipe(
  v.object({
    held: v.picklist(['hall', 'online', 'both'], invalid('held')),
    invitedOn: v.exactOptional(v.pipe(v.string(invalid('invitedOn')), v.check(isDay, invalid('invitedOn')))),
    invitedBy: v.exactOptional(line(invalid('invitedBy'))),
  }),
  v.transform((convened) => ({ convened })),
)
