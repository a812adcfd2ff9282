// A published result, as a page and as JSON. These addresses hold no key.
import type { Context } from 'hono'
import { saying } from '../../../edge/html/html.ts'
import { element, type Markup, markup } from '../../../edge/html/markup.ts'
import { countView } from '../../../secretariat/count-view.ts'
import { decisionTextsIn } from '../../../secretariat/decisions.ts'
import {
  besideCount,
  chartOf,
  longestOf,
  type PublicQuestion,
  type PublicResult,
  type RankedWording,
} from '../../../secretariat/result-data.ts'
import { dayText, type InvitationTexts } from '../../invitations/notice.ts'
import { readCounts, readPublished } from '../../published.ts'
import { readSettings } from '../../settings.ts'
import { type ApiDeps, idOf } from '../api.ts'
import { outcomeMarkup, warningsMarkup, wordsMarkup } from './decision-markup.ts'
import { headerOf, type Page, showPage } from './join-pages.ts'
import { textsFor } from './join-steps.ts'
import { pageRoutes } from './route.ts'
import { utc } from '../../../secretariat/zone.ts'

function barsMarkup(question: PublicQuestion, t: InvitationTexts): Markup | null {
  const { unit } = question
  const longest = longestOf(question)
  const rows = chartOf(question).map(({ name, count, hasWon }) => {
    const bar = longest && markup`<progress aria-hidden="true" value="${count}" max="${longest}"></progress>`
    const figure = count && markup`<span>${t.number(count)}</span>${bar}`
    return markup`<li data-won="${String(hasWon)}"><bdi>${name}${hasWon ? ' ✓' : ''}</bdi>${figure}</li>`
  })
  const label =
    unit === 'firsts' ? markup`<p>${decisionTextsIn(t.language)('public.unit', { unit })}</p>` : null
  return rows.length > 0 ? markup`${label}<ul>${rows}</ul>` : null
}

function questionOf(question: PublicQuestion, ranked: RankedWording | null, t: InvitationTexts): Markup {
  const { name, verdict, runOff } = question
  const decision = ranked ? besideCount(question.decision, ranked) : question.decision
  const chart = ranked?.count
    ? countView(ranked.count, question.decision.figures, element)
    : barsMarkup(question, t)
  return markup`<section class="published"><h2 dir="auto">${name}</h2>${outcomeMarkup(verdict, decision)}
${wordsMarkup(decision.words, t.language)}${chart}
<p class="hint">${decision.remarks.join(' ')} ${runOff && markup`<a href="${runOff}">${decisionTextsIn(t.language)('public.runOff')}</a>`}</p>${warningsMarkup(decision)}</section>\n`
}

function resultPage(
  { association, title, body: voters, day, summary, questions, code }: PublicResult,
  counts: readonly (RankedWording | null)[],
  t: InvitationTexts,
): Page {
  const d = decisionTextsIn(t.language)
  const body = markup`<p class="hint">${dayText(new Date(day), { zone: utc }, t)} · ${summary}<br>${d('voters', { body: voters })}</p>
${questions.map((one, place) => questionOf(one, counts[place] ?? null, t))}<p class="hint">${d('public.code', { code })}</p>`
  return { title, header: headerOf(association, title), body, help: 'member/verify' }
}

/** An association's own website may fetch it. Nothing is cached, so that a withdrawal works at once. */
const dataHeaders = {
  'access-control-allow-origin': '*',
  'cache-control': 'no-store',
  'x-content-type-options': 'nosniff',
}

async function find(
  c: Context,
  { sql }: ApiDeps,
): Promise<{ t: InvitationTexts; result: PublicResult | null }> {
  const t = textsFor(c, (await readSettings(sql)).language)
  return { t, result: await readPublished(sql, idOf(c, 'meeting'), t.language) }
}

async function servePage(c: Context, deps: ApiDeps): Promise<Response> {
  const { t, result } = await find(c, deps)
  if (result) {
    const counts = await readCounts(deps.sql, idOf(c, 'meeting'), result, t.language)
    return showPage(c, t, 200, { ...resultPage(result, counts, t), help: null })
  }
  const d = decisionTextsIn(t.language)
  return showPage(c, t, 404, {
    title: d('public.none'),
    body: saying(d('public.none'), d('public.noneAbout')),
    help: null,
  })
}

async function serveData(c: Context, deps: ApiDeps): Promise<Response> {
  const { result } = await find(c, deps)
  return result ? c.json(result, 200, dataHeaders) : c.json({ code: 'notPublished' }, 404, dataHeaders)
}

export const resultTable = [
  ...pageRoutes({
    path: '/result/:meeting',
    methods: { GET: 'Shows a published result.' },
    allows: ['anybody'],
    serve: servePage,
  }),
  ...pageRoutes({
    path: '/result/:meeting/result.json',
    methods: { GET: 'Gives a published result as JSON, to any origin.' },
    allows: ['anybody'],
    serve: serveData,
  }),
]
