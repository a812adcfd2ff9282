// What members see of signing in. They go there by links, since the pages' policy stops a form that leads to another site.
import { isHandle } from '../../../edge/handles/key-cookie.ts'
import { saying } from '../../../edge/html/html.ts'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/sign-in.json' with { type: 'json' }
import type { AssociationConfig } from '../../flags.ts'
import { dayText, type InvitationTexts } from '../../invitations/notice.ts'
import type { Mismatch } from '../../sign-in/data.ts'
import type { OwnSignIns } from '../../sign-in/members.ts'
import type { Failure } from '../../sign-in/provider.ts'
import { signInUrl } from '../../sign-in/upkeep.ts'
import type { Page } from './join-pages.ts'
import { utc } from '../../../secretariat/zone.ts'

const textsIn = catalogue('sign-in', english)

export type SignInRefusal = Readonly<{
  kind: Mismatch | Failure['kind'] | 'expired' | 'elsewhere' | 'tooMany'
  account?: string
  isOrganiser?: boolean
}>

export function signInButton(config: AssociationConfig, t: InvitationTexts): Markup | null {
  if (!config.provider) return null
  return markup`<a class="button" href="${signInUrl(config)}">${textsIn(t.language)('button', { provider: config.provider.label })}</a>`
}

/** Adds the button to a page at which a member would be stuck. */
export const withSignIn = (page: Page, config: AssociationConfig, t: InvitationTexts): Page => ({
  ...page,
  body: markup`${page.body}${signInButton(config, t)}`,
})

export function noticePage(
  what: 'signedOut' | 'notSignedOut' | 'ended' | 'disconnected' | 'stillConnected' | 'secondVote',
  t: InvitationTexts,
): Page {
  const s = textsIn(t.language)
  return { title: s(what), body: saying(s(what), s(`${what}.about`)) }
}

export function refusedPage(
  { kind, account, isOrganiser }: SignInRefusal,
  { provider, url, lost }: Readonly<{ provider: string; url: string; lost: string | null }>,
  t: InvitationTexts,
): Page {
  const s = textsIn(t.language)
  const why = s(`refused.${isOrganiser && kind === 'unknown' ? 'noOrganiser' : kind}`, {
    provider,
    account: account ?? '',
  })
  const query = [isOrganiser && 'organiser', account && 'again'].filter(Boolean).join('&')
  const byMail =
    lost === null
      ? null
      : markup`<p><a href="${lost}">${s('byMail')}</a>${account ? markup`<br>${s('byMail.connect')}` : null}</p>`
  const asOrganiser =
    kind === 'unknown' && !isOrganiser
      ? markup`<p><a href="${url}?organiser">${s('asOrganiser')}</a></p>`
      : null
  return {
    title: s('refused'),
    body: markup`${saying(s('refused'), why)}<a class="button" href="${url}?${query}">${s(account ? 'otherAccount' : 'again')}</a>${byMail}${asOrganiser}`,
  }
}

export const signOutForm = (secret: string, t: InvitationTexts): Markup =>
  markup`<form method="post" action="?list=${secret}&amp;to=out"><button>${textsIn(t.language)('signOut')}</button></form>`

const forgetForm = (handle: string, t: InvitationTexts): Markup =>
  markup`<form method="post" action="?list=${handle}&amp;to=forget"><button class="link">${textsIn(t.language)('forget')}</button></form>`

/** The end of a member's page. Whoever gets no mail can only see here that somebody else has come in. */
export function ownSignIns(
  {
    account: bound,
    mayConnect,
    days,
    secret,
    isSignedIn,
  }: OwnSignIns & Readonly<{ secret: string; isSignedIn: boolean }>,
  config: AssociationConfig,
  t: InvitationTexts,
): Markup {
  const s = textsIn(t.language)
  const provider = config.provider?.label ?? ''
  const rows = days.map(
    ({ day, account, times }) =>
      markup`<li>${dayText(new Date(day), { zone: utc }, t)} · <bdi>${account}</bdi> · ${times} ×</li>`,
  )
  const n = days.reduce((sum, { times }) => sum + times, 0)
  return markup`${n === 0 ? null : markup`<details><summary>${s('earlier', { n })}</summary><ul>${rows}</ul><p class="hint">${s('earlier.about')}</p></details>`}
${bound === null ? null : markup`<details><summary>${s('bound', { account: bound })}</summary><p class="hint">${s('bound.about')}</p><form method="post" action="?list=${secret}&amp;to=disconnect"><button>${s('disconnect')}</button></form></details>`}
${mayConnect ? markup`<p><a href="${signInUrl(config)}?connect=${secret}">${s('connect', { provider })}</a></p>` : null}
${isSignedIn ? signOutForm(secret, t) : isHandle(secret) ? forgetForm(secret, t) : null}`
}
