import * as v from 'valibot'
import { phasesWith, readRules, storeKind } from '../../meeting/api.ts'
import { type Person, type Precedents, voteKinds } from '../data.ts'
import { Id } from '../fields.ts'
import { showChairsKey } from '../invitations/links.ts'
import {
  changeMeeting,
  createMeeting,
  listMeetings,
  lockMeeting,
  noMeeting,
  PlanFields,
  readMeeting,
} from '../meetings.ts'
import { inviteLate } from '../long-votes.ts'
import { givePass } from '../organisers.ts'
import { isMemberOn } from '../roll.ts'
import { baseUrl, today } from '../settings.ts'
import { route } from './route.ts'
import { copyVote, makeRunOff } from '../copy-vote.ts'
import { giveDeskPass } from '../guests.ts'

const NewFields = v.object({
  ...PlanFields.entries,
  copyOf: v.nullish(Id, null),
  rulesOf: v.nullish(Id, null),
  madeAs: v.nullish(v.picklist(voteKinds)),
})
const VisitFields = v.object({
  to: v.union([
    v.picklist([
      'desk',
      'prepare',
      'minutes',
      'minutes.json',
      'vote',
      'election.bel',
      'election.proofs.json',
    ]),
    v.pipe(v.string(), v.regex(/^papers\/\d{1,10}$/)),
  ]),
  chair: v.optional(v.pipe(v.string(), v.transform(Number), Id)),
})

export const meetingRoutes = [
  route({
    method: 'GET',
    path: '/people',
    summary: "Lists the names of today's members.",
    allows: ['organiser'],
    handle: ({ sql }): Promise<Person[]> => sql<Person[]>`
        select user_id id, fullname as name, number, paiduntil >= ${today(sql)} "hasVote"
        from membership_member join plenum.member on member_id = user_id
        where ${isMemberOn(sql, today(sql))} order by fullname, user_id`,
  }),
  route({
    method: 'GET',
    path: '/meetings',
    summary: 'Lists the meetings and votes.',
    allows: ['organiser'],
    handle: ({ sql }) => listMeetings(sql),
  }),
  route({
    method: 'POST',
    path: '/meetings',
    summary: 'Makes a meeting, or with `until` a vote without one.',
    allows: ['organiser'],
    body: NewFields,
    handle: ({ transaction, body: { copyOf, rulesOf, madeAs, ...plan } }) =>
      transaction(async (tx) => {
        const id = await createMeeting(tx, plan, copyOf, rulesOf ?? copyOf)
        if (madeAs) await storeKind(tx, id, madeAs)
        return { id }
      }),
  }),
  route({
    method: 'GET',
    path: '/precedents',
    summary: 'Names the vote and the meeting from which a new vote takes its terms and rules.',
    allows: ['organiser'],
    query: v.object({ kind: v.picklist(voteKinds) }),
    async handle({ sql, query: { kind } }) {
      const [found] = await sql<[Precedents]>`
      select (select max(meeting_id)::int from plenum.long_vote where made_as = ${kind} and phase not in ${phasesWith(sql, 'isHidden')}) vote,
        (select m.id from membership_meeting m left join plenum.details d on d.meeting_id = m.id
          where (m.state = 0 and 'rules' = any(d.unseen)) is not true and not exists (select from plenum.long_vote where meeting_id = m.id)
          order by m.dateandtime desc, m.id desc limit 1) meeting`
      return found
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting',
    summary: 'Describes a meeting or a vote.',
    allows: ['organiser'],
    handle: ({ sql, params }) => readMeeting(sql, params.meeting),
  }),
  route({
    method: 'PUT',
    path: '/meetings/:meeting',
    summary: 'Changes its title, time, place, chairs or members.',
    allows: ['organiser'],
    body: PlanFields,
    guardsAdvance: true,
    handle: ({ transaction, caller, params, body }) =>
      transaction((tx) => changeMeeting(tx, params.meeting, body, caller.name)),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/rules',
    summary: 'Gives its rules.',
    allows: ['organiser'],
    async handle({ sql, params: { meeting } }) {
      const rules = await readRules(sql, meeting)
      if (!rules) throw noMeeting(meeting)
      return rules
    },
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/copy',
    summary: 'Copies a vote to a new draft.',
    allows: ['organiser'],
    handle: async ({ transaction, params }) => ({
      id: await transaction((tx) => copyVote(tx, params.meeting)),
    }),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/runoff',
    summary: 'Makes the draft of a run-off.',
    allows: ['organiser'],
    body: v.object({ title: v.optional(PlanFields.entries.title) }),
    handle: async ({ transaction, params, body }) => ({
      id: await transaction((tx) => makeRunOff(tx, params.meeting, body.title)),
    }),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/invited',
    summary: 'Gives a forgotten member a link to a running vote.',
    allows: ['organiser'],
    body: v.object({ member: Id }),
    handle: ({ transaction, caller, params, body }) =>
      transaction((tx) => inviteLate(tx, params.meeting, body.member, caller.name)),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/pass',
    summary: 'Gives the address below which the organiser runs a written vote.',
    allows: ['organiser'],
    async handle({ transaction, caller, params: { meeting } }) {
      const pass = await transaction(async (tx) => {
        await lockMeeting(tx, meeting)
        return await givePass(tx, meeting, caller, true)
      })
      return { path: `/meeting/${meeting}/${pass}` }
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/visit',
    summary: 'Leads to the desk, the preview of a ballot, or a document.',
    allows: ['organiser'],
    query: VisitFields,
    async handle({
      c,
      sql,
      config,
      transaction,
      caller,
      params: { meeting },
      query: { to, chair = null },
    }): Promise<Response> {
      const key = await transaction(async (tx) => {
        if (to === 'prepare') return await giveDeskPass(tx, meeting, caller)
        if (to === 'desk') return await showChairsKey(tx, meeting, chair, caller.name)
        await lockMeeting(tx, meeting)
        return await givePass(tx, meeting, caller)
      })
      return c.redirect(
        `${await baseUrl(sql, config)}/meeting/${meeting}/${key}${to === 'desk' || to === 'prepare' ? '' : `/${to}`}`,
        303,
      )
    },
  }),
] as const
