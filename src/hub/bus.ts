/**
 * A message on a topic. `body` is JSON, or empty if the number alone is enough. The publisher numbers its messages on
 * each topic, so that subscribers can detect gaps by `seq`.
 */
export type BusMessage = Readonly<{ seq: number; body: string }>

/** `seq` is null if the publisher does not number its messages; gaps cannot be detected then. */
export type ReceivedMessage = Readonly<{ seq: number | null; body: string }>

/** The callbacks of a topic's subscriber. None of them may throw. */
export type BusSubscriber = {
  heard: (message: ReceivedMessage) => void
  /**
   * Delivery is complete from now on; earlier messages may have been missed and must be looked up. Called before the
   * first message, and again after each loss.
   */
  back: () => void
  /** Messages are missed from now until `back`. Called once for each loss, also if the first connection fails. */
  lost: (reason: string) => void
}

/**
 * Carries messages between processes. It is not durable: lasting state is in the database, and a message may be lost,
 * but never silently. Subscribers are notified of a loss and of its end, and `publish` rejects. One publisher's
 * messages on a topic reach all subscribers in order, in its own process too, and never before `publish` has returned.
 * Every bus must pass `test/support/bus-contract.ts`.
 */
export type Bus = {
  /** Limit of a body, in bytes of UTF-8. Longer data is stored elsewhere and announced by its number. */
  readonly maxBodyBytes: number
  /**
   * Resolves once every current subscriber is sure to get the message or a notice of loss. Rejects with `BusRefusal` if
   * the message is invalid, and with any other error if delivery is unknown.
   */
  publish(topic: string, message: BusMessage): Promise<void>
  /** Returns a function that unsubscribes at once. Throws `BusRefusal` for an invalid topic name. */
  subscribe(topic: string, subscriber: BusSubscriber): () => void
}

/** The bus can never carry this message or topic. Nothing was sent. */
export class BusRefusal extends Error {}

const topicName = /^[a-z][\w.-]{0,62}$/

/** Throws `BusRefusal` unless the topic is a lowercase letter followed by at most 62 letters, digits or "_.-". */
export function checkTopic(topic: string): void {
  if (!topicName.test(topic)) throw new BusRefusal(`no topic of a bus: ${JSON.stringify(topic)}`)
}

/** Throws `BusRefusal` if a bus with a limit of `maxBodyBytes` cannot carry the message. */
export function checkMessage(topic: string, { seq, body }: BusMessage, maxBodyBytes: number): void {
  checkTopic(topic)
  if (!Number.isSafeInteger(seq) || seq < 0) throw new BusRefusal(`no number of a message: ${seq}`)
  const bytes = Buffer.byteLength(body)
  if (bytes > maxBodyBytes)
    throw new BusRefusal(`a message of ${bytes} bytes is too long for the bus, which takes ${maxBodyBytes}`)
  // JSON never contains a raw NUL.
  if (body.includes('\0')) throw new BusRefusal('a message with a NUL character')
}
