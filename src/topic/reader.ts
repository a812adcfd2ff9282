import type { Socket } from '../edge/socket.ts'
import type { Rejection } from '../hub/rejection.ts'
import type { Audience } from './audience.ts'
import type { Grant } from './grants.ts'
import type { Pattern } from './pattern.ts'

/** The forms in which messages are told: that of Moksha's clients, `plenum.v1`, and server-sent events. */
export type Wire = 'old' | 'v1' | 'sse'

/** Where a reader's bytes go: the `Socket` of a websocket, or a response that has the same methods. */
export type Outlet = Pick<
  Socket,
  'remote' | 'request' | 'write' | 'unsentBytes' | 'drained' | 'end' | 'destroy'
>

/**
 * How much of what came after a cursor is told: `live`, there was no cursor; `exact`, all of it, once; `overlap`, all of it, and
 * perhaps something from shortly before it again; `gap`, something is lost for good, and what is left is told.
 */
export type Replay = 'live' | 'exact' | 'overlap' | 'gap'

/** What became of a subscription. Those of its patterns that were refused change nothing for the others. */
export type Subscribed = Readonly<{
  /** All that the reader gets from now on, narrowed to what it may have. */
  patterns: readonly Pattern[]
  refused: readonly Rejection[]
  replay: Replay
}>

/** The bus as readers hear of it. `gap`: messages may be missing for good. */
export type SourceState = Readonly<{ state: 'up' | 'down'; gap?: true }>

/** How a reader catches up. */
export type Recovery = {
  /** Up to this position it lacks only what it has asked for last; `old` is what it had got before that. */
  until: number
  fresh: readonly Pattern[]
  old: readonly Grant[]
  /** What it lacks up to this position is lost, and it was told so. */
  lost: number
  /** When it was last given something, as `writtenAt`. */
  movedAt: number
  /** What else it has asked for, to be done when it has caught up. */
  readonly waiting: (() => void)[]
}

/**
 * One connection that reads topics. The route creates it and hands it to the hub, which owns all fields but the first
 * three.
 */
export class Reader {
  readonly wire: Wire
  readonly outlet: Outlet
  /** What it may read; null is everything. `permit` of the hub changes it. */
  allowed: readonly Pattern[] | null
  grants: readonly Grant[] = []
  /** Those who get the same; null as long as it wants nothing. */
  audience: Audience<Reader> | null = null
  /** All that it wants has been written to it up to this position. */
  upTo = 0
  /** Set while it is behind the others, and reads from the ring. */
  recovery: Recovery | null = null
  /** Which change of the source it was told of last. */
  sourceChange = 0
  /** When something was written to it last, in milliseconds of a clock that never goes back. */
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
  /** It hears of the source from now on, and gets ticks, but no messages yet. */
  join(reader: Reader): void
  /** The connection has ended. */
  leave(reader: Reader): void
  /**
   * It gets messages by these patterns too. `after`: the cursor of the last message that it has, of any node; null is from now
   * on. `answer` is called right before the first message by them is written, perhaps at once; never for a reader that has left.
   */
  subscribe(
    reader: Reader,
    patterns: readonly Pattern[],
    after: string | null,
    answer: (subscribed: Subscribed) => void,
  ): void
  /** `answer` gets what is left; only that is told after it. */
  unsubscribe(reader: Reader, patterns: readonly Pattern[], answer: (left: readonly Pattern[]) => void): void
  /** It may read these from now on, and gets no more of what they lack; of what it asked for all that they have. */
  permit(reader: Reader, allowed: readonly Pattern[] | null): readonly Pattern[]
  /** Resolves when the broker has it; rejects with `NotPublished`. `body` is JSON. */
  publish(topic: string, body: string): Promise<void>
  /** The newest position: what a client that has just come would give as `after`. */
  readonly cursor: string
  readonly source: SourceState
  /** For how long there has been no source, in milliseconds; 0 while it is up. */
  readonly downMs: number
  stats(): TopicStats
}

/** What has been counted since the start, and what there is. */
export type TopicStats = Readonly<{
  /** Messages of the bus by what became of them. */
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
