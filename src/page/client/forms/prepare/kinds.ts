import type { Kind } from '../../../../meeting/voting/item-kinds.ts'
import type { Item } from '../../live/assembly/items.ts'

export const kinds = ['other', 'report', 'motion', 'election'] as const satisfies readonly Kind[]

/** Whether a vote on the item is planned. */
export const hasVote = ({ kind, draft }: Pick<Item, 'kind' | 'draft'>): boolean =>
  (kind !== 'other' && kind !== 'report') || Boolean(draft)
