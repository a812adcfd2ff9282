import type { JsMsg } from '@nats-io/jetstream'
import { errors, type Msg, type NatsConnection, type PermissionViolationError } from '@nats-io/transport-node'
import { describeError } from '../../db/pool.ts'
import { flushed } from '../../edge/network/nats.ts'
import type { SourceMessage } from '../source.ts'
import type { Link, LinkHandlers } from './reconnecting-source.ts'

/** The part of a `Link` that differs between plain subjects and streams. */
export type Reading = Pick<Link, 'stream' | 'continues' | 'pause' | 'resume'>

/** Whether a subject is reserved for the server (such as JetStream's API) or for reply inboxes. */
export const isOwn = (subject: string): boolean => /^(?:\$|_INBOX\.)/.test(subject)

/** Reports what the server does not permit. It keeps the connection open then. */
export function onViolation(
  connection: NatsConnection,
  told: (error: PermissionViolationError) => void,
): void {
  const listen = async (): Promise<void> => {
    for await (const status of connection.status())
      if (status.type === 'error' && status.error instanceof errors.PermissionViolationError)
        told(status.error)
  }
  void listen()
}

/** Words an error of the connection that reads. */
export function reasonOf(error: unknown): string {
  if (!(error instanceof errors.PermissionViolationError)) return describeError(error)
  const verb = error.operation === 'publish' ? 'publish' : 'subscribe'
  return `the message bus does not let us ${verb} to "${error.subject}"`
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
        if (error) handlers.lost(reasonOf(error))
        // Otherwise a wildcard subscriber would read our own control messages, and those of other clients.
        else if (!isOwn(message.subject)) handlers.message(toMessage(message, null))
      },
    })
  let subscription = subscribe()
  await flushed(connection)
  return {
    stream: null,
    continues: false,
    // Unsubscribe, because the server disconnects slow consumers.
    pause: () => subscription.unsubscribe(),
    resume() {
      handlers.gap()
      subscription = subscribe()
    },
  }
}

export function toMessage(message: Msg | JsMsg, sequence: number | null): SourceMessage {
  const { subject, data, headers } = message
  const body = Buffer.from(data.buffer, data.byteOffset, data.byteLength)
  return { topic: subject, body, id: headers?.get('Nats-Msg-Id') || null, sequence }
}
