import type { Outcome } from './scenario.ts'
import { sized } from './size.ts'

export type Pages = Record<string, () => Promise<unknown>>

/** Loads each page with some of `what` and with ten times as many. It may take twice as long. */
export async function compareSizes(small: Pages, large: Pages, what: string): Promise<Outcome> {
  const figures: Record<string, number> = {}
  const goals = []
  for (const name of Object.keys(small)) {
    const runs = [small, large].map((pages) => ({ load: pages[name], times: [] as number[] }))
    // The two take turns, so that other work on the machine slows both.
    for (let round = 0; round < sized(41, 1); round++)
      for (const { load, times } of runs) {
        const begun = performance.now()
        await load?.()
        times.push(performance.now() - begun)
      }
    const [few = 0, many = 0] = runs.map(({ times }) => times.sort((a, b) => a - b)[times.length >> 1])
    figures[`${name}: ms`] = many
    goals.push({ name: `${name}: ten times the ${what}, times as long`, value: many / few, atMost: 2 })
  }
  return { figures, goals, lost: 0, repeated: 0 }
}
