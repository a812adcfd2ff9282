import { createHmac } from 'node:crypto'
import { notify } from '../../edge/http/outgoing.ts'
import type { WebhookConfig } from '../webhook-flags.ts'
import type { WebhookMessage } from './message.ts'

const answerWithinMs = 15_000

/** Posts a message, signed as Standard Webhooks says. Returns null on success, otherwise the reason. */
export function deliverMessage(
  { url, key }: WebhookConfig,
  { id, ...payload }: WebhookMessage,
): Promise<string | null> {
  const body = JSON.stringify(payload)
  const seconds = String(Math.floor(Date.now() / 1000))
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': seconds,
    'webhook-signature': `v1,${createHmac('sha256', key).update(`${id}.${seconds}.${body}`).digest('base64')}`,
  }
  return notify(url, { headers, body, withinMs: answerWithinMs })
}
