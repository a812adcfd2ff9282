// Results that anybody may read. They come from the list of decisions, which has no held result and follows changes of seats.
import type { ISql } from 'postgres'
import {
  answerText,
  bodyOf,
  decisionName,
  minutesTexts,
  rankedFor,
  readLaterRounds,
  wordedFor,
} from '../meeting/api.ts'
import { bodyText, decisionTextsIn, verdictWord } from '../secretariat/decisions.ts'
import {
  bareDecision,
  type Figures,
  type PublicQuestion,
  type PublicResult,
  type RankedWording,
  type WordedDecision,
} from '../secretariat/result-data.ts'
import type { Language } from '../texts/languages.ts'
import { isForAll } from './outlines.ts'

type Listed = Record<'association' | 'title' | 'day' | 'subject' | 'name' | 'verdict', string> & {
  figures: Figures
  worded: WordedDecision | null
  isCorrected: boolean
  group: string | null
  isOfAll: boolean
}

/**
 * `code` is the check code of the minutes that were published. If a meeting is finished again, its new minutes have another.
 * `hasWords` is false for a preview from before 0.5.0, which had neither the words put nor warnings.
 * `hasCounts` is set if the preview had the stages or pairs of ranked counts.
 */
type Publication = { code: string; hasWords: boolean; hasCounts: boolean }

async function readPublication(sql: ISql, meeting: number): Promise<Publication | undefined> {
  const [row] = await sql<Publication[]>`
    select code, has_words "hasWords", has_counts "hasCounts" from plenum.published_result where meeting_id = ${meeting}`
  return row
}

/** A preview from before 0.5.0 had no warnings, and only these remarks. Today's would say more, such as who is not eligible. */
function asPreviewed(row: Listed, language: Language): Listed {
  const t = decisionTextsIn(language)
  const { bars, repeats, otherOffices = [] } = row.figures
  const out = bars
    .filter(({ isOut, name }) => isOut && otherOffices.every((one) => one.name !== name))
    .map(({ name }) => name)
  const remarks = [
    ...(repeats ? [t('repetition', repeats)] : []),
    ...(out.length > 0 ? [t('public.out', { names: t.list(out) })] : []),
    ...otherOffices.map((one) => t('public.otherOffice', one)),
  ]
  return { ...row, worded: row.worded && { ...row.worded, remarks, warnings: [] } }
}

function questionOf(
  { subject, name, verdict, figures, worded }: Listed,
  runOff: number | null,
  language: Language,
): PublicQuestion {
  const t = decisionTextsIn(language)
  const { unit, bars, hasRunOff } = figures
  const outcome = verdictWord(verdict, figures, language)
  const decision = worded ?? bareDecision(outcome)
  const remarks = [...decision.remarks, ...(hasRunOff ? [t('public.open')] : [])]
  return {
    subject,
    name,
    verdict,
    outcome,
    unit,
    bars: bars.map((bar) => ({ ...bar, name: answerText(bar.name, minutesTexts(language)) })),
    // A website that prints only these must not drop the warnings.
    remarks: [
      ...(figures.isDeclared && decision.figures !== '' ? [`${decision.figures}.`] : []),
      ...(unit === 'votes' ? [] : [t('public.unit', { unit })]),
      ...remarks,
      ...decision.warnings.map(({ lead }) => lead),
    ],
    decision: { ...decision, remarks },
    runOff,
  }
}

/** What would be public, whether it is or not. Null unless there are valid minutes, and the meeting is over. */
export async function readResult(
  sql: ISql,
  meeting: number,
  language: Language,
): Promise<PublicResult | null> {
  const rows = await sql<Listed[]>`
    select a.name association, m.name title, to_json(d.day) as day, subject, ${decisionName(sql)} as name, verdict, figures, is_corrected "isCorrected",
      ${wordedFor(sql, 'public', language)} worded, ${bodyOf(sql, sql`m.id`)} "group", ${isForAll(sql)} "isOfAll"
    from plenum.association a, plenum.decision d join membership_meeting m on m.id = d.meeting_id
    where m.id = ${meeting} and m.state > 1 and figures is not null order by place`
  if (!rows[0]) return null
  const {
    association,
    title,
    day,
    figures: { code, turnout, voided },
  } = rows[0]
  const published = await readPublication(sql, meeting)
  const hasWarnings = published?.code !== code || published.hasWords
  const runOffs = new Map<string, number>()
  for (const { office, later } of await readLaterRounds(sql, [meeting]))
    if (await readPublication(sql, later)) runOffs.set(office, later)
  const t = decisionTextsIn(language)
  const summary = [
    turnout && t('public.turnout', turnout),
    turnout?.advance && t('public.advance', { count: turnout.advance }),
    hasWarnings && voided && t('public.voided', { n: voided }),
    rows.some(({ isCorrected }) => isCorrected) && t('corrected'),
  ]
    .filter(Boolean)
    .join(' · ')
  const questions = rows.map((row) =>
    questionOf(hasWarnings ? row : asPreviewed(row, language), runOffs.get(row.subject) ?? null, language),
  )
  return { association, title, body: bodyText(rows[0], language), day, code, turnout, summary, questions }
}

/** What was published before previews had the words put stays without them, as nobody has agreed to show them. */
export async function readPublished(
  sql: ISql,
  meeting: number,
  language: Language,
): Promise<PublicResult | null> {
  const published = await readPublication(sql, meeting)
  const result = published && (await readResult(sql, meeting, language))
  if (!result || result.code !== published.code) return null
  if (published.hasWords) return result
  const questions = result.questions.map((one) => ({ ...one, decision: { ...one.decision, words: '' } }))
  return { ...result, questions }
}

/** The explained count of each question of a result. It is null where there is none, or the result was published without. */
export async function readCounts(
  sql: ISql,
  meeting: number,
  { code }: PublicResult,
  language: Language,
): Promise<(RankedWording | null)[]> {
  const published = await readPublication(sql, meeting)
  const isShown = published?.code !== code || published.hasCounts
  const rows = await sql<{ verdict: string; figures: Figures; ranked: RankedWording | null }[]>`
    select verdict, figures, ${rankedFor(sql, language)} ranked from plenum.decision d
    where meeting_id = ${meeting} and figures is not null order by place`
  const ofResult = rows.filter(({ figures }) => figures.code === code)
  return ofResult.map(({ verdict, ranked }) =>
    isShown && ranked?.count && ['elected', 'nobody'].includes(verdict) ? ranked : null,
  )
}
