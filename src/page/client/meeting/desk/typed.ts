import { textBeforeCorrection } from '../../../../meeting/voting/words.ts'
import type { Local, Review } from './phase.ts'

export type Typed = readonly (string | undefined)[]

function typedInReview({ terms, wordings = {}, itemsQuestion }: Review): Typed {
  if (terms.kind === 'choice')
    return Object.entries(wordings).flatMap(([answer, words]) =>
      terms.answers.includes(answer) ? words : [],
    )
  if (terms.kind !== 'motion') return []
  const question = terms.question === itemsQuestion ? undefined : terms.question
  // A correction changes the question as it is put.
  return [textBeforeCorrection(terms), terms.correction || question]
}

export function typedAtDesk({ review, amending, dividing, wording, rewording }: Local): Typed {
  return [
    ...(review && !review.terms.items ? typedInReview(review) : []),
    amending?.text,
    ...(dividing ?? []),
    wording,
    rewording?.text,
  ]
}
