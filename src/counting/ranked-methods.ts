import { borda } from './borda.ts'
import { meek } from './meek.ts'
import type { RankedMethod } from './ranked.ts'
import type { RankedMethodName } from './ranked-names.ts'
import { schulze } from './schulze.ts'
import { scottishStv } from './scottish-stv.ts'

export type { RankedMethodName }

export const rankedMethods = {
  scottish: scottishStv,
  schulze,
  meek,
  borda,
} as const satisfies Record<RankedMethodName, RankedMethod>
