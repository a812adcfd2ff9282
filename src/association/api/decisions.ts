import * as v from 'valibot'
import { byteOrderMark, row } from '../../edge/files/csv.ts'
import { languages } from '../../texts/languages.ts'
import { maxSearch } from '../data.ts'
import { readDecisions } from '../decisions.ts'
import { lockMeeting } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { type Api, type ApiDeps, check, idOf, newApi, readJson } from './api.ts'
import { meetingPath } from './meetings.ts'

const Count = v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))
const ListFields = v.object({
  search: v.optional(v.pipe(v.string(), v.trim(), v.maxLength(maxSearch)), ''),
  from: v.optional(Count, '0'),
  language: v.optional(v.picklist(languages), 'en'),
  limit: v.optional(v.pipe(Count, v.maxValue(100)), '50'),
})

export function decisionRoutes({ sql, transaction, config }: ApiDeps): Api {
  const api = newApi()
  api.get('/decisions', async (c) => c.json(await readDecisions(sql, check(ListFields, c.req.query()))))
  api.get('/decisions.csv', async (c) => {
    const { decisions } = await readDecisions(sql, { ...check(ListFields, c.req.query()), limit: null })
    const base = await baseUrl(sql, config)
    const columns = ['day', 'body', 'title', 'subject', 'wording', 'outcome', 'result'] as const
    const rows = decisions.map((one) =>
      row(...columns.map((name) => one[name]), `${base}/organise#meeting/${one.meeting}`),
    )
    return c.body(byteOrderMark + row(...columns, 'link') + rows.join(''), 200, {
      'content-type': 'text/csv; charset=utf-8',
      'content-disposition': 'attachment; filename="decisions.csv"',
    })
  })
  api.put(`${meetingPath}/shared`, async (c) => {
    const meeting = idOf(c, 'meeting')
    const { isShared } = await readJson(c, v.object({ isShared: v.boolean() }))
    await transaction(async (tx) => {
      await lockMeeting(tx, meeting)
      const [listed] = await tx`select from plenum.decision where meeting_id = ${meeting} limit 1`
      if (!listed)
        throw new Refusal(409, 'notListed', 'only minutes that are in the list of decisions can be shared')
      if (isShared)
        await tx`insert into plenum.shared_minutes (meeting_id) values (${meeting}) on conflict do nothing`
      else await tx`delete from plenum.shared_minutes where meeting_id = ${meeting}`
    })
    return c.json({})
  })
  return api
}
