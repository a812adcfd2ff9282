import type { Plot } from './plot.ts'
import type { Stage } from './stage.ts'

/** A target for a figure: at most or at least `limit`. */
export type Goal =
  | { name: string; value: number; atMost: number }
  | { name: string; value: number; atLeast: number }

export type Outcome = {
  /** All measurements, keyed by names that include the unit. */
  figures: Record<string, number>
  goals: Goal[]
  lost: number
  repeated: number
  plots?: Plot[]
}

export type Scenario = { name: string; about: string; play: (stage: Stage) => Promise<Outcome> }

/** How many rounds a scenario measures to get the medians of its figures. */
export const defaultRounds = 3

export const isReached = (goal: Goal): boolean =>
  'atMost' in goal ? goal.value <= goal.atMost : goal.value >= goal.atLeast
