// What a vote that has not settled its item leaves to the next one.

import { ancestorsOf } from '../../../../meeting/voting/ancestors.ts'
import { isSecretBallot } from '../../../../meeting/voting/data.ts'
import { secrecyFields } from '../../../../meeting/voting/item-terms.ts'
import { isProposal } from '../../../../meeting/voting/words.ts'
import { termsOf } from '../../forms/terms/terms.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft, Result } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { aftermathOf } from './aftermath.ts'

/** The last vote on an item, alone or with others, if it is void or the meeting's newest. A side question puts something else. */
const lastVoteOn = ({ voidVotes, result }: State, item: number): Result | undefined =>
  [...(voidVotes ?? []), ...(result ? [result] : [])].findLast(
    (one) => one.purpose !== 'side' && (one.items ?? [one.item]).includes(item),
  )

/** The last vote on an item, if it does not stand. */
export function voidVoteOn(state: State, item: number | null | undefined): Result | undefined {
  const last = item ? lastVoteOn(state, item) : undefined
  return last && (!last.outcome || last.annulled) ? last : undefined
}

type Secrecy = Pick<Draft, 'mode' | 'manner'>

const secrecyOf = ({ mode = 'named', manner }: Secrecy): number =>
  isSecretBallot({ mode, ...(manner && { manner }) }) ? 2 : Number(mode === 'hidden')

/** An item's terms for putting it anew. They hide no less than `former` did, and let nobody vote whom that kept out. */
function withSecrecyAndVoters(terms: Draft, former: Draft): Draft {
  const { barred = [], barredGroup, class: only } = former
  const isOfSecrecy = ([field]: [string, unknown]): boolean => secrecyFields.includes(field)
  const fields =
    secrecyOf(former) > secrecyOf(terms)
      ? [
          ...Object.entries(terms).filter((one) => !isOfSecrecy(one)),
          ...Object.entries(former).filter(isOfSecrecy),
        ]
      : Object.entries(terms)
  return {
    ...(Object.fromEntries(fields) as Draft),
    barred: [...new Set([...(terms.barred ?? []), ...barred])],
    ...(barredGroup && { barredGroup }),
    ...(only && { class: only }),
  }
}

/** The terms for an item's next vote, wherever it is put. Those of a void vote pass to the proposals below it, as prepared ones do. */
export function nextTerms(state: State, item: Item, terms: Draft = termsOf(item, state)): Draft {
  const above = isProposal(item) ? ancestorsOf(state.agenda, item) : []
  return [lastVoteOn(state, item.id), ...above.map(({ id }) => voidVoteOn(state, id))]
    .flatMap((former) => (former && aftermathOf(state, former).repeat) ?? [])
    .reduce(withSecrecyAndVoters, terms)
}
