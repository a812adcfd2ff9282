import type { JSX } from 'preact'
import { onSameParagraph } from '../../../meeting/parts/agenda/standing/same-paragraph.ts'
import { changeTexts as t } from '../kit/change-texts.ts'
import type { Item } from '../live/assembly/items.ts'

/** The open amendments that change the same paragraph as this one. */
export function SameParagraph({ agenda, item }: { agenda: readonly Item[]; item: Item }): JSX.Element | null {
  const others = onSameParagraph(agenda, item).filter(({ voted }) => !voted)
  if (item.voted || others.length === 0) return null
  const labels = t.list(others.map(({ label, mover }) => label || mover))
  return <small class="hint"> {t('amend.sameParagraph', { labels })}</small>
}
