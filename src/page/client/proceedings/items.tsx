import type { JSX } from 'preact'
import { indentOf, type Item } from '../live/assembly/items.ts'
import type { State } from '../live/state.ts'
import { openBadge, OwnerLine } from './open-badge.tsx'
import { t } from './texts.ts'
import { subItemsOf } from '../../../meeting/parts/agenda/tree.ts'

export const nameOf = ({ label, title }: Item): string => (label === '' ? title : `${label} ${title}`)

/** Whether members can still move amendments to an item. */
export const takesAmendments = (
  { id, kind, text, voted, proposed, state }: Item,
  { meeting, poll }: State,
): boolean =>
  kind === 'motion' &&
  text !== '' &&
  !voted &&
  !proposed &&
  state !== 'withdrawn' &&
  poll?.item !== id &&
  !poll?.items?.includes(id) &&
  (meeting?.state === 'pending' || meeting?.state === 'open')

/** What has become of an item, in a word. */
export function ItemBadge({ item }: { item: Item }): JSX.Element | null {
  const { state, proposed, outcome } = item
  const open = openBadge(item)
  if (open) return open
  if (outcome && state !== 'withdrawn' && state !== 'postponed') {
    const { verdict } = outcome
    if (verdict === 'voted') return <span class="badge plain">{t('outcome.voted')}</span>
    if (outcome.isAccepted) return <span class="badge">{t('outcome.taken')}</span>
    const word = t(`outcome.${verdict}`)
    const isWon = verdict === 'carried' || verdict === 'chosen' || verdict === 'elected'
    return (
      <span class={isWon ? 'badge' : 'badge no'}>
        {outcome.isDeclared ? t('outcome.declared', { outcome: word }) : word}
      </span>
    )
  }
  if (state === 'planned') return proposed ? <span class="badge plain">{t('item.proposed')}</span> : null
  return <span class={state === 'now' ? 'badge' : 'badge plain'}>{t(`item.${state}`)}</span>
}

/** An item in a list: its name and outcome, with who was elected or what was chosen. */
export const ItemLine = ({ item }: { item: Item }): JSX.Element => (
  <span class="item-line">
    <span class="spread">
      <bdi>{nameOf(item)}</bdi> <ItemBadge item={item} />
    </span>{' '}
    <OwnerLine item={item} />
    {item.outcome && item.outcome.names.length > 0 && <b dir="auto">{t.list(item.outcome.names)}</b>}
  </span>
)

export const ItemList = ({ items }: { items: readonly Item[] }): JSX.Element => (
  <ol class="entries">
    {items.map((item) => (
      <li key={item.id} class={indentOf(items, item)}>
        <ItemLine item={item} />
      </li>
    ))}
  </ol>
)

export function SubItemList({ agenda, item }: { agenda: readonly Item[]; item: Item }): JSX.Element | null {
  const items = subItemsOf(agenda, item.id).filter(({ label }) => label !== '')
  return items.length > 0 ? <ItemList items={items} /> : null
}
