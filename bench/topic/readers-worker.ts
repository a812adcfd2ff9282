import { connect, type Socket } from 'node:net'
import { setTimeout as wait } from 'node:timers/promises'
import { Histogram } from '../../src/edge/metrics/histogram.ts'
import { clientFrame, opcodes } from '../../test/support/raw-connection.ts'
import { microseconds } from '../client.ts'
import { type Count, mark, markLength, type Order } from './readers.ts'

// Topic readers in a separate process. Whatever the protocol, they only scan for the marks in bodies.

const latencies = new Histogram()
/** All sockets of the process share this buffer: each read is handled before the next. */
const buffer = Buffer.allocUnsafe(1024 * 1024)
/** After this silence the rest counts as lost. */
const stalledMs = 10_000
const alive = 'are you there'
/** The times of the measurement's start and of the last arrival, in microseconds. */
let begun = 0
let lastAt = 0

class Reader {
  readonly socket: Socket
  count = 0
  repeated = 0
  ended = false
  #last = 0
  #rest: Buffer | null = null
  /** The awaited text and its callback. */
  #awaited: { text: string; found: () => void; fail: (error: Error) => void } | null = null

  constructor(port: number) {
    this.socket = connect({
      port,
      host: '127.0.0.1',
      noDelay: true,
      onread: {
        buffer,
        callback: (length) => {
          this.#read(buffer.subarray(0, length))
          return true
        },
      },
    })
    this.socket.on('error', (error) => this.#awaited?.fail(error))
    this.socket.on('close', () => {
      this.ended = true
      this.#awaited?.fail(new Error('the server has ended a reader before it was in'))
    })
  }

  async sees(text: string): Promise<void> {
    await new Promise<void>((found, fail) => (this.#awaited = { text, found, fail }))
  }

  clear(): void {
    this.count = this.repeated = 0
  }

  #read(chunk: Buffer): void {
    if (this.#awaited && chunk.includes(this.#awaited.text)) {
      const { found } = this.#awaited
      this.#awaited = null
      found()
    }
    const bytes = this.#rest ? Buffer.concat([this.#rest, chunk]) : chunk
    this.#rest = null
    const now = microseconds()
    let at = bytes.indexOf(mark)
    if (at !== -1) lastAt = now
    for (; at !== -1 && at + markLength <= bytes.length; at = bytes.indexOf(mark, at + markLength)) {
      const number = Number(bytes.toString('latin1', at + 2, at + 10))
      latencies.add((now - Number(bytes.toString('latin1', at + 10, at + 26))) / 1000)
      if (number <= this.#last) this.repeated++
      else this.count++
      this.#last = Math.max(this.#last, number)
    }
    if (at !== -1) this.#rest = Buffer.from(bytes.subarray(at))
    else if (bytes.at(-1) === mark.charCodeAt(0)) this.#rest = Buffer.from(bytes.subarray(-1))
  }
}

const readers: Reader[] = []
/** The sockets of the websocket readers. */
const speakers: Socket[] = []
/** Readers do not parse pings, so they send unsolicited pongs. */
const pong = clientFrame('', { opcode: opcodes.pong })
setInterval(() => {
  for (const socket of speakers) if (!socket.connecting && !socket.isPaused()) socket.write(pong)
}, 20_000)

const upgradeRequest = (path: string, protocol = ''): string =>
  `GET ${path} HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n` +
  `Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n` +
  `${protocol && `Sec-WebSocket-Protocol: ${protocol}\r\n`}\r\n`

async function join(
  { port, path, protocol, hello, isEvents }: Extract<Order, { do: 'connect' }>,
  index: number,
): Promise<void> {
  const reader = new Reader(port)
  readers.push(reader)
  if (isEvents) {
    const begun = reader.sees('event: replay')
    reader.socket.write(`GET ${path.replace('{n}', String(index))} HTTP/1.1\r\nHost: localhost\r\n\r\n`)
    return await begun
  }
  speakers.push(reader.socket)
  const upgraded = reader.sees('\r\n\r\n')
  reader.socket.write(upgradeRequest(path.replace('{n}', String(index)), protocol))
  await upgraded
  const answered = reader.sees(alive)
  const opcode = protocol === 'mqtt' ? opcodes.binary : opcodes.text
  const frames = hello.map((text) =>
    clientFrame(Buffer.from(text.replace('{n}', String(index)), 'latin1'), { opcode }),
  )
  reader.socket.write(Buffer.concat([...frames, clientFrame(alive, { opcode: opcodes.ping })]))
  await answered
}

/** Retries continuously, without a pause. Returns the number of attempts. */
async function retryRefused({
  port,
  path,
  count,
  seconds,
}: Extract<Order, { do: 'retryRefused' }>): Promise<number> {
  const end = performance.now() + seconds * 1000
  let asked = 0
  const one = async (): Promise<void> => {
    while (performance.now() < end) {
      const socket = connect({ port, host: '127.0.0.1' })
      socket.on('error', () => undefined)
      socket.write(upgradeRequest(path))
      asked++
      socket.once('data', () => socket.destroy())
      await new Promise((closed) => socket.once('close', closed))
    }
  }
  await Promise.race([
    Promise.all(Array.from({ length: count }, one)),
    new Promise((over) => setTimeout(over, seconds * 1000)),
  ])
  return asked
}

async function work(order: Order): Promise<Count | number> {
  switch (order.do) {
    case 'connect': {
      const begun = performance.now()
      const first = readers.length
      let next = 0
      const one = async (): Promise<void> => {
        while (next < order.count) await join(order, first + next++)
      }
      await Promise.all(Array.from({ length: Math.min(order.atOnce, order.count) }, one))
      return (performance.now() - begun) / 1000
    }
    case 'pause':
      for (const { socket } of readers.slice(0, order.count)) socket.pause()
      return 0
    case 'retryRefused':
      return await retryRefused(order)
    case 'measure':
      latencies.clear()
      begun = lastAt = microseconds()
      for (const reader of readers) reader.clear()
      return 0
    case 'count': {
      const judged = readers.slice(order.except)
      const of = (pick: (reader: Reader) => number): number =>
        judged.reduce((sum, reader) => sum + pick(reader), 0)
      const asked = microseconds()
      const isStalled = (): boolean => microseconds() - Math.max(asked, lastAt) > stalledMs * 1000
      while (of(({ count }) => count) < order.expected && !isStalled()) await wait(50)
      return {
        delivered: of(({ count }) => count),
        repeated: of(({ repeated }) => repeated),
        ended: of(({ ended }) => Number(ended)),
        p50: latencies.quantile(0.5) ?? 0,
        p99: latencies.quantile(0.99) ?? 0,
        seconds: (lastAt - begun) / 1e6,
      }
    }
  }
}

process.on('message', (order: Order) => {
  work(order).then(
    (answer) => process.send?.({ answer }),
    (error: unknown) => process.send?.({ error: String(error) }),
  )
})
process.on('disconnect', () => process.exit())
