import type { JSX } from 'preact'
import { droppedAs, indentOf, type Item } from '../live/assembly/items.ts'
import type { State } from '../live/state.ts'
import { openBadge, OwnerLine } from './open-badge.tsx'
import { t } from './texts.ts'
import { subItemsOf } from '../../../meeting/parts/agenda/tree.ts'
import { relationOf, wholeOf } from '../../../meeting/parts/agenda/standing/relations.ts'
import { shownTitle } from '../ballot/shown-title.ts'
import { outcomeShown } from './decisions.ts'
import { OutcomeBadge, OutcomeWords } from './outcome.tsx'

export const nameOf = (item: Item): string => `${item.label} ${shownTitle(item)}`.trim()

/** Whether members can still move amendments to an item. */
export const takesAmendments = (
  { id, kind, voted, proposed, state }: Item,
  { meeting, poll }: State,
): boolean =>
  kind === 'motion' &&
  !voted &&
  !proposed &&
  state !== 'withdrawn' &&
  poll?.item !== id &&
  !poll?.items?.includes(id) &&
  (meeting?.state === 'pending' || meeting?.state === 'open')

/** An election that only heads its offices has no candidates of its own. */
export const takesOwnNames = (agenda: readonly Item[], { id, kind, candidates }: Item): boolean =>
  kind === 'election' &&
  (candidates.length > 0 ||
    !subItemsOf(agenda, id).some(
      (one) => one.kind === kind && one.state !== 'withdrawn' && one.state !== 'postponed',
    ))

type LineProps = { agenda: readonly Item[]; item: Item }

/** What has become of an item, in a word, or else whether it is a clause or a rival. */
function ItemBadge({ agenda, item }: LineProps): JSX.Element | null {
  const { state, proposed, outcome } = item
  const open = openBadge(item)
  if (open) return open
  if (outcome && state !== 'withdrawn' && state !== 'postponed') return <OutcomeBadge item={item} />
  if (state === 'withdrawn') return <span class="badge plain">{t(`item.${droppedAs(item)}`)}</span>
  if (state !== 'planned')
    return <span class={state === 'now' ? 'badge' : 'badge plain'}>{t(`item.${state}`)}</span>
  const relation = relationOf(agenda, item)
  if (proposed) return <span class="badge plain">{t('item.proposed')}</span>
  const standsAlone = relation === 'independent' || (relation === 'clause' && !wholeOf(agenda, item))
  return standsAlone ? null : <span class="badge plain">{t(`item.${relation}`)}</span>
}

/** An item in a list: its name and outcome, with the words that were decided, who was elected or what was chosen. */
export function ItemLine({
  agenda,
  item,
  withCandidates,
}: LineProps & { withCandidates?: boolean }): JSX.Element {
  const standing = withCandidates && !item.voted ? item.candidates.filter(({ stands }) => stands) : []
  const { names = [] } = outcomeShown(item) ?? {}
  return (
    <span class="item-line">
      <span class="spread">
        <bdi>{nameOf(item)}</bdi> <ItemBadge agenda={agenda} item={item} />
      </span>{' '}
      <OutcomeWords item={item} /> <OwnerLine item={item} />
      {names.length > 0 && <b dir="auto">{t.list(names)}</b>}
      {standing.length > 0 && <small dir="auto">{t.list(standing.map(({ name }) => name))}</small>}
    </span>
  )
}

type ListProps = { items: readonly Item[]; agenda?: readonly Item[]; withCandidates?: boolean }

export const ItemList = ({ items, agenda = items, withCandidates = false }: ListProps): JSX.Element => (
  <ol class="entries">
    {items.map((item) => (
      <li key={item.id} class={indentOf(items, item)}>
        <ItemLine agenda={agenda} item={item} withCandidates={withCandidates} />
      </li>
    ))}
  </ol>
)

export function SubItemList({ agenda, item }: LineProps): JSX.Element | null {
  const items = subItemsOf(agenda, item.id).filter(({ label }) => label !== '')
  return items.length > 0 ? <ItemList agenda={agenda} items={items} withCandidates /> : null
}
