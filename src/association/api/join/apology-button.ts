import { type Markup, markup } from '../../../edge/html/markup.ts'
import { type Absence, apologyLabel } from '../../invitations/absence.ts'
import { type InvitationTexts, postTextsIn } from '../../invitations/notice.ts'

/** Sends apologies, or takes them back. The holder of a proxy is asked first. */
export function apologyButton(
  absence: Absence,
  button: (label: string) => Markup,
  t: InvitationTexts,
): Markup {
  const { hasApologised, principals } = absence
  const [label, p] = [apologyLabel(absence, t), postTextsIn(t.language)]
  if (hasApologised || principals.length === 0) return button(label)
  const question = p('apology.ask', { names: p.list(principals) })
  return markup`<details class="ask"><summary>${label}</summary><p dir="auto">${question}</p>${button(p('apology.confirm'))}</details>`
}
