import { everyRole } from '../../access/caller.ts'
import { keepCovered } from '../../access/group-scope.ts'
import { remindTellers } from '../../meeting/api.ts'
import { findNeedsOf } from '../home/own-needs.ts'
import { readUnderWay } from '../home/under-way.ts'
import { Refusal } from '../refusal.ts'
import { route } from './route.ts'
import { dismissRewording } from '../../meeting/api.ts'

export const homeRoutes = [
  route({
    method: 'GET',
    path: '/needs',
    summary: 'Lists what needs an organiser.',
    allows: everyRole,
    handle: (request) => findNeedsOf(request, request.caller),
  }),
  route({
    method: 'GET',
    path: '/under-way',
    summary: 'Lists the meetings and votes that are not over.',
    allows: everyRole,
    handle: async ({ sql, caller }) =>
      await keepCovered(sql, caller, await readUnderWay(sql), ({ id }) => id),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/tellers/reminder',
    summary: 'Reminds the tellers who are late.',
    allows: everyRole,
    log: 'tellersReminded',
    once: {},
    handle: ({ transaction, params }) =>
      transaction(async (tx) => {
        if (await remindTellers(tx, params.meeting)) return
        throw new Refusal(
          409,
          'noReminder',
          'no late teller can be mailed, or they were within the last hour',
        )
      }),
  }),
  route({
    method: 'DELETE',
    path: '/meetings/:meeting/rewording',
    summary: 'Takes the notice that an upgrade has corrected the wording of its minutes off the first page.',
    allows: everyRole,
    unlogged: 'It changes nothing in the meeting or its minutes.',
    handle: ({ transaction, params }) => transaction((tx) => dismissRewording(tx, params.meeting)),
  }),
  route({
    method: 'PUT',
    path: '/organisers/:organiser/stays',
    summary: 'Records that somebody who is no longer a member remains an organiser.',
    allows: ['administrator'],
    log: 'organiserKept',
    async handle({ transaction, params }) {
      await transaction(
        (tx) => tx`update plenum.organiser set stays_on = true where id = ${params.organiser}`,
      )
    },
  }),
] as const
