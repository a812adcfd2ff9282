import type { Declaration } from '../../../../meeting/voting/data.ts'
import { isUncontested } from '../../../../meeting/voting/uncontested.ts'
import { withMode } from '../../forms/terms/terms.ts'
import { draftOf } from '../../live/prepared.ts'
import type { Command, Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

export const declarationOf = (terms: Draft, declared: Declaration): Command => ({
  type: 'newpoll',
  ...draftOf(withMode(terms, 'named')),
  manner: 'declared',
  declared,
})

/**
 * The command that carries a motion, or elects all its names, at one press; null if the chair has more to consider.
 * The page does not know which items have votes in advance, so any of those rule it out.
 */
export function agreementOn({ assembly }: State, terms: Draft): Command | null {
  const { kind, election, answers, anyway } = terms
  if (anyway || assembly?.advanceVoters) return null
  if (kind === 'motion') return declarationOf(terms, { result: 'carried' })
  if (!election || election.leastCast || !isUncontested(election, answers)) return null
  return declarationOf(terms, { result: 'elected', winners: answers.map((_, n) => n) })
}
