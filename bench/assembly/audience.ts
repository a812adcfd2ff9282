import { setTimeout as wait } from 'node:timers/promises'
import { Histogram } from '../../src/edge/metrics/histogram.ts'
import { Client, type Target } from '../client.ts'
import type { Expected } from '../crowd.ts'

/** How many connections are being opened at a time. */
const joiningAtOnce = 1000
const timeoutMs = 180_000
const typeAt = '{"type":"'.length

type Hear = (client: Client, frame: Buffer) => void

/** The pages of a large meeting, in this process. They read little more than the type of a frame. */
export class Audience {
  readonly clients: readonly Client[]
  readonly #hearing = new Map<string, Set<Hear>>()
  #joined: (client: Client) => void = () => undefined
  #failure: Error | null = null
  #commands = 0
  #acknowledged = 0

  /** The pages take turns among `targets`. */
  constructor(paths: readonly string[], targets: readonly Target[]) {
    const listeners = {
      latencies: new Histogram(),
      joined: (client: Client): void => this.#joined(client),
      returned: (): void => undefined,
      gone: (): void => {
        this.#failure ??= new Error('the server has dropped somebody')
      },
      event: (client: Client, frame: Buffer): void => this.#hear(client, frame),
    }
    this.clients = paths.map((path, index) => {
      const target = targets[index % targets.length] as Target
      return new Client({ index, path, room: 0, first: 0, historyEnd: 0, target }, listeners)
    })
  }

  /** Connects these pages, and waits until they have their history. */
  async join(clients: readonly Client[]): Promise<void> {
    const waiting = clients.slice(joiningAtOnce).reverse()
    let joined = 0
    this.#joined = () => {
      joined++
      waiting.pop()?.connect()
    }
    for (const client of clients.slice(0, joiningAtOnce)) client.connect()
    await this.until('all have joined', () => joined === clients.length)
  }

  /** Sends a command with an id, as pages do. A refusal, like a dropped connection, fails whatever waits next. */
  send(client: Client, command: object): void {
    client.send(JSON.stringify({ ...command, id: `c${++this.#commands}` }))
  }

  async acknowledged(): Promise<void> {
    await this.until('all commands are done', () => this.#acknowledged === this.#commands)
  }

  /** Passes on the frames of a type, until the returned function is called. */
  on(type: string, hear: Hear): () => void {
    const hearing = this.#hearing.get(type) ?? new Set()
    this.#hearing.set(type, hearing.add(hear))
    return () => hearing.delete(hear)
  }

  /** Does `work`, and waits until every page has got a frame of this type since. Returns the data of the first page's. */
  async tellAll<Data>(type: string, work: () => unknown): Promise<Data> {
    const told = new Set<Client>()
    let text = ''
    const stop = this.on(type, (client, frame) => {
      if (client.index === 0 && !told.has(client)) text = frame.toString()
      told.add(client)
    })
    await work()
    await this.until(`all have got "${type}"`, () => told.size === this.clients.length)
    stop()
    return (JSON.parse(text) as { data: Data }).data
  }

  async until(what: string, isSo: () => boolean | Promise<boolean>): Promise<void> {
    for (const deadline = performance.now() + timeoutMs; !(await isSo()); await wait(5)) {
      if (this.#failure) throw this.#failure
      if (performance.now() > deadline) throw new Error(`not within ${timeoutMs / 1000} s: ${what}`)
    }
  }

  /** Waits for the last line that each page is due, and counts the lines that it lacks or got twice. */
  async wrongLines(due: (client: Client) => Expected): Promise<{ lost: number; repeated: number }> {
    const { clients } = this
    await this.until('all have the last line', () => clients.every((one) => one.cursor >= due(one).last))
    const wrong = { lost: 0, repeated: 0 }
    for (const client of clients) {
      const { count, sum } = due(client)
      wrong.lost += client.sum === sum ? 0 : Math.max(1, count - client.count)
      wrong.repeated += client.repeated
    }
    return wrong
  }

  close(): void {
    for (const client of this.clients) client.close()
  }

  #hear(client: Client, frame: Buffer): void {
    const type = frame.toString('latin1', typeAt, frame.indexOf('"', typeAt))
    if (type === 'ack') this.#acknowledged++
    if (type === 'error' || type === 'disconnect') this.#failure ??= new Error(frame.toString())
    for (const hear of this.#hearing.get(type) ?? []) hear(client, frame)
  }
}
