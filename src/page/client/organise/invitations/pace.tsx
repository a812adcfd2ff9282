import type { JSX } from 'preact'
import type { InvitationList, Mailing } from '../../../../association/invitations/data.ts'
import { wallNow } from '../../kit/clock.ts'
import { wallTimeOf } from '../vote/times.ts'
import { timeOf } from '../when.ts'
import { t } from './texts.ts'

/** Many accounts send no more in a day. */
const commonPerDay = 300

function durationText(minutes: number): string {
  if (minutes < 90) return t('pace.minutes', { n: minutes })
  const hours = Math.round(minutes / 60)
  return hours < 48 ? t('pace.hours', { n: hours }) : t('pace.days', { n: Math.round(hours / 24) })
}

/** How long a mailing takes, beside the end of the vote. It warns if the last members get less than half of the time left. */
export function Pace({ list, of }: { list: InvitationList; of: Mailing | 'waiting' }): JSX.Element {
  const { until, zone, server } = list
  const minutes = list.minutesToSend[of]
  const share = until === null ? 0 : (minutes * 60_000) / (Date.parse(until) - wallNow())
  const isAtRisk = until !== null && (share > 0.5 || Boolean(server?.trouble))
  return (
    <p class={isAtRisk ? 'caution' : ''}>
      {server?.trouble ? t('pace.unknown') : durationText(minutes)}{' '}
      {server?.perDay === null && list.counts[of] > commonPerDay && t('pace.noLimit')}{' '}
      {until !== null && t('pace.ends', { when: timeOf({ when: wallTimeOf(until, zone), zone }, 'long') })}{' '}
      {isAtRisk && `${t(share > 1 ? 'pace.tooLate' : 'pace.late')} ${t('pace.advice')}`}
    </p>
  )
}
