import { randomUUID } from 'node:crypto'
import { setImmediate as turn } from 'node:timers/promises'
import { jetstream, JetStreamApiError, type JetStreamOptions } from '@nats-io/jetstream'
import { errors, type NatsConnection } from '@nats-io/transport-node'
import { flushed } from '../../edge/network/nats.ts'
import { NotPublished } from '../source.ts'
import { isOwn, onViolation } from './nats-subject.ts'
import { PublishingConnection } from './publishing.ts'

const notAllowed = 'the message bus does not let us publish there'
const tooLarge = 'the message is too large for the message bus'
/** JetStream's error code for a message above the stream's `max_msg_size`. */
const tooLargeCode = 10_054

/** Publishes to plain subjects, or through JetStream. */
export class NatsPublisher {
  readonly #connection: PublishingConnection<NatsConnection>
  readonly #stream: JetStreamOptions | null
  readonly #unconfirmed = new Set<{ topic: string; isRefused: boolean }>()

  /** `stream` is null for plain subjects. */
  constructor(dial: () => Promise<NatsConnection>, stream: JetStreamOptions | null) {
    this.#stream = stream
    this.#connection = new PublishingConnection(async (ended) => {
      const connection = await dial()
      void connection.closed().then(() => ended())
      onViolation(connection, ({ subject }) => {
        // Permissions go by subject, so a refusal applies to all that is on its way there.
        for (const one of this.#unconfirmed) one.isRefused ||= one.topic === unquoted(subject)
      })
      return connection
    })
  }

  async publish(topic: string, body: Buffer): Promise<void> {
    if (isOwn(topic)) throw new NotPublished('the message bus has such topics for itself', false)
    // The server would discard a subject with an empty word, without an error.
    if (topic.split('.').includes('')) throw new NotPublished('NATS has no such topics', false)
    const connection = await this.#connection.get()
    const publication = { topic, isRefused: false }
    this.#unconfirmed.add(publication)
    try {
      if (this.#stream)
        await jetstream(connection, this.#stream).publish(topic, body, { msgID: randomUUID() })
      else {
        // NATS does not acknowledge a publish, but it reports a refusal before it answers the next ping.
        connection.publish(topic, body)
        await flushed(connection)
        await turn()
      }
    } catch (error) {
      const refusal = publication.isRefused ? notAllowed : refusalOf(error)
      throw refusal === null ? error : new NotPublished(refusal, false)
    } finally {
      this.#unconfirmed.delete(publication)
    }
    if (publication.isRefused) throw new NotPublished(notAllowed, false)
  }

  close(): void {
    this.#connection.close()
  }
}

/** The reason for a failure that a retry does not mend, or null. */
function refusalOf(error: unknown): string | null {
  if (!(error instanceof Error)) return null
  if (error instanceof errors.InvalidSubjectError) return 'NATS has no such topics'
  if (error instanceof errors.PermissionViolationError) return notAllowed
  if (error instanceof errors.RequestError && error.isNoResponders())
    return 'no stream of the message bus takes this topic'
  if (
    error instanceof JetStreamApiError ? error.code === tooLargeCode : error.message.includes('max_payload')
  )
    return tooLarge
  return refusalOf(error.cause)
}

/** The server's errors name a subject with the escapes of a Go string. */
const unquoted = (subject: string): string =>
  subject.replace(
    /\\(?:(["\\])|u([\da-f]{4})|U([\da-f]{8}))/g,
    (_, sign?: string, short?: string, long = '') =>
      sign ?? String.fromCodePoint(Number.parseInt(short ?? (long as string), 16)),
  )
