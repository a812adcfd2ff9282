import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { coversMember, keepCovered } from '../../access/group-scope.ts'
import { readCarriedMotions, readRules, storeKind } from '../../meeting/api.ts'
import { planApproval } from '../approvals.ts'
import { type Person, voteKinds } from '../data.ts'
import { Id } from '../fields.ts'
import { showChairsKey } from '../invitations/links.ts'
import {
  changeMeeting,
  createMeeting,
  listMeetings,
  lockMeeting,
  noMeeting,
  open,
  PlanFields,
  readMeeting,
} from '../meetings.ts'
import { inviteLate } from '../long-votes.ts'
import { givePass } from '../organisers.ts'
import { isMemberOn, lockRoll } from '../roll.ts'
import { baseUrl, today } from '../settings.ts'
import { planTable, TableFields } from '../table-meeting.ts'
import { admitPlan, inheritGroup, requireOwnMeeting, requireOwnMembers } from './group-scope.ts'
import { applySave, Contested } from '../../hub/base-stamps.ts'
import { lockWording, storeWording } from '../../secretariat/wording.ts'
import { WordingFields } from './invitations.ts'
import { minutesPage } from './minutes-page.ts'
import { route } from './route.ts'
import { copyVote, makeRunOff } from '../copy-vote.ts'
import { giveClerksPass, giveDeskPass } from '../desk-passes.ts'
import { handOver } from '../hand-over.ts'
import { readPrecedents } from '../precedents.ts'
import { meetingStamp } from '../meeting-stamp.ts'
import { changesTo, mergeSave, PeopleChange } from './saves.ts'
import { sessionSecret } from './session.ts'

const NewFields = v.object({
  ...PlanFields.entries,
  copyOf: v.nullish(Id, null),
  /** The items of `copyOf` that stay behind. */
  leavesOut: v.optional(v.pipe(v.array(Id), v.maxLength(1000)), []),
  rulesOf: v.nullish(Id, null),
  /** The meetings whose minutes it is to approve, the newest first. */
  approves: v.optional(v.pipe(v.array(Id), v.maxLength(100)), []),
  table: v.optional(TableFields),
  madeAs: v.nullish(v.picklist(voteKinds)),
})
const SomePeople = v.optional(v.strictObject({ chairs: PeopleChange, members: PeopleChange }))
const PlanChanges = v.object({
  ...changesTo(PlanFields),
  /** The invitation's own text often names the day and the place. */
  ...changesTo(v.pick(WordingFields, ['opening', 'closing'])),
  add: SomePeople,
  remove: SomePeople,
  /** A vote's form saves at both doors, and names all that it has seen of each. */
  baseStamp: v.optional(v.number()),
})
const VisitFields = v.object({
  to: v.union([
    v.picklist([
      'desk',
      'prepare',
      'run',
      'minutes',
      'minutes.json',
      'minutes.write',
      'vote',
      'election.bel',
      'election.proofs.json',
    ]),
    v.pipe(v.string(), v.regex(/^papers\/\d{1,10}$/)),
  ]),
  chair: v.optional(v.pipe(v.string(), v.transform(Number), Id)),
  form: v.optional(v.string()),
})

