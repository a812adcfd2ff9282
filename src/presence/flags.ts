import type { JWK } from 'jose'
import {
  calledUrl,
  contents,
  flag,
  flagTable,
  oneOf,
  onOff,
  optionalListener,
  parseDecimal,
  Reason,
  seconds,
  secretContents,
  UsageError,
  type Values,
} from '../config/flag.ts'
import type { ListenAddress } from '../edge/network/address.ts'
import { decodeJson } from '../edge/files/json-file.ts'
import { findUndecoded } from '../edge/files/text-file.ts'
import { maxSettingBytes } from '../edge/files/read-file.ts'
import { readPublicKey } from '../edge/tokens/jwt.ts'

/** An application's key for the HTTP API. `domain` restricts it to one domain; null allows all. */
export type ApiKey = Readonly<{ name: string; secret: string; domain: string | null }>

/** The key source for verifying JWTs. */
export type TokenKey =
  | Readonly<{ type: 'secret'; key: Buffer }>
  | Readonly<{ type: 'public'; key: JWK }>
  | Readonly<{ type: 'published'; url: string }>

export type PresenceConfig = Readonly<{
  /** The domain for credentials that name none. */
  domain: string
  graceMs: number
  pingMs: number
  /** The name of the session's cookie. */
  cookie: string
  /** Whether to accept pages that do not prove that they are from the session's own origin. */
  foreign: boolean
  /** Null if JWTs are not accepted. */
  tokenKey: TokenKey | null
  audience: string | null
  issuer: string | null
  keys: readonly ApiKey[]
  /** The API's own listen address; null serves it on -listen. */
  listen: ListenAddress | null
  /** The default rights for credentials without the corresponding claim. */
  watch: 'none' | 'all'
  links: 'none' | 'any'
  hooks: Readonly<Record<'peer' | 'connect' | 'webhook' | 'actions', string | null>>
  /** The secret that signs calls to the application; '' if unset. */
  hookSecret: string
  iceServers: readonly unknown[]
  /** How long the log is kept. */
  keepDays: number
}>

const minSecretLength = 32
const maxNameBytes = 255
const maxDays = 3650

