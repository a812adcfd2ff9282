import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { brandOf } from '../../edge/branding/brand.ts'
import { zipOf } from '../../edge/files/zip.ts'
import { languages } from '../../texts/languages.ts'
import { maxSearch } from '../data.ts'
import { readDecisions } from '../decisions.ts'
import { lockMeeting } from '../meetings.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { csvAnswer, streamedAnswer } from './api.ts'
import { archiveFiles, listHeld, decisionHeadings, decisionRows } from './minutes-archive.ts'
import { isNavigation } from '../../edge/http/notice.ts'
import { route } from './route.ts'

const Count = v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))
const ListFields = v.object({
  search: v.optional(v.pipe(v.string(), v.trim(), v.maxLength(maxSearch)), ''),
  from: v.optional(Count, '0'),
  language: v.optional(v.picklist(languages), 'en'),
  limit: v.optional(v.pipe(Count, v.maxValue(100)), '50'),
})

const Year = v.pipe(v.string(), v.regex(/^\d{4}$/), v.transform(Number))
const ArchiveFields = v.pipe(
  v.object({
    /** All members, every body, or a group's id. */
    body: v.optional(v.union([v.picklist(['general', 'any']), Count]), 'general'),
    from: v.optional(Year, '1900'),
    to: v.optional(Year, '2999'),
    signed: v.optional(v.literal('yes')),
    language: ListFields.entries.language,
  }),
  v.forward(
    v.check(({ from, to }) => from <= to),
    ['to'],
  ),
)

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
      const rows = decisionRows(decisions, await baseUrl(sql, config), query.language)
      return csvAnswer(c, 'decisions.csv', decisionHeadings + rows)
    },
  }),
  route({
    method: 'GET',
    path: '/minutes.zip',
    summary: "Downloads a body's minutes of some years for Word, with their decisions.",
    allows: everyRole,
    query: ArchiveFields,
    log: 'minutesDownloaded',
    async handle(request): Promise<Response> {
      const { c, sql, config, caller, query } = request
      const wanted = { ...query, scope: caller, base: await baseUrl(sql, config), brand: brandOf(c) }
      const held = await listHeld(sql, wanted)
      // A person is told, where a script gets a file without minutes.
      if (held.length === 0 && isNavigation(c))
        throw new Refusal(404, 'noneHeld', 'there are no such minutes')
      const files = archiveFiles(sql, wanted, held)
      return streamedAnswer(request, 'minutes', zipOf(files), {
        'content-type': 'application/zip',
        'content-disposition': 'attachment; filename="minutes.zip"',
      })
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
