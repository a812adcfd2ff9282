import type { JsMsg } from '@nats-io/jetstream'
import { errors, type Msg, type NatsConnection } from '@nats-io/transport-node'
import { describeError } from '../../db/pool.ts'
import { NotPublished, type SourceMessage } from '../source.ts'
import type { Link, LinkHandlers } from './reconnecting-source.ts'

/** The part of a `Link` that differs between plain subjects and streams. */
export type Reading = Pick<Link, 'stream' | 'continues' | 'pause' | 'resume' | 'publish'>

/** Whether a subject is reserved for the server (such as JetStream's API) or for reply inboxes. */
const isOwn = (subject: string): boolean => /^(?:\$|_INBOX\.)/.test(subject)

/** @throws NotPublished if the topic is reserved */
export function refuseOwn(topic: string): void {
  if (isOwn(topic)) throw new NotPublished('the message bus has such topics for itself', false)
}

/** Subscribes to a plain subject, without retention. */
export async function readSubject(
  connection: NatsConnection,
  subject = '>',
  handlers: LinkHandlers,
): Promise<Reading> {
  const subscribe = () =>
    connection.subscribe(subject, {
      callback(error, message) {
        if (error) handlers.lost(describeError(error))
        // Otherwise a wildcard subscriber would read our own control messages, and those of other clients.
        else if (!isOwn(message.subject)) handlers.message(toMessage(message, null))
      },
    })
  let subscription = subscribe()
  await connection.flush()
  return {
    stream: null,
    continues: false,
    // Unsubscribe, because the server disconnects slow consumers.
    pause: () => subscription.unsubscribe(),
    resume() {
      handlers.gap()
      subscription = subscribe()
    },
    publish: publisher(connection),
  }
}

export function toMessage(message: Msg | JsMsg, sequence: number | null): SourceMessage {
  const { subject, data, headers } = message
  const body = Buffer.from(data.buffer, data.byteOffset, data.byteLength)
  return { topic: subject, body, id: headers?.get('Nats-Msg-Id') || null, sequence }
}

/** NATS does not acknowledge a publish, but it reports a refusal before it answers the next ping. */
function publisher(connection: NatsConnection): Link['publish'] {
  const refused = new Set<string>()
  const listen = async (): Promise<void> => {
    for await (const status of connection.status())
      if (status.type === 'error' && status.error instanceof errors.PermissionViolationError)
        refused.add(status.error.subject)
  }
  void listen()
  return async (topic, body) => {
    refuseOwn(topic)
    try {
      connection.publish(topic, body)
    } catch (error) {
      if (error instanceof errors.InvalidSubjectError)
        throw new NotPublished('NATS has no such topics', false)
      throw error
    }
    await connection.flush()
    await new Promise((resolve) => setImmediate(resolve))
    if (refused.delete(topic)) throw new NotPublished('the message bus does not let us publish there', false)
  }
}
