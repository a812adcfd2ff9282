import { setTimeout as wait } from 'node:timers/promises'
import { freePort } from '../../demo/port.ts'
import { ownUsage } from '../../test/support/cpu-time.ts'
import { type Plenum, runPlenum, startPlenum } from '../../test/support/server.ts'
import { cpuSeconds, median, residentBytes } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'

const startsPerRound = sized(3, 1)

async function millisecondsOf(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now()
  await work()
  return performance.now() - begun
}

/** The CPU time of a command's whole process. */
async function commandCpuMs(args: string[], program: Stage['program']): Promise<number> {
  const before = ownUsage().waited
  const { code, stderr } = await runPlenum(args, program)
  if (code !== 0) throw new Error(`plenum ${args.join(' ')}: ${stderr}`)
  return (ownUsage().waited - before) * 1000
}

/** The server's CPU time for one request. */
async function requestCpuMs(plenum: Plenum, path: string): Promise<number> {
  const before = cpuSeconds(plenum.pid)
  await plenum.get(path)
  return (cpuSeconds(plenum.pid) - before) * 1000
}

/** Starts the server as an operator does, without the code that the stage preloads for other scenarios. */
async function startOnce({ database, program }: Stage) {
  const listen = `127.0.0.1:${await freePort()}`
  const begun = performance.now()
  const plenum = await startPlenum({ ...program, database, listen })
  const readyMs = performance.now() - begun
  await wait(100)
  const taken = {
    readyMs,
    cpuMs: cpuSeconds(plenum.pid) * 1000,
    megabytes: residentBytes(plenum.pid) / 2 ** 20,
    pageCpuMs: await requestCpuMs(plenum, `/meeting/1/${'k'.repeat(54)}`),
    helpCpuMs: await requestCpuMs(plenum, '/help'),
    healthCpuMs: await commandCpuMs(['health', '-listen', listen], program),
    versionCpuMs: await commandCpuMs(['version'], program),
  }
  await plenum.stop()
  return {
    ...taken,
    versionMs: await millisecondsOf(() => runPlenum(['--version'], program)),
    floorMs: await millisecondsOf(() => runPlenum([], { ...program, bundle: 'bench/empty.js' })),
  }
}

export const start: Scenario = {
  name: 'start',
  about: 'from the start to ready, on a warm disk; floor: the runtime with an empty program',
  async play(stage) {
    // The first start makes the tables, and fills the caches.
    const starts = [await startOnce(stage)]
    while (starts.length <= stage.rounds * startsPerRound) starts.push(await startOnce(stage))
    const of = (name: keyof (typeof starts)[number]): number =>
      median(starts.slice(1).map((one) => one[name]))
    return {
      figures: {
        'ms until ready': of('readyMs'),
        'cpu ms': of('cpuMs'),
        'memory MB': of('megabytes'),
        'cpu ms for the first page': of('pageCpuMs'),
        'cpu ms for the first help': of('helpCpuMs'),
        'cpu ms for health': of('healthCpuMs'),
        'cpu ms for version': of('versionCpuMs'),
        'ms for --version': of('versionMs'),
        'ms, floor': of('floorMs'),
        'until ready, of the floor': of('readyMs') / of('floorMs'),
        '--version, of the floor': of('versionMs') / of('floorMs'),
      },
      goals: [],
      lost: 0,
      repeated: 0,
    }
  },
}
