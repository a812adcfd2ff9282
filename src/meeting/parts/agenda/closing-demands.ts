// When the time for demanding a count ends.

import type { Assembly } from '../../model/assembly.ts'
import type { Change } from '../../model/change.ts'
import { changeIn } from '../../model/part.ts'
import { itemOf } from './items.ts'
import { ancestorsOf } from './tree.ts'
import type { Item } from './types.ts'

/**
 * Ends it as `next` begins; null if that ends none. Several offices can be declared at once, so a count of one can be
 * demanded until the next main item begins.
 */
export function closeDemands({ parts: { agenda, declared } }: Assembly, next: Item): Change | null {
  const mainItem = ancestorsOf(agenda, next).at(-1) ?? next
  const isOfficeBelow = ({ item, kind, bloc }: (typeof declared)[number]): boolean =>
    (kind === 'election' || bloc !== null) &&
    ancestorsOf(agenda, itemOf(agenda, item)).at(-1)?.id === mainItem.id
  const open = declared.filter(({ openTo }) => openTo)
  const except = open.filter(isOfficeBelow).map(({ poll }) => poll)
  const closed = { type: 'demandsClosed', except } as const
  return except.length < open.length ? changeIn('declared', [], closed, closed) : null
}
