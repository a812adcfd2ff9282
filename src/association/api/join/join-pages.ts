import type { Context } from 'hono'
import { formTextsIn } from '../../../meeting/api.ts'
import { brandOf } from '../../../edge/branding/brand.ts'
import {
  brandingStyle,
  documentHeader,
  type HeaderContent,
  noticeHeader,
} from '../../../edge/branding/branding.ts'
import { commonStyle, documentHeaders, inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending, saying } from '../../../edge/html/html.ts'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import type { Owner } from '../../invitations/links.ts'
import type { Holder } from '../../invitations/list.ts'
import {
  agendaHeading,
  factLines,
  type InvitationTexts,
  itemLine,
  type LongVote,
  type Notice,
  type PostTexts,
  postTextsIn,
  whenText,
} from '../../invitations/notice.ts'
import { advanceOffer, deadlineOf, mayAmend, mayGiveProxy, mayMove } from '../../invitations/passages.ts'
import { guidePath } from '../../invitations/passages.ts'
import { bookEntry, bookStyle, entryMarkup } from '../../invitations/motion-book.ts'
import { footerOf } from './footer.ts'
import { type Absence, heldLines, proxyLabel } from '../../invitations/absence.ts'
import { apologyButton } from './apology-button.ts'
import type { OwnVote } from '../../invitations/own-vote.ts'
import { proxyCaveat } from '../../invitations/passages.ts'

const look = `${commonStyle}
main { display: grid; grid-template-columns: minmax(0, 1fr); gap: 1rem; max-width: 32rem; margin: 0 auto; padding: min(8vh, 8vw) 1rem 3rem; }
.member-top { --half: 15rem; }
.member-top + main { padding-top: 1rem; }
main h1, .lead { font-size: clamp(1.25rem, 6vw, 1.6rem); font-weight: 650; line-height: 1.2; }
h2 { font-size: 1.1rem; }
form { display: grid; gap: .6rem; }
a.button { display: grid; place-items: center; padding: .4rem 1rem; border-radius: .6rem; background: var(--main); color: var(--on-main); font-weight: 550; text-align: center; text-decoration: none; }
button, a.button { min-height: 3.25rem; font-size: 1.125rem; }
#code { font: 600 1.35rem ui-monospace, monospace; text-transform: uppercase; }
li { padding: .4rem 0; border-bottom: 1px solid var(--line); }
input[type=email] { font-size: 1.125rem; }
.card { gap: .4rem; padding: .8rem 1rem; border: 1px solid var(--line); border-radius: .8rem; background: var(--card); }
.card h3, .card button { font-size: 1rem; }
.card button.link { min-height: 2rem; }
.card button.link::after { inset: -.2rem; }
.ask summary { padding: .6rem 0; color: var(--main); cursor: pointer; }
.ask button { margin-top: .6rem; }
.part { margin: .4rem 0 -.5rem; color: var(--soft); font-size: .875rem; text-transform: uppercase; scroll-margin: 1rem; }
[role=search] { grid-template-columns: minmax(0, 1fr) auto; }
[role=search] button { min-height: 0; font-size: 1rem; }
.hint { color: var(--soft); font-size: .875rem; }
footer { display: flex; flex-wrap: wrap; gap: 0 1.25rem; }
footer a { display: grid; align-items: center; min-width: 44px; min-height: 44px; color: inherit; }
.written { white-space: pre-line; }
.soft { color: var(--soft); }
.fault { color: var(--danger); font-weight: 600; }
${bookStyle}`

export type Page = Readonly<{ title: string; header?: HeaderContent; body: Markup; help?: string | null }>

export const headerOf = (association: string, title: string): HeaderContent => ({
  association,
  title: markup`<h1 dir="auto">${title}</h1>`,
})

/** These pages have no script, and only their forms change anything. */
export function showPage(
  c: Context,
  t: InvitationTexts,
  status: 200 | 400 | 403 | 404 | 429 | 503,
  { title, header, body, help = 'member/your-link' }: Page,
): Response {
  const brand = brandOf(c)
  const style = look + brandingStyle(brand)
  const top = header ? documentHeader(brand, header) : noticeHeader(brand)
  const all = markup`${top}<main>\n${body}${footerOf(c, t.language, help)}</main>\n`
  return c.body(beginning(t.language, title, style) + all.text + ending, status, {
    ...documentHeaders(inlinePolicy(style, null, true)),
    'content-language': t.language,
    'cache-control': 'no-store',
  })
}

