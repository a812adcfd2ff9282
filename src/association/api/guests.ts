import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { nameInAct } from '../../secretariat/activity/record.ts'
import { filledLine, line } from '../fields.ts'
import { addGuest, removeGuest } from '../guests.ts'
import { isAddress } from '../list/cells.ts'
import { route } from './route.ts'

const GuestFields = v.object({
  name: filledLine(200),
  email: v.pipe(
    v.nullish(line(254), ''),
    v.check((text) => text === '' || isAddress(text)),
    v.transform((text) => text || null),
  ),
  isChair: v.optional(v.boolean(), false),
})

export const guestRoutes = [
  route({
    method: 'POST',
    path: '/meetings/:meeting/guests',
    summary: 'Invites a guest.',
    allows: everyRole,
    log: 'guestAdded',
    once: { makes: 'member' },
    body: GuestFields,
    handle: ({ transaction, caller, params, body }) =>
      transaction(async (tx) => {
        const id = await addGuest(tx, params.meeting, body, caller.name)
        await nameInAct(tx, { member: id })
        return { id }
      }),
  }),
  route({
    method: 'DELETE',
    path: '/meetings/:meeting/guests/:member',
    summary: "Takes a guest's invitation back.",
    allows: everyRole,
    log: 'guestRemoved',
    handle: ({ transaction, params }) => transaction((tx) => removeGuest(tx, params.meeting, params.member)),
  }),
] as const
