// What goes into the envelope with a letter, and what the organiser is told about that.
import type { ISql } from 'postgres'
import { type Markup, markup } from '../../edge/html/markup.ts'
import { type Form, readForm } from './form.ts'
import type { Holder } from './list.ts'
import { isOnlyOnline, lacksAddress, letterTextsIn, type Notice, returnAddress, textsIn } from './notice.ts'
import { hasSay, mayGiveProxy } from './passages.ts'
import { type PostalBallot, readPostalBallot } from './postal-ballot.ts'

/** `papers` are the names of those that the organiser prints separately. */
export type Enclosures = Readonly<{
  form: Form | null
  ballot: PostalBallot | null
  hasProxyForm: boolean
  papers: readonly string[]
}>

/** `withForm`: a proxy form follows each letter. `withPapers`: the organiser encloses the papers. */
export type EnclosureChoice = Readonly<{ withForm: boolean; withPapers: boolean; isSample?: boolean }>

export const paperNames = ({ agenda, papers, language }: Notice): string[] => [
  ...agenda.flatMap(({ label, hasMinutes }) =>
    hasMinutes ? letterTextsIn(language)('enclosed.minutes', { label }) : [],
  ),
  ...papers.map(({ name }) => name),
]

/** All that can be enclosed. */
export async function readEnclosures(
  sql: ISql,
  notice: Notice,
  { withForm, withPapers, isSample = false }: EnclosureChoice,
): Promise<Enclosures> {
  return {
    form: await readForm(sql, notice, isSample),
    ballot: await readPostalBallot(sql, notice, isSample),
    hasProxyForm: withForm,
    papers: withPapers ? paperNames(notice) : [],
  }
}

/** What this member gets of it. */
export const enclosedFor = (all: Enclosures, notice: Notice, holder: Holder): Enclosures => ({
  ...all,
  ...(!hasSay(notice, holder) && { form: null, ballot: null }),
  hasProxyForm: all.hasProxyForm && mayGiveProxy(notice, holder),
})

/** The line at the foot of a letter; '' if nothing is enclosed. */
export function enclosureLine(
  { form, ballot, hasProxyForm, papers }: Enclosures,
  { language }: Notice,
): string {
  const l = letterTextsIn(language)
  const names = [
    ...(ballot ? [l('enclosed.ballot')] : []),
    ...(form ? [l('enclosed.form')] : []),
    ...(hasProxyForm ? [l('enclosed.proxy')] : []),
    ...papers,
  ]
  return names.length === 0 ? '' : l('enclosed', { what: names.join(', ') })
}

/** What an organiser has to know who prints letters with these enclosures, one entry for each letter. */
export function printingAdvice(notice: Notice, letters: readonly Enclosures[]): Markup[] {
  const [t, l] = [textsIn(notice.language), letterTextsIn(notice.language)]
  const hasBallot = letters.some(({ ballot }) => ballot)
  const papers = letters[0]?.papers ?? []
  const cautions = [
    isOnlyOnline(notice) && t('onPaper.onlyOnline'),
    hasBallot && l('advice.oneSide'),
    letters.length > 0 && lacksAddress(notice) && l('advice.noAddress'),
  ]
  const tasks = [
    hasBallot && l('advice.envelopes', { address: returnAddress(notice) }),
    letters.some(({ form, hasProxyForm }) => form ?? hasProxyForm) && l('advice.forms'),
    papers.length > 0 && l('advice.papers', { what: l.list(papers) }),
    letters.length > 0 && notice.vote?.awaitsBallot && l('advice.later'),
  ]
  return [
    ...cautions.flatMap((text) => (text ? markup`<p class="caution">${text}</p>` : [])),
    ...tasks.flatMap((text) => (text ? markup`<p>${text}</p>` : [])),
  ]
}
