// Results that anybody may read. They come from the list of decisions, which has no held result and follows changes of seats.
import type { ISql } from 'postgres'
import { answerText, minutesTexts, readLaterRounds, reasonText, reasonTexts } from '../meeting/api.ts'
import { decisionTextsIn } from '../secretariat/decisions.ts'
import type { Figures, PublicQuestion, PublicResult } from '../secretariat/result-data.ts'
import type { Language } from '../texts/languages.ts'

type Listed = Record<'association' | 'title' | 'day' | 'subject' | 'verdict', string> & {
  figures: Figures
  isCorrected: boolean
}

/** The check code of the minutes that were published. If a meeting is finished again, its new minutes have another. */
export async function readPublishedCode(sql: ISql, meeting: number): Promise<string | undefined> {
  const [row] = await sql<
    { code: string }[]
  >`select code from plenum.published_result where meeting_id = ${meeting}`
  return row?.code
}

function questionOf(
  { subject, verdict, figures }: Listed,
  runOff: number | null,
  language: Language,
): PublicQuestion {
  const t = decisionTextsIn(language)
  const {
    unit,
    bars,
    hasRunOff,
    repeats,
    otherOffices = [],
    crossed = [],
    declared = [],
    toReadAgain = [],
  } = figures
  const minutes = minutesTexts(language)
  const out = bars
    .filter(({ isOut, name }) => isOut && otherOffices.every((one) => one.name !== name))
    .map(({ name }) => name)
  const outcome = t('verdict', { verdict })
  return {
    subject,
    verdict,
    outcome: declared.length > 0 ? t('declared', { outcome }) : outcome,
    unit,
    bars: bars.map((bar) => ({ ...bar, name: answerText(bar.name, minutes) })),
    remarks: [
      ...[...declared, ...crossed].map((one) => reasonText(one, reasonTexts(language))),
      ...toReadAgain.map((label) => minutes('labelled', { label, text: minutes('open.reading') })),
      ...(repeats ? [t('repetition', repeats)] : []),
      ...(unit === 'votes' ? [] : [t('public.unit', { unit })]),
      ...(out.length > 0 ? [t('public.out', { names: t.list(out) })] : []),
      ...otherOffices.map((one) => t('public.otherOffice', one)),
      ...(hasRunOff ? [t('public.open')] : []),
    ],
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
    select a.name association, m.name title, to_json(d.day) as day, subject, verdict, figures, is_corrected "isCorrected"
    from plenum.association a, plenum.decision d join membership_meeting m on m.id = d.meeting_id
    where m.id = ${meeting} and m.state > 1 and figures is not null order by place`
  if (!rows[0]) return null
  const {
    association,
    title,
    day,
    isCorrected,
    figures: { code, turnout },
  } = rows[0]
  const runOffs = new Map<string, number>()
  for (const { office, later } of await readLaterRounds(sql, [meeting]))
    if (await readPublishedCode(sql, later)) runOffs.set(office, later)
  const t = decisionTextsIn(language)
  const summary = [
    turnout && t('public.turnout', turnout),
    turnout?.advance && t('public.advance', { count: turnout.advance }),
    isCorrected && t('corrected'),
  ]
    .filter(Boolean)
    .join(' · ')
  const questions = rows.map((row) => questionOf(row, runOffs.get(row.subject) ?? null, language))
  return { association, title, day, code, turnout, summary, questions }
}

export async function readPublished(
  sql: ISql,
  meeting: number,
  language: Language,
): Promise<PublicResult | null> {
  const code = await readPublishedCode(sql, meeting)
  const result = code === undefined ? null : await readResult(sql, meeting, language)
  return result?.code === code ? result : null
}
