import * as v from 'valibot'
import { tryJson } from '../../edge/text/json.ts'

/**
 * The version of the inter-node protocol: the messages below and the doors' serialized data. Increment it on
 * every incompatible change. New nodes then wait until the last old one has stopped (`Lease`).
 */
export const wire = 6

/** A direct message from one node to another about a room. */
export type DirectMessage =
  /** Subscribes the sender to the room, starting with a snapshot, which repeats `mark`. */
  | { type: 'attach'; mark: number }
  | { type: 'detach' }
  /**
   * Numbered jobs from the sender's clients. `after` and `upTo` are the highest numbers sent before and
   * including this message.
   */
  | { type: 'do'; after: number; upTo: number; jobs: readonly (readonly [n: number, job: unknown])[] }
  /** The recipient may have missed messages and must attach again. */
  | { type: 'attachAgain' }

/** An item in the ordered stream from a room's owner to its followers. */
export type Item =
  | { type: 'facts'; facts: readonly unknown[] }
  /**
   * A snapshot for the nodes in `to`, each with the mark of its request, or for all (null) after a reload.
   * `view` is null if the room does not exist.
   */
  | { type: 'view'; to: Readonly<Record<number, number>> | null; view: unknown }
  | { type: 'answer'; to: number; n: number; answer: unknown }
  /** The job failed; `text` is the message for its client. */
  | { type: 'notDone'; to: number; n: number; how: JobFailure; text: string }
  /** These jobs of that node are done, or have been answered. */
  | { type: 'finished'; to: number; jobs: readonly number[] }

/** Whether the item is a snapshot that `node` has requested with this mark or a later one. */
export const isSnapshotFor = (item: Item, node: number, mark: number): boolean =>
  item.type === 'view' && (item.to?.[node] ?? -1) >= mark

export type JobFailure = 'refused' | 'unavailable' | 'absent'

/** A batch of items from a room's owner. `term` increases with each takeover. */
export type ItemBatch = { from: number; term: number; items: readonly Item[] }

const Heartbeat = v.object({
  number: v.number(),
  name: v.string(),
  version: v.string(),
  connections: v.number(),
  rooms: v.number(),
})
/** A node's heartbeat, sent twice a second. `rooms` is the number that it owns. */
export type Heartbeat = v.InferOutput<typeof Heartbeat>

const Envelope = v.object({ from: v.number(), room: v.string(), letter: v.looseObject({ type: v.string() }) })
const ItemBatch = v.object({
  from: v.number(),
  term: v.number(),
  items: v.array(v.looseObject({ type: v.string() })),
})

/** Renaming `letter` would change the protocol (`wire`). */
export type Envelope = { from: number; room: string; letter: DirectMessage }

/**
 * These parsers return null for malformed input. Payloads from nodes of the same version are trusted to match
 * their types.
 */
export const parseHeartbeat = (text: string): Heartbeat | null => parse(Heartbeat, text) as Heartbeat | null
export const parseEnvelope = (text: string): Envelope | null => parse(Envelope, text) as Envelope | null
export const parseItemBatch = (text: string): ItemBatch | null => parse(ItemBatch, text) as ItemBatch | null

function parse(schema: v.GenericSchema, text: string): unknown {
  const parsed = v.safeParse(schema, tryJson(text))
  return parsed.success ? parsed.output : null
}
