import { calledUrl, flag, flagTable, onOff } from '../config/flag.ts'

/** Without a `key` the receiver is a chat. */
export type WebhookConfig = Readonly<{ url: string; key: Buffer | null; tellsOfGroups: boolean }>

const secretForm = '24 to 64 random bytes in Base64, as "openssl rand -base64 32" prints them'

export const webhookFlags = flagTable(
  {
    webhook: flag({
      ...calledUrl,
      help: 'URL to notify of what all voters are told',
      meaning:
        'The URL to notify of what all voters are told. Without `-webhook-secret` it gets only a text, as chats need',
    }),
    'webhook-secret': flag({
      secret: true,
      value: 'KEY',
      default: '',
      takes: secretForm,
      help: 'key that signs the calls of -webhook',
      meaning:
        'The key that signs the calls of `-webhook`, which then have data for a program. It may begin with `whsec_`',
      parse(text): Buffer | null {
        if (text === '') return null
        const encoded = text.replace(/^whsec_/, '')
        const key = Buffer.from(encoded, 'base64')
        if (key.toString('base64') !== encoded || key.length < 24 || key.length > 64)
          throw new Error('no such key')
        return key
      },
    }),
    'webhook-groups': flag({
      ...onOff,
      help: "also notify -webhook of groups' votes",
      meaning:
        'Also notify `-webhook` of the meetings and votes of a group, such as the board, or of chosen members',
    }),
  },
  ({ webhook: url, 'webhook-secret': key, 'webhook-groups': tellsOfGroups }): WebhookConfig | null =>
    url === null ? null : { url, key, tellsOfGroups },
)
