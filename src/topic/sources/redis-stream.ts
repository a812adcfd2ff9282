import { createHash } from 'node:crypto'
import { isLaterEntry } from '../cursor.ts'
import { maxSequence, type SourceMessage, type SourceOptions } from '../source.ts'
import type { Link, LinkHandlers } from './reconnecting-source.ts'
import type { RedisClient, Reply } from './redis-client.ts'

const beginning = '0-0'
/** Entries per read. They arrive together, whatever their size. */
const ahead = 100
/** Positions reserved per millisecond: the ids that Redis chooses are a time and a counter. */
const perMillisecond = 2048

type Entry = Readonly<{ id: string; fields: ReadonlyMap<string, Buffer> }>
type Placed = Readonly<{ id: string; position: number }>

/**
 * Reads a stream whose entries have the fields `topic` and `body`, resuming at the last entry after each
 * reconnect.
 */
export class StreamReader {
  readonly #key: string
  readonly #tag: string
  readonly #retained: number
  readonly #retainedBytes: number
  readonly #pingMs: number
  /** The last entry received, or the one to start after; null before the first connection. */
  #last: string | null = null
  /** The newest entry at the first connection. */
  #end: Placed = { id: beginning, position: 0 }
  #position = 0
  #isPaused = false
  #resume: () => void = () => undefined

  constructor(key: string, database: string, { retained, retainedBytes, pingMs }: SourceOptions) {
    this.#key = key
    this.#retained = retained
    this.#retainedBytes = retainedBytes
    this.#pingMs = pingMs
    // Ids are mostly based on time, so a recreated stream continues the old one and keeps its tag.
    this.#tag = createHash('sha256').update(`${database}\n${key}`).digest('hex').slice(0, 12)
  }

