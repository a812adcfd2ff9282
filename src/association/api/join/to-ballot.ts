import type { Context } from 'hono'
import { privateHeaders } from '../../../edge/html/document.ts'
import type { Notice } from '../../invitations/notice.ts'

/** Every browser names this type when it follows a link. Programs do not, and get the link's own page. */
const isBrowser = (c: Context): boolean => (c.req.header('accept') ?? '').includes('application/xhtml+xml')

/** A vote's page only reads until somebody sends an answer, so a mail scanner may open it. A meeting's page would join. */
export const leadsToBallot = (c: Context, { vote, isOver }: Notice): boolean =>
  Boolean(vote) && !isOver && isBrowser(c)

/** This does not count as a use of the link. The ballot tells of an earlier use, as the link's own page would. */
export function redirectToBallot(c: Context, meeting: number, key: string, usedAt: Date | null): Response {
  const fragment = usedAt ? `#used=${usedAt.getTime()}` : ''
  return c.body(null, 303, { ...privateHeaders, location: `../../meeting/${meeting}/${key}/vote${fragment}` })
}
