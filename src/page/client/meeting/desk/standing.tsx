import type { JSX } from 'preact'
import { t } from '../../forms/terms/texts.ts'
import { droppedAs, type Item } from '../../live/assembly/items.ts'
import { openBadge } from '../../proceedings/open-badge.tsx'
import { OutcomeBadge } from '../../proceedings/outcome.tsx'

/** What has become of an item. */
export function Standing({ item }: { item: Item }): JSX.Element | null {
  const { outcome, state, proposed } = item
  const open = openBadge(item)
  if (open) return open
  if (outcome && state !== 'withdrawn' && state !== 'postponed') return <OutcomeBadge item={item} />
  if (proposed && state === 'planned') return <span class="badge no">{t('state.proposed')}</span>
  if (state === 'withdrawn') return <span class="hint">{t(`state.${droppedAs(item)}`)}</span>
  return state === 'planned' || state === 'now' ? null : <span class="hint">{t(`state.${state}`)}</span>
}
