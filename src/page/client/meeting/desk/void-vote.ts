// What a cancelled or annulled vote leaves to the next vote on its item.

import { isSecretBallot } from '../../../../meeting/voting/data.ts'
import { secrecyFields } from '../../../../meeting/voting/item-terms.ts'
import type { Draft, Result } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

/** The last vote on an item, if it does not stand. A side question or a joint vote puts something else. */
export function voidVoteOn({ results, result }: State, item: number | null | undefined): Result | undefined {
  const last = [...results, result].findLast(
    (one) => one && one.item === item && one.purpose !== 'side' && !one.items,
  )
  return item && last && (!last.outcome || last.annulled) ? last : undefined
}

type Secrecy = Pick<Draft, 'mode' | 'manner'>

const secrecyOf = ({ mode = 'named', manner }: Secrecy): number =>
  isSecretBallot({ mode, ...(manner && { manner }) }) ? 2 : Number(mode === 'hidden')

/** An item's terms for putting it anew. They hide no less than `former` did, and let nobody vote whom that kept out. */
export function withSecrecyAndVoters(terms: Draft, former: Draft): Draft {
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
