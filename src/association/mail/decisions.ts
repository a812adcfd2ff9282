// A meeting's decisions in a mail. They are worded once, when its minutes are listed, however many members get them.
import type { ISql } from 'postgres'
import {
  bodyOf,
  typedLine,
  decisionLines,
  decisionName,
  figureTexts,
  headingsInName,
  rankedFor,
  retitled,
  type SharedNotes,
  sharedNotesFor,
  standsUnderTitle,
  wordedFor,
} from '../../meeting/api.ts'
import { bodyText, decisionTextsIn } from '../../secretariat/decisions.ts'
import type { RankedWording, WordedDecision } from '../../secretariat/result-data.ts'
import type { Language } from '../../texts/languages.ts'
import type { Holder } from '../invitations/list.ts'
import type { Notice } from '../invitations/notice.ts'
import { isForAll } from '../outlines.ts'
import { type Body, indented, strong, warning } from './body.ts'

type Told = Readonly<{
  subject: string
  above: string | null
  wordsInName: string | null
  decision: WordedDecision
  ranked: Omit<RankedWording, 'count'> | null
  group: string | null
  isOfAll: boolean
  shared: SharedNotes | null
  isCorrected: boolean
}>

/** Where a title is the wording, the words stand only beside the outcome. */
function headingOf(subject: string, words: string, isTyped: boolean): string[] {
  const [above = '', bracket] = isTyped ? subject.split(`${words} (`) : []
  if (bracket?.endsWith(')')) {
    // "We mend it. (on the agenda: Roof)" is headed "Roof". A title that may be a proposal keeps its label.
    const title = bracket.slice(bracket.indexOf(': ') + 2, -1)
    const labelled = bracket.charAt(0).toUpperCase() + bracket.slice(1, -1)
    return [above + (standsUnderTitle(words, title) ? title : labelled)]
  }
  const headings = retitled(subject, words, '')?.replace(/: $/, '') ?? subject
  return headings === '' ? [] : [headings]
}

function decisionParagraphs(rows: readonly Told[], language: Language): Body {
  const { sentences = [], warnings = [], divisions = [] } = rows[0]?.shared ?? {}
  const t = figureTexts(language)
  const agreed = rows.map(({ decision }) => decision).filter(({ figures }) => figures === t('agreed'))
  // The one sentence would be false of an outcome that lacks figures for another reason.
  const isSaidOnce = agreed.length > 2 && rows.every(({ decision }) => decision.figures !== '')
  // Decisions under the same items get those headings once.
  const parents = rows.map(({ above }, place) =>
    above && [rows[place - 1]?.above, rows[place + 1]?.above].includes(above) ? above : '',
  )
  const headings = rows.map(({ subject, decision, wordsInName }, place) =>
    headingOf(subject.slice(parents[place]?.length), wordsInName ?? decision.words, wordsInName !== null),
  )
  const paragraphs = rows.map(({ decision, ranked, wordsInName }, place) => {
    const isQuotedAbove = (remark: string): boolean =>
      divisions.includes(remark) && rows[place - 1]?.decision.remarks.includes(remark) === true
    const told = ranked?.order
      ? [ranked.order, ...decision.remarks.filter((remark) => remark !== ranked.lastStage)]
      : decision.remarks
    const remarks = told
      .filter((remark) => !sentences.includes(remark))
      .map((remark) => (isQuotedAbove(remark) ? decisionTextsIn(language)('furtherPart') : remark))
    const figures = isSaidOnce && agreed.includes(decision) ? '' : decision.figures
    const words = wordsInName ?? decision.words
    const heading = headings[place] ?? []
    const lines = decisionLines({ ...decision, words, figures, remarks, warnings: [] }, language)
    const [first = '', ...rest] = [...heading, ...lines]
    const parent = parents[place] ?? ''
    const isNewParent = parent !== (parents[place - 1] ?? '')
    const isHeadedAbove = !isNewParent && heading.length > 0 && heading[0] === headings[place - 1]?.[0]
    return [
      ...(isNewParent ? [strong(parent.replace(/\s?: $/, ''))] : []),
      ...(isHeadedAbove ? [] : [strong(parent ? `– ${first}` : first)]),
      ...rest.map(indented),
      ...decision.warnings.filter(({ lead }) => warnings.every((one) => one.lead !== lead)).map(warning),
    ]
  })
  return [
    [[...sentences, ...(isSaidOnce ? [t('agreed.many')] : [])].join(' '), ...warnings.map(warning)],
    ...paragraphs,
  ]
}

/** Says who could vote only if that was not everybody. A guest gets what the public would. */
export async function readMailedDecisions(
  sql: ISql,
  { id, language }: Notice,
  { isGuest }: Pick<Holder, 'isGuest'>,
): Promise<Body> {
  const reader = isGuest ? 'public' : 'member'
  const rows = await sql<Told[]>`
    select ${decisionName(sql)} subject, ${headingsInName(sql)} above, ${typedLine(sql)} "wordsInName", ${wordedFor(sql, reader, language)} decision, "group", "isOfAll", is_corrected "isCorrected",
      ${sharedNotesFor(sql, reader, language)} shared, ${rankedFor(sql, language)} - 'count' ranked
    from plenum.decision d,
      (select ${bodyOf(sql, sql`m.id`)} "group", ${isForAll(sql)} "isOfAll" from membership_meeting m where m.id = ${id}) voters
    where d.meeting_id = ${id} and d.worded is not null order by place`
  const [first] = rows
  if (!first) return []
  return [
    first.isOfAll ? '' : decisionTextsIn(language)('voters', { body: bodyText(first, language) }),
    ...decisionParagraphs(rows, language),
    rows.some(({ isCorrected }) => isCorrected) ? decisionTextsIn(language)('corrected') : '',
  ]
}
