import { eraseMeeting, eraseMember } from '../erase.ts'
import { route } from './route.ts'

export const erasingRoutes = [
  route({
    method: 'DELETE',
    path: '/meetings/:meeting',
    summary: 'Erases a meeting or a vote.',
    allows: ['organiser'],
    handle: ({ transaction, params }) => transaction((tx) => eraseMeeting(tx, params.meeting)),
  }),
  route({
    method: 'DELETE',
    path: '/members/:member',
    summary: 'Erases a member.',
    allows: ['organiser'],
    handle: ({ transaction, params }) => transaction((tx) => eraseMember(tx, params.member)),
  }),
] as const
