import type { Context } from 'hono'
import * as v from 'valibot'
import { everyRole, wholeAssociation } from '../../access/caller.ts'
import { privateHeaders } from '../../edge/html/document.ts'
import {
  clubRulesFile,
  readClubRules,
  removeClubRules,
  storeClubRules,
} from '../../secretariat/club-rules.ts'
import { pdfHeaders } from '../../secretariat/papers.ts'
import { maxPaperMegabytes } from '../data.ts'
import { filledLine } from '../fields.ts'
import { isDay } from '../list/dates.ts'
import { Refusal } from '../refusal.ts'
import { type ApiDeps, streamedAnswer } from './api.ts'
import { requirePdf } from './papers.ts'
import { route } from './route.ts'

const Base = v.optional(v.pipe(v.string(), v.regex(/^\d{1,10}$/), v.transform(Number)))

/** Null if none are stored. */
export async function clubRulesAnswer(request: ApiDeps & { c: Context }): Promise<Response | null> {
  const rules = await readClubRules(request.sql)
  if (!rules) return null
  const headers = { ...privateHeaders, 'cache-control': 'no-store', ...pdfHeaders(rules) }
  return streamedAnswer(request, 'club rules', clubRulesFile(request.sql, rules), headers)
}

export const clubRulesRoutes = [
  route({
    method: 'GET',
    path: '/club-rules',
    summary: "Describes the file with the association's rules.",
    allows: everyRole,
    handle: async ({ sql }) => ({ rules: await readClubRules(sql) }),
  }),
  route({
    method: 'GET',
    path: '/club-rules.pdf',
    summary: 'Downloads it.',
    allows: everyRole,
    async handle(request): Promise<Response> {
      const answer = await clubRulesAnswer(request)
      if (!answer) throw new Refusal(404, 'noPaper', 'no club rules are stored')
      return answer
    },
  }),
  route({
    method: 'PUT',
    path: '/club-rules',
    summary: 'Stores or replaces it.',
    allows: wholeAssociation,
    log: 'clubRulesStored',
    query: v.object({ name: filledLine(200), day: v.pipe(v.string(), v.check(isDay)), base: Base }),
    body: 'file',
    maxBytes: maxPaperMegabytes * 1024 * 1024,
    async handle({ transaction, query, body }) {
      requirePdf(query.name, body)
      await transaction((tx) => storeClubRules(tx, query, body))
    },
  }),
  route({
    method: 'DELETE',
    path: '/club-rules',
    summary: 'Removes it.',
    allows: wholeAssociation,
    log: 'clubRulesRemoved',
    query: v.object({ base: Base }),
    handle: ({ transaction, query }) => transaction((tx) => removeClubRules(tx, query.base)),
  }),
] as const
