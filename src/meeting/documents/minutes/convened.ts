import type { MinutesFacts } from '../../minutes/facts.ts'
import { formatsOf } from '../record/formats.ts'
import type { Fact } from './block.ts'
import type { MinutesTexts } from './wording.ts'

const hasChaired = ({ chairs, offices, officers }: MinutesFacts, name: string): boolean =>
  chairs.includes(name) || (offices ?? officers).some((one) => one.role === 'chair' && one.name === name)

/** How the members were invited, and the chair's statement on that. Without the statement the minutes claim nothing. */
export function convening(facts: MinutesFacts, t: MinutesTexts): Fact[] {
  const { convened } = facts
  if (!convened) return []
  const { name, invitedOn, invitedBy, sent } = convened
  const { date } = formatsOf(t)
  const stated = [...(invitedOn ? [date(invitedOn)] : []), ...(invitedBy ? [invitedBy] : [])].join(', ')
  const ways = (sent?.ways ?? []).map(({ way, members, first, last }) =>
    t('convened.way', {
      way,
      members,
      days: first === last ? date(first) : `${date(first)} – ${date(last)}`,
    }),
  )
  // Whom an invitation from elsewhere has reached, and when, Plenum does not know.
  const gaps = (['unreached', 'late', 'outdated'] as const).flatMap((gap) =>
    sent?.[gap] && stated === '' ? [t(`convened.${gap}`, { count: sent[gap] })] : [],
  )
  const invitation = [
    ...(stated === '' ? [] : [t('convened.stated', { stated })]),
    ...ways,
    ...(sent?.noticeDays ? [t('convened.period', { days: sent.noticeDays })] : []),
    ...gaps,
  ]
  const isForChair = !hasChaired(facts, name)
  return [
    [t('convened.invitation'), invitation.join(' ')],
    [t('convened'), t(isForChair ? 'convened.recorded' : 'convened.by', { name })],
  ]
}

export function firstCall(
  { rules, firstCallDate = rules.firstCallDate }: MinutesFacts,
  t: MinutesTexts,
): Fact[] {
  if (rules.call !== 2 || !firstCallDate) return []
  return [[t('firstCall'), t('firstCall.failed', { day: formatsOf(t).date(firstCallDate) })]]
}