/** The two ways to vote before the meeting, for a member who may, or else the way to the vote that is stored. */
function advanceWays(notice: Notice, holder: Holder & Absence & OwnVote, t: InvitationTexts): Markup | null {
  const [offer, f, p] = [advanceOffer(notice, holder, t), formTextsIn(t.language), postTextsIn(t.language)]
  const { hasVoted, outdated, proxy } = holder
  if (hasVoted && !outdated && !notice.isOver)
    return markup`<form method="post" action="?to=vote"><p>✓ ${p('list.voted')} ${proxy && proxyCaveat(notice, t.language)}</p>
${offer === '' ? null : markup`<button>${f('join.review')}</button>`}</form>`
  return offer === ''
    ? null
    : markup`<form method="post" action="?to=vote"><p>${outdated ? p(`list.${outdated}`) : offer}</p><button>${f('join.vote')}</button>
<p><a href="${holder.key}/form">${f('join.form')}</a></p></form>`
}

function apologyForm({ id, isOver }: Notice, holder: Holder & Absence, t: InvitationTexts): Markup | null {
  if (isOver) return null
  const { key, hasApologised } = holder
  const p = postTextsIn(t.language)
  const lines = [...heldLines(holder, p), ...(hasApologised ? [`✓ ${p('apology.sent')}`] : [])]
  const button = (label: string): Markup =>
    markup`<button name="sent" value="${hasApologised ? 'no' : 'yes'}">${label}</button>`
  return markup`<form id="apologies" method="post" action="../../meeting/${id}/${key}/apology">${lines.map((line) => markup`<p dir="auto">${line}</p>`)}
${apologyButton(holder, button, t)}</form>`
}

/** Makes a link of the video call's address. */
function factMarkup(line: string, { call }: Notice, t: InvitationTexts): Markup {
  if (call === '' || line !== t('notice.call', { call })) return markup`<p>${line}</p>`
  const [before = '', after = ''] = line.split(call)
  return markup`<p>${before}<a href="${call}" rel="noreferrer">${call}</a>${after}</p>`
}

/** The meeting's page opens the form that the fragment names. */
function actsAhead(notice: Notice, holder: Holder & Absence, t: InvitationTexts): Markup | null {
  if (notice.vote || notice.isOver || notice.start < new Date()) return null
  const act = (name: 'proxy' | 'motion' | 'amend', label: string, hint: string[]): Markup =>
    markup`<form id="${name}" method="post" action="#${name}"><button>${label}</button>${hint}</form>`
  return markup`${mayGiveProxy(notice, holder) ? act('proxy', proxyLabel(holder, t), [holder.proxy ?? '']) : null}${mayMove(notice, holder) ? act('motion', t('join.motion'), deadlineOf(notice, holder, t)) : null}${mayAmend(notice, holder) ? act('amend', t('join.amend'), []) : null}`
}

/** It takes the place of the vote's dates, which may still lie ahead. */
function endOf({ calledOff, isCounted }: LongVote, p: PostTexts): Markup {
  return calledOff
    ? markup`<p class="lead">${p('join.calledOff')}</p><p dir="auto">${p('join.calledOffAbout', { reason: calledOff.reason })}</p>`
    : markup`<p class="lead">${p(isCounted ? 'join.counted' : 'join.over')}</p>`
}

function waysIn({ vote, isOver }: Notice, t: InvitationTexts): Markup | null {
  const p = postTextsIn(t.language)
  const minutes = markup`<button class="main" formaction="?to=minutes&amp;form=short">${p('join.minutes')}</button>`
  if (vote?.calledOff) return isOver && vote.calledOff.hadOpened ? minutes : null
  const enter = vote ? p(vote.isCounted ? 'join.result' : 'join.enter') : t('join.enter')
  return isOver ? markup`${minutes}<button>${enter}</button>` : markup`<button class="main">${enter}</button>`
}

