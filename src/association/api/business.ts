// The usual first business of a meeting: apologies, the minutes of the last one, and what that has left open.

import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { coversGroup, keepCovered } from '../../access/group-scope.ts'
import {
  describeOpenItem,
  listUnapproved,
  readApologies,
  readOffered,
  storeApology,
} from '../../meeting/api.ts'
import { planApproval } from '../approvals.ts'
import { Id } from '../fields.ts'
import { Matters, takeUpMatters } from '../open-items.ts'
import { listMeetings } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { requireOwnMeeting } from './group-scope.ts'
import { route } from './route.ts'

export const businessRoutes = [
  route({
    method: 'GET',
    path: '/unapproved',
    summary: 'Lists the meetings whose minutes await approval.',
    allows: everyRole,
    async handle({ sql, caller }) {
      const meetings = await listMeetings(sql, await listUnapproved(sql))
      const general = await sql<{ id: number }[]>`select id from membership_meeting where allmembers`
      const covered = await keepCovered(sql, caller, meetings, ({ id }) => id)
      return covered.map((one) => ({ ...one, isForAll: general.some(({ id }) => id === one.id) }))
    },
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/approval',
    summary: 'Adds an item that attaches earlier minutes for approval.',
    allows: everyRole,
    log: 'minutesAttached',
    once: {},
    body: v.object({ minutesOf: Id }),
    guardsAdvance: true,
    handle: ({ transaction, caller, params, body }) =>
      transaction(async (tx) => {
        await requireOwnMeeting(tx, caller, body.minutesOf)
        await planApproval(tx, params.meeting, body.minutesOf)
      }),
  }),
  route({
    method: 'GET',
    path: '/groups/:group/open-items',
    summary: "Lists the items that a group's meetings have left open.",
    allows: everyRole,
    handle: async ({ sql, caller, params: { group } }) =>
      coversGroup(caller, group) ? (await readOffered(sql, { group })).map(describeOpenItem) : [],
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/open-items',
    summary: 'Lists the items that meetings of the same body have left open.',
    allows: everyRole,
    handle: async ({ sql, params: { meeting } }) =>
      (await readOffered(sql, { meeting })).map(describeOpenItem),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/open-items',
    summary: 'Puts such items on the agenda.',
    allows: everyRole,
    log: 'itemsTakenUp',
    once: {},
    body: v.object({ matters: Matters }),
    guardsAdvance: true,
    handle: ({ transaction, params, body }) =>
      transaction((tx) => takeUpMatters(tx, params.meeting, body.matters)),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/apologies',
    summary: 'Lists those who have sent apologies.',
    allows: everyRole,
    handle: ({ sql, params }) => readApologies(sql, params.meeting),
  }),
  route({
    method: 'PUT',
    path: '/meetings/:meeting/apologies',
    summary: "Records a member's apologies, or takes them back.",
    allows: everyRole,
    log: ({ body }) => (body.isSent ? 'apologyEntered' : 'apologyRemoved'),
    body: v.object({ member: Id, isSent: v.boolean() }),
    handle: ({ transaction, caller, params, body }) =>
      transaction(async (tx) => {
        if (!(await storeApology(tx, params.meeting, body, caller.name)))
          throw new Refusal(409, 'noApology', 'apologies are for those invited to a meeting that is not over')
      }),
  }),
] as const
