import * as v from 'valibot'
import { maxNames } from './marks.ts'

/** The marks or ranks of a paper, by any method. `isChoice` says whether they suit an election. */
export const MarksField = v.pipe(
  v.array(v.unknown()),
  v.maxLength(maxNames),
  v.array(v.pipe(v.number(), v.integer(), v.minValue(-1), v.maxValue(maxNames))),
)
