import { get, type IncomingMessage } from 'node:http'
import { until } from './until.ts'

/** One server-sent event. `event` is empty if it has no name. */
export type ServerEvent = { event: string; id: string; data: string }

/** Requests server-sent events as a browser's `EventSource` does, and reads them until closed. */
export class EventReader {
  status = 0
  headers: IncomingMessage['headers'] = {}
  text = ''
  hasEnded = false
  readonly #request: ReturnType<typeof get>

  constructor(url: string, headers: Record<string, string> = {}) {
    this.#request = get(url, { headers, agent: false }, (response) => {
      // An open socket must not keep the test process alive.
      response.socket.unref()
      this.status = response.statusCode ?? 0
      this.headers = response.headers
      response.setEncoding('utf8')
      response.on('data', (chunk: string) => (this.text += chunk))
      response.on('close', () => (this.hasEnded = true))
    })
    this.#request.on('error', () => (this.hasEnded = true))
  }

  /** The completely received events. */
  get events(): ServerEvent[] {
    const blocks = this.text.split('\n\n').slice(0, -1)
    return blocks.flatMap((block) => {
      const field = (name: string): string =>
        block
          .split('\n')
          .filter((line) => line.startsWith(`${name}: `))
          .map((line) => line.slice(name.length + 2))
          .join('\n')
      return block.includes('data: ') ? [{ event: field('event'), id: field('id'), data: field('data') }] : []
    })
  }

  get messages(): { topic: string; body: unknown }[] {
    return this.events
      .filter(({ event }) => event === '')
      .map(({ data }) => JSON.parse(data) as { topic: string; body: unknown })
  }

  get bodies(): unknown[] {
    return this.messages.map(({ body }) => body)
  }

  /** Waits for an event with this name. */
  async tells(name: string): Promise<ServerEvent> {
    const find = (): ServerEvent | undefined => this.events.find(({ event }) => event === name)
    await until(`the event ${name} comes`, () => find() !== undefined)
    return find() as ServerEvent
  }

  /** Waits until this body has been received. */
  async hears(body: unknown): Promise<void> {
    await until(`it hears ${JSON.stringify(body)}`, () => this.bodies.includes(body))
  }

  async ended(): Promise<this> {
    await until('the answer ends', () => this.hasEnded)
    return this
  }

  close(): void {
    this.#request.destroy()
  }
}
