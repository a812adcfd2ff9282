import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { listRankedCounts } from '../../meeting/api.ts'
import { languages } from '../../texts/languages.ts'
import { lockMeeting } from '../meetings.ts'
import { readCounts, readPublished, readResult } from '../published.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { route } from './route.ts'

export const publishingRoutes = [
  route({
    method: 'GET',
    path: '/meetings/:meeting/published',
    summary: 'Previews the public result, and says whether it is published.',
    allows: everyRole,
    query: v.object({ language: v.optional(v.picklist(languages), 'en') }),
    unlogged: 'It only lists decisions again.',
    async handle({ sql, transaction, config, params: { meeting }, query }) {
      const published = await readPublished(sql, meeting, query.language)
      if (!published) await transaction((tx) => listRankedCounts(tx, meeting))
      const result = published ?? (await readResult(sql, meeting, query.language))
      const isPublished = published !== null
      const counts = result ? await readCounts(sql, meeting, result, query.language) : []
      return { result, counts, isPublished, url: `${await baseUrl(sql, config)}/result/${meeting}` }
    },
  }),
  route({
    method: 'PUT',
    path: '/meetings/:meeting/published',
    summary:
      'Publishes the result whose preview had this check code. `hasCounts` adds the stages or pairs of ranked counts.',
    allows: everyRole,
    log: 'resultPublished',
    body: v.object({ code: v.string(), hasCounts: v.optional(v.boolean(), false) }),
    handle: ({ transaction, params: { meeting }, body: { code, hasCounts } }) =>
      transaction(async (tx) => {
        if (hasCounts) await listRankedCounts(tx, meeting)
        await lockMeeting(tx, meeting)
        if ((await readResult(tx, meeting, 'en'))?.code !== code)
          throw new Refusal(
            409,
            'notPreviewed',
            'there is no announced result with this check code: get the preview again',
          )
        await tx`
          insert into plenum.published_result as p (meeting_id, code, has_words, has_counts) values (${meeting}, ${code}, true, ${hasCounts})
          on conflict (meeting_id) do update set code = excluded.code, has_words = p.has_words or p.code <> excluded.code,
            has_counts = excluded.has_counts or (p.has_counts and p.code = excluded.code)`
      }),
  }),
  route({
    method: 'DELETE',
    path: '/meetings/:meeting/published',
    summary: 'Withdraws the public result.',
    allows: everyRole,
    log: 'resultWithdrawn',
    handle: ({ transaction, params: { meeting } }) =>
      transaction(async (tx) => {
        await lockMeeting(tx, meeting)
        await tx`delete from plenum.published_result where meeting_id = ${meeting}`
      }),
  }),
] as const
