// The pages on which a member asks for their links, and the list of their votes and meetings.
import { saying } from '../../../edge/html/html.ts'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { lostLink, type Page } from './join-pages.ts'
import { type InvitationTexts, postTextsIn, type PostTexts } from '../../invitations/notice.ts'
import { type Entry, entryTime } from '../../invitations/own-links.ts'

const heading = (association: string, title: string): Markup =>
  markup`<div><p class="soft" dir="auto">${association}</p><h1>${title}</h1></div>`

export function lostPage(association: string, typed: string, fault: string | null, p: PostTexts): Page {
  const body = markup`${heading(association, p('lost.title'))}<p>${p('lost.about')}</p>
<form method="post"><label for="address">${p('lost.label')}</label>
<input id="address" name="address" type="email" value="${typed}" required autofocus maxlength="254" autocomplete="email">
${fault === null ? null : markup`<p class="fault" role="alert">${fault}</p>`}
<button class="main">${p('lost.send')}</button></form>`
  return { title: p('lost.title'), body }
}

export const answerPage = (
  what: 'asked' | 'mailed' | 'tooMany' | 'noMail' | 'noAddress',
  p: PostTexts,
): Page => ({
  title: p(`lost.${what}`),
  body: saying(p(`lost.${what}`), p(`lost.${what}About`)),
})

export function askListPage(association: string, name: string, p: PostTexts): Page {
  const body = markup`${heading(association, p('list.title'))}<p>${p('list.ask', { name })}</p>
<form method="post"><button class="main">${p('list.send')}</button></form>`
  return { title: p('list.title'), body }
}

/** It holds no key: a button gets one, as on the page of a link. */
export function listPage(
  association: string,
  name: string,
  entries: readonly Entry[],
  t: InvitationTexts,
): Page {
  const p = postTextsIn(t.language)
  const items = entries.map(
    (
      entry,
    ) => markup`<li><form method="post"><div><h2 dir="auto">${entry.title}</h2><p>${entryTime(entry, t)}</p>
${entry.standing === null ? null : markup`<p><b>${p(`list.${entry.standing}`)}</b></p>`}</div>
<button name="meeting" value="${entry.meeting}" class="${entry.standing === 'owed' ? 'main' : ''}">${entry.until === null ? t('join.enter') : p('join.enter')}</button></form></li>`,
  )
  const body = markup`${heading(association, p('list.title'))}<p>${p('list.for', { name })}</p>
${items.length === 0 ? markup`<p>${p('list.none')}</p>` : markup`<ul>${items}</ul>`}`
  return { title: p('list.title'), body }
}

export function endedListPage(t: InvitationTexts): Page {
  const title = t('join.ended')
  return {
    title,
    body: markup`${saying(title, postTextsIn(t.language)('list.ended'))}${lostLink('./join?lost', t)}`,
  }
}
