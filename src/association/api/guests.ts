import * as v from 'valibot'
import { filledLine, line } from '../fields.ts'
import { addGuest, removeGuest } from '../guests.ts'
import { isAddress } from '../list/cells.ts'
import { type Api, type ApiDeps, idOf, newApi, readJson } from './api.ts'
import { meetingPath } from './meetings.ts'

const GuestFields = v.object({
  name: filledLine(200),
  email: v.pipe(
    v.nullish(line(254), ''),
    v.check((text) => text === '' || isAddress(text)),
    v.transform((text) => text || null),
  ),
  isChair: v.optional(v.boolean(), false),
})

export function guestRoutes({ transaction }: ApiDeps): Api {
  const api = newApi()
  api.post(`${meetingPath}/guests`, async (c) => {
    const guest = await readJson(c, GuestFields)
    return c.json({
      id: await transaction((tx) => addGuest(tx, idOf(c, 'meeting'), guest, c.var.organiser.name)),
    })
  })
  api.delete(`${meetingPath}/guests/:member{[0-9]+}`, async (c) => {
    await transaction((tx) => removeGuest(tx, idOf(c, 'meeting'), idOf(c, 'member')))
    return c.json({})
  })
  return api
}
