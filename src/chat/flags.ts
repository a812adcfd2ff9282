import { flag, flagTable, onOff, Reason } from '../config/flag.ts'

/** `schema` has the chat's tables. */
export type ChatConfig = Readonly<{ schema: string }>

/** The chat door's part of the command line; without -chat it is not served. */
export const chatFlags = flagTable(
  {
    chat: flag({
      ...onOff,
      help: 'also serve the chat, at /ws/chat and /chat, and to nodejschat clients at /',
      meaning:
        'Also serve the chat (rooms with session keys): to nodejschat clients at `/` and to other clients at `/ws/chat`, with a page at `/chat` ([chat.md](../clients/chat.md))',
    }),
    'chat-schema': flag({
      value: 'NAME',
      default: 'chat',
      help: "schema of the chat's tables, which may be existing nodejschat tables",
      meaning:
        "Schema of the chat's tables. They are created if they do not exist; existing nodejschat tables (usually in `public`) are used as they are",
      takes: 'the name of a schema: small letters, digits and _',
      parse: parseSchema,
    }),
  },
  (values): ChatConfig | null => (values.chat ? { schema: values['chat-schema'] } : null),
)

function parseSchema(text: string): string {
  if (!/^(?!pg_)[a-z_][a-z0-9_]{0,62}$/.test(text)) throw new Error('no plain name')
  if (text === 'plenum' || text === 'information_schema') throw new Reason('this one is taken')
  return text
}
