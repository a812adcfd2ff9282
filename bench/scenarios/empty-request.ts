import { once } from 'node:events'
import { Agent, get, type IncomingMessage } from 'node:http'
import { openAll } from '../presence/page.ts'
import { cpuSeconds, median } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { portOf } from '../stage.ts'

const requests = sized(2000, 4)
const warmingRequests = sized(15_000, 4)
const turns = sized(9, 1)

type Route = Readonly<{ pid: number; port: number; path: string }>

/** Returns the microseconds of CPU for each request. */
async function measure({ pid, port, path }: Route, count: number): Promise<number> {
  const agent = new Agent({ keepAlive: true })
  const before = cpuSeconds(pid)
  await openAll(count, 4, async () => {
    const request = get({ host: '127.0.0.1', port, path, agent })
    const [response] = (await once(request, 'response')) as [IncomingMessage]
    if (response.statusCode !== 200) throw new Error(`${path} answers ${response.statusCode}`)
    await once(response.resume(), 'end')
  })
  const seconds = cpuSeconds(pid) - before
  agent.destroy()
  return (seconds * 1e6) / count
}

export const emptyRequest: Scenario = {
  name: 'empty-request',
  about: 'routes that only say "ok" are asked, four requests at a time; floor: Hono without guards',
  async play(stage) {
    const flags = ['-topic', 'local:']
    const direct = await stage.plenum({ database: 'none', flags })
    const proxied = await stage.plenum({ database: 'none', flags: [...flags, '-behindproxy'] })
    const floor = await stage.floor(undefined, 'honoFloor')
    const routes: Record<string, Route> = {
      'bare Hono': { pid: floor.pid, port: portOf(floor), path: '/livez' },
      'a public route': { pid: direct.pid, port: direct.port, path: '/topics/health' },
      'the same with -behindproxy': { pid: proxied.pid, port: proxied.port, path: '/topics/health' },
      "an operator's route": { pid: direct.pid, port: direct.port, path: '/livez' },
    }
    const sides = Object.entries(routes).map(([name, route]) => ({ name, route, costs: [] as number[] }))
    for (const { route } of sides) await measure(route, warmingRequests)
    for (let turn = 0; turn < turns; turn++) {
      await stage.passTurn()
      for (const { route, costs } of sides) costs.push(await measure(route, requests))
    }
    const [bare, ...guarded] = sides
    return {
      figures: Object.fromEntries(sides.map(({ name, costs }) => [`cpu µs, ${name}`, median(costs)])),
      goals: guarded.map(({ name, costs }) => ({
        name: `cpu of bare Hono's, ${name}`,
        value: median(costs.map((cost, turn) => cost / (bare?.costs[turn] ?? NaN))),
        atMost: 1.2,
      })),
      lost: 0,
      repeated: 0,
    }
  },
}
