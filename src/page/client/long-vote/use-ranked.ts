import { useEffect, useState } from 'preact/hooks'
import type { WrittenQuestion } from '../../../meeting/long/data.ts'
import { isRanked } from '../../../meeting/voting/ranks.ts'
import { loadPart } from '../kit/part.ts'
import * as hooks from './hooks.ts'
import type * as part from './parts/ranked.ts'

export type RankedPart = typeof part

/** Loads the part for rankings if one of these questions is ranked. It is null until then. */
export function useRanked(questions: readonly WrittenQuestion[]): RankedPart | null {
  const [loaded, setLoaded] = useState<RankedPart | null>(null)
  const isNeeded = questions.some(({ election }) => isRanked(election?.method))
  useEffect(() => void (isNeeded && loadPart<RankedPart>('ranked', hooks).then(setLoaded)), [isNeeded])
  return loaded
}
