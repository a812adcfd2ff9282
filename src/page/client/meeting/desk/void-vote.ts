import type { Result } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

/** The last vote on an item, alone or with others, if it does not stand. A side question puts something else. */
export function voidVoteOn(
  { voidVotes, result }: State,
  item: number | null | undefined,
): Result | undefined {
  if (!item) return undefined
  const last = [...(voidVotes ?? []), ...(result ? [result] : [])].findLast(
    (one) => one.purpose !== 'side' && (one.items ?? [one.item]).includes(item),
  )
  return last && (!last.outcome || last.annulled) ? last : undefined
}
