import type { Outcome } from './scenario.ts'

/** The seconds of CPU that each step has taken, by its name. */
export type Steps = ReadonlyMap<string, number>

/** Plays at `size` and at ten times that. No step may cost more than twelve times as much. */
export async function playTenfold(size: number, play: (size: number) => Promise<Steps>): Promise<Outcome> {
  const [usual, tenfold] = [await play(size), await play(10 * size)]
  const steps = Array.from(tenfold, ([step, cpu]) => ({ step, cpu, usualCpu: usual.get(step) ?? NaN }))
  return {
    figures: Object.fromEntries(
      steps.flatMap(({ step, cpu, usualCpu }) => [
        [`${step}, s of CPU for ${size}`, usualCpu],
        [`${step}, s of CPU for ${10 * size}`, cpu],
      ]),
    ),
    goals: steps.map(({ step, cpu, usualCpu }) => ({
      name: `${step}, growth of CPU`,
      value: cpu / usualCpu,
      atMost: 12,
    })),
    lost: 0,
    repeated: 0,
  }
}
