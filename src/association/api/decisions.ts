import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { row } from '../../edge/files/csv.ts'
import { decisionLines } from '../../meeting/api.ts'
import { languages } from '../../texts/languages.ts'
import { maxSearch } from '../data.ts'
import { readDecisions } from '../decisions.ts'
import { lockMeeting } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { csvAnswer } from './api.ts'
import { route } from './route.ts'

const Count = v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))
const ListFields = v.object({
  search: v.optional(v.pipe(v.string(), v.trim(), v.maxLength(maxSearch)), ''),
  from: v.optional(Count, '0'),
  language: v.optional(v.picklist(languages), 'en'),
  limit: v.optional(v.pipe(Count, v.maxValue(100)), '50'),
})

export const decisionRoutes = [
  route({
    method: 'GET',
    path: '/decisions',
    summary: 'Lists or searches the decisions.',
    allows: everyRole,
    query: ListFields,
    handle: ({ sql, caller, query }) => readDecisions(sql, { ...query, scope: caller }),
  }),
  route({
    method: 'GET',
    path: '/decisions.csv',
    summary: 'Downloads the decisions.',
    allows: everyRole,
    query: ListFields,
    async handle({ c, sql, config, caller, query }) {
      const { decisions } = await readDecisions(sql, { ...query, scope: caller, limit: null })
      const base = await baseUrl(sql, config)
      const columns = ['day', 'body', 'title', 'subject', 'wording', 'outcome', 'result'] as const
      const rows = decisions.map((one) =>
        row(
          ...columns.map((name) => one[name]),
          one.verdict === 'erased' ? '' : `${base}/organise#meeting/${one.meeting}`,
          decisionLines({ ...one.decision, warnings: [] }, query.language).join('\n'),
          one.decision.warnings.map(({ lead, detail }) => `${lead} ${detail}`.trim()).join('\n'),
          one.name,
        ),
      )
      return csvAnswer(
        c,
        'decisions.csv',
        row(...columns, 'link', 'decision', 'warnings', 'name') + rows.join(''),
      )
    },
  }),
  route({
    method: 'PUT',
    path: '/meetings/:meeting/shared',
    summary: 'Lets all members read the minutes, or ends that.',
    allows: everyRole,
    log: ({ body }) => (body.isShared ? 'minutesShared' : 'minutesUnshared'),
    body: v.object({ isShared: v.boolean() }),
    handle: ({ transaction, params: { meeting }, body: { isShared } }) =>
      transaction(async (tx) => {
        await lockMeeting(tx, meeting)
        const [listed] = await tx`select from plenum.decision where meeting_id = ${meeting} limit 1`
        if (!listed)
          throw new Refusal(409, 'notListed', 'only minutes that are in the list of decisions can be shared')
        if (isShared)
          await tx`insert into plenum.shared_minutes (meeting_id) values (${meeting}) on conflict do nothing`
        else await tx`delete from plenum.shared_minutes where meeting_id = ${meeting}`
      }),
  }),
] as const
