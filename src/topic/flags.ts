import {
  contents,
  type Flag,
  flag,
  flagTable,
  jwtKey,
  mebibytes,
  oneOf,
  onOff,
  optionalListener,
  parseDecimal,
  readJwtKey,
  Reason,
  UsageError,
  type Values,
  wholeNumber,
  withReason,
} from '../config/flag.ts'
import type { ListenAddress } from '../edge/network/address.ts'
import { type AllowedOrigins, parseOrigins } from '../edge/http/origin.ts'
import { isRejection } from '../hub/rejection.ts'
import { parseGrant, type Pattern } from './pattern.ts'
import { fedmsgVerifier, type Verifier } from './signature.ts'
import type { SourceOptions } from './source.ts'
import { parseSourceUrl, type SourceUrl } from './sources/open.ts'

export type TopicConfig = Readonly<{
  /** The message bus's URL; `files` holds its certificates and credentials. */
  source: SourceUrl
  files: Pick<SourceOptions, 'ca' | 'certificate' | 'key' | 'credentials'>
  /** The address of this door's own listener, or null. */
  listen: ListenAddress | null
  origins: AllowedOrigins
  /** The JWT signing key; null if everybody may read everything. */
  jwtKey: Buffer | null
  /** The topics readable without a token when there is a key. */
  open: readonly Pattern[]
  /** The upper bound of what any client may publish to. */
  publishable: readonly Pattern[]
  /** Whether Moksha clients' patterns match whole topics instead of prefixes. */
  strict: boolean
  /** Keys that are removed from each body. */
  strip: readonly string[]
  /** With `text`, bodies need not be JSON and are delivered as strings. */
  body: 'json' | 'text'
  /** Checks that a message has an authorized signature; null if all messages are trusted. */
  verify: Verifier | null
  /** Retention limits: messages per topic, and total bytes. */
  keep: number
  memoryBytes: number
  maxBodyBytes: number
}>

const maxKept = 100_000
const maxMebibytes = 64 * 1024
const maxKibibytes = 64 * 1024

const patterns = {
  value: 'PATTERNS',
  default: '',
  takes:
    'patterns of topics, separated by commas: * is one word, # at the end any number, prefix:TEXT a beginning',
  parse: parsePatterns,
} as const satisfies Partial<Flag<unknown>>

