import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import type { Rules } from '../../assembly/rules.ts'
import type { MemberId } from '../../model/member.ts'
import { guess, isBoardsDischarge, majorityOn } from '../../voting/item-kinds.ts'
import { itemOf, lengthRefusal } from './items.ts'
import { ancestorsOf } from './tree.ts'
import type { Agenda, Item } from './types.ts'

type Setting = Pick<Rules, 'majorities'> & { board?: readonly MemberId[] | undefined }

export const handedDown = [
  'majority',
  'mode',
  'manner',
  'hallTotals',
  'seal',
  'signers',
  'barred',
  'barredGroup',
  'class',
]

/** The terms that were prepared for an item, after those that its title suggests. */
function specialTerms({ kind, title, draft }: Item, { majorities, board }: Setting): [string, unknown][] {
  if (kind === 'election') return []
  const suggested = {
    majority: majorityOn(guess({ title }).matter, majorities),
    barred: isBoardsDischarge(title) && board,
  }
  return Object.entries({ ...suggested, ...draft }).filter(([field, value]) =>
    field === 'hallTotals' ? value !== undefined : value && handedDown.includes(field),
  )
}

/** A new motion begins with the terms of the items above it: a clause of the statutes needs their majority. */
export function withInheritedTerms(
  before: Agenda,
  after: Agenda | Rejection,
  setting: Setting,
): Agenda | Rejection {
  if (isRejection(after)) return after
  const prepared = after.map((item) => {
    if (item.kind !== 'motion' || item.draft || itemOf(before, item.id)) return item
    const terms = ancestorsOf(after, item)
      .toReversed()
      .flatMap((above) => specialTerms(above, setting))
    if (terms.length === 0) return item
    return {
      ...item,
      draft: { question: '', ...Object.fromEntries([...terms, ...specialTerms(item, setting)]) },
    }
  })
  return lengthRefusal(before, prepared) ?? prepared
}
