import type { Seat } from '../../../../association/members/seat-data.ts'
import english from '../../../../texts/en/seats.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'

export const t = catalogue(english)

/** Such as "Treasurer, until 2028". */
export const termText = ({ office, due }: Pick<Seat, 'office' | 'due'>): string =>
  [office, due === null ? '' : t('until', { year: String(due) })].filter(Boolean).join(', ')
