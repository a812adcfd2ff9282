/** A message as the bus brought it. Nothing of it is checked yet but its size. */
export type SourceMessage = Readonly<{
  /** ZeroMQ gives the topic as bytes, which need not be UTF-8. */
  topic: string | Buffer
  /** At most `maxBodyBytes` long. It may be a slice of a large buffer: copy it to keep it for long. */
  body: Buffer
  /** What its publisher or the broker names it by (AMQP message id, `Nats-Msg-Id`); null where nothing does. */
  id: string | null
  /** Its place in the broker's stream, of which the first is 1 or more; null where the broker does not retain. */
  sequence: number | null
}>

/** Why a source could not take a message: `large` is above `maxBodyBytes`, `parts` is no topic with a body. */
export type SourceFault = 'large' | 'parts'

/** A broker's stream. Its tag is the same on every node, and another one once the stream is made anew. */
export type SourceStream = Readonly<{ tag: string }>

/** What a source tells its hub. None of these throws. */
export type SourceHandlers = Readonly<{
  /** In the order of the bus; what came by one read together. */
  messages(batch: readonly SourceMessage[]): void
  dropped(fault: SourceFault, count: number): void
  /** The first connection stands, or one does again. `stream` where the broker retains. */
  up(stream: SourceStream | null): void
  /** No connection stands. `reason` is in words, without a password. */
  down(reason: string): void
  /**
   * Messages may be missing for good up to here: a connection was lost and the broker does not retain, or has let go what we
   * lack. Told when the connection is lost, and again when it stands again, before its first message.
   */
  gap(): void
  /** For the log: one endpoint of several (`host:port`), and what is wrong with it. */
  trouble(endpoint: string, reason: string): void
}>

/** What all sources are told. */
export type SourceOptions = Readonly<{
  maxBodyBytes: number
  /** How many of the newest messages of a stream are read at the start. */
  retained: number
  /** They have about so many bytes at most, where the broker tells that before. */
  retainedBytes: number
  /** How often a silent connection is asked for a sign of life. Without one it ends, at the latest after three times as long. */
  pingMs: number
  /** How long the broker may take to confirm what is published. */
  confirmMs: number
  /** Where their certificates and credentials are read from; contents, not paths. */
  ca: string | null
  certificate: string | null
  key: string | null
  credentials: string | null
  clock: () => number
}>

/**
 * One subscription to a message bus. It connects for ever: after 100 ms, then twice as long each time up to 5 s, with jitter.
 * test/support/source-contract.ts has what is asked of each.
 */
export interface Source {
  /** Called once. Returns at once; what happens is told to the handlers. */
  start(handlers: SourceHandlers): void
  /** Readers cannot follow: nothing more is read of the broker until `resume`. Twice is as once. */
  pause(): void
  resume(): void
  /** Resolves when the broker has confirmed; rejects with `NotPublished`. Missing where one cannot publish. */
  publish?(topic: string, body: Buffer): Promise<void>
  /** How many connections stand, and how many there should be. */
  connections(): Readonly<{ up: number; wanted: number }>
  /** Ends all connections. Nothing is told afterwards. */
  stop(): Promise<void>
}

/** The broker did not take a message. `again`: it may, later. The message is in words, without a password. */
export class NotPublished extends Error {
  readonly again: boolean

  constructor(message: string, again: boolean) {
    super(message)
    this.again = again
  }
}
