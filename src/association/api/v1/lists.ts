import type { ISql } from 'postgres'
import * as v from 'valibot'
import { everyToken, type Program } from '../../../access/caller.ts'
import { phasesWith, countTurnout } from '../../../meeting/api.ts'
import { languages } from '../../../texts/languages.ts'
import { maxSearch } from '../../data.ts'
import { cursorPattern, readDecisionsWithCursor } from '../../decisions.ts'
import { line } from '../../fields.ts'
import { noMeeting } from '../../meetings.ts'
import { isForAll, type MeetingOutline, readOutlines } from '../../outlines.ts'
import { readResult } from '../../published.ts'
import { idOf } from '../api.ts'
import { described, programRoute } from './route.ts'

export const Whole = v.pipe(v.number(), v.integer())
const Instant = v.pipe(v.string(), v.isoTimestamp())
const Digits = v.pipe(v.string(), v.regex(/^\d{1,9}$/), v.transform(Number))
const language = v.optional(v.picklist(languages), 'en')

export const paging = {
  limit: v.optional(v.pipe(Digits, v.minValue(1), v.maxValue(100)), '50'),
  cursor: v.optional(Digits),
}
export const next = described(v.nullable(v.string()), 'The `cursor` of the next page, or null on the last.')
const isPractice = described(v.boolean(), 'The meeting was opened although only its chairs were invited.')
const verdict = described(v.string(), 'A code such as carried, rejected, elected, tied or calledOff.')

export const OutlineFields = v.object({
  id: Whole,
  kind: v.picklist(['meeting', 'vote']),
  title: v.string(),
  state: described(
    v.string(),
    'waiting, open or over. A vote can also be draft, interrupted, collecting, counting, counted or calledOff.',
  ),
  opens: Instant,
  until: v.nullable(Instant),
  zone: v.string(),
  group: v.nullable(v.string()),
  isForAll: v.boolean(),
  isPractice,
})

const name = described(v.string(), 'The subject with the headings of its item, as in "Roof: Budget".')

const WordedFields = described(
  v.object({
    outcome: described(v.string(), 'Such as "Resolved", or "Elected: Di Holm, who accepted".'),
    words: described(v.string(), 'The words that were put. Empty if the subject says all.'),
    figures: described(v.string(), 'Such as "27 for, 13 against; two thirds were needed".'),
    remarks: described(
      v.array(v.string()),
      'Ties, lots, later changes, and the ordinary acts of officers on which a close result rests.',
    ),
    warnings: v.array(
      v.object({
        lead: described(v.string(), 'It names nobody.'),
        detail: described(v.string(), 'It can name officers and voters. Empty in a `result`.'),
      }),
    ),
  }),
  'The decision as the minutes word it.',
)
const body = described(v.string(), 'Who has decided.')

export const ResultFields = v.object({
  association: v.string(),
  title: v.string(),
  day: v.pipe(v.string(), v.isoDate()),
  body,
  code: described(v.string(), 'The check code of the minutes.'),
  summary: v.string(),
  turnout: v.nullable(
    v.object({
      of: v.picklist(['voters', 'attendance']),
      count: Whole,
      entitled: Whole,
      advance: v.optional(Whole),
    }),
  ),
  questions: v.array(
    v.object({
      subject: v.string(),
      name,
      verdict,
      outcome: v.string(),
      remarks: v.array(v.string()),
      decision: WordedFields,
      runOff: described(v.nullable(Whole), 'The id of a later round, once its result is published.'),
      unit: described(v.string(), 'What is counted: votes, shares, points or firsts.'),
      bars: v.array(
        v.object({
          name: v.string(),
          count: v.nullable(v.string()),
          hasWon: v.boolean(),
          isOut: v.boolean(),
        }),
      ),
    }),
  ),
})