export function linkPage(
  notice: Notice,
  { name, usedAt, key, club }: Owner & { key: string; club: Markup | null },
  t: InvitationTexts,
  holder?: Holder & Absence & OwnVote,
): Page {
  const { vote, isOver } = notice
  const p = postTextsIn(t.language)
  const facts = factLines(notice, t).map((line) => factMarkup(line, notice, t))
  // A call's long address would push the button out of view.
  const call = !vote && notice.call !== '' ? facts.splice(-1) : []
  const items = (vote?.isDraft ? [] : notice.agenda).map((item) =>
    item.hasMinutes
      ? markup`<li dir="auto"><a href="../../meeting/${notice.id}/${key}/minutes.attached?item=${item.id}&amp;form=short">${itemLine(item)}</a></li>`
      : entryMarkup(bookEntry(notice, item, t), 'written soft'),
  )
  const papers = (vote?.isDraft ? [] : notice.papers).map(
    (paper) =>
      markup`<li><a dir="auto" href="../../meeting/${notice.id}/${key}/papers/${paper.id}">${paper.name}</a>${paper.isFiledLater ? ` (${t('join.filedLater')})` : ''}</li>`,
  )
  const body = markup`<div>${vote?.isClosed ? endOf(vote, p) : facts}</div>
<form method="post" action=""><p class="${vote?.isClosed ? '' : 'lead'}">${t('join.for', { name })}</p>
${waysIn(notice, t)}
${vote?.isClosed ? null : markup`<p class="soft">${t(isOver ? 'join.over' : 'join.keep')}</p>`}</form>${holder ? advanceWays(notice, holder, t) : null}
<p>${usedAt ? t('join.used', { when: whenText(notice, t, usedAt) }) : t('join.unused')}</p>${holder ? [apologyForm(notice, holder, t), actsAhead(notice, holder, t)] : null}
${vote || isOver ? null : markup`<p><a href="../..${guidePath(notice)}">${t('notice.guide')}</a></p>`}
${call}
${items.length === 0 ? null : markup`<div id="agenda"><h2>${agendaHeading(notice, t)}</h2><ul>${items}</ul></div>`}
${papers.length === 0 ? null : markup`<div><h2>${t('notice.papers')}</h2><ul>${papers}</ul></div>`}
${club}<form action="${key}/list"><button class="link">${p('list.title')}</button></form>`
  return { title: notice.title, header: headerOf(notice.association, notice.title), body }
}

/** `lost` is the address of the page that mails links again; null if that is not offered. */
export const lostLink = (lost: string | null, t: InvitationTexts): Markup | null =>
  lost === null ? null : markup`<p><a href="${lost}">${postTextsIn(t.language)('lost.offer')}</a></p>`

export const deadPage = (
  why: 'ended' | 'erased' | 'suspended' | 'noProxy' | 'noForm',
  t: InvitationTexts,
  lost: string | null = null,
  notes: readonly string[] = [],
): Page => ({
  title: t(`join.${why}`),
  body: markup`${saying(t(`join.${why}`), t(`join.${why}About`))}${notes.map((note) => markup`<p>${note}</p>`)}${lostLink(lost, t)}`,
})

/** `hasVotes`: a code may be that of a long vote. `signIn` is the button of a provider, which is then the main way in. */
export type CodeForm = Readonly<{
  association: string
  hasVotes: boolean
  lost: string | null
  signIn: Markup | null
}>

export function codePage(
  { association, hasVotes, lost, signIn }: CodeForm,
  typed: string,
  fault: string | null,
  t: InvitationTexts,
): Page {
  const body = markup`${signIn}
<form method="post" action=""><label for="code">${t('code.label')}</label>
<input id="code" name="code" value="${typed}" required autofocus autocomplete="off" autocapitalize="characters" spellcheck="false" placeholder="XXXX-XXXX-XXXX">
${fault === null ? null : markup`<p class="fault" role="alert">${fault}</p>`}
<button class="${signIn ? '' : 'main'}">${t(hasVotes ? 'code.enter' : 'join.enter')}</button></form>${lostLink(lost, t)}`
  return { title: t('code.title'), header: headerOf(association, t('code.title')), body }
}
