import { setTimeout as wait } from 'node:timers/promises'
import { Client, type Listeners, microseconds } from './client.ts'
import type { Answer, Report, Work } from './crowd.ts'
import { Histogram } from '../src/edge/metrics/histogram.ts'

// The clients of one crowd, in a process of their own.

const clients: Client[] = []
const retryMs = 2000
/** Clients stop waiting for a server from which none of them has had a line or a history for this long. */
const stalledMs = 30_000
let returns = false
let connecting = new Set<Client>()
let whenConnected: () => void = () => undefined
let waiting: Client[] = []
let pumped: { until: number; length: number; lines: number; underWay: number } | null = null
let whenPumped: () => void = () => undefined
let ended = 0

const listeners: Listeners = {
  latencies: new Histogram(),
  joined(client) {
    if (!connecting.delete(client)) return
    waiting.shift()?.connect()
    if (connecting.size === 0) whenConnected()
  },
  returned(client) {
    if (!pumped) return
    if (performance.now() < pumped.until) {
      pumped.lines++
      client.say(pumped.length)
    } else if (--pumped.underWay === 0) whenPumped()
  },
  gone(client) {
    ended++
    if (returns) setTimeout(() => client.connect(), retryMs)
    else if (connecting.delete(client) && connecting.size === 0) whenConnected()
  },
}

async function work(order: Work): Promise<Answer> {
  switch (order.do) {
    case 'connect': {
      returns = order.returns
      const fresh = order.clients.map((one) => new Client({ ...one, target: order.target }, listeners))
      clients.push(...fresh)
      connecting = new Set(fresh)
      const connected = new Promise<void>((resolve) => (whenConnected = resolve))
      waiting = fresh.slice(order.atOnce)
      for (const client of fresh.slice(0, order.atOnce)) client.connect()
      await unlessStalled(connected)
      return { times: timesOf(fresh), refused: fresh.filter((client) => !client.isJoined).length }
    }
    case 'speak': {
      const speakers = order.speakers.flatMap((index) => clients[index] ?? [])
      const gap = order.everyMs / speakers.length
      const { atOnce } = order
      const begun = performance.now()
      let said = 0
      for (;;) {
        const elapsed = performance.now() - begun
        if (elapsed >= order.seconds * 1000) break
        while (said * gap <= elapsed)
          for (const end = said + atOnce; said < end; said++)
            speakers[said % speakers.length]?.say(order.length)
        await wait(Math.max(1, said * gap - (performance.now() - begun)))
      }
      return { said }
    }
    case 'pump': {
      const underWay = clients.length * order.inFlight
      pumped = { until: performance.now() + order.seconds * 1000, length: order.length, lines: 0, underWay }
      const done = new Promise<void>((resolve) => (whenPumped = resolve))
      for (const client of clients) for (let i = 0; i < order.inFlight; i++) client.say(order.length)
      await unlessStalled(done)
      return { said: pumped.lines }
    }
    case 'command':
      clients[order.client]?.send(order.command)
      return {}
    case 'commandAll': {
      const begun = microseconds()
      for (const [n, client] of clients.entries())
        client.send(order.commands[n % order.commands.length] ?? '')
      while (clients.some(({ count }) => count < order.lines) && !isStalled(begun)) await wait(20)
      return { seconds: (lastHeardAt() - begun) / 1e6 }
    }
    case 'measure':
      listeners.latencies.clear()
      ended = 0
      for (const client of clients) client.measure(order.after[client.room] ?? order.after[0] ?? 0)
      return {}
    case 'pause':
      for (const index of order.clients) clients[index]?.pause()
      return {}
    case 'awaitReturn': {
      const allBack = (): boolean => clients.every((client) => client.isJoined && client.connects > 1)
      for (
        const deadline = performance.now() + order.seconds * 1000;
        performance.now() < deadline;
        await wait(5)
      )
        if (allBack()) break
      return { times: timesOf(clients), refused: clients.filter((client) => !client.isJoined).length }
    }
    case 'report':
      return { report: await report(order.expected, new Set(order.except)) }
    case 'close':
      returns = false
      for (const client of clients.splice(0)) client.close()
      return {}
  }
}

const lastHeardAt = (): number => clients.reduce((last, one) => Math.max(last, one.heardAt, one.joinedAt), 0)

const isStalled = (begun: number): boolean =>
  microseconds() - Math.max(begun, lastHeardAt()) > stalledMs * 1000

/** A server that has lost a line, or has ended, would otherwise be waited for without end. */
async function unlessStalled(done: Promise<void>): Promise<void> {
  const begun = microseconds()
  let timer: NodeJS.Timeout | undefined
  const stalled = new Promise<void>(
    (resolve) => (timer = setInterval(() => isStalled(begun) && resolve(), 1000)),
  )
  await Promise.race([done, stalled])
  clearInterval(timer)
}

function timesOf(some: readonly Client[]): { startedAt: number; firstFrameAt: number; joinedAt: number }[] {
  return some.map(({ startedAt, firstFrameAt, joinedAt }) => ({ startedAt, firstFrameAt, joinedAt }))
}

/** Waits up to 30 seconds for all expected lines, because a bare server may lag far behind. */
async function report(
  expected: Record<number, { count: number; sum: number; last: number }>,
  except: ReadonlySet<number>,
): Promise<Report> {
  const judged = clients.filter(({ index }) => !except.has(index))
  const due = (client: Client) => expected[client.room] ?? expected[0] ?? { count: 0, sum: 0, last: 0 }
  for (const deadline = performance.now() + 30_000; performance.now() < deadline; await wait(10))
    if (judged.every((client) => client.cursor >= due(client).last)) break
  const result: Report = { delivered: 0, lost: 0, repeated: 0, ended, bytes: 0, latencies: [] }
  for (const client of judged) {
    const { count, sum } = due(client)
    result.delivered += client.count
    result.repeated += client.repeated
    result.bytes += client.bytes
    result.lost += client.sum === sum ? 0 : Math.max(1, count - client.count)
  }
  result.latencies = listeners.latencies.counts
  return result
}

process.on('message', ({ number, order }: { number: number; order: Work }) => {
  work(order).then(
    (answer) => process.send?.({ number, answer }),
    (error: unknown) =>
      process.send?.({ number, error: error instanceof Error ? error.stack : String(error) }),
  )
})
process.on('disconnect', () => process.exit())
