import type { Plot } from './plot.ts'
import type { Stage } from './stage.ts'

/**
 * A limit for a count, or for a ratio of two figures of the same run. Times, rates and memory depend on the machine, and
 * have none.
 */
export type Goal =
  | { name: string; value: number; atMost: number }
  | { name: string; value: number; atLeast: number }

export type Outcome = {
  /** All measurements, keyed by names that include the unit, and the ratios that have no goal. */
  figures: Record<string, number>
  goals: Goal[]
  lost: number
  repeated: number
  plots?: Plot[]
}

export type Scenario = {
  name: string
  about: string
  /** It needs only one meeting at a time and the protocol of pgeu-meetingserver, so another server can play it. */
  suitsPeers?: true
  play: (stage: Stage) => Promise<Outcome>
}

/** How many rounds a scenario measures to get the medians of its figures. */
export const defaultRounds = 3

export const isReached = (goal: Goal): boolean =>
  'atMost' in goal ? goal.value <= goal.atMost : goal.value >= goal.atLeast
