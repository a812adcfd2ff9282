import type { JSX } from 'preact'
import { keptOpenAs } from '../../../meeting/parts/agenda/still-open.ts'
import { dayText } from '../kit/day-text.ts'
import type { Item } from '../live/assembly/items.ts'
import { t } from './texts.ts'

/** The badge of a task, or of an item that stays open after its vote; null for any other. */
export function openBadge(item: Item): JSX.Element | null {
  if (item.state === 'postponed' || item.state === 'withdrawn') return null
  const reason = keptOpenAs(item) ?? (item.isTask ? 'done' : null)
  return reason && <span class="badge plain">{t(`open.${reason}`)}</span>
}

export function OwnerLine({ item }: { item: Item }): JSX.Element | null {
  const { owner, due } = item.followUp ?? {}
  const words = [owner, due && t('open.due', { day: dayText(due, t.language) })].filter(Boolean)
  return words.length === 0 ? null : <bdi class="hint">{words.join(', ')}</bdi>
}