const flags = {
  presence: flag({
    ...onOff,
    help: 'also serve presence, at /ws/presence: who is online, events for users, links between browsers',
    meaning:
      'Also serve presence, at `/ws/presence`: who is online, events for users, and links between browsers ([presence.md](../clients/presence.md))',
  }),
  'presence-domain': flag({
    value: 'NAME',
    default: 'default',
    help: 'domain for users whose credential does not name one',
    meaning:
      'The domain for users whose credential does not name one. Users in different domains cannot see each other',
    takes: `a name of at most ${maxNameBytes} bytes`,
    parse(text) {
      if (text === '' || Buffer.byteLength(text) > maxNameBytes || text.includes('\0'))
        throw new Error('no name')
      return text
    },
  }),
  'presence-grace': flag({
    ...seconds(0),
    default: '5',
    help: 'how long a client may be disconnected before it counts as gone',
    meaning: 'How long a client may be disconnected before it counts as gone; 0 means immediately',
  }),
  'presence-ping': flag({
    ...seconds(1),
    default: '10',
    help: 'interval between pings, as for -ping',
    meaning: 'Interval between pings to presence clients, as for `-ping`',
  }),
  'presence-cookie': flag({
    value: 'NAME',
    default: 'session',
    help: 'name of the session cookie',
    meaning: "Name of the cookie that holds a session's token",
    takes: 'a name of a cookie',
    parse(text) {
      if (!/^[\w!#$%&'*+.^`|~-]{1,64}$/.test(text)) throw new Error('no name')
      return text
    },
  }),
  'presence-foreign': flag({
    ...onOff,
    help: 'accept the session cookie from pages that do not prove they are from its origin',
    meaning:
      'Accept the session cookie even from pages that do not prove that they can read the cookie `domestic`. Applications see `domestic: false`',
  }),
  'presence-jwtkey': flag({
    ...contents,
    help: 'key for verifying JWTs: a public key in PEM, or a secret',
    meaning:
      'A file with the key for verifying JWTs: a public key in PEM (Ed25519, ECDSA or RSA), or a secret for HMAC. The secret is text of at least 32 bytes, not counting the trailing newline',
    takes: `a file with a public key in PEM, or a secret of ${minSecretLength} bytes at least`,
    parse(text, context): TokenKey | null {
      const key = secretContents.parse(text, context)
      return key === null ? null : readTokenKey(key)
    },
  }),
  'presence-jwks': flag({
    ...calledUrl,
    help: 'URL of the public keys for verifying JWTs (JWKS)',
    meaning: 'The URL of the public keys (JWKS) for verifying JWTs. It needs `-presence-audience`',
  }),
  'presence-audience': flag({
    value: 'NAME',
    default: '',
    help: 'audience that JWTs must name (aud)',
    meaning: 'The audience that JWTs must name in their `aud` claim',
    takes: 'a name',
    parse: (text) => text || null,
  }),
  'presence-issuer': flag({
    value: 'NAME',
    default: '',
    help: 'issuer that JWTs must name (iss)',
    meaning: 'The issuer that JWTs must name in their `iss` claim, character for character',
    takes: 'a name',
    parse: (text) => text || null,
  }),
  'presence-keys': flag({
    ...contents,
    help: 'file with keys for the HTTP API, one name:secret or name:secret:domain per line',
    meaning:
      'A file with the keys of the applications that may use the HTTP API, one per line: `name:secret`, or `name:secret:domain` for a key that is restricted to one domain. A secret has at least 32 characters, and no colon or space. Without the file the API is disabled',
    takes: `a file with lines of name:secret or name:secret:domain, with secrets of ${minSecretLength} characters at least`,
    parse: (text, context) => readApiKeys(contents.parse(text, context) ?? ''),
  }),
  'presence-listen': flag({
    ...optionalListener,
    help: 'address at which the HTTP API is served, instead of on -listen',
    meaning: 'Address at which the HTTP API is served, instead of on `-listen`',
  }),
  'presence-watch': flag({
    ...oneOf(['none', 'all']),
    value: 'WHOM',
    default: 'none',
    help: 'whom users may watch if their JWT does not specify it: none or all',
    meaning:
      'Whom users may watch coming online and going offline, if their JWT does not specify it: `none` or `all`',
  }),
  'presence-links': flag({
    ...oneOf(['none', 'any']),
    value: 'WITH',
    default: 'none',
    help: 'whom pages may request a link with if neither a hook nor a JWT decides: none or any',
    meaning: 'Whom pages may request a link with, if neither a hook nor a JWT decides: `none` or `any`',
  }),
  'presence-peer-hook': flag({
    ...calledUrl,
    help: 'URL to call to decide whom a page may link with',
    meaning: 'The URL to call to decide whom a page may link with',
  }),
  'presence-connect-hook': flag({
    ...calledUrl,
    help: 'URL to call for the initial events of each new connection',
    meaning: 'The URL to call for the initial events of each new connection',
  }),
  'presence-webhook': flag({
    ...calledUrl,
    help: 'URL to notify when users come online or go offline',
    meaning: 'The URL to notify, in order, when users come online or go offline',
  }),
  'presence-webhook-secret': flag({
    ...contents,
    help: 'file with the secret for signing all calls to the application',
    meaning:
      'A file with the secret for signing all calls to the application. The secret is text of at least 32 bytes, not counting the trailing newline',
    takes: `a file with a secret of ${minSecretLength} bytes at least`,
    parse(text, context) {
      const secret = trimEnd(secretContents.parse(text, context) ?? '')
      if (text !== '' && Buffer.byteLength(secret) < minSecretLength) throw new Reason('this one is shorter')
      return secret
    },
  }),
  'presence-actions': flag({
    ...calledUrl,
    help: 'base URL that handles the actions that pages send',
    meaning: "The base URL that handles the actions that pages send; an action's path is appended to it",
  }),
  'presence-ice': flag({
    ...contents,
    help: 'file with the STUN and TURN servers to send to pages, as a JSON list',
    meaning:
      'A file with the STUN and TURN servers to send to pages, as a JSON list in the format that `RTCPeerConnection` takes as `iceServers`. Without it no such server is contacted',
    takes: 'a file with a JSON list',
    parse(text, context): readonly unknown[] {
      const list = parseJson(contents.parse(text, context) ?? '[]')
      if (!Array.isArray(list)) throw new Reason('this one does not begin with [')
      return list
    },
  }),
  'presence-keep': flag({
    value: 'DAYS',
    default: '7',
    help: 'how long the log of arrivals and departures is kept',
    meaning: 'How long the log of arrivals and departures is kept, for applications that were offline',
    takes: `days, from 0.01 to ${maxDays}`,
    parse: (text) => parseDecimal(text, 0.01, maxDays),
  }),
} as const

/** The presence door's part of the command line; without -presence it is not served. */
export const presenceFlags = flagTable(flags, (values): PresenceConfig | null => {
  if (!values.presence) return null
  const url = values['presence-jwks']
  if (url !== null && values['presence-jwtkey'])
    throw new UsageError(
      '-presence-jwks and -presence-jwtkey do not go together: JWTs are signed by one of both',
    )
  if (url !== null && values['presence-audience'] === null)
    throw new UsageError(
      '-presence-jwks needs -presence-audience: a provider signs the tokens of other applications with the same keys',
    )
  const tokenKey = url === null ? values['presence-jwtkey'] : ({ type: 'published', url } as const)
  if (!tokenKey && values['presence-keys'].length === 0)
    throw new UsageError(
      `-presence-jwtkey takes ${flags['presence-jwtkey'].takes}: without it, -presence-jwks or -presence-keys nobody could be known`,
    )
  return {
    domain: values['presence-domain'],
    graceMs: values['presence-grace'],
    pingMs: values['presence-ping'],
    cookie: values['presence-cookie'],
    foreign: values['presence-foreign'],
    tokenKey,
    audience: values['presence-audience'],
    issuer: values['presence-issuer'],
    keys: values['presence-keys'],
    listen: values['presence-listen'],
    watch: values['presence-watch'],
    links: values['presence-links'],
    ...readHooks(values),
    iceServers: values['presence-ice'],
    keepDays: values['presence-keep'],
  }
})

function readHooks(values: Values<typeof flags>): Pick<PresenceConfig, 'hooks' | 'hookSecret'> {
  const hooks = {
    peer: values['presence-peer-hook'],
    connect: values['presence-connect-hook'],
    webhook: values['presence-webhook'],
    actions: values['presence-actions'],
  }
  const hookSecret = values['presence-webhook-secret']
  // Without a secret, anybody who reaches the application could forge these calls.
  if (hookSecret === '' && Object.values(hooks).some((url) => url !== null))
    throw new UsageError(
      `-presence-webhook-secret takes ${flags['presence-webhook-secret'].takes}: calls to the application are signed by it`,
    )
  return { hooks, hookSecret }
}

function refuseUndecoded(line: string, index: number): void {
  const undecoded = findUndecoded(line, index + 1)
  if (undecoded) throw new Reason(undecoded)
}

function parseJson(text: string): unknown {
  text.split('\n').forEach(refuseUndecoded)
  try {
    return decodeJson(Buffer.from(text), { maxBytes: maxSettingBytes }).json
  } catch (error) {
    throw new Reason(`this one ${(error as Error).message}`, { cause: error })
  }
}

/** Removes the trailing newline that editors add. */
const trimEnd = (text: string): string => text.replace(/\r?\n$/, '')

function readTokenKey(text: string): TokenKey {
  if (text.includes('-----BEGIN')) {
    const key = readPublicKey(text.replace(/\r\n?/g, '\n'))
    if (!key || text.includes('PRIVATE KEY'))
      throw new Reason(
        'this is no public key of Ed25519, of P-256, P-384 or P-521, or of RSA with 2048 bits or more',
      )
    return { type: 'public', key }
  }
  const key = Buffer.from(trimEnd(text))
  if (key.length < minSecretLength) throw new Reason(`this one has ${key.length}`)
  return { type: 'secret', key }
}

function readApiKeys(text: string): ApiKey[] {
  return text.split('\n').flatMap((line, index) => {
    if (/^\s*(?:#|$)/.test(line)) return []
    refuseUndecoded(line, index)
    const [, name, secret = '', domain = null] = /^([^:\s]+):([^:\s]+)(?::(.+))?$/.exec(line.trim()) ?? []
    if (name === undefined) throw new Reason(`line ${index + 1} of this one has no such form`)
    if (secret.length < minSecretLength)
      throw new Reason(`the secret in line ${index + 1} of this one has ${secret.length}`)
    return [{ name, secret, domain }]
  })
}
