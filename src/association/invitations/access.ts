import { correction, generate } from 'lean-qr'
import { toSvgPath } from 'lean-qr/extras/svg'
import { type Markup, markup } from '../../edge/html/markup.ts'
import { codeText } from './codes.ts'
import { type Card, linkOf } from './links.ts'
import { type InvitationTexts, type Notice, postTextsIn } from './notice.ts'

function qrCode(link: string): Markup {
  const code = generate(link, { minCorrectionLevel: correction.M })
  const side = code.size + 8
  return markup`<svg viewBox="-4 -4 ${side} ${side}" shape-rendering="crispEdges" aria-hidden="true"><path d="${toSvgPath(code)}"/></svg>`
}

/** The QR code and the short code of a card or a letter. */
export const access = (
  { key, code, isGuest, hasVote }: Card,
  { id, vote }: Notice,
  base: string,
  t: InvitationTexts,
): Markup =>
  markup`<div class="access">${qrCode(linkOf(base, id, key))}<div><p>${t('print.how')}</p>
<p><b>${base.replace(/^https:\/\//, '')}/join</b></p><p class="code">${codeText(code)}</p><p>${isGuest ? t('notice.guest') : hasVote ? t('print.personal') : (vote ? postTextsIn(t.language) : t)('print.noVote')}</p></div></div>`
