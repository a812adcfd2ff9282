import type { Socket } from '../edge/sockets/socket.ts'
import type { Rejection } from '../hub/rejection.ts'
import type { Audience } from './audience.ts'
import type { Grant } from './grants.ts'
import type { Pattern } from './pattern.ts'

/** The wire formats: Moksha's, `plenum.v1`, and server-sent events. */
export type Wire = 'old' | 'v1' | 'sse'

/** Where a reader's bytes go: the `Socket` of a websocket, or a response that has the same methods. */
export type Outlet = Pick<
  Socket,
  'remote' | 'request' | 'write' | 'unsentBytes' | 'drained' | 'end' | 'destroy'
>

/**
 * How completely the messages after a cursor are replayed. `live`: there was no cursor. `exact`: all, once
 * each. `overlap`: all, perhaps with duplicates from just before it. `gap`: some are lost, and the rest is
 * sent.
 */
export type Replay = 'live' | 'exact' | 'overlap' | 'gap'

/** The result of a subscribe command. Refused patterns do not affect the others. */
export type Subscribed = Readonly<{
  /** All of the reader's active patterns, narrowed to its permissions. */
  patterns: readonly Pattern[]
  refused: readonly Rejection[]
  replay: Replay
}>

/** The bus's state as reported to readers. `gap` means that messages may have been lost. */
export type SourceState = Readonly<{ state: 'up' | 'down'; gap?: true }>

/** The state of a reader that is catching up. */
export type Recovery = {
  /** Up to this position the reader lacks only the `fresh` patterns; `old` holds its earlier grants. */
  until: number
  fresh: readonly Pattern[]
  old: readonly Grant[]
  /** Losses up to this position have already been reported to the reader. */
  lost: number
  /** When the recovery last made progress, on the clock of `writtenAt`. */
  movedAt: number
  /** Commands queued until the reader has caught up. */
  readonly waiting: (() => void)[]
}

/**
 * One connection that reads topics. The route creates it and hands it to the hub, which owns all fields but the first
 * three.
 */
export class Reader {
  readonly wire: Wire
  readonly outlet: Outlet
  /** The topics that it may read; null means all. The hub's `permit` changes it. */
  allowed: readonly Pattern[] | null
  grants: readonly Grant[] = []
  /** The readers with the same patterns; null without subscriptions. */
  audience: Audience<Reader> | null = null
  /** All matching messages up to this position have been written. */
  upTo = 0
  /** Set while it is behind the others, and reads from the ring. */
  recovery: Recovery | null = null
  /** The number of the last source state change sent to it. */
  sourceChange = 0
  /** The time of the last write, in monotonic milliseconds. */
  writtenAt = 0
  open = true

  constructor(wire: Wire, outlet: Outlet, allowed: readonly Pattern[] | null) {
    this.wire = wire
    this.outlet = outlet
    this.allowed = allowed
  }
}

/** The hub's interface for the code that accepts connections. */
export interface Topics {
  /** Registers a reader. It gets source states and ticks, but no messages until it subscribes. */
  join(reader: Reader): void
  /** The connection has ended. */
  leave(reader: Reader): void
  /**
   * Adds subscriptions. `after` is the cursor of the reader's last message, from any node; null starts from
   * now. `answer` is called, possibly synchronously, before their first message is written, and never after
   * the reader has left.
   */
  subscribe(
    reader: Reader,
    patterns: readonly Pattern[],
    after: string | null,
    answer: (subscribed: Subscribed) => void,
  ): void
  /** Removes subscriptions. `answer` gets the remaining patterns; only those are delivered afterwards. */
  unsubscribe(reader: Reader, patterns: readonly Pattern[], answer: (left: readonly Pattern[]) => void): void
  /** Sends the reader the messages that wait for it. Call it before writing to its connection, or ending that. */
  settle(reader: Reader): void
  /** Changes what the reader may read, and reapplies its requests. Returns the active patterns. */
  permit(reader: Reader, allowed: readonly Pattern[] | null): readonly Pattern[]
  /** Resolves when the broker has it; rejects with `NotPublished`. `body` is JSON. */
  publish(topic: string, body: string): Promise<void>
  /** The newest position, which a client that has just connected would pass as `after`. */
  readonly cursor: string
  readonly source: SourceState
  /** How long the source has been down, in milliseconds; 0 while it is up. */
  readonly downMs: number
  readonly wasUp: boolean
  stats(): TopicStats
}

/** Counters since the start, and current gauges. */
export type TopicStats = Readonly<{
  /** Bus messages by outcome. */
  messages: Readonly<Record<'matched' | 'unwanted' | 'bad' | 'large', number>>
  deliveries: Readonly<Record<Wire, number>>
  readers: Readonly<Record<Wire, number>>
  replays: Readonly<Record<Exclude<Replay, 'live'>, number>>
  published: Readonly<Record<'done' | 'failed', number>>
  gaps: number
  source: Readonly<{ up: number; wanted: number }>
  patterns: number
  audiences: number
  ring: Readonly<{ messages: number; bytes: number }>
}>
