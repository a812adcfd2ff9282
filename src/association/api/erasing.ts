import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { eraseMeeting, eraseMember } from '../erase.ts'
import { route } from './route.ts'

export const erasingRoutes = [
  route({
    method: 'DELETE',
    path: '/meetings/:meeting',
    summary:
      'Erases a meeting or a vote. Once members know of it, only an administrator may. With `tell=invited`, those who were invited to a planned meeting are mailed that it is cancelled. With `only=planned`, one that has begun or is over is refused.',
    query: v.object({ tell: v.optional(v.picklist(['invited'])), only: v.optional(v.picklist(['planned'])) }),
    allows: everyRole,
    log: 'meetingErased',
    handle: ({ transaction, caller, params, query }) =>
      transaction((tx) =>
        eraseMeeting(tx, params.meeting, caller, {
          tellsInvited: query.tell === 'invited',
          onlyIfPlanned: query.only === 'planned',
        }),
      ),
  }),
  route({
    method: 'DELETE',
    path: '/members/:member',
    summary: 'Erases a member.',
    allows: ['administrator'],
    log: 'memberErased',
    handle: ({ transaction, params }) => transaction((tx) => eraseMember(tx, params.member)),
  }),
] as const
