import { choice, decideChoice } from './choice.ts'
import { decideMotion } from './majority.ts'
import type { Method } from './method.ts'

/** A choice whose answers mean yes, no or abstention. */
export const motion: Method<number | null> = {
  ...choice,
  decide({ roles, majority, ties }, { yes: tally, blank }, basis) {
    const sum = (role: string): number =>
      tally.reduce((sum, votes, answer) => (roles?.[answer] === role ? sum + votes : sum), 0)
    const votes = { yes: sum('yes'), no: sum('no'), abstain: sum('abstain') }
    if (!majority) return decideChoice(null, tally, { ...votes, blank }, basis)
    return { ...votes, ...decideMotion(majority, { ...votes, blank }, basis, ties), winner: null }
  },
}
