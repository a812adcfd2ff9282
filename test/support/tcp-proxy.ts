import { once } from 'node:events'
import { connect, createServer } from 'node:net'
import type { AddressInfo, Socket } from 'node:net'

/** The direction to block: client to server, server to client, or both. */
export type Direction = 'questions' | 'answers' | 'both'

/** A TCP proxy that can hold back data and cut connections. */
export interface TcpProxy {
  readonly port: number
  /** Holds back the server's data on all existing connections. */
  holdAnswers(): void
  /** Silently drops all data on existing connections, in both directions. */
  swallow(): void
  /** Blocks that direction until `heal`, on later connections too. */
  isolate(direction: Direction): void
  /** Ends `isolate`, and closes all connections, because they have lost data. */
  heal(): void
  /** Ends `isolate` for later connections. The others stay silent, as after a change of network. */
  move(): void
  /** Forwards to another port from now on, and closes all connections. */
  lead(target: number): void
  /** Records the bytes that clients send on later connections, as one latin1 string per connection. */
  listenIn(): readonly string[]
  /** Closes all connections immediately. New ones are forwarded as before, in both directions. */
  cut(): void
  close(): Promise<void>
}

type Pair = { near: Socket; far: Socket; isSwallowed: boolean }

function hold(pair: Pair, direction: Direction): void {
  const { near, far } = pair
  const from = { questions: [near], answers: [far], both: [near, far] }[direction]
  for (const side of from) {
    side.unpipe()
    side.resume() // read and discarded
  }
  if (direction === 'both') pair.isSwallowed = true
}

function keepWords(side: Socket, heard: string[]): void {
  const place = heard.push('') - 1
  side.on('data', (bytes: Buffer) => (heard[place] += bytes.toString('latin1')))
}

/** Opens a round-robin proxy. Pass `port` to reopen it after `close`, and `host` to reach it from another network. */
export async function openTcpProxy(
  target: number | readonly number[],
  port = 0,
  host = '127.0.0.1',
): Promise<TcpProxy> {
  let targets = [target].flat()
  const pairs = new Set<Pair>()
  let count = 0
  let isolation: Direction | null = null
  let heard: string[] | null = null
  const server = createServer((near) => {
    const far = connect(targets[count++ % targets.length] ?? 0, '127.0.0.1')
    const pair = { near, far, isSwallowed: false }
    pairs.add(pair)
    for (const side of [near, far]) {
      side.on('error', () => {}) // 'close' follows
      side.on('close', () => {
        if (pair.isSwallowed && !(near.closed && far.closed)) return
        pairs.delete(pair)
        near.destroy()
        far.destroy()
      })
    }
    if (heard) keepWords(near, heard)
    near.pipe(far)
    far.pipe(near)
    if (isolation) hold(pair, isolation)
  })
  // A failed test may never close it.
  server.unref().listen(port, host)
  await once(server, 'listening')
  const holdAll = (direction: Direction) => {
    for (const pair of pairs) hold(pair, direction)
  }
  const cut = () => {
    for (const { near, far } of pairs) for (const side of [near, far]) side.destroy()
  }
  return {
    port: (server.address() as AddressInfo).port,
    holdAnswers: () => holdAll('answers'),
    swallow: () => holdAll('both'),
    isolate(direction) {
      isolation = direction
      holdAll(direction)
    },
    heal() {
      isolation = null
      cut()
    },
    move: () => void (isolation = null),
    lead(target) {
      targets = [target]
      cut()
    },
    listenIn: () => (heard ??= []),
    cut,
    async close() {
      cut()
      if (!server.listening) return
      server.close()
      await once(server, 'close')
    },
  }
}
