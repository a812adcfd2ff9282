import {
  calledUrl,
  decodeJwtKey,
  flag,
  flagTable,
  jwtKey,
  mebibytes,
  minKeyBytes,
  onOff,
  parseDecimal,
  UsageError,
  withReason,
} from '../config/flag.ts'
import { type AllowedOrigins, parseOrigins } from '../edge/http/origin.ts'

export type DocumentConfig = Readonly<{
  origins: AllowedOrigins
  /** The credentials for the management API; null disables it. */
  credentials: Readonly<{ user: string; password: string }> | null
  /** The JWT signing key; null if JWTs are not accepted. */
  jwtKey: Buffer | null
  expirationMs: number | null
  webhook: string | null
  maxMessage: number
  maxSize: number
  maxTotal: number
}>

const maxExpirationSeconds = 10 * 366 * 24 * 3600
const maxMebibytes = 1024
const maxTotalMebibytes = 1024 * 1024
/** A shorter password earns a warning. `AuthThrottle` allows a few thousand guesses a day. */
const minPasswordLength = 12

const flags = {
  document: flag({
    ...onOff,
    help: 'also serve shared documents to Zwibbler clients, at /socket',
    meaning:
      'Also serve shared documents to Zwibbler clients, at `/socket` ([document.md](../clients/document.md))',
  }),
  'document-origin': flag({
    value: 'ORIGIN',
    default: '*',
    help: 'origin of the pages that may open documents, as for -origin',
    meaning: 'Origins of the pages that may open documents, as for `-origin`',
    takes: 'an origin like https://www.example.org, several separated by commas, or *',
    parse: (text) => withReason(() => parseOrigins(text)),
  }),
  'document-user': flag({
    // An invalid value could be "name:password", so it must not be echoed.
    secret: true,
    value: 'NAME',
    default: '',
    help: 'user name for applications that manage documents',
    meaning:
      'The user name for applications that manage documents. Without a name and a password, management is disabled',
    takes: 'a name without a colon',
    filled: true,
    parse: parseUser,
  }),
  'document-password': flag({
    secret: true,
    value: 'PASSWORD',
    default: '',
    help: 'password for -document-user; without both, document management is disabled',
    meaning: `The password for \`-document-user\`; one of fewer than ${minPasswordLength} characters gets a warning. Prefer the environment variable: everyone on the machine can read command lines`,
    takes: 'a password',
    filled: true,
    parse: (text) => text || null,
  }),
  'document-jwtkey': flag({
    ...jwtKey,
    takes: 'a key',
    help: 'JWT signing key (HS256); if set, opening a document requires a token or a JWT',
    meaning:
      'The JWT signing key (HS256); one of fewer than 32 bytes gets a warning. If it is set, opening a document requires a token or a JWT; knowing its id is not enough',
  }),
  'document-jwtkey-base64': flag({
    ...onOff,
    help: 'the value of -document-jwtkey is in Base64',
    meaning: 'The value of `-document-jwtkey` is in Base64',
  }),
  'document-expiration': flag({
    value: 'SECONDS',
    default: 'never',
    help: 'how long an unused document is kept',
    meaning: 'How long a document is kept if nobody opens it or writes to it; `never` keeps it for ever',
    takes: 'never, or seconds, 1 or more',
    parse: (text) =>
      text === 'never' ? null : Math.round(parseDecimal(text, 1, maxExpirationSeconds) * 1000),
  }),
  'document-webhook': flag({
    ...calledUrl,
    help: 'URL to call when nobody has had a document open for 10 seconds',
    meaning: 'The URL to call 10 seconds after the last client has left a document',
  }),
  'document-maxmessage': flag({
    ...mebibytes(maxMebibytes),
    default: '16',
    help: 'maximum size of a client message, in MiB',
    meaning: 'Maximum size of a client message, in MiB',
  }),
  'document-maxsize': flag({
    ...mebibytes(maxMebibytes),
    default: '256',
    help: 'maximum size of a document, in MiB',
    meaning: 'Maximum size of a document, in MiB',
  }),
  'document-maxtotal': flag({
    ...mebibytes(maxTotalMebibytes),
    default: '1024',
    help: 'maximum total size of documents created without a token, a JWT or credentials, in MiB',
    meaning:
      'Maximum total size of the documents created without a token, a JWT or credentials, in MiB. Such documents can be created only if `-document-jwtkey` is not set',
  }),
} as const

/** The document door's part of the command line; without -document it is not served. */
export const documentFlags = flagTable(flags, (values): DocumentConfig | null => {
  if (!values.document) return null
  const user = values['document-user']
  const password = values['document-password']
  for (const [name, given, other] of [
    ['document-password', password, user],
    ['document-user', user, password],
  ] as const)
    if (!given && other)
      throw new UsageError(
        `-${name} takes ${flags[name].takes}: -document-user and -document-password go together`,
      )
  return {
    origins: values['document-origin'],
    credentials: user && password ? { user, password } : null,
    jwtKey: decodeJwtKey('document-jwtkey', values['document-jwtkey'], values['document-jwtkey-base64']),
    expirationMs: values['document-expiration'],
    webhook: values['document-webhook'],
    maxMessage: values['document-maxmessage'],
    maxSize: values['document-maxsize'],
    maxTotal: values['document-maxtotal'],
  }
})

/** A warning if anybody who reaches the document door may create documents; null if tokens or JWTs are required. */
export function anonymousDocuments(config: Pick<DocumentConfig, 'jwtKey'> | null): string | null {
  return config && !config.jwtKey
    ? 'anybody may create documents, and write to those whose ids they know: -document-jwtkey asks for tokens or JWTs'
    : null
}

/** Warnings about secrets that can be guessed. They are not refused, because installations run with such secrets. */
export function shortSecrets({ credentials, jwtKey }: DocumentConfig): string[] {
  const warnings: string[] = []
  if (credentials && Array.from(credentials.password).length < minPasswordLength)
    warnings.push(`-document-password can be guessed: give it ${minPasswordLength} characters at least`)
  if (jwtKey && jwtKey.length < minKeyBytes)
    warnings.push(`-document-jwtkey can be guessed from any JWT: give it ${minKeyBytes} bytes at least`)
  return warnings
}

function parseUser(text: string): string | null {
  if (text.includes(':')) throw new Error('a colon ends the name')
  return text || null
}
