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
import type { ListenAddress } from '../edge/address.ts'
import { type AllowedOrigins, parseOrigins } from '../edge/origin.ts'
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
  /** Keys that are taken out of each body. */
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
    help: 'serve the topics of a message bus too, at /topics and /ws/topics, and to clients of Moksha at /',
    meaning:
      'Serve the topics of a message bus too: to clients of Moksha and fedmsg at `/`, to others at `/ws/topics` and `/topics/events`, with a page at `/topics`. `local:` is a bus within this process',
    takes: 'the URL of a message bus',
    parse: (text) => (text === '' ? null : withReason(() => parseSourceUrl(text))),
  }),
  'topic-listen': flag({
    ...optionalListener,
    help: 'one more address at which only topics are served',
    meaning:
      'One more address at which only topics are served, at `/` too whatever is asked for there. It speaks TLS where `-listen` does',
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
    help: "who has signed the bus's certificate, in PEM",
    meaning: "Certificates in PEM of who has signed that of the bus; without it the runtime's are believed",
    takes: 'a file with certificates in PEM',
  }),
  'topic-cert': flag({
    ...contents,
    help: 'certificate in PEM that the bus is shown',
    meaning: 'With `-topic-key`: the certificate in PEM that the bus is shown',
    takes: 'a file with a certificate in PEM',
  }),
  'topic-key': flag({
    ...contents,
    help: 'its key in PEM, without a passphrase',
    meaning: 'Its key in PEM, without a passphrase',
    takes: 'a file with the key of -topic-cert in PEM',
  }),
  'topic-creds': flag({
    ...contents,
    help: 'credentials file of NATS',
    meaning: 'A credentials file of NATS, as `nsc` writes it',
    takes: 'a file with credentials of NATS',
  }),
  'topic-verify': flag({
    ...contents,
    help: "who has signed the certificates of fedmsg's publishers, in PEM: what they did not sign is left out",
    meaning:
      "Certificates in PEM of who has signed those of fedmsg's publishers. With it a message that none of these has signed is left out",
    takes: 'a file with certificates in PEM',
    parse(text, context): Verifier | null {
      const authorities = contents.parse(text, context)
      return authorities === null ? null : withReason(() => fedmsgVerifier(authorities, Date.now))
    },
  }),
  'topic-jwtkey': flag({
    ...jwtKey,
    help: 'key that JWTs are signed with (HS256): topics are read with a JWT only then',
    meaning:
      'Key that JWTs are signed with (HS256). With it topics are read by those whose JWT says so, and without a JWT only those of `-topic-public`. 32 bytes at least',
  }),
  'topic-jwtkey-base64': flag({
    ...onOff,
    help: 'that key is given in Base64',
    meaning: 'That key is given in Base64',
  }),
  'topic-public': flag({
    ...patterns,
    help: 'with -topic-jwtkey: what is read without a JWT',
    meaning: 'With `-topic-jwtkey`: which topics are read without a JWT',
  }),
  'topic-publish': flag({
    ...patterns,
    help: 'to which topics clients may publish; to none without it',
    meaning:
      'To which topics clients may publish; to none without it. With `-topic-jwtkey` their JWT has to allow it too',
  }),
  'topic-strict': flag({
    ...onOff,
    help: 'patterns of clients of Moksha are whole topics, as with its zmq_strict',
    meaning: "Patterns of Moksha's clients are whole topics and not beginnings, as with its `zmq_strict`",
  }),
  'topic-strip': flag({
    value: 'KEYS',
    default: '',
    help: 'keys that are taken out of each message, as signature,certificate',
    meaning:
      'Keys, comma-separated, that are taken out of each message: `signature,certificate` makes those of fedmsg shorter by two thirds',
    takes: 'keys of JSON objects, separated by commas',
    parse: (text) => (text === '' ? [] : text.split(',').map((key) => key.trim())),
  }),
  'topic-body': flag({
    ...oneOf(['json', 'text']),
    value: 'FORM',
    default: 'json',
    help: 'what messages are: json, or text, which is told as a string',
    meaning: 'What messages are: `json`, or `text`, of which each is told as a string',
  }),
  'topic-keep': flag({
    ...wholeNumber(0, maxKept),
    default: '100',
    help: 'how many messages of each topic are kept for those who come back',
    meaning: 'How many messages of each topic are kept for those who come back',
  }),
  'topic-memory': flag({
    ...mebibytes(maxMebibytes),
    default: '64',
    help: 'how much memory they may take in all, in MiB',
    meaning: 'How much memory they may take in all, in MiB',
  }),
  'topic-maxbody': flag({
    value: 'KIB',
    default: '256',
    help: 'longest message of the bus in KiB; a longer one is left out',
    meaning: 'Longest message of the bus, in KiB. A longer one is left out',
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
