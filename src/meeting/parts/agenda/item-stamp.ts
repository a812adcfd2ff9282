// A press that waits on a poor line was made on an item as it was then. Pages import this file.

import { stampOf } from '../../../hub/base-stamps.ts'
import { stampedTerms } from '../../voting/draft-terms.ts'
import type { Candidate } from './data.ts'

type Seen = Readonly<{
  candidates: readonly Candidate[]
  unconfirmed?: readonly number[]
  draft?: Parameters<typeof stampedTerms>[0]
}>

/** The stamp of an item's candidates, its unconfirmed amendments, and its terms as a desk has them. */
export const itemStampOf = (
  { candidates, unconfirmed = [], draft = null }: Seen,
  terms = stampedTerms(draft),
): number => stampOf([candidates.map(({ name, stands }) => [name, stands]), unconfirmed, terms])
