import { median } from './process.ts'
import type { Outcome, Scenario } from './scenario.ts'
import { Stage } from './stage.ts'

/** One figure for two builds: each median, and the per-round ratios with their median. */
export type Comparison = { name: string; before: number; now: number; ratios: number[]; ratio: number }

/**
 * Runs a scenario on two builds in turns, so that background load affects both alike. The order swaps each round.
 */
export async function playAgainst(
  scenario: Scenario,
  stages: { before: Stage; now: Stage },
  rounds: number,
): Promise<{ comparisons: Comparison[]; wrong: number }> {
  const played: Record<keyof typeof stages, Outcome[]> = { before: [], now: [] }
  for (let round = 0; round < rounds; round++) {
    const order = round % 2 === 0 ? [stages.before, stages.now] : [stages.now, stages.before]
    try {
      await Stage.inTurns(order, async (stage) =>
        played[stage === stages.now ? 'now' : 'before'].push(await scenario.play(stage)),
      )
    } finally {
      for (const stage of order) await stage.clear()
    }
  }
  const names = Object.keys(played.now[0]?.figures ?? {})
  const comparisons = names.map((name): Comparison => {
    const [before, now] = [played.before, played.now].map((outcomes) =>
      outcomes.map(({ figures }) => figures[name] ?? NaN),
    ) as [number[], number[]]
    const ratios = now.map((value, round) => value / (before[round] ?? NaN))
    return { name, before: median(before), now: median(now), ratios, ratio: median(ratios) }
  })
  const wrong = [...played.before, ...played.now].reduce((sum, one) => sum + one.lost + one.repeated, 0)
  return { comparisons, wrong }
}
