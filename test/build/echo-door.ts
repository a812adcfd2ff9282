import { Hono } from 'hono'
import { html } from 'hono/html'
import { flag, flagTable, wholeNumber } from '../../src/config/flag.ts'
import { codeOf, describeError } from '../../src/db/pool.ts'
import { fencedState } from '../../src/db/schema.ts'
import { documentHeaders } from '../../src/edge/html/document.ts'
import { upgradeRoute } from '../../src/edge/sockets/upgrade.ts'
import { type EntryOf, type EventTable, info, type ServerEntry, warn } from '../../src/edge/log/events.ts'
import { textFrame, textOf } from '../../src/edge/sockets/frame.ts'
import { type Log, stackOf } from '../../src/edge/log/log.ts'
import { metricTable } from '../../src/edge/metrics/metric-table.ts'
import type { Socket, SocketHandlers } from '../../src/edge/sockets/socket.ts'
import type { Door, DoorCode, DoorHub, Node, Ownership } from '../../src/hub/door.ts'
import { Mailbox } from '../../src/hub/mailbox.ts'
import { burst, RateLimit } from '../../src/hub/rate.ts'

// A whole door, as an example: it stores each text that a client sends, and then broadcasts it. It is for one
// process: with -bus every node opens it, and its room would have to be a SharedRoom.

type EchoConfig = Readonly<{ maxLength: number }>
type EchoStats = Readonly<{ listeners: number }>

const flags = flagTable(
  {
    echo: flag({
      ...wholeNumber(0, 10_000),
      default: '0',
      help: 'serve an echo at /ws/echo and /echo, of texts of so many characters; 0 is none',
      meaning: 'Serve an echo at `/ws/echo` and `/echo`, of texts of so many characters; 0 is none',
    }),
  },
  ({ echo }): EchoConfig | null => (echo > 0 ? { maxLength: echo } : null),
)

const events = {
  echoServing: info('this process is serving the echo', { maxLength: 'number' }),
  echoNotStored: warn('texts could not be stored, and all clients were disconnected', {
    count: 'number',
    error: 'text',
  }),
} as const satisfies EventTable

type EchoEntry = EntryOf<typeof events>

const metrics = metricTable<EchoEntry, EchoStats>()({
  counters: { echoes: { help: 'Texts stored and echoed', perSecond: true } },
  gauges: {
    echo_listeners: { help: 'Connections that hear the echo', read: (stats) => stats?.listeners ?? 0 },
  },
})

/** The one room. A text is stored first, and told then. */
class EchoRoom {
  readonly #node: Node
  readonly #log: Log<EchoEntry | ServerEntry>
  readonly #config: EchoConfig
  readonly #ownership: Ownership
  readonly #listeners = new Set<Socket>()
  readonly #texts: Mailbox<string>

  constructor(node: Node, config: EchoConfig, ownership: Ownership) {
    this.#node = node
    this.#log = node.log
    this.#config = config
    this.#ownership = ownership
    this.#texts = new Mailbox({
      consume: (texts) => this.#echo([...texts]),
      onError: (error) =>
        this.#log({ level: 'error', event: 'unexpected', where: 'echo', error: stackOf(error) }),
      limit: 1000,
    })
  }

  get listeners(): number {
    return this.#listeners.size
  }

  join(socket: Socket): SocketHandlers {
    const { clock, ratePerSecond } = this.#node
    const rate = new RateLimit(burst, ratePerSecond)
    this.#listeners.add(socket)
    return {
      frame: (data, isBinary) => {
        const text = textOf(data, isBinary)
        if (text === null || text.length > this.#config.maxLength) socket.write([textFrame('too long')])
        else if (!rate.pass(clock()) || this.#texts.full) socket.write([textFrame('too fast')])
        else this.#texts.push(text)
      },
      ended: () => this.#listeners.delete(socket),
    }
  }

  async drain(): Promise<void> {
    await this.#texts.idle()
    this.close()
  }

  close(): void {
    this.#texts.close()
    for (const socket of this.#listeners) socket.end(null)
    this.#listeners.clear()
  }

  async #echo(texts: string[]): Promise<number> {
    const { sql, clock, metrics } = this.#node
    const { epoch, onFenced } = this.#ownership
    const begun = clock()
    try {
      await sql`
        insert into plenum.echo (text)
        select text from unnest(${texts}::text[]) text where plenum.fence(${epoch}::bigint)`
    } catch (error) {
      this.#log({
        level: 'warn',
        event: 'echoNotStored',
        count: texts.length,
        error: describeError(error),
      })
      metrics.databaseFailed()
      if (codeOf(error) === fencedState) onFenced()
      // Nobody knows what is stored: clients come back, and read it.
      for (const socket of this.#listeners) socket.end(null)
      return texts.length
    }
    metrics.committed(clock() - begun, { echoes: texts.length })
    const frames = texts.map(textFrame)
    for (const socket of this.#listeners) socket.write(frames)
    return texts.length
  }
}

type Hub = DoorHub<EchoStats> & { readonly room: EchoRoom }

const code: DoorCode<'one owner a room', EchoConfig, Hub> = {
  async open(node, config, ownership) {
    const room = new EchoRoom(node, config, ownership)
    const log: Log<EchoEntry> = node.log
    return {
      room,
      stats: () => ({ listeners: room.listeners }),
      trouble: () => null,
      announce: () => log({ level: 'info', event: 'echoServing', maxLength: config.maxLength }),
      drain: () => room.drain(),
      close: () => room.close(),
    }
  },

  routes(edge, _config, hub) {
    const app = new Hono()
    const closed = (): string | null => (hub() ? null : 'the echo is not served here now')
    const upgrade = () => (socket: Socket) => {
      const serving = hub()
      if (serving) return serving.room.join(socket)
      socket.end(null)
      return { frame: () => undefined, ended: () => undefined }
    }
    app.get('/ws/echo', ...upgradeRoute(edge, { name: 'echo', closed, upgrade }))
    app.get('/echo', async (c) => {
      const rows = await edge.sql<{ text: string }[]>`select text from plenum.echo order by id desc limit 10`
      const page = html`<!doctype html>
        <html lang="en">
          <title>Echo</title>
          <ul>
            ${rows.map(({ text }) => html`<li>${text}</li>`)}
          </ul>
        </html>`
      return c.html(page, 200, documentHeaders("default-src 'none'"))
    })
    return app
  },
}

export const echoDoor = {
  name: 'echo',
  title: 'the echo',
  flags,
  // Use the next free version, counted over all doors. A database that has it already would not get the table.
  schema: {
    migrations: {
      // A real door takes the next free number.
      9000: 'create table plenum.echo (id bigint generated always as identity primary key, text text not null)',
    },
  },
  events,
  metrics,
  connections: { pool: 1, listening: 0 },
  serving: 'one owner a room',
  // A real door keeps this code in its serve.ts, and imports that here.
  load: async () => code,
} as const satisfies Door<EchoConfig, EchoStats, Hub>
