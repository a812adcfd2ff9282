// The form on which a member answers in writing: before a meeting, or in a long vote.
import type { ISql } from 'postgres'
import {
  type AdvanceRules,
  advanceTermsText,
  type AskedItem,
  formTextsIn,
  keepForm,
  keepLongForm,
  readAskedItems,
  readRules,
  readVote,
} from '../../meeting/api.ts'
import { type Markup, markup } from '../../edge/html/markup.ts'
import { frenchForm } from './form-french.ts'
import { questionsTable } from './form-questions.ts'
import type { Holder } from './list.ts'
import { earlyEndOf, type InvitationTexts, lastMomentText, type Notice, whenText } from './notice.ts'
import { blank, nameAndNumber, paragraphs } from './paper-parts.ts'
import { proxyCaveat } from './passages.ts'

/** `advance` has the rules that a voter should know; it is null for a long vote. */
export type Form = Readonly<{
  until: string
  items: readonly AskedItem[]
  building: string
  advance: AdvanceRules | null
  version: string
}>

async function readQuestions(sql: ISql, meeting: number): Promise<AskedItem[]> {
  const questions = (await readVote(sql, meeting))?.questions ?? []
  return questions.map(({ item, label, text, terms }) => ({
    item,
    label,
    title: terms.question,
    text,
    draft: terms,
    papers: [],
  }))
}

/** Null if nothing can be answered on paper now. */
export async function readForm(
  sql: ISql,
  { id, vote, advanceUntil }: Notice,
  isSample = false,
): Promise<Form | null> {
  const until = vote ? vote.terms.names !== 'secret' && !vote.isClosed && vote.until : advanceUntil
  if (!until || vote?.awaitsBallot) return null
  const items = await (vote ? readQuestions(sql, id) : readAskedItems(sql, id))
  const rules = await readRules(sql, id)
  if (!rules || items.length === 0) return null
  const { building = '', advance = null, majorities } = rules
  const version =
    advance && !vote
      ? await keepForm(sql, id, { items, rules: { advance, majorities } })
      : await keepLongForm(sql, id, isSample)
  return { version, until, items, building, advance: vote ? null : advance }
}

/** It holds no link, because it is sent back. */
export function votingForm(notice: Notice, form: Form, voter: Holder, t: InvitationTexts): Markup {
  const { until, items, advance, version } = form
  if (advance?.form === 'fr-copro') return frenchForm(notice, form, voter)
  const f = formTextsIn(t.language)
  const { returnTo } = notice
  const hints = [
    f('due', { when: lastMomentText(notice, t, until) }),
    ...earlyEndOf(notice, t),
    ...(advance ? [advanceTermsText(advance, proxyCaveat(notice, t.language), t.language)] : []),
  ]
  return markup`<article><header dir="auto">${notice.association}</header><h2>${f(advance ? 'title.advance' : 'title')}</h2>
<div>${paragraphs(advance ? [notice.title, whenText(notice, t), notice.place, f('version', { version })] : [notice.title, f('version', { version })])}</div>
<p dir="auto"><b>${nameAndNumber(voter, t)}</b></p>
${paragraphs([hints.join(' '), returnTo && f('returnTo', { address: returnTo })])}${questionsTable(items, voter, f)}
<div class="signed">${blank(t('proxy.dated'))}${blank(t('proxy.signature'))}</div></article>\n`
}
