// A member's home: what they can do now, what is coming, and what was decided. It holds no key: a button gets one.
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { formTextsIn, type OpenItem } from '../../../meeting/api.ts'
import { wordMarker } from '../../../secretariat/decision-search.ts'
import { decisionTextsIn } from '../../../secretariat/decisions.ts'
import type { ShownEntry } from '../../activity/data.ts'
import { activityTextsIn } from '../../../secretariat/activity/field-words.ts'
import { type DecisionPage, type ListedDecision, maxSearch, withCorrectionsMarkedOnce } from '../../data.ts'
import type { Holder } from '../../invitations/list.ts'
import {
  dayText,
  dueText,
  type InvitationTexts,
  lastMomentText,
  type Notice,
  postTextsIn,
} from '../../invitations/notice.ts'
import { type Entry, entryTime } from '../../invitations/own-links.ts'
import { advanceOffer, deadlineOf, mayGiveProxy, mayMove } from '../../invitations/passages.ts'
import { type Absence, proxyLabel } from '../../invitations/absence.ts'
import { apologyButton } from './apology-button.ts'
import { outcomeMarkup, warningsMarkup, wordsMarkup } from './decision-markup.ts'
import { headerOf, type Page } from './join-pages.ts'
import { utc, type Zone } from '../../../secretariat/zone.ts'
import { proxyCaveat } from '../../invitations/passages.ts'

export const homePageSize = 10

/** `before` is set for a meeting that has not begun. */
export type Card = Entry &
  Readonly<{ before?: Absence & { notice: Notice; holder: Holder; own: readonly string[] } }>

type Past = DecisionPage & Readonly<{ search: string; from: number; isRefused: boolean }>

/** `past` and `club` are null for a guest, and for somebody who has left. */
type Home = Readonly<{
  association: string
  name: string
  secret: string
  cards: readonly Card[]
  openItems: readonly OpenItem[]
  past: Past | null
  club: Markup | null
  zone: Zone
  /** The last acts that concern this member. */
  activity: readonly ShownEntry[]
  signIns: Markup
}>

/** A query of this page. */
type Link = (query: Record<string, string>) => string

const mayVoteAgain = ({ outdated, before }: Card): boolean =>
  outdated !== null && before !== undefined && before.holder.hasVote && before.notice.advanceUntil !== null

function cardOf(card: Card, link: Link, t: InvitationTexts): Markup {
  const [p, d] = [postTextsIn(t.language), decisionTextsIn(t.language)]
  const { meeting, title, place, task, before, nominationsUntil } = card
  const button = (to: string, label: string, look = 'link'): Markup =>
    markup`<button name="meeting" value="${meeting}" formaction="${link({ to })}#${to === 'proxy' || to === 'motion' ? to : 'invited'}" class="${look}">${label}</button>`
  const ways = before && [
    button('agenda', d('agenda')),
    mayMove(before.notice, before.holder) ? button('motion', t('join.motion')) : null,
    mayGiveProxy(before.notice, before.holder) ? button('proxy', proxyLabel(before, t)) : null,
    apologyButton(before, (label) => button(before.hasApologised ? 'attend' : 'apologise', label), t),
    advanceOffer(before.notice, before.holder, t)
      ? button('vote', formTextsIn(t.language)('join.vote'), mayVoteAgain(card) ? 'main' : 'link')
      : null,
  ]
  const enter = task
    ? button(task === 'teller' ? task : '', d(`task.${task}`), 'main')
    : card.until && button('', p(nominationsUntil ? 'link.nominations' : 'join.enter'))
  const facts = [
    nominationsUntil ? p('nominations', { when: lastMomentText(card, t, nominationsUntil) }) : '',
    entryTime(card, t),
    place && t('notice.place', { place }),
    ...(before ? deadlineOf(before.notice, before.holder, t) : []),
  ].flatMap((line) => (line === '' ? [] : [markup`<p class="hint">${line}</p>`]))
  const voted = card.outdated ? p(`list.${card.outdated}`) : card.hasVoted && `✓ ${p('list.voted')}`
  const caveat = card.hasVoted && before?.proxy ? proxyCaveat(before.notice, t.language) : ''
  return markup`<form method="post" class="card"><div><h3 dir="auto">${title}</h3>${facts}${before?.own.map((line) => markup`<p dir="auto">${line}</p>`) ?? null}
${voted ? markup`<p>${voted}${caveat && ` ${caveat}`}</p>` : null}</div>${ways ?? null}${enter}</form>\n`
}