const DecisionFields = v.object({
  meeting: Whole,
  place: described(Whole, 'Its position among the decisions of the meeting, from 0.'),
  title: v.string(),
  body,
  day: v.pipe(v.string(), v.isoDate()),
  subject: v.string(),
  name,
  wording: v.string(),
  verdict,
  outcome: v.string(),
  result: v.string(),
  decision: WordedFields,
  isCorrected: v.boolean(),
  isForAll: v.boolean(),
  isPractice,
})

/** What a token does not read is refused as if it did not exist. */
async function requireOutline(sql: ISql, id: number, { readsGroups }: Program): Promise<MeetingOutline> {
  const [meeting] = await readOutlines(sql, [id])
  if (!meeting || !(readsGroups || meeting.isForAll)) throw noMeeting(id)
  return meeting
}

export const listRoutes = [
  programRoute({
    method: 'GET',
    path: '/api/v1/meetings',
    operationId: 'listMeetings',
    summary: 'Lists the meetings and votes. The one that was made last comes first.',
    allows: everyToken,
    query: v.strictObject(paging),
    answer: v.object({ meetings: v.array(OutlineFields), next }),
    async handle({ sql, program, query: { limit, cursor = 2 ** 31 - 1 } }) {
      const rows = await sql<{ id: number }[]>`
        select id from membership_meeting m where id <= ${cursor} and ${program.readsGroups ? sql`true` : isForAll(sql)}
        order by id desc limit ${limit + 1}`
      const ids = rows.map(({ id }) => id)
      return { meetings: await readOutlines(sql, ids.slice(0, limit)), next: ids[limit]?.toString() ?? null }
    },
  }),
  programRoute({
    method: 'GET',
    path: '/api/v1/meetings/:meeting',
    operationId: 'getMeeting',
    summary: 'Describes a meeting or a vote, with its result once that is announced.',
    allows: everyToken,
    query: v.strictObject({ language }),
    answer: v.object({ meeting: OutlineFields, result: v.nullable(ResultFields) }),
    async handle({ c, sql, program, query }) {
      const id = idOf(c, 'meeting')
      const meeting = await requireOutline(sql, id, program)
      return { meeting, result: meeting.state === 'over' ? await readResult(sql, id, query.language) : null }
    },
  }),
  programRoute({
    method: 'GET',
    path: '/api/v1/meetings/:meeting/turnout',
    operationId: 'getTurnout',
    summary: 'Says how many have voted so far in a vote without a meeting.',
    allows: everyToken,
    // Shares are left out, because they could show who has voted.
    answer: v.object({
      turnout: described(
        v.nullable(v.object({ count: Whole, entitled: Whole })),
        'Null before the opening, from the count on, and for a meeting.',
      ),
    }),
    async handle({ c, sql, program }) {
      const { id } = await requireOutline(sql, idOf(c, 'meeting'), program)
      const [isRunning] =
        await sql`select from plenum.long_vote where meeting_id = ${id} and phase in ${phasesWith(sql, 'awaitsCount')}`
      if (!isRunning) return { turnout: null }
      const { voted, voters } = await countTurnout(sql, id)
      return { turnout: { count: voted, entitled: voters } }
    },
  }),
  programRoute({
    method: 'GET',
    path: '/api/v1/decisions',
    operationId: 'listDecisions',
    summary: 'Lists or searches the decisions, the newest first.',
    allows: everyToken,
    query: v.strictObject({
      ...paging,
      cursor: v.optional(v.pipe(v.string(), v.regex(cursorPattern))),
      language,
      search: v.optional(line(maxSearch), ''),
    }),
    answer: v.object({ decisions: v.array(DecisionFields), next }),
    async handle({ sql, program, query }) {
      const page = await readDecisionsWithCursor(sql, { ...query, readsGroups: program.readsGroups })
      const outlines = await readOutlines(
        sql,
        page.decisions.map(({ meeting }) => meeting),
      )
      const decisions = page.decisions.map((decision) => {
        const outline = outlines.find(({ id }) => id === decision.meeting)
        return { ...decision, isForAll: outline?.isForAll ?? false, isPractice: outline?.isPractice ?? false }
      })
      return { decisions, next: page.next }
    },
  }),
] as const
