import { calledUrl, flag, flagTable, onOff, UsageError } from '../config/flag.ts'

export type WebhookConfig = Readonly<{ url: string; key: Buffer; tellsOfGroups: boolean }>

const secretForm = '24 to 64 random bytes in Base64, as "openssl rand -base64 32" prints them'

export const webhookFlags = flagTable(
  {
    webhook: flag({
      ...calledUrl,
      help: 'URL to notify when a vote opens, ends soon or has a result',
      meaning:
        "The URL to notify when one of the association's votes opens, ends soon or has a result. It needs `-webhook-secret`",
    }),
    'webhook-secret': flag({
      secret: true,
      value: 'KEY',
      default: '',
      takes: secretForm,
      help: 'key that signs the calls of -webhook',
      meaning: 'The key that signs the calls of `-webhook`. It may begin with `whsec_`',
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
  ({ webhook: url, 'webhook-secret': key, 'webhook-groups': tellsOfGroups }): WebhookConfig | null => {
    if (url === null) return null
    if (key === null) throw new UsageError(`-webhook-secret takes ${secretForm}: -webhook needs it`)
    return { url, key, tellsOfGroups }
  },
)