function openItemCard({ name: title, text, due, meetingTitle }: OpenItem, t: InvitationTexts): Markup {
  const day = due && dueText(due, t)
  const wording = markup`<details><summary>${decisionTextsIn(t.language)('wording')}</summary><p dir="auto">${text}</p></details>`
  return markup`<div class="card"><div><h3 dir="auto">${title}</h3><p class="hint"><bdi>${meetingTitle}</bdi>${day && ` · ${day}`}</p>${text && wording}</div></div>\n`
}

/** Sets in bold the words that begin with one of the search. */
function marked(text: string, search: string): (Markup | string)[] {
  const isSought = wordMarker(search)
  return search === ''
    ? [text]
    : text.split(/(\s+)/).map((piece) => (isSought(piece) ? markup`<b>${piece}</b>` : piece))
}

function rowOf(one: ListedDecision, search: string, link: Link, t: InvitationTexts): Markup {
  const d = decisionTextsIn(t.language)
  const minutes = markup` · <a href="${link({ minutes: `${one.meeting}`, form: 'short' })}">${d('minutes')}</a>`
  const { decision } = one
  return markup`<li><p dir="auto">${marked(one.name, search)}</p>${outcomeMarkup(one.verdict, decision)}
${wordsMarkup(decision.words, t.language, marked(decision.words, search))}
${decision.remarks.length > 0 ? markup`<p class="hint">${decision.remarks.join(' ')}</p>` : null}${warningsMarkup(decision)}
<p class="hint"><bdi>${one.body}</bdi> · ${dayText(new Date(one.day), { zone: utc }, t)}${one.verdict === 'erased' ? null : minutes}${one.correctionMark ? ` · ${one.correctionMark}` : null}</p></li>\n`
}

function pastOf(
  { decisions, hasMore, search, from, isRefused }: Past,
  secret: string,
  link: Link,
  t: InvitationTexts,
): Markup {
  const d = decisionTextsIn(t.language)
  const turn = (by: number, label: string): Markup =>
    markup`<p><a href="${link({ search, from: `${Math.max(from + by, 0)}` })}#past">${label}</a></p>`
  const rows = withCorrectionsMarkedOnce(decisions).map((one) => rowOf(one, search, link, t))
  return markup`<h2 id="past" class="part">${d('past')}</h2>
<form role="search" action="#past"><input type="hidden" name="list" value="${secret}">
<input type="search" name="search" value="${search}" aria-labelledby="past"><button>${d('search')}</button></form>
${isRefused ? markup`<p class="fault" role="alert">${d('tooLong', { max: maxSearch })}</p>` : rows.length > 0 ? markup`<ul class="decision-list">${rows}</ul>` : markup`<p>${d(search ? 'notFound' : 'none')}</p>`}
${from > 0 ? turn(-homePageSize, d('newer')) : null}${hasMore ? turn(homePageSize, d('older')) : null}`
}

function ownDataOf({ activity, zone, secret }: Home, t: InvitationTexts): Markup {
  const a = activityTextsIn(t.language)
  const entries = activity.map(({ at, actor, sentence, title, details }) => {
    const hints = [[dayText(new Date(at), { zone }, t), title].filter(Boolean).join(' · '), ...details]
    return markup`<li><p><bdi>${actor}</bdi> ${sentence}</p>${hints.map((line) => markup`<p class="hint">${line}</p>`)}</li>`
  })
  return markup`<details><summary>${a('own.title')}</summary>
<form><input type="hidden" name="list" value="${secret}"><button name="data" class="link">${a('own.download')}</button></form>${entries.length > 0 ? markup`<ul class="decision-list">${entries}</ul>` : null}</details>`
}

export function homePage(home: Home, t: InvitationTexts): Page {
  const { association, name, secret, cards, past } = home
  const d = decisionTextsIn(t.language)
  const link: Link = (query) => `?${new URLSearchParams({ list: secret, ...query }).toString()}`
  const parts = (['toDo', 'underWay', 'coming'] as const).map((part) => {
    const own = cards.filter(
      (card) => part === (card.task || mayVoteAgain(card) ? 'toDo' : card.hasBegun ? 'underWay' : 'coming'),
    )
    const items = part === 'toDo' ? home.openItems.map((item) => openItemCard(item, t)) : []
    if (own.length + items.length === 0) return part === 'toDo' ? markup`<p>${d('nothingToDo')}</p>` : null
    return markup`<h2 class="part">${d(part)}</h2>${own.map((card) => cardOf(card, link, t))}${items}`
  })
  return {
    title: postTextsIn(t.language)('list.title'),
    header: headerOf(association, name),
    body: markup`${parts}${home.club}${past && pastOf(past, secret, link, t)}${ownDataOf(home, t)}${home.signIns}`,
  }
}
