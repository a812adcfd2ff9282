import { choice } from './choice.ts'
import { byMarks, type Marking, markings } from './marks.ts'
import type { Method } from './method.ts'
import { motion } from './motion.ts'
import { type RankedMethodName, rankedMethods } from './ranked-methods.ts'
import { byRanks } from './ranks.ts'

export type MethodName = 'motion' | 'choice' | Marking | RankedMethodName

/** Every voting method, by its name. */
export const methods = Object.fromEntries<Method>([
  ...Object.entries({ motion, choice }),
  ...Object.entries(markings).map(([name, marking]) => [name, byMarks(marking)] as const),
  ...Object.entries(rankedMethods).map(([name, method]) => [name, byRanks(method)] as const),
]) as Readonly<Record<MethodName, Method>>
