import { median, total } from './process.ts'
import type { Outcome, Scenario } from './scenario.ts'
import { Stage } from './stage.ts'

/** This build, and the one or the peer that it is compared with. */
export type Sides<Each> = Record<'ours' | 'theirs', Each>

/** One figure of both sides: each median, and ours divided by theirs in each round in which theirs is not 0. */
export type Comparison = Sides<number> & { name: string; ratios: number[] }

export type Compared = { comparisons: Comparison[]; wrong: Sides<Pick<Outcome, 'lost' | 'repeated'>> }

/**
 * Runs a scenario on two servers in turns, so that background load affects both alike. The order swaps each round.
 * A figure that only one side has is left out.
 */
export async function playAgainst(
  scenario: Scenario,
  stages: Sides<Stage>,
  names: Sides<string>,
  rounds: number,
): Promise<Compared> {
  const played: Sides<Outcome[]> = { ours: [], theirs: [] }
  for (let round = 0; round < rounds; round++) {
    const order = round % 2 === 0 ? [stages.theirs, stages.ours] : [stages.ours, stages.theirs]
    try {
      await Stage.inTurns(order, async (stage) => {
        const side = stage === stages.ours ? 'ours' : 'theirs'
        try {
          played[side].push(await scenario.play(stage))
        } catch (cause) {
          const output = await stage.peerOutput()
          throw new Error(`with ${names[side]}${output && `, which printed:\n${output}`}`, { cause })
        }
      })
    } finally {
      for (const stage of order) await stage.clear()
    }
  }
  const comparisons = Object.keys(played.ours[0]?.figures ?? {}).flatMap((name): Comparison[] => {
    const valuesOf = (outcomes: Outcome[]): number[] => outcomes.map(({ figures }) => figures[name] ?? NaN)
    const [ours, theirs] = [valuesOf(played.ours), valuesOf(played.theirs)]
    if (![...ours, ...theirs].every(Number.isFinite)) return []
    const ratios = ours.map((value, round) => value / (theirs[round] ?? NaN)).filter(Number.isFinite)
    return [{ name, ours: median(ours), theirs: median(theirs), ratios }]
  })
  const wrongOf = (outcomes: Outcome[]): Compared['wrong']['ours'] => ({
    lost: total(outcomes.map(({ lost }) => lost)),
    repeated: total(outcomes.map(({ repeated }) => repeated)),
  })
  return { comparisons, wrong: { ours: wrongOf(played.ours), theirs: wrongOf(played.theirs) } }
}
