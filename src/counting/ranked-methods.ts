import { meek } from './meek.ts'
import { schulze } from './schulze.ts'
import { scottishStv } from './scottish-stv.ts'

/** The methods for ranked papers, by their names in terms and on the command line. */
export const rankedMethods = {
  scottish: scottishStv,
  schulze,
  meek,
} as const

export type RankedMethodName = keyof typeof rankedMethods
