import { randomUUID } from 'node:crypto'
import { copyWords, isCopy } from '../../db/backup/restored.ts'
import { printable } from '../../edge/text/printable.ts'
import { shortened } from '../../edge/text/shortened.ts'
import { readAssociationLanguage } from '../../secretariat/activity/field-words.ts'
import { onOwnDatabase } from '../own-command.ts'
import type { WebhookConfig } from '../webhook-flags.ts'
import { type DeliveryFailure, deliverMessage } from './deliver.ts'
import { webhookTextsIn } from './message.ts'
import { noteCall } from './queue.ts'

/** A receiver may quote the address, whose path and query are its password. */
function withoutAddress(text: string, url: string): string {
  const { pathname, search, searchParams } = new URL(url)
  const parts = [pathname, search, ...searchParams.values()].flatMap((part) => part.match(/[\w-]{4,}/g) ?? [])
  return parts
    .toSorted((a, b) => b.length - a.length)
    .reduce((rest, part) => rest.replaceAll(part, '…'), text)
}

function describeFailure({ reason, status, answer }: DeliveryFailure, { url, key }: WebhookConfig): string {
  const lines = [`the receiver did not take the message: ${reason}`]
  const said = withoutAddress(answer, url).replace(/\s+/g, ' ').trim()
  if (said !== '') lines.push(`it said: ${printable(shortened(said, 200))}`)
  if (key !== null && (status === 400 || status === 500))
    lines.push('if it is a chat, remove -webhook-secret: then it gets only the text')
  return lines.join('\n')
}

export const webhookCommand = onOwnDatabase({
  name: 'webhook',
  args: '',
  help: 'send a test message to -webhook',
  manual:
    'Sends a message of the type "test" to the address of -webhook, and says whether the receiver took it.',
  async run(sql, _input, { config: { webhook } }) {
    if (!webhook) return { text: 'nothing is sent: -webhook is not set', ok: false }
    if (await isCopy(sql)) return { text: `nothing is sent: ${copyWords}`, ok: false }
    const failure = await deliverMessage(webhook, {
      id: `msg_${randomUUID()}`,
      type: 'test',
      timestamp: new Date().toISOString(),
      text: webhookTextsIn(await readAssociationLanguage(sql))('test'),
      data: {},
    })
    if (failure !== null) return { text: describeFailure(failure, webhook), ok: false }
    await noteCall(sql, null)
    return { text: 'the receiver took the message', ok: true }
  },
})
