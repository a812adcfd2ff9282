import { randomUUID } from 'node:crypto'
import { copyWords, isCopy } from '../../db/backup/restored.ts'
import { readAssociationLanguage } from '../../secretariat/activity/field-words.ts'
import { onOwnDatabase } from '../own-command.ts'
import { deliverMessage } from './deliver.ts'
import { webhookTextsIn } from './message.ts'
import { noteCall } from './queue.ts'

export const webhookCommand = onOwnDatabase({
  name: 'webhook',
  args: '',
  help: 'send a test message to -webhook',
  manual:
    'Sends a signed message of the type "test" to the address of -webhook, and says whether the receiver took it.',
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
    if (failure !== null) return { text: `the receiver did not take the message: ${failure}`, ok: false }
    await noteCall(sql, null)
    return { text: 'the receiver took the message', ok: true }
  },
})
