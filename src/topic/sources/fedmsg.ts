import type { MessageProperties } from 'amqplib'
import { tryJson } from '../../edge/text/json.ts'

/**
 * Wraps a fedora-messaging message in the envelope that fedmsg clients expect, as Fedora's bridge did. The
 * timestamp and year come from `sent-at`, so that all nodes agree. A non-JSON body is returned unchanged.
 *
 * @param count the number of messages that this process has wrapped, including this one
 */
export function fedmsgEnvelope(
  topic: string,
  body: Buffer,
  properties: MessageProperties,
  count: number,
): Buffer {
  const id = String(properties.messageId ?? '')
  const sentAt = Date.parse(String(properties.headers?.['sent-at'] ?? ''))
  const time = Number.isNaN(sentAt) ? Date.now() : sentAt
  const envelope = JSON.stringify({
    username: 'amqp-bridge',
    i: count,
    timestamp: Math.floor(time / 1000),
    msg_id: /^\d{4}-/.test(id) ? id : `${new Date(time).getUTCFullYear()}-${id}`,
    topic,
  })
  // Validate the body, or it could inject keys into the envelope.
  if (tryJson(body.toString()) === undefined) return body
  return Buffer.concat([Buffer.from(`${envelope.slice(0, -1)},"msg":`), body, Buffer.from('}')])
}