const flags = {
  topic: flag({
    secret: true,
    value: 'URL',
    default: '',
    help: 'also serve the topics of a message bus, at /topics and /ws/topics, and to Moksha clients at /',
    meaning:
      'Also serve the topics of a message bus: to Moksha and fedmsg clients at `/` and to other clients at `/ws/topics` and `/topics/events`, with a page at `/topics`. `local:` is an in-process bus',
    takes: 'the URL of a message bus',
    parse: (text) => (text === '' ? null : withReason(() => parseSourceUrl(text))),
  }),
  'topic-listen': flag({
    ...optionalListener,
    help: 'additional address that serves only topics',
    meaning:
      'An additional address that serves only topics, even at `/`, whatever the request asks for. It uses TLS if `-listen` does',
  }),
  'topic-origin': flag({
    value: 'ORIGIN',
    default: '*',
    help: 'origin of the pages that may read topics, as for -origin',
    meaning: 'Origins of the pages that may read topics, as for `-origin`',
    takes: 'an origin like https://www.example.org, several separated by commas, or *',
    parse: (text) => withReason(() => parseOrigins(text)),
  }),
  'topic-ca': flag({
    ...contents,
    help: "CA certificates for verifying the bus's certificate, in PEM",
    meaning:
      "CA certificates in PEM for verifying the bus's certificate. By default the runtime's CAs are trusted",
    takes: 'a file with certificates in PEM',
  }),
  'topic-cert': flag({
    ...contents,
    help: 'client certificate to present to the bus, in PEM',
    meaning: 'With `-topic-key`: the client certificate to present to the bus, in PEM',
    takes: 'a file with a certificate in PEM',
  }),
  'topic-key': flag({
    ...contents,
    help: 'key for -topic-cert, in PEM, without a passphrase',
    meaning: 'The key for `-topic-cert`, in PEM, without a passphrase',
    takes: 'a file with the key of -topic-cert in PEM',
  }),
  'topic-creds': flag({
    ...contents,
    help: 'NATS credentials file',
    meaning: 'A NATS credentials file, as written by `nsc`',
    takes: 'a file with credentials of NATS',
  }),
  'topic-verify': flag({
    ...contents,
    help: "CA certificates of fedmsg's publishers, in PEM; messages that they did not sign are dropped",
    meaning:
      "Certificates in PEM of the CAs that signed the certificates of fedmsg's publishers. If set, a message that none of these publishers has signed is dropped",
    takes: 'a file with certificates in PEM',
    parse(text, context): Verifier | null {
      const authorities = contents.parse(text, context)
      return authorities === null ? null : withReason(() => fedmsgVerifier(authorities, Date.now))
    },
  }),
  'topic-jwtkey': flag({
    ...jwtKey,
    help: 'JWT signing key (HS256); if set, reading topics requires a JWT',
    meaning:
      'The JWT signing key (HS256), at least 32 bytes. If it is set, clients can read the topics that their JWT allows; without a JWT they can read only the topics in `-topic-public`',
  }),
  'topic-jwtkey-base64': flag({
    ...onOff,
    help: 'the value of -topic-jwtkey is in Base64',
    meaning: 'The value of `-topic-jwtkey` is in Base64',
  }),
  'topic-public': flag({
    ...patterns,
    help: 'with -topic-jwtkey: topics that can be read without a JWT',
    meaning: 'With `-topic-jwtkey`: the topics that can be read without a JWT',
  }),
  'topic-publish': flag({
    ...patterns,
    help: 'topics that clients may publish to; none by default',
    meaning:
      "The topics that clients may publish to; none by default. With `-topic-jwtkey`, the client's JWT must allow it too",
  }),
  'topic-strict': flag({
    ...onOff,
    help: "patterns from Moksha clients match whole topics, as with Moksha's zmq_strict",
    meaning:
      "Patterns from Moksha clients match whole topics instead of prefixes, as with Moksha's `zmq_strict`",
  }),
  'topic-strip': flag({
    value: 'KEYS',
    default: '',
    help: 'keys to remove from each message, for example signature,certificate',
    meaning:
      "Keys to remove from each message, comma-separated. `signature,certificate` makes fedmsg's messages two thirds shorter",
    takes: 'keys of JSON objects, separated by commas',
    parse: (text) => (text === '' ? [] : text.split(',').map((key) => key.trim())),
  }),
  'topic-body': flag({
    ...oneOf(['json', 'text']),
    value: 'FORM',
    default: 'json',
    help: 'format of messages: json, or text, which is delivered as a string',
    meaning: 'The format of messages: `json` or `text`. With `text`, each message is delivered as a string',
  }),
  'topic-keep': flag({
    ...wholeNumber(0, maxKept),
    default: '100',
    help: 'how many messages per topic are kept for clients that reconnect',
    meaning: 'How many messages per topic are kept for clients that reconnect',
  }),
  'topic-memory': flag({
    ...mebibytes(maxMebibytes),
    default: '64',
    help: 'maximum total memory for kept messages, in MiB',
    meaning: 'Maximum total memory for kept messages, in MiB',
  }),
  'topic-maxbody': flag({
    value: 'KIB',
    default: '256',
    help: 'maximum size of a bus message, in KiB; larger ones are dropped',
    meaning: 'Maximum size of a bus message, in KiB. Larger ones are dropped',
    takes: `kibibytes, from 1 to ${maxKibibytes}`,
    parse: (text) => Math.round(parseDecimal(text, 1, maxKibibytes) * 1024),
  }),
} as const

/** The topic door's part of the command line; without -topic it is not served. */
export const topicFlags = flagTable(flags, (values): TopicConfig | null => {
  if (!values.topic) return null
  const key = readJwtKey('topic-jwtkey', values['topic-jwtkey'], values['topic-jwtkey-base64'])
  if (!key && values['topic-public'].length > 0)
    throw new UsageError('-topic-public goes with -topic-jwtkey: without it everything is public')
  return {
    source: values.topic,
    files: readFiles(values),
    listen: values['topic-listen'],
    origins: values['topic-origin'],
    jwtKey: key,
    open: values['topic-public'],
    publishable: values['topic-publish'],
    strict: values['topic-strict'],
    strip: values['topic-strip'],
    body: values['topic-body'],
    verify: values['topic-verify'],
    keep: values['topic-keep'],
    memoryBytes: values['topic-memory'],
    maxBodyBytes: values['topic-maxbody'],
  }
})

function readFiles(values: Values<typeof flags>): TopicConfig['files'] {
  const certificate = values['topic-cert']
  const key = values['topic-key']
  if ((certificate === null) !== (key === null)) {
    const [given, missing] = key === null ? (['cert', 'key'] as const) : (['key', 'cert'] as const)
    throw new UsageError(
      `-topic-${missing} takes ${flags[`topic-${missing}`].takes}: -topic-${given} is not given without it`,
    )
  }
  return { ca: values['topic-ca'], certificate, key, credentials: values['topic-creds'] }
}

function parsePatterns(text: string): Pattern[] {
  const given = text
    .split(',')
    .map((part) => part.trim())
    .filter((part) => part !== '')
  return given.map((part) => {
    const pattern = parseGrant(part)
    if (isRejection(pattern)) throw new Reason(pattern.text)
    return pattern
  })
}
