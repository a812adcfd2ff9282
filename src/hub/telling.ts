import type { Frame } from './broadcaster.ts'
import type { Subscriber } from './subscriber.ts'
import type { Recent } from './tail.ts'

/** A part of a record: a line's text, or bytes. */
export type Sized = { readonly length: number }

/** Milliseconds of the process's monotonic clock. */
export type Millis = number

/** The node that forwarded a job, and the number that it gave the job. No two jobs have the same origin. */
export type Origin = Readonly<{ node: number; n: number }>

/** A connection in a room. `behind`: the position after which it still needs the record; null if it is live. */
export interface Listening<Audience extends string, Word> extends Subscriber<Audience> {
  behind: number | null
  /** Cached rather than computed for each frame; the replica updates it. */
  audiences: readonly Audience[]
  /** Called when it has joined; `arrival` says how. Frames that it sent earlier are processed now. */
  joined(arrival: string): void
  /** Called when it is removed. With a disconnect message (`word`) that is final; otherwise the client reconnects. */
  end(word: Word | null): void
}

/** A broadcast to an audience. */
export type ToAll<Audience extends string> = {
  to: Audience | 'everyone'
  stock: Frame
  v1: Frame
  /** One subscriber gets another frame instead, or none. */
  except?: { subscriber: number; frame: Buffer | null }
  /** Coalescing key: an earlier broadcast with this key that is still queued is dropped, apart from its exception. */
  newestOf?: string
  /** Coalescing keys whose queued broadcasts must be delivered, whatever follows. */
  lastOf?: readonly string[]
  /** A long message is flushed separately, to avoid another copy. */
  isLong?: boolean
}

/** An instruction to the replica, derived from a fact. A subscriber is identified by its socket's id. */
export type Telling<Audience extends string, Word, One, Item extends Sized = string> =
  | ({ type: 'all' } & ToAll<Audience>)
  /** A frame for one subscriber; null sends nothing. */
  | { type: 'one'; subscriber: number; stock: Buffer | null; v1: Buffer }
  /** A part of the record that ends at position `id`. Live subscribers get it now, recovering ones when they reach it. */
  | ({ type: 'line'; id: number; item: Item } & ToAll<Audience>)
  /** The subscriber is greeted and receives everything from now on, starting with the lines of this commit. */
  | {
      type: 'join'
      subscriber: number
      arrival: string
      greet: (one: One, tail: Recent<Item>) => Greeting
      /**
       * For a v1 subscriber that has joined already, and joins again after a takeover: its own frames. The new owner did not
       * know its connection, so the reload has sent it none.
       */
      again?: () => Buffer
    }
  /** The subscriber's audiences have changed. */
  | { type: 'audience'; subscriber: number }
  | { type: 'end'; subscriber: number; word: Word | null }
  /** The totals of this name have changed. They are sent now, or with `soon` at their own pace. */
  | { type: 'sums'; of: string; soon: boolean }
  /** The record after position `after` was not broadcast: live subscribers must recover it. */
  | { type: 'missed'; after: number }
  /** The room no longer exists. */
  | { type: 'gone' }

/** What a newcomer is sent first, and the position from which it still has to read. */
export type Greeting = { frames: Buffer[]; behind: number | null }
