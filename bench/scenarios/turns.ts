import { allCostly } from '../../test/support/costly/all.ts'
import type { Costly } from '../../test/support/costly/case.ts'
import { flooder, newId, open } from '../../test/support/costly/document.ts'
import { setKeyMessage } from '../../test/support/document-client.ts'
import { type Plenum, type PlenumOptions, startPlenum } from '../../test/support/server.ts'
import { type LoopReport, newLoopProbe } from '../loop-probe.ts'
import { median } from '../process.ts'
import type { Goal, Outcome, Scenario } from '../scenario.ts'
import { isTiny, sized } from '../size.ts'
import type { Stage } from '../stage.ts'

/** How long a turn of the event loop may be, in floors. */
const maxFloors = 4

export const turns: Scenario[] = [
  ...allCostly.map((costly) => ({
    name: `turns-${costly.name}`,
    about: 'the longest turn of the event loop that one client can cause, on Node',
    play: (stage: Stage) => longestTurns(stage, costly),
  })),
  { name: 'turns-visits', about: 'joining and leaving a document with 9,900 keys, on Node', play: visits },
]

/** The floor: the CPU milliseconds in which this machine parses and writes a megabyte of lines in JSON. */
function floorMs(): number {
  const lines = Array.from({ length: 10_000 }, (_, id) => ({ id, message: `line ${id}`.padEnd(76, '.') }))
  const json = JSON.stringify(lines)
  return median(
    Array.from({ length: 21 }, () => {
      const from = process.cpuUsage()
      JSON.stringify(JSON.parse(json))
      const { user, system } = process.cpuUsage(from)
      return (user + system) / 1000
    }),
  )
}

async function startWatched(
  stage: Stage,
  options: Partial<PlenumOptions>,
): Promise<{ plenum: Plenum; ask: () => Promise<LoopReport> }> {
  const { ask, ...probed } = newLoopProbe()
  const plenum = await startPlenum({
    database: stage.database,
    usualTimers: true,
    ...options,
    ...stage.program,
    runtime: 'node',
    ...probed,
  })
  stage.after(() => plenum.kill())
  return { plenum, ask }
}

async function longestTurns(stage: Stage, { options, cases }: Costly): Promise<Outcome> {
  const floor = floorMs()
  const { plenum, ask } = await startWatched(stage, await options())
  const figures: Record<string, number> = { 'ms, floor': floor }
  const goals: Goal[] = []
  for await (const { what, play, allowance = 1 } of cases({ plenum, sql: stage.sql, url: stage.database })) {
    // The first time includes compiling.
    if (!isTiny) await play(ask)
    const longest: number[] = []
    while (longest.length < stage.rounds) {
      await ask()
      await play(ask)
      longest.push((await ask()).maxTurnMs)
    }
    figures[`ms, ${what}`] = median(longest)
    goals.push({ name: `${what}, in floors`, value: median(longest) / floor, atMost: maxFloors * allowance })
    // The tests play every case without the probe.
    if (isTiny) break
  }
  return { figures, goals, lost: 0, repeated: 0 }
}

async function visits(stage: Stage): Promise<Outcome> {
  const { plenum, ask } = await startWatched(stage, { flags: ['-document'] })
  const [bare, full] = [newId(), newId()]
  await open(plenum, bare)
  const owner = await open(plenum, full)
  const keys = sized(9_900, 10)
  for (let n = 0; n < keys; n++)
    owner.send(setKeyMessage({ stored: n % 2 === 0, old: 0, version: 1, name: `key ${n}`, value: 'v' }))
  await owner.hears('keyAnswer', keys, 20_000)
  const msEach = async (id: string, count: number): Promise<number> => {
    await ask()
    for (let n = 0; n < count; n++) await (await flooder(plenum, id)).connection.reset()
    return (await ask()).cpuMs / count
  }
  const visitors = sized(60, 2)
  for (const id of [bare, full]) await msEach(id, visitors / 2)
  const [without, withKeys] = [await msEach(bare, visitors), await msEach(full, visitors)]
  return {
    figures: { 'CPU ms a visit, without keys': without, 'CPU ms a visit': withKeys },
    goals: [{ name: 'CPU a visit, of that without keys', value: withKeys / without, atMost: 3 }],
    lost: 0,
    repeated: 0,
  }
}