  async read(client: RedisClient, handlers: LinkHandlers): Promise<Omit<Link, 'publish' | 'close'>> {
    // The link must not count as up before this command has been allowed.
    await client.ask('XREAD', 'COUNT', '1', 'STREAMS', this.#key, '$')
    const continues = this.#last !== null && (await this.#isThere(client, this.#last))
    const { last, end } =
      this.#last === null ? await this.#findBackfill(client) : { last: this.#last, end: this.#end }
    // An abandoned attempt must not overwrite the state of its successor.
    handlers.over.throwIfAborted()
    this.#last = last
    this.#end = end
    this.#isPaused = false
    // Wake a read loop that paused on the lost connection, so that it notices the loss.
    this.#resume()
    this.#keepReading(client, handlers, continues).catch((error: Error) => {
      handlers.lost(error.message)
      client.close()
    })
    return {
      stream: { tag: this.#tag, end: end.position },
      continues,
      pause: () => void (this.#isPaused = true),
      resume: () => {
        this.#isPaused = false
        this.#resume()
      },
    }
  }

  async #keepReading(client: RedisClient, handlers: LinkHandlers, continues: boolean): Promise<void> {
    /** The entry after which a gap has been reported. */
    let told = continues ? null : this.#last
    const check = async (id: string): Promise<void> => {
      if (id === told || (await this.#isThere(client, id))) return
      told = id
      handlers.gap()
    }
    for (;;) {
      const last = this.#last ?? beginning
      if (this.#isPaused) {
        await new Promise<void>((resolve) => (this.#resume = resolve))
        await check(last)
      }
      const how = ['COUNT', String(ahead), 'BLOCK', String(this.#pingMs)]
      const reply = await client.ask('XREAD', ...how, 'STREAMS', this.#key, last)
      const entries = entriesOf(listOf(listOf(reply)[0])[1])
      // A full page means that we lag. Ids are not consecutive, so they do not show what was trimmed.
      if (entries.length === ahead) await check(last)
      const rewound = entries.length === 0 ? await this.#findRewound(client, last) : null
      if (handlers.over.aborted) return
      if (rewound !== null) {
        this.#last = rewound
        handlers.gap()
      }
      for (const { id, fields } of entries) {
        this.#last = id
        const place = this.#place(id)
        const [topic, body] = [fields.get('topic'), fields.get('body')]
        if (topic && body) handlers.message({ topic, body, id, ...place })
        else handlers.dropped('parts')
      }
      if (entries.length < ahead) handlers.caughtUp()
    }
  }

  /** Whether the entry still exists. Trimming removes the oldest first, so all later ones then exist too. */
  async #isThere(client: RedisClient, id: string): Promise<boolean> {
    return id === beginning || listOf(await client.ask('XRANGE', this.#key, id, id)).length > 0
  }

  /**
   * The newest id of a stream that was made again with lower ids, so that nothing after `last` may ever come; otherwise
   * null. Its entries so far are not read, because a replica that took over would repeat them all.
   */
  async #findRewound(client: RedisClient, last: string): Promise<string | null> {
    const [newest] = entriesOf(await client.ask('XREVRANGE', this.#key, '+', '-', 'COUNT', '1'))
    if (!newest || !isLaterEntry(last, newest.id)) return null
    // The last entry may just have been deleted. Only now is this asked, which a user may have no right to.
    const facts = listOf(await client.ask('XINFO', 'STREAM', this.#key).catch(() => undefined))
    const at = facts.findIndex((name) => Buffer.isBuffer(name) && name.toString() === 'last-generated-id')
    return at >= 0 && isLaterEntry(last, String(facts[at + 1])) ? newest.id : null
  }

  /** Finds the id after which the backfill starts, and the entry at which it ends. */
  async #findBackfill(client: RedisClient): Promise<{ last: string; end: Placed }> {
    /** Newest first. */
    const ids: string[] = []
    const after = (last: string) => ({
      last,
      end: { id: ids[0] ?? beginning, position: ids.reduceRight(positionAfter, 0) },
    })
    let from = '+'
    let bytes = 0
    for (;;) {
      const page = entriesOf(await client.ask('XREVRANGE', this.#key, from, '-', 'COUNT', String(ahead)))
      // Each page begins with the last entry of the one before it.
      const entries = page[0]?.id === from ? page.slice(1) : page
      for (const { id, fields } of entries) {
        if (ids.length === this.#retained || bytes > this.#retainedBytes) return after(id)
        ids.push(id)
        for (const { length } of fields.values()) bytes += length
      }
      const oldest = entries.at(-1)
      if (!oldest) return after(beginning)
      from = oldest.id
    }
  }

  /** Gives the next entry its position. */
  #place(id: string): Pick<SourceMessage, 'sequence' | 'entry'> {
    // If a part of the backfill was trimmed meanwhile, new entries must still lie beyond its end.
    if (this.#position < this.#end.position && isLaterEntry(id, this.#end.id))
      this.#position = this.#end.position
    const sequence = (this.#position = positionAfter(this.#position, id))
    const isLocal = sequence !== positionOf(id) || Number(id.split('-')[1]) >= perMillisecond
    return { sequence, entry: { id, isLocal } }
  }
}

/** For the ids that Redis usually chooses, this is a position that is the same on every node. */
function positionOf(id: string): number {
  const [milliseconds = 0, count = 0] = id.split('-').map(Number)
  return milliseconds * perMillisecond + count
}

/**
 * Positions have to increase also where ids do not fit: a publisher may choose any, and after its clock is set back
 * Redis keeps counting within one millisecond.
 */
function positionAfter(previous: number, id: string): number {
  return Math.max(previous + 1, Math.min(positionOf(id), maxSequence))
}

function listOf(reply: Reply | undefined): readonly Reply[] {
  return Array.isArray(reply) ? (reply as readonly Reply[]) : []
}

function entriesOf(reply: Reply | undefined): Entry[] {
  return listOf(reply).map((entry) => {
    const [id, pairs] = listOf(entry)
    const fields = new Map<string, Buffer>()
    const list = listOf(pairs)
    for (let n = 0; n + 1 < list.length; n += 2) {
      const value = list[n + 1]
      if (Buffer.isBuffer(value)) fields.set(String(list[n]), value)
    }
    return { id: String(id), fields }
  })
}
