import type { JSX } from 'preact'
import type { Convening } from '../../../../association/invitations/data.ts'
import { dayOf } from '../when.ts'
import { t } from './texts.ts'

/** What there is to say if the period of notice is not kept. */
export function warningOf({ lastDay, today, late, unreached }: Convening): string | null {
  const n = late + unreached
  return lastDay !== null && today > lastDay && n > 0 ? t('period.missed', { day: dayOf(lastDay), n }) : null
}

/** The last day for sending, or a warning once it is missed. */
export function Period({ convening }: { convening: Convening }): JSX.Element {
  const { noticeDays, lastDay, late, unreached } = convening
  if (noticeDays === null || lastDay === null) return <p class="hint">{t('period.none')}</p>
  const warning = warningOf(convening)
  return (
    <p class={warning ? 'caution' : ''}>
      {t('period', { n: noticeDays })}{' '}
      {warning ?? t(late + unreached > 0 ? 'period.lastDay' : 'period.kept', { day: dayOf(lastDay) })}
    </p>
  )
}

/** How many were invited in each way, and when. */
export function Ways({ convening: { ways, unreached } }: { convening: Convening }): JSX.Element | null {
  if (ways.length === 0) return null
  return (
    <ul>
      {ways.map(({ way, members, first, last }) => (
        <li key={way}>
          {t('way', { way })}:{' '}
          {t(first === last ? 'way.on' : 'way.from', { n: members, first: dayOf(first), last: dayOf(last) })}
        </li>
      ))}
      {unreached > 0 && <li>{t('way.unreached', { n: unreached })}</li>}
    </ul>
  )
}
