import type { Context } from 'hono'
import { privateHeaders } from '../../../edge/html/document.ts'
import { isBrowser } from '../../../edge/http/notice.ts'
import type { Owner } from '../../invitations/links.ts'
import type { Notice } from '../../invitations/notice.ts'

/** A vote's page only reads until somebody sends an answer, so a mail scanner may open it. A meeting's page would join. */
export const leadsToBallot = (c: Context, { vote, isOver }: Notice): boolean =>
  Boolean(vote) && !isOver && isBrowser(c)

/**
 * This does not count as a use of the link. The ballot tells of an earlier use, as the link's own page would. A link that
 * `isOnPaper` may have been scanned with a lent phone, so its visit ends as that by a typed code does.
 */
export function redirectToBallot(
  c: Context,
  meeting: number,
  shown: string,
  { usedAt, isOnPaper }: Owner,
): Response {
  const told = [...(usedAt ? [`used=${usedAt.getTime()}`] : []), ...(isOnPaper ? ['code'] : [])]
  const fragment = told.length > 0 ? `#${told.join('&')}` : ''
  return c.body(null, 303, {
    ...privateHeaders,
    location: `../../meeting/${meeting}/${shown}/vote${fragment}`,
  })
}

/** Tells the ballot to which `redirect` leads that a code was typed, so that it offers to end the visit. */
export function asVisitByCode(c: Context, redirect: Response): Response {
  if (isBrowser(c)) redirect.headers.set('location', `${redirect.headers.get('location')}#typed`)
  return redirect
}

/** Gives a ballot what the member's page has in its address, so that it can lead back there, and sign out. */
export function asVisitBySignIn(c: Context, redirect: Response, pass: string): Response {
  const location = redirect.headers.get('location')
  if (isBrowser(c) && location?.endsWith('/vote'))
    redirect.headers.set('location', `${location}#pass=${pass}`)
  return redirect
}
