import * as v from 'valibot'
import type { Person } from '../data.ts'
import { Id } from '../fields.ts'
import { logLinks } from '../link-log.ts'
import { changeMeeting, createMeeting, listMeetings, PlanFields, readMeeting } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl, today } from '../settings.ts'
import { type Api, type ApiDeps, check, idOf, newApi, readJson } from './api.ts'

export const meetingPath = '/meetings/:meeting{[0-9]+}'

const NewFields = v.object({ ...PlanFields.entries, copyOf: v.nullish(Id, null) })
const pages = { desk: '', minutes: '/minutes', 'minutes.json': '/minutes.json' }
const VisitFields = v.object({
  to: v.picklist(['desk', 'minutes', 'minutes.json']),
  chair: v.optional(v.pipe(v.string(), v.transform(Number), Id)),
})

export function meetingRoutes({ sql, transaction, config }: ApiDeps): Api {
  const api = newApi()
  api.get('/people', async (c) =>
    c.json(
      await sql<Person[]>`
        select user_id id, fullname as name, number from membership_member join plenum.member on member_id = user_id
        where paiduntil >= ${today(sql)} order by fullname, user_id`,
    ),
  )
  api.get('/meetings', async (c) => c.json(await listMeetings(sql)))
  api.post('/meetings', async (c) => {
    const { copyOf, ...plan } = await readJson(c, NewFields)
    return c.json({ id: await transaction((tx) => createMeeting(tx, plan, copyOf)) })
  })
  api.get(meetingPath, async (c) => c.json(await readMeeting(sql, idOf(c, 'meeting'))))
  api.put(meetingPath, async (c) => {
    const plan = await readJson(c, PlanFields)
    await transaction((tx) => changeMeeting(tx, idOf(c, 'meeting'), plan, c.var.organiser.name))
    return c.json({})
  })
  // A meeting's pages are only reached with a member's key. So this shows a link, and is logged as that.
  api.get(`${meetingPath}/visit`, async (c) => {
    const { to, chair = null } = check(VisitFields, c.req.query())
    const meeting = idOf(c, 'meeting')
    const key = await transaction(async (tx) => {
      const [found] = await tx<{ key: string; member: number }[]>`
        select k.key, k.member_id member from membership_membermeetingkey k
          left join membership_meeting_meetingadmins a using (meeting_id, member_id)
        where k.meeting_id = ${meeting} and (${to !== 'desk'} or a.id is not null)
          and (${chair}::int is null or a.member_id = ${chair})
          and not exists (select from plenum.ban b where b.meeting_id = k.meeting_id and b.member_id = k.member_id)
        order by a.id nulls last, k.id limit 1`
      if (!found) throw new Refusal(404, 'noChair', 'this meeting has no such chair')
      await logLinks(tx, { action: 'shown', meeting, member: found.member, organiser: c.var.organiser.name })
      return found.key
    })
    return c.redirect(`${await baseUrl(sql, config)}/meeting/${meeting}/${key}${pages[to]}`, 303)
  })
  return api
}
