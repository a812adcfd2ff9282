import { setTimeout as wait } from 'node:timers/promises'
import { isCopy } from '../../db/backup/restored.ts'
import { isUnavailable } from '../../db/failure.ts'
import { stackOf } from '../../edge/log/log.ts'
import type { Node } from '../../hub/door.ts'
import type { Log } from '../events.ts'
import type { WebhookConfig } from '../webhook-flags.ts'
import { maxTextFor } from './chat-text.ts'
import { deliverMessage } from './deliver.ts'
import { writeMessage } from './message.ts'
import {
  claimEvent,
  enableWebhook,
  finishEvent,
  isStillWanted,
  noteCall,
  queueEvents,
  retryEvent,
} from './queue.ts'

/** How long a shutdown waits for the call that is on its way. */
const drainMs = 3000

export type WebhookSender = Readonly<{ drain: () => Promise<void>; close: () => void }>

/** Sends at most one event, which also keeps within the rate that chats allow. */
async function sendNext(node: Node, webhook: WebhookConfig, base: string): Promise<void> {
  const { sql } = node
  const log: Log = node.log
  if (await isCopy(sql)) return
  await queueEvents(sql)
  const event = await claimEvent(sql)
  if (!event) return
  const about = { type: event.type, meeting: event.meeting }
  const message = (await isStillWanted(sql, event))
    ? await writeMessage(sql, event, base, maxTextFor(webhook))
    : null
  if (!message) {
    log({ level: 'info', event: 'voteWebhookDropped', ...about })
    return await finishEvent(sql, event)
  }
  const failure = await deliverMessage(webhook, message)
  await noteCall(sql, failure?.reason ?? null)
  if (failure === null) return await finishEvent(sql, event)
  const isGone = failure.status === 410
  if (isGone) await finishEvent(sql, event)
  const isRetried = !isGone && (await retryEvent(sql, event))
  log({
    level: 'warn',
    event: isRetried ? 'voteWebhookFailed' : 'voteWebhookGivenUp',
    ...about,
    attempt: event.tries,
    error: failure.reason,
  })
}

/** Every node with the flag sends. `base` is the address of the pages. */
export async function startWebhooks(
  node: Node,
  webhook: WebhookConfig,
  base: string,
): Promise<WebhookSender> {
  const log: Log = node.log
  await enableWebhook(node.sql, webhook.tellsOfGroups)
  let sending: Promise<void> | null = null
  // While the database is away, the queue of invitations logs that.
  const report = (error: unknown): void => {
    if (!isUnavailable(error))
      log({ level: 'error', event: 'unexpected', where: 'webhook', error: stackOf(error) })
  }
  const timer = setInterval(() => {
    sending ??= sendNext(node, webhook, base)
      .catch(report)
      .finally(() => (sending = null))
  }, node.pollMs)
  return {
    async drain() {
      clearInterval(timer)
      if (sending) await Promise.race([sending, wait(drainMs, null, { ref: false })])
    },
    close: () => clearInterval(timer),
  }
}
