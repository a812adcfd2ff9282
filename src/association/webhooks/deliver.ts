import { createHmac } from 'node:crypto'
import { type Call, CallFailed, call } from '../../edge/http/outgoing.ts'
import type { WebhookConfig } from '../webhook-flags.ts'
import type { WebhookMessage } from './message.ts'

const answerWithinMs = 15_000
const json = { 'content-type': 'application/json' }

/** `answer` has the receiver's own words. They may quote the address, so they are never stored or logged. */
export type DeliveryFailure = Readonly<{ reason: string; status: number | null; answer: string }>

/** With a key it is signed as Standard Webhooks says. Without one it is for a chat, and chats refuse fields that they do not know. */
function requestOf(key: Buffer | null, { id, ...payload }: WebhookMessage): Pick<Call, 'headers' | 'body'> {
  if (key === null) return { headers: json, body: JSON.stringify({ text: payload.text }) }
  const body = JSON.stringify(payload)
  const seconds = String(Math.floor(Date.now() / 1000))
  const headers = {
    ...json,
    'webhook-id': id,
    'webhook-timestamp': seconds,
    'webhook-signature': `v1,${createHmac('sha256', key).update(`${id}.${seconds}.${body}`).digest('base64')}`,
  }
  return { headers, body }
}

/** Returns null on success. */
export async function deliverMessage(
  { url, key }: WebhookConfig,
  message: WebhookMessage,
): Promise<DeliveryFailure | null> {
  try {
    const limits = { withinMs: answerWithinMs, maxBytes: 0, maxRefusalBytes: 4096 }
    const { status, text } = await call(url, { ...requestOf(key, message), ...limits, method: 'POST' })
    return status >= 200 && status < 300 ? null : { reason: `the answer was ${status}`, status, answer: text }
  } catch (error) {
    return { reason: error instanceof CallFailed ? error.message : 'no answer', status: null, answer: '' }
  }
}
