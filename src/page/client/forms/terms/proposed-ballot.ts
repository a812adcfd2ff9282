import { defaultMajority } from '../../../../meeting/voting/usual-rules.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'

/**
 * Whether voters are offered a no to somebody who has no rival. They are not where a plurality elects, and yes or no
 * would need over half of all who are present.
 */
export function offersNo(terms: Draft, rules: Rules | undefined): boolean {
  const majorities = rules?.majorities ?? {}
  return (
    Boolean(terms.majority ?? defaultMajority(majorities, terms)) ||
    majorities['ordinary']?.base !== 'present'
  )
}