export const meetingRoutes = [
  route({
    method: 'GET',
    path: '/people',
    summary: "Lists the names of today's members.",
    allows: everyRole,
    unlogged: 'The page shows this at every visit. Downloads are logged.',
    handle: ({ sql, caller }): Promise<Person[]> => sql<Person[]>`
        select user_id id, fullname as name, number, paiduntil >= ${today(sql)} "hasVote",
          trim_scale(weight)::text weight, email is null and account is null "isOffline"
        from membership_member join plenum.member on member_id = user_id
        where ${isMemberOn(sql, today(sql))} and ${coversMember(sql, caller, sql`user_id`)} order by fullname, user_id`,
  }),
  route({
    method: 'GET',
    path: '/meetings',
    summary: 'Lists the meetings and votes.',
    allows: everyRole,
    handle: async ({ sql, caller }) =>
      await keepCovered(sql, caller, await listMeetings(sql), ({ id }) => id),
  }),
  route({
    method: 'POST',
    path: '/meetings',
    summary: 'Makes a meeting, or with `until` a vote without one.',
    allows: everyRole,
    log: 'meetingAdded',
    once: { makes: 'meeting' },
    body: NewFields,
    handle: ({
      transaction,
      caller,
      body: { copyOf, leavesOut, rulesOf, approves, madeAs, table, ...plan },
    }) =>
      transaction(async (tx) => {
        await admitPlan(tx, caller, null, plan)
        for (const source of [copyOf, rulesOf, table?.minutesOf ?? null, ...approves])
          await requireOwnMeeting(tx, caller, source)
        const id = await createMeeting(tx, plan, copyOf, rulesOf ?? copyOf, leavesOut)
        if (table) await planTable(tx, id, table, caller.name)
        for (const earlier of approves) await planApproval(tx, id, earlier)
        if (madeAs) await storeKind(tx, id, madeAs)
        return { id }
      }),
  }),
  route({
    method: 'GET',
    path: '/precedents',
    summary: 'Names the vote and the meeting from which a new vote takes its terms and rules.',
    allows: everyRole,
    query: v.object({
      kind: v.picklist(voteKinds),
      group: v.optional(v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))),
    }),
    handle: ({ sql, caller, query }) => readPrecedents(sql, caller, query.kind, query.group),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting',
    summary: 'Describes a meeting or a vote.',
    allows: everyRole,
    handle: ({ sql, params }) => readMeeting(sql, params.meeting),
  }),
  route({
    method: 'PUT',
    path: '/meetings/:meeting',
    summary: "Changes its title, time, place, chairs or members, and with them the invitation's own words.",
    allows: everyRole,
    log: 'meetingChanged',
    body: PlanChanges,
    guardsAdvance: true,
    handle: ({ transaction, caller, params, body: { opening, closing, ...body } }) =>
      transaction(async (tx) => {
        await lockRoll(tx)
        const change = (await lockMeeting(tx, params.meeting)) > open ? handOver : changeMeeting
        const known = await readMeeting(tx, params.meeting)
        if (body.baseStamp !== undefined && body.baseStamp !== meetingStamp(known)) throw new Contested({})
        // A plan without `until` keeps a vote's end.
        const { until: _, chairs, members, ...stored } = known
        const people = { chairs: chairs.map(({ id }) => id), members: known.group ? null : members }
        const plan = mergeSave(PlanFields, { ...stored, ...people }, body)
        await admitPlan(tx, caller, params.meeting, plan)
        await change(tx, params.meeting, plan, caller.name)
        if (opening === undefined && closing === undefined) return
        const wording = await lockWording(tx, params.meeting)
        const save = {
          opening: opening ?? wording.opening,
          closing: closing ?? wording.closing,
          base: body.base,
        }
        await storeWording(tx, params.meeting, applySave(wording, save))
      }),
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/rules',
    summary: 'Gives its rules.',
    allows: everyRole,
    async handle({ sql, params: { meeting } }) {
      const rules = await readRules(sql, meeting)
      if (!rules) throw noMeeting(meeting)
      return rules
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/carried',
    summary: "Lists a meeting's carried motions that a copy would have.",
    allows: everyRole,
    handle: ({ sql, params }) => readCarriedMotions(sql, params.meeting),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/copy',
    summary: 'Copies a vote to a new draft.',
    allows: everyRole,
    log: 'voteCopied',
    once: { makes: 'meeting' },
    handle: ({ transaction, params }) =>
      transaction(async (tx) => await inheritGroup(tx, params.meeting, await copyVote(tx, params.meeting))),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/runoff',
    summary: 'Makes the draft of a run-off.',
    allows: everyRole,
    log: 'runOffAdded',
    once: { makes: 'meeting' },
    body: v.object({ title: v.optional(PlanFields.entries.title) }),
    handle: ({ transaction, params, body }) =>
      transaction(
        async (tx) =>
          await inheritGroup(tx, params.meeting, await makeRunOff(tx, params.meeting, body.title)),
      ),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/invited',
    summary: 'Gives a forgotten member a link to a running vote.',
    allows: everyRole,
    log: 'invitedLate',
    once: {},
    body: v.object({ member: Id }),
    handle: ({ transaction, caller, params, body }) =>
      transaction(async (tx) => {
        await requireOwnMembers(tx, caller, [body.member])
        await inviteLate(tx, params.meeting, body.member, caller.name)
      }),
  }),
  route({
    method: 'POST',
    path: '/meetings/:meeting/pass',
    summary: 'Gives the address below which the organiser runs a written vote, or prepares a meeting.',
    allows: everyRole,
    unlogged: 'What is done with the pass is logged.',
    repeatable: 'A session always gets the same pass.',
    query: v.object({ to: v.optional(v.picklist(['prepare'])) }),
    async handle({ c, transaction, caller, params: { meeting }, query }) {
      const pass = await transaction(async (tx) => {
        if (query.to === 'prepare') return await giveDeskPass(tx, meeting, caller, sessionSecret(c))
        await lockMeeting(tx, meeting)
        return await givePass(tx, meeting, caller, sessionSecret(c), 'act')
      })
      return { path: `/meeting/${meeting}/${pass}` }
    },
  }),
  route({
    method: 'GET',
    path: '/meetings/:meeting/visit',
    summary: 'Leads to the desk, the preview of a ballot, or a document.',
    allows: everyRole,
    log: ({ query }) => (query.to === 'desk' ? 'linkShown' : query.to === 'run' ? 'deskOpened' : null),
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
        if (to === 'prepare') return await giveDeskPass(tx, meeting, caller, sessionSecret(c))
        if (to === 'run') return await giveClerksPass(tx, meeting, caller, sessionSecret(c))
        if (to === 'desk') return await showChairsKey(tx, meeting, chair, caller.name)
        await lockMeeting(tx, meeting)
        return await givePass(tx, meeting, caller, sessionSecret(c), to === 'minutes.write' ? 'edit' : 'read')
      })
      const page = to === 'minutes' ? minutesPage(c) : to
      return c.redirect(
        `${await baseUrl(sql, config)}/meeting/${meeting}/${key}${['desk', 'prepare', 'run'].includes(to) ? '' : `/${page}`}`,
        303,
      )
    },
  }),
] as const
