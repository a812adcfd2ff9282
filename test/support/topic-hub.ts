import assert from 'node:assert/strict'
import { after } from 'node:test'
import { setImmediate as turn } from 'node:timers/promises'
import type { Metrics } from '../../src/edge/metrics/metrics.ts'
import { isRejection } from '../../src/hub/rejection.ts'
import { TopicHub, type TopicHubDeps } from '../../src/topic/hub.ts'
import { parseGrant, type Pattern } from '../../src/topic/pattern.ts'
import { Reader, type Subscribed, type Wire } from '../../src/topic/reader.ts'
import type { Source, SourceHandlers, SourceMessage, SourceStream } from '../../src/topic/source.ts'
import { RecordingSocket } from './recording-socket.ts'

// An in-process topic hub, with a scripted bus and scripted connections.

/** A bus controlled by the test. */
export class ScriptedSource implements Source {
  heard: SourceHandlers | null = null
  paused = false
  #sequence = 0
  readonly #isStream: boolean

  constructor(isStream: boolean) {
    this.#isStream = isStream
  }

  start(handlers: SourceHandlers): void {
    this.heard = handlers
  }

  say(topic: string, body: string, id: string | null = null): void {
    this.bring([{ topic, body: Buffer.from(body), id, sequence: this.#isStream ? ++this.#sequence : null }])
  }

  bring(messages: SourceMessage[]): void {
    this.heard?.messages(messages)
  }

  pause(): void {
    this.paused = true
  }

  resume(): void {
    this.paused = false
  }

  connections(): { up: number; wanted: number } {
    return { up: 1, wanted: 1 }
  }

  async stop(): Promise<void> {}
}

/** A socket that reads only when the test tells it to. */
export class SlowSocket extends RecordingSocket {
  override unsentBytes = 0
  #onDrained: (() => void)[] = []
  isSlow = false

  override write(frames: readonly Buffer[]): void {
    super.write(frames)
    if (this.isSlow) for (const { length } of frames) this.unsentBytes += length * 10_000
  }

  read(): void {
    this.isSlow = false
    this.unsentBytes = 0
    for (const done of this.#onDrained.splice(0)) done()
  }

  override drained(): Promise<void> {
    return this.unsentBytes === 0
      ? Promise.resolve()
      : new Promise((resolve) => this.#onDrained.push(resolve))
  }
}

export const silent: Metrics = {
  committed: () => undefined,
  databaseFailed: () => undefined,
  fannedOut: () => undefined,
  rejected: () => undefined,
  counted: () => undefined,
}

export function open(
  stream: SourceStream | null = null,
  options: Partial<TopicHubDeps> = {},
): { hub: TopicHub; source: ScriptedSource; log: string[] } {
  const source = new ScriptedSource(stream !== null)
  const log: string[] = []
  const hub = new TopicHub({
    source,
    bodies: { body: 'json', strip: [] },
    keep: 100,
    maxBytes: 10_000_000,
    process: 'p',
    tickMs: { v1: 1e9, sse: 1e9 },
    clock: () => performance.now(),
    log: (entry) => log.push(entry.event),
    metrics: silent,
    ...options,
  })
  after(() => hub.close())
  source.heard?.up(stream)
  return { hub, source, log }
}

export const patternOf = (text: string): Pattern => {
  const pattern = parseGrant(text)
  assert.ok(!isRejection(pattern))
  return pattern
}

/** Lets all pending work finish. */
export const settled = async (): Promise<void> => {
  for (let turns = 0; turns < 12; turns++) await turn()
}

/** A connection, and what it has received. */
export class Client {
  readonly socket = new SlowSocket()
  readonly reader: Reader
  readonly #hub: TopicHub

  constructor(hub: TopicHub, wire: Wire = 'v1', allowed: string[] | null = null) {
    this.#hub = hub
    this.reader = new Reader(wire, this.socket, allowed && allowed.map(patternOf))
    hub.join(this.reader)
  }

  async subscribe(texts: string[], cursor: string | null = null): Promise<Subscribed> {
    return await new Promise((resolve) =>
      this.#hub.subscribe(this.reader, texts.map(patternOf), cursor, resolve),
    )
  }

  heard(): { type?: string; cursor: string; topic: string; body: number; data?: unknown }[] {
    return this.socket.heard().map((text) => JSON.parse(text) as ReturnType<Client['heard']>[number])
  }

  leave(): void {
    this.#hub.leave(this.reader)
  }
}
