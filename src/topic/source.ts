/** A raw bus message. Only its size has been checked. */
export type SourceMessage = Readonly<{
  /** ZeroMQ gives the topic as bytes, which need not be UTF-8. */
  topic: string | Buffer
  /** At most `maxBodyBytes` long. It may be a slice of a large buffer: copy it to keep it for long. */
  body: Buffer
  /** The publisher's or broker's message id (AMQP message id, `Nats-Msg-Id`), or null. */
  id: string | null
  /** Its sequence number in the broker's stream, 1 or higher; null if the broker does not retain messages. */
  sequence: number | null
  /** Set by a stream whose own ids do not always fit into `sequence`. */
  entry?: StreamEntry
}>

/** A Redis entry's id. With `isLocal`, other nodes may give it another sequence number, so its cursor has the id. */
export type StreamEntry = Readonly<{ id: string; isLocal: boolean }>

/** No broker's number is taken as a position above this, which leaves room to count on in a double. */
export const maxSequence = 8e15

/**
 * Why a source dropped a message: `large` exceeds `maxBodyBytes`, and `parts` is not a topic and body pair.
 */
export type SourceFault = 'large' | 'parts'

/** A broker's stream. */
export type SourceStream = Readonly<{
  /** It is the same on every node, and changes if the stream is recreated. */
  tag: string
  /**
   * The sequence number at which the backfill ends: what the stream held when the source first found it. It is 0 if
   * there is nothing to read. That message can be filtered out, deleted or unusable, so `caughtUp` signals the end.
   */
  end: number
}>

/** The hub's callbacks for a source. None of them throws. */
export type SourceHandlers = Readonly<{
  /** Delivers the messages of one read, in bus order. */
  messages(batch: readonly SourceMessage[]): void
  dropped(fault: SourceFault, count: number): void
  /** The source has connected or reconnected. `stream` is set if the broker retains messages. */
  up(stream: SourceStream | null): void
  /** The source has no connection. `reason` is readable text without a password. */
  down(reason: string): void
  /**
   * Messages up to here may be lost: a connection dropped, and the broker does not retain them or has evicted
   * them. Called before the first message after a reconnect, and possibly also at the loss.
   */
  gap(): void
  /** Everything that the stream held at startup and that can still be delivered has been delivered. */
  caughtUp(): void
  /** For the log: one endpoint of several (`host:port`), and what is wrong with it. */
  trouble(endpoint: string, reason: string): void
}>

/** The options common to all sources. */
export type SourceOptions = Readonly<{
  maxBodyBytes: number
  /** How many of the newest messages of a stream are read at the start. */
  retained: number
  /** The approximate byte limit of that initial read, if the broker reveals sizes in advance. */
  retainedBytes: number
  /** The ping interval on an idle connection. An unresponsive one is closed within three intervals. */
  pingMs: number
  /** How long the broker may take to confirm what is published. */
  confirmMs: number
  /** Certificates and credentials, as file contents rather than paths. */
  ca: string | null
  certificate: string | null
  key: string | null
  credentials: string | null
  clock: () => number
}>

/**
 * One subscription to a message bus. It reconnects forever, with jittered exponential backoff from 100 ms to
 * 5 s. test/support/source-contract.ts defines the contract.
 */
export interface Source {
  /** Called once. Returns immediately and reports events to the handlers. */
  start(handlers: SourceHandlers): void
  /** Backpressure: stops reading from the broker until `resume`. Idempotent. */
  pause(): void
  resume(): void
  /** Resolves when the broker has confirmed; rejects with `NotPublished`. Undefined if the source cannot publish. */
  publish?(topic: string, body: Buffer): Promise<void>
  /** The number of open connections, and the configured number. */
  connections(): Readonly<{ up: number; wanted: number }>
  /** Closes all connections. No handler is called afterwards. */
  stop(): Promise<void>
}

/**
 * The broker did not accept a message. `again` means that a retry may succeed. The text contains no password.
 */
export class NotPublished extends Error {
  readonly again: boolean

  constructor(message: string, again: boolean) {
    super(message)
    this.again = again
  }
}

/** The broker has not said whether it accepted a message, so a retry may publish it twice. */
export class NotConfirmed extends NotPublished {
  constructor(message: string) {
    super(message, true)
  }
}
