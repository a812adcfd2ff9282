import * as v from 'valibot'
import { fieldBounds, JsonExcess, nameField, parseJson } from '../edge/text/json.ts'
import { demand, Fault, Unknown } from './fault.ts'
import { hexHash } from './hashes.ts'

// An archive is a tar file of JSON files that are named by their hashes: data, and events that form a chain.

export const Hash = v.pipe(v.string(), v.regex(/^[0-9a-f]{64}$/))

const Event = v.strictObject({
  parent: v.optional(Hash),
  height: v.number(),
  type: v.picklist([
    ...['Setup', 'Ballot', 'EndBallots', 'EncryptedTally'],
    ...['Shuffle', 'EndShuffles', 'PartialDecryption', 'Result'],
  ] as const),
  payload: v.optional(Hash),
})

export type Event = v.InferOutput<typeof Event> & { hash: string }

export type Archive = Readonly<{
  events: readonly Event[]
  /** @throws Fault if the archive lacks the data with this hash */
  textOf: (hash: string | undefined) => string
}>

const blockBytes = 512
const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

const fieldAt = (bytes: Uint8Array, at: number, length: number): string =>
  String.fromCharCode(...bytes.subarray(at, at + length)).split('\0', 1)[0] ?? ''

/** Parses JSON of this shape. `what` names it in the fault. */
export function parsed<Shape extends v.GenericSchema>(
  shape: Shape,
  text: string,
  what: string,
): v.InferOutput<Shape> {
  let json: unknown
  try {
    json = parseJson(text, fieldBounds(text))
  } catch (error) {
    throw new Fault(`${what} ${error instanceof JsonExcess ? error.message : 'is not JSON'}`)
  }
  const { success, output, issues } = v.safeParse(shape, json, { abortEarly: true })
  if (success) return output
  const [issue] = issues
  const cause = issue.type === 'raw_transform' ? issue.message : 'is malformed'
  throw new Fault(`${what} ${cause} at ${nameField(issue.path) ?? 'its top'}`)
}

function* filesIn(bytes: Uint8Array): Generator<{ name: string; body: Uint8Array }> {
  for (let at = 0; at < bytes.length;) {
    // A tar program ends a file with empty blocks.
    if (bytes[at] === 0 && bytes.subarray(at).every((byte) => byte === 0)) return
    demand(at + blockBytes <= bytes.length, 'the file is cut off')
    const size = fieldAt(bytes, at + 124, 12).trim()
    demand(/^[0-7]+$/.test(size), `the entry at byte ${at} is damaged`)
    const [start, length] = [at + blockBytes, parseInt(size, 8)]
    demand(start + length <= bytes.length, 'the file is cut off')
    yield { name: fieldAt(bytes, at, 100), body: bytes.subarray(start, start + length) }
    at = start + Math.ceil(length / blockBytes) * blockBytes
  }
}

function decode(body: Uint8Array): string {
  try {
    return utf8.decode(body)
  } catch {
    throw new Fault('an entry is not UTF-8')
  }
}

/**
 * Reads an archive, and checks the hashes of its files and the chain of its events.
 *
 * @throws Fault, Unknown
 */
export function readArchive(bytes: Uint8Array): Archive {
  const data = new Map<string, Uint8Array>()
  const events: Event[] = []
  let isFirst = true
  for (const { name, body } of filesIn(bytes)) {
    if (isFirst) {
      const { version } = parsed(v.object({ version: v.number() }), decode(body), 'the header')
      if (version !== 1) throw new Unknown(`version ${version} of the archive's format`)
      isFirst = false
      continue
    }
    const [, hash = '', kind] = /^([0-9a-f]{64})\.(data|event)\.json$/.exec(name) ?? []
    const place = `event ${events.length}`
    demand(kind, `before ${place} there is an entry that is neither data nor an event`)
    demand(
      hexHash(body) === hash,
      `${kind === 'data' ? `the data before ${place}` : place} does not have the hash of its name`,
    )
    if (kind === 'data') data.set(hash, body)
    else {
      const event = parsed(Event, decode(body), place)
      demand(event.height === events.length, `${place} has the height ${event.height}`)
      demand(event.parent === events.at(-1)?.hash, `${place} does not name the event before it`)
      events.push({ ...event, hash })
    }
  }
  return {
    events,
    textOf(hash) {
      const body = data.get(hash ?? '')
      demand(body, 'the archive lacks data that it names')
      return decode(body)
    },
  }
}
