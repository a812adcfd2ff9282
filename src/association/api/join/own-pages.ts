// The pages on which a member asks for their links.
import { saying } from '../../../edge/html/html.ts'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { headerOf, lostLink, type Page } from './join-pages.ts'
import { type InvitationTexts, postTextsIn, type PostTexts } from '../../invitations/notice.ts'
import type { AssociationConfig } from '../../flags.ts'
import { noticePage, withSignIn } from './sign-in-pages.ts'

const addressForm = (
  typed: string,
  fault: string | null,
  p: PostTexts,
): Markup => markup`<p>${p('lost.about')}</p>
<form method="post" action="join?lost"><label for="address">${p('lost.label')}</label>
<input id="address" name="address" type="email" value="${typed}" required autocomplete="email">
${fault === null ? null : markup`<p class="fault" role="alert">${fault}</p>`}
<button class="main">${p('lost.send')}</button></form>`

export const lostPage = (association: string, typed: string, fault: string | null, p: PostTexts): Page => ({
  title: p('lost.title'),
  header: headerOf(association, p('lost.title')),
  body: addressForm(typed, fault, p),
})

/** `links` are those of the operator's -home file. */
export function frontPage(
  association: string,
  { hasMail, signIn }: Readonly<{ hasMail: boolean; signIn: Markup | null }>,
  links: Markup | null,
  t: InvitationTexts,
): Page {
  const p = postTextsIn(t.language)
  const byLink = hasMail ? addressForm('', null, p) : markup`<p>${p('front.byLink')}</p>`
  const body = markup`<h1 dir="auto">${association}</h1>
${signIn ? [signIn, lostLink(hasMail ? 'join?lost' : null, t)] : byLink}${links}
<p><a href="join">${p('front.code')}</a></p><p><a href="organise">${p('front.organise')}</a></p>`
  return { title: association, body }
}

export const answerPage = (
  what: 'asked' | 'mailed' | 'tooMany' | 'noMail' | 'noAddress' | 'noMinutes',
  p: PostTexts,
): Page => ({
  title: p(`lost.${what}`),
  body: saying(p(`lost.${what}`), p(`lost.${what}About`)),
})

export function askListPage(association: string, name: string, p: PostTexts): Page {
  const body = markup`<p>${p('list.ask', { name })}</p>
<form method="post" action="list"><button class="main">${p('list.send')}</button></form>`
  return { title: p('list.title'), header: headerOf(association, p('list.title')), body }
}

export function endedListPage(config: AssociationConfig, lost: string | null, t: InvitationTexts): Page {
  if (config.provider) {
    const page = withSignIn(noticePage('ended', t), config, t)
    return { ...page, body: markup`${page.body}${lostLink(lost, t)}` }
  }
  const title = t('join.ended')
  return {
    title,
    body: markup`${saying(title, postTextsIn(t.language)('list.ended'))}${lostLink('./join?lost', t)}`,
  }
}
