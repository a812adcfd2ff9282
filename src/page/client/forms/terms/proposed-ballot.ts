// The ballot that pages propose for an election, until somebody chooses another.

import { defaultMajority } from '../../../../meeting/voting/usual-rules.ts'
import type { Election, Rules } from '../../live/assembly/protocol.ts'
import type { Draft } from '../../live/protocol.ts'
import { expectedMethods } from '../rules/expected-methods.ts'

export function proposedMethod(rules: Rules | undefined): Election['method'] {
  const method = rules?.elections?.method ?? 'limited'
  return method === 'each' ? (expectedMethods[rules?.preset ?? ''] ?? method) : method
}

/** A single mark needs over half of the marked ballots. Where abstentions count in a motion, the blank ballots count too. */
export function proposedMajority(rules: Rules | undefined): 'ordinary' | null {
  const { ordinary, toBeElected } = rules?.majorities ?? {}
  return proposedMethod(rules) === 'single' && ordinary?.base === 'cast' && !toBeElected ? 'ordinary' : null
}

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
