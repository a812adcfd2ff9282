import * as v from 'valibot'
import { storeKind } from '../../secretariat/long-votes.ts'
import { readRules } from '../../secretariat/rules.ts'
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
import { type Api, type ApiDeps, check, idOf, newApi, readJson } from './api.ts'
import { copyVote, makeRunOff } from '../copy-vote.ts'
import { guarded } from './advance.ts'
import { giveDeskPass } from '../guests.ts'

export const meetingPath = '/meetings/:meeting{[0-9]+}'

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

export function meetingRoutes({ sql, transaction, config }: ApiDeps): Api {
  const api = newApi()
  api.get('/people', async (c) =>
    c.json(
      await sql<Person[]>`
        select user_id id, fullname as name, number, paiduntil >= ${today(sql)} "hasVote"
        from membership_member join plenum.member on member_id = user_id
        where ${isMemberOn(sql, today(sql))} order by fullname, user_id`,
    ),
  )
  api.get('/meetings', async (c) => c.json(await listMeetings(sql)))
  api.post('/meetings', async (c) => {
    const { copyOf, rulesOf, madeAs, ...plan } = await readJson(c, NewFields)
    const made = await transaction(async (tx) => {
      const id = await createMeeting(tx, plan, copyOf, rulesOf ?? copyOf)
      if (madeAs) await storeKind(tx, id, madeAs)
      return { id }
    })
    return c.json(made)
  })
  api.get('/precedents', async (c) => {
    const { kind } = check(v.object({ kind: v.picklist(voteKinds) }), c.req.query())
    const [found] = await sql<[Precedents]>`
      select (select max(meeting_id)::int from plenum.long_vote where made_as = ${kind} and phase <> 'draft') vote,
        (select m.id from membership_meeting m left join plenum.details d on d.meeting_id = m.id
          where (m.state = 0 and 'rules' = any(d.unseen)) is not true and not exists (select from plenum.long_vote where meeting_id = m.id)
          order by m.dateandtime desc, m.id desc limit 1) meeting`
    return c.json(found)
  })
  api.get(meetingPath, async (c) => c.json(await readMeeting(sql, idOf(c, 'meeting'))))
  api.put(meetingPath, async (c) => {
    const plan = await readJson(c, PlanFields)
    await transaction(guarded(c, (tx) => changeMeeting(tx, idOf(c, 'meeting'), plan, c.var.organiser.name)))
    return c.json({})
  })
  api.get(`${meetingPath}/rules`, async (c) => {
    const meeting = idOf(c, 'meeting')
    const rules = await readRules(sql, meeting)
    if (!rules) throw noMeeting(meeting)
    return c.json(rules)
  })
  api.post(`${meetingPath}/copy`, async (c) =>
    c.json({ id: await transaction((tx) => copyVote(tx, idOf(c, 'meeting'))) }),
  )
  api.post(`${meetingPath}/runoff`, async (c) => {
    const { title } = await readJson(c, v.object({ title: v.optional(PlanFields.entries.title) }))
    return c.json({ id: await transaction((tx) => makeRunOff(tx, idOf(c, 'meeting'), title)) })
  })
  api.post(`${meetingPath}/invited`, async (c) => {
    const { member } = await readJson(c, v.object({ member: Id }))
    await transaction((tx) => inviteLate(tx, idOf(c, 'meeting'), member, c.var.organiser.name))
    return c.json({})
  })
  api.post(`${meetingPath}/pass`, async (c) => {
    const meeting = idOf(c, 'meeting')
    const pass = await transaction(async (tx) => {
      await lockMeeting(tx, meeting)
      return await givePass(tx, meeting, c.var.organiser, true)
    })
    return c.json({ path: `/meeting/${meeting}/${pass}` })
  })
  api.get(`${meetingPath}/visit`, async (c) => {
    const { to, chair = null } = check(VisitFields, c.req.query())
    const meeting = idOf(c, 'meeting')
    const { organiser } = c.var
    const key = await transaction(async (tx) => {
      if (to === 'prepare') return await giveDeskPass(tx, meeting, organiser)
      if (to === 'desk') return await showChairsKey(tx, meeting, chair, organiser.name)
      await lockMeeting(tx, meeting)
      return await givePass(tx, meeting, organiser)
    })
    return c.redirect(
      `${await baseUrl(sql, config)}/meeting/${meeting}/${key}${to === 'desk' || to === 'prepare' ? '' : `/${to}`}`,
      303,
    )
  })
  return api
}
