// Who holds which office until when, and the elections before and after.

import * as v from 'valibot'
import { everyRole, isOneOf, type Organiser, wholeAssociation } from '../../access/caller.ts'
import { coversGroup } from '../../access/group-scope.ts'
import { documentHeaders } from '../../edge/html/document.ts'
import { applySave } from '../../hub/base-stamps.ts'
import {
  holdMeetingWrites,
  ImportedFields,
  isConvened,
  listDecisions,
  replaceElections,
} from '../../meeting/api.ts'
import { agendaFull } from '../approvals.ts'
import { Id, line } from '../fields.ts'
import { isDay } from '../list/dates.ts'
import { lockMeeting, pending, readMeeting } from '../meetings.ts'
import { readElections, storeSeating } from '../members/board-elections.ts'
import { seatLimits } from '../members/seat-data.ts'
import { seatListPage, seatListPolicy } from '../members/seat-list.ts'
import { readSeats, requireGroup, storeSeats } from '../members/seats.ts'
import { lockRoll } from '../roll.ts'
import { noGroup, notAllowed, Refusal } from '../refusal.ts'
import { route } from './route.ts'
import { BaseField, changesTo, mergeSave } from './saves.ts'

const { office, firstYear, lastYear } = seatLimits
const maxChanges = 1000

const SeatFields = v.object({
  member: Id,
  office: v.optional(line(office), ''),
  since: v.nullish(
    v.pipe(
      v.string(),
      v.check((day) => isDay(day) && day >= String(firstYear)),
    ),
    null,
  ),
  due: v.nullish(v.pipe(v.number(), v.integer(), v.minValue(firstYear), v.maxValue(lastYear)), null),
  electedIn: v.nullish(Id, null),
})

/** With `base` it changes the seat of somebody who is in the group, or who `joins` it. */
const SeatChange = v.object({ ...changesTo(SeatFields), member: Id, joins: v.optional(v.boolean()) })

const ChangeFields = v.pipe(
  v.object({
    seats: v.optional(v.pipe(v.array(SeatChange), v.maxLength(maxChanges)), []),
    leaving: v.optional(v.pipe(v.array(Id), v.maxLength(maxChanges)), []),
    /** Its field `seats` is the stamp of all the group's seats, for a change that follows from them all. */
    base: BaseField,
    /** The elections that the change follows, with the keys of the winners who were shown. */
    after: v.optional(
      v.object({ meeting: Id, winners: v.pipe(v.array(line(1000)), v.maxLength(maxChanges)) }),
    ),
  }),
  v.forward(
    v.check(({ seats, leaving }) => {
      const named = [...seats.map(({ member }) => member), ...leaving]
      return new Set(named).size === named.length
    }),
    ['seats'],
  ),
)

const ElectionFields = v.object({
  elections: v.pipe(v.array(v.pick(ImportedFields, ['title', 'draft'])), v.minLength(1), v.maxLength(100)),
  replaces: v.pipe(v.array(Id), v.maxLength(200)),
})

function requireOwnGroup(caller: Organiser, group: number): void {
  if (!coversGroup(caller, group)) throw noGroup()
}

export const seatRoutes = [
  route({
    method: 'GET',
    path: '/seats',
    summary: 'Lists the offices and terms in all groups.',
    allows: everyRole,
    handle: async ({ sql, caller }) =>
      (await readSeats(sql)).filter(({ group }) => coversGroup(caller, group)),
  }),
  route({
    method: 'GET',
    path: '/groups/:group/seats',
    summary: "Lists a group's members with their offices and terms.",
    allows: everyRole,
    async handle({ sql, caller, params: { group } }) {
      requireOwnGroup(caller, group)
      await requireGroup(sql, group)
      return await readSeats(sql, group)
    },
  }),
  route({
    method: 'PUT',
    path: '/groups/:group/seats',
    summary: 'Adds or corrects some seats, and takes members out of the group.',
    allows: wholeAssociation,
    log: 'groupChanged',
    body: ChangeFields,
    guardsAdvance: true,
    handle: ({ transaction, caller, params: { group }, body }) =>
      transaction(async (tx) => {
        await lockRoll(tx)
        const stored = await readSeats(tx, group)
        applySave({ seats: stored }, body)
        const seats = body.seats.map((change) => {
          const seat = stored.find(({ member }) => member === change.member)
          if (change.base && !change.joins && !seat)
            throw new Refusal(404, 'noSeat', 'this member is not in the group')
          return mergeSave(SeatFields, seat ?? {}, change)
        })
        const meetings = new Set([...seats.map(({ electedIn }) => electedIn), body.after?.meeting])
        for (const meeting of meetings) if (typeof meeting === 'number') await lockMeeting(tx, meeting)
        await storeSeats(tx, group, { seats, leaving: body.leaving }, caller.name)
        if (body.after) await storeSeating(tx, group, body.after)
      }),
  }),
  route({
    method: 'GET',
    path: '/groups/:group/seats/print',
    summary: "Prints a group's seats as of today. A full organiser can add birthdays and residences.",
    allows: everyRole,
    query: v.object({ particulars: v.optional(v.literal('yes')) }),
    log: ({ query }) => (query.particulars ? 'particularsPrinted' : null),
    async handle({ c, sql, caller, params: { group }, query }): Promise<Response> {
      requireOwnGroup(caller, group)
      const particulars = isOneOf(caller, wholeAssociation) ? query.particulars === 'yes' : null
      if (query.particulars && !particulars) throw notAllowed()
      return c.body(await seatListPage(sql, group, particulars), 200, documentHeaders(seatListPolicy))
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/elections',
    summary: 'Lists who has won and lost its elections, and the groups that these concern.',
    allows: wholeAssociation,
    unlogged: 'It only brings the list of decisions up to date, as the clock does.',
    async handle({ sql, transaction, params: { meeting } }) {
      await transaction((tx) => listDecisions(tx, meeting))
      const elections = await readElections(sql, meeting)
      if (!elections) throw new Refusal(404, 'noElections', 'this meeting or vote has no minutes')
      return elections
    },
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/elections',
    summary: 'Adds elections to its agenda, in place of others. Nobody may have been invited yet.',
    allows: wholeAssociation,
    log: 'prepared',
    once: {},
    body: ElectionFields,
    guardsAdvance: true,
    handle: ({ transaction, params: { meeting }, body }) =>
      transaction(async (tx) => {
        await holdMeetingWrites(tx, meeting)
        await lockRoll(tx)
        const state = await lockMeeting(tx, meeting)
        const invited = await tx`select where ${isConvened(tx, tx`${meeting}`)}`
        if (state !== pending || invited.count > 0 || (await readMeeting(tx, meeting)).until !== null)
          throw new Refusal(
            409,
            'invitedAlready',
            'this is only for a meeting to which nobody has been invited',
          )
        const refused = await replaceElections(tx, meeting, body.elections, body.replaces)
        if (refused?.code === 'noItem')
          throw new Refusal(409, 'noElection', 'an election that is to be replaced is not on the agenda')
        if (refused) throw agendaFull()
      }),
  }),
] as const
