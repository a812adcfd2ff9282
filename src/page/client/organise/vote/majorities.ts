// The majority of each motion in a vote without a meeting. Pure functions.

import type { Majority } from '../../../../meeting/assembly/data.ts'
import { everybody, type LongTerms } from '../../../../meeting/long/data.ts'
import { followsLaw, overHalfOfAll } from '../../../../meeting/long/presets.ts'
import { majoritiesForMotions } from '../../../../meeting/voting/motion-majorities.ts'
import { isAlike } from '../../forms/rules/rules.ts'
import { type MajorityAnswer, withOptions } from '../../forms/terms/asked-majority.ts'
import type { Edited, EditedQuestion } from './edited.ts'

const overHalfOfShares: Majority = { ...overHalfOfAll, by: 'shares' }

/** The ordinary and the special resolution of the Companies Act 2006, ss. 282 and 283. */
const british: readonly Majority[] = [
  overHalfOfShares,
  { ...overHalfOfShares, need: [75, 100], atLeast: true },
]

/** Changed terms no longer name their preset, but keep its majority. */
const ofPreset = ({ majority }: LongTerms): readonly (MajorityAnswer | null)[] =>
  isAlike(majority, overHalfOfShares) ? british : [majority]

export const presetsAnswer = (terms: LongTerms): MajorityAnswer | null =>
  ofPreset(terms).length === 1 ? terms.majority : null

/** Null until the author has answered. A stored motion has the majority that it was stored with. */
export function majorityOf({ terms }: Edited, question: EditedQuestion): MajorityAnswer | null {
  if (question.terms.majority) return question.terms.majority
  if (question.item !== null) return terms.majority ?? 'ordinary'
  return presetsAnswer(terms)
}

export function majorityOptions({ terms, rules }: Edited, question: EditedQuestion): MajorityAnswer[] {
  const usual =
    terms.preset === 'uk-written' ? [] : [...majoritiesForMotions(rules.majorities), overHalfOfAll, everybody]
  return withOptions(rules, usual, [...ofPreset(terms), question.terms.majority])
}

/** Whether a motion is given a majority that the law which the vote cites does not have. */
export function leavesLaw({ terms, questions }: Edited, question: EditedQuestion): boolean {
  const { kind, majority } = question.terms
  const before = questions.find(({ key }) => key === question.key)?.terms.majority
  if (!followsLaw(terms) || kind !== 'motion' || !majority) return false
  return ![before, ...ofPreset(terms)].some((one) => isAlike(one, majority))
}

/** Another method or more seats can bring a majority with them, which must not take the place of the law's. */
export function isProposedAgainstLaw({ terms, questions }: Edited, question: EditedQuestion): boolean {
  const before = questions.find(({ key }) => key === question.key)?.terms
  const { election } = question.terms
  return (
    followsLaw(terms) &&
    before !== undefined &&
    !(before.election && before.majority) &&
    !isAlike(before.election, election)
  )
}
