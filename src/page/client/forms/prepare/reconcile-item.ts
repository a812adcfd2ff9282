// Saves an item's form beside a colleague's. Each term of its vote counts as a field of its own.

import { type BaseStamps, withBase } from '../../../../hub/base-stamps.ts'
import { draftTerms, stampedTerms, termsIn } from '../../../../meeting/voting/draft-terms.ts'
import { draftFor } from '../../../../meeting/voting/item-terms.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import { reconcile } from '../../kit/reconcile.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { ItemPatch } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { termsOf, termsSettingOf } from '../terms/terms.ts'
import { ownDraft } from './own-draft.ts'
import { describeItem, describeTerms } from './their-item.ts'
import { isSameJson } from '../../kit/drafts/changes.ts'

export type Changed = Pick<ItemPatch, keyof ReturnType<typeof describeItem>>
type Fields = Readonly<Record<string, unknown>>

/** `seen` is the item when the changes began, `known` is what is stored, and `item` is that with the changes. */
type Versions = Readonly<{ seen: Fields & Pick<Changed, 'draft'>; known: Item; item: Item }>

const termFields: readonly string[] = Object.values(draftTerms).flat()

async function reconcileTerms(
  changed: Changed,
  own: Fields,
  { seen, known, item }: Versions,
  state: State,
): Promise<Changed | null> {
  const shown = (draft: Fields | null): Draft =>
    termsOf({ ...item, draft: draftFor(state.agenda, { ...item, draft }, termsSettingOf(state)) }, state)
  // A desk is sent a draft with what it inherits, whereas the form has only the item's own terms.
  const shownFrom = (sent: Fields | null = null): Draft =>
    shown(sent && ownDraft(termsOf({ ...item, draft: sent }, state), item, state))
  const [mine, theirs] = [shown(own), shownFrom(known.draft)]
  const { draft: _, ...others } = changed
  const merged = await reconcile(
    { ...seen, ...termsIn(shownFrom(seen.draft)) },
    { ...others, ...termsIn(mine) },
    { ...known, ...termsIn(theirs) },
    { ...describeItem(known, state), ...describeTerms(theirs, state) },
  )
  if (!merged) return null
  const entries = Object.entries(merged)
  const fields = Object.fromEntries(entries.filter(([name]) => !(name in draftTerms)))
  if (isSameJson(seen.draft ?? null, known.draft ?? null)) return { ...fields, draft: own }
  const terms = Object.fromEntries([
    ...Object.entries(mine).filter(([field]) => !termFields.includes(field)),
    ...entries.flatMap(([name, term]) => (name in draftTerms ? Object.entries(term as Fields) : [])),
  ]) as Draft
  // One may have chosen a ranked count, and the other a majority.
  const fitted = terms.election && isRanked(terms.election.method) ? { ...terms, majority: null } : terms
  return { ...fields, draft: ownDraft(fitted, item, state) }
}

/** The fields to send, with their stamps. It asks where both have changed the same; null means that nothing is to be saved. */
export async function reconcileItem(
  changed: Changed,
  versions: Versions,
  state: State,
): Promise<(Changed & { base: BaseStamps }) | null> {
  const { seen, known } = versions
  const isVoteRemoved = Boolean(seen.draft) && !known.draft
  const merged =
    changed.draft && !isVoteRemoved
      ? await reconcileTerms(changed, changed.draft, versions, state)
      : await reconcile(seen, changed, known, describeItem(known, state))
  if (!merged) return null
  const { draft, ...fields } = merged
  const stamped = withBase(fields, known)
  if (draft === undefined) return stamped
  const terms = stampedTerms(known.draft ?? null)
  return { ...stamped, draft, base: { ...stamped.base, ...withBase(terms, terms).base } }
}
