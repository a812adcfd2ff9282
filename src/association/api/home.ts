import { remindTellers } from '../../meeting/api.ts'
import { findNeeds } from '../home/needs.ts'
import { readUnderWay } from '../home/under-way.ts'
import { Refusal } from '../refusal.ts'
import { route } from './route.ts'

export const homeRoutes = [
  route({
    method: 'GET',
    path: '/needs',
    summary: 'Lists what needs an organiser.',
    allows: ['organiser'],
    handle: (request) => findNeeds(request, request.caller.id),
  }),
  route({
    method: 'GET',
    path: '/under-way',
    summary: 'Lists the meetings and votes that are not over.',
    allows: ['organiser'],
    handle: ({ sql }) => readUnderWay(sql),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/tellers/reminder',
    summary: 'Reminds the tellers who are late.',
    allows: ['organiser'],
    async handle({ transaction, params }) {
      if (await transaction((tx) => remindTellers(tx, params.meeting))) return
      throw new Refusal(409, 'noReminder', 'no late teller can be mailed, or they were within the last hour')
    },
  }),
] as const
