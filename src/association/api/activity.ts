import * as v from 'valibot'
import { everyRole } from '../../access/caller.ts'
import { languages } from '../../texts/languages.ts'
import { listAllActors, showBothLogs } from '../activity/earlier.ts'
import { activityTable } from '../activity/table.ts'
import { activityTextsIn } from '../../secretariat/activity/field-words.ts'
import { actorName } from '../activity/words.ts'
import { Id, line } from '../fields.ts'
import { csvHeaders, streamedAnswer } from './api.ts'
import { route } from './route.ts'

const Digits = v.optional(v.pipe(v.string(), v.regex(/^-?\d{1,15}$/), v.transform(Number)))
const LanguageFields = v.object({ language: v.optional(v.picklist(languages), 'en') })
const FilterFields = v.object({
  ...LanguageFields.entries,
  actor: v.optional(line(600)),
  meeting: Digits,
  member: Digits,
  entry: Digits,
  before: Digits,
})

const pageSize = 50

export const activityRoutes = [
  route({
    method: 'GET',
    path: '/activity',
    summary: 'Lists who did what, the newest first. `before` is the `id` at which the page before has ended.',
    allows: everyRole,
    query: FilterFields,
    handle: ({ sql, caller, query }) =>
      showBothLogs(sql, { ...query, ...caller }, pageSize, activityTextsIn(query.language)),
  }),
  route({
    method: 'GET',
    path: '/activity/actors',
    summary: 'Lists the values of the filter `actor`.',
    allows: everyRole,
    query: LanguageFields,
    async handle({ sql, caller, query }) {
      const t = activityTextsIn(query.language)
      return (await listAllActors(sql, caller)).map((one) => ({
        actor: `${one.type}:${one.name}`,
        name: actorName(one, t),
      }))
    },
  }),
  route({
    method: 'GET',
    path: '/activity.csv',
    summary: 'Downloads the activity log with all its values.',
    allows: everyRole,
    log: 'logExported',
    query: FilterFields,
    async handle(request) {
      const { sql, caller, query } = request
      const table = activityTable(sql, { ...query, ...caller }, activityTextsIn(query.language))
      return streamedAnswer(request, 'activity', table, csvHeaders('activity.csv'))
    },
  }),
  route({
    method: 'PUT',
    path: '/activity/seen',
    summary: "Takes the entries up to this one off the caller's first page.",
    allows: everyRole,
    unlogged: "It changes only the caller's own first page.",
    body: v.object({ entry: Id }),
    async handle({ transaction, caller, body }) {
      // An id from the future would hide what is yet to happen.
      await transaction(
        (tx) => tx`
        update plenum.organiser set seen_activity = a.id from plenum.activity a where a.id = ${body.entry} and organiser.id = ${caller.id}`,
      )
    },
  }),
] as const
