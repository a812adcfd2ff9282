import { cannotRead, type Env, type Host } from '../edge/network/place.ts'
import { type ListenAddress, maxSocketPathBytes, parseAddress } from '../edge/network/address.ts'

/** An invalid command line or environment. The message is one line and never echoes a possible secret. */
export class UsageError extends Error {}

/** A parse error whose message is useful and safe to show to the operator. */
export class Reason extends Error {}

/** The variables from the -config file. The real environment takes precedence. */
export type SettingsFile = Readonly<{ path: string; variables: ReadonlyMap<string, string> }>

/** The context available to a flag's parser. It may add to `doubts`: warnings that quote no value. */
export type FlagContext = Readonly<{ env: Env; host: Host; file: SettingsFile | null; doubts: string[] }>

/**
 * A command-line flag. The usage text, manual page, docs/reference/flags.md and environment variable are derived from
 * it.
 */
export type Flag<T> = Readonly<{
  /** The value's placeholder in the usage text; null for a boolean flag. */
  value: string | null
  /** The default as the operator would write it: '' for unset, null if the flag is required. */
  default: string | null
  /** One line for the usage text and the manual page. */
  help: string
  /** The longer description for docs/reference/flags.md, in Markdown. */
  meaning: string
  /** Ends the sentence 'the flag takes ...'. */
  takes: string
  /** The flag after which this one is listed. By default, flags are listed in table order. */
  after?: string
  /** Whether a running server applies a new value on SIGHUP. Such values are logged, so none is secret. */
  live?: true
  /** Whether an empty value on the command line is an error. This catches unset shell variables. */
  filled?: true
  /** The value is never echoed in messages. */
  secret?: true
  /** If present, only a value that passes this is echoed. */
  mayEcho?: (text: string) => boolean
  /** The flag names a file, which a data folder has under this name, and a backup holds. */
  inFolder?: Readonly<{ name: string; make: () => string }>
  /** Throws if `text` is invalid. A `Reason`'s message is shown; for other errors only `takes` is. */
  parse: (text: string, context: FlagContext) => T
}>

export type Flags = Readonly<Record<string, Flag<unknown>>>

/** The parsed values of a table's flags. */
export type Values<F extends Flags> = { readonly [Name in keyof F]: ReturnType<F[Name]['parse']> }

/** Flags by name in display order, and the function that builds a config from their values. */
export type FlagTable<Config> = Readonly<{
  flags: Flags
  /** Throws `UsageError` if the values conflict. */
  toConfig: (values: Readonly<Record<string, unknown>>) => Config
}>

/** Builds a flag table; `toConfig` receives the values by name. */
export function flagTable<F extends Flags, Config>(
  flags: F,
  toConfig: (values: Values<F>) => Config,
): FlagTable<Config> {
  return { flags, toConfig: (values) => toConfig(values as Values<F>) }
}

export function flag<T>(definition: Flag<T>): Flag<T> {
  return definition
}

const maxSeconds = 86_400

/** A time of `min` seconds or more, in milliseconds. */
export const seconds = (min: number) => ({
  value: 'SECONDS',
  takes: `seconds, ${min} or more`,
  parse: (text: string) => Math.round(parseDecimal(text, min, maxSeconds) * 1000),
})

export const wholeNumber = (min: number, max: number) => ({
  value: 'N',
  takes: `a whole number from ${min} to ${max}`,
  parse: (text: string) => parseWhole(text, min, max),
})

/** A size of at most `max` mebibytes, in bytes. */
export const mebibytes = (max: number) => ({
  value: 'MIB',
  takes: `mebibytes, from 0.001 to ${max}`,
  parse: (text: string) => Math.round(parseDecimal(text, 0.001, max) * 1024 * 1024),
})

export const oneOf = <const Word extends string>(words: readonly Word[]) => ({
  takes: words.join(', '),
  parse(text: string): Word {
    const word = words.find((word) => word === text)
    if (!word) throw new Error('none of the words')
    return word
  },
})

/** A boolean flag, off by default. */
export const onOff = {
  value: null,
  default: 'false',
  takes: 'true or false, after =',
  parse(text: string): boolean {
    if (/^(?:1|t|true)$/i.test(text)) return true
    if (/^(?:0|f|false)$/i.test(text)) return false
    throw new Error('neither true nor false')
  },
} as const

/** A path; null if unset. */
export const file = {
  value: 'FILE',
  default: '',
  parse(text: string): string | null {
    if (text.includes('\0') || text.includes('\n')) throw new Error('no path')
    return text === '' ? null : text
  },
} as const

/** People give a secret itself where its file is asked for, so only what looks like a path is quoted. */
const looksLikePath = (text: string): boolean => /^[.~]*\/[^+=]*$|\.[a-z]{2,6}$/.test(text)

function describeUnreadable(path: string, host: Host): string {
  if (looksLikePath(path)) return cannotRead(path, host)
  const reason = host.whyUnreadable?.(path)
  return `a file of that name cannot be read${reason && !reason.includes(path) ? `: ${reason}` : ''}`
}

function readContents(text: string, { host, doubts }: FlagContext, as?: 'secret'): string | null {
  const path = file.parse(text)
  if (path === null) return null
  const found = withReason(() => host.readFile(path, as))
  if (found === null) throw new Reason(describeUnreadable(path, host))
  if (found.trim() === '') doubts.push(`${path} is empty`)
  else if (
    as === 'secret' &&
    !found.includes('-----BEGIN') &&
    /\s/.test(found.replace(/\r?\n$/, '').slice(-1))
  )
    doubts.push(`the secret in ${path} ends in a space or an empty line, which is part of it`)
  return found
}

/** A file's text; null if unset. */
export const contents = {
  ...file,
  mayEcho: looksLikePath,
  parse: (text: string, context: FlagContext): string | null => readContents(text, context),
} as const

/** Like `contents`, for a file that is one secret: its line ends and bytes are taken as they are. */
export const secretContents = {
  ...contents,
  parse: (text: string, context: FlagContext): string | null => readContents(text, context, 'secret'),
} as const

/** A URL that the server calls; null if unset. It may contain a secret, but no user name or password. */
export const calledUrl = {
  secret: true,
  value: 'URL',
  default: '',
  takes: 'an http or https URL without a name and a password',
  parse(text: string): string | null {
    if (text === '') return null
    const { protocol, username, password } = new URL(text)
    if (!/^https?:$/.test(protocol) || username !== '' || password !== '') throw new Error('no such URL')
    return text
  },
} as const

/** A listen address. */
export const listener = {
  value: 'ADDR',
  takes: `host:port, :port for all addresses, or the path of a Unix socket (from / on, at most ${maxSocketPathBytes} bytes)`,
  parse(text: string): ListenAddress {
    const found = parseAddress(text)
    if (!found) throw new Error('no address')
    return found
  },
} as const

/** Like `listener`, but the flag may be left unset. */
export const optionalListener = {
  ...listener,
  default: '',
  parse: (text: string): ListenAddress | null => (text === '' ? null : listener.parse(text)),
} as const

/**
 * RFC 7518, section 3.2: an HS256 key must be at least as long as the hash. A shorter one can be brute-forced
 * offline from a single JWT.
 */
export const minKeyBytes = 32

/** A JWT signing key as written. `readJwtKey` decodes it, according to a companion Base64 flag. */
export const jwtKey = {
  secret: true,
  value: 'KEY',
  default: '',
  takes: `a key of ${minKeyBytes} bytes at least`,
  filled: true,
  parse: (text: string): string | null => text || null,
} as const

/** Decodes the key in flag `name`, from Base64 if `NAME-base64` is set. Throws `UsageError`. */
export function decodeJwtKey(name: string, text: string | null, isBase64: boolean): Buffer | null {
  if (!text) return null
  const key = Buffer.from(text, isBase64 ? 'base64' : 'utf8')
  if (isBase64 && (!/^[\w+/-]+={0,2}$/.test(text) || key.length === 0))
    throw new UsageError(`-${name} takes Base64, with -${name}-base64`)
  return key
}

/** Like `decodeJwtKey`, but also refuses a short key. */
export function readJwtKey(name: string, text: string | null, isBase64: boolean): Buffer | null {
  const key = decodeJwtKey(name, text, isBase64)
  if (key && key.length < minKeyBytes)
    throw new UsageError(
      `-${name} takes ${jwtKey.takes}${isBase64 ? ', once it is decoded' : ''}: this one has ${key.length}`,
    )
  return key
}

/** Parses a plain decimal number, without a sign or an exponent. */
export function parseDecimal(text: string, min: number, max: number): number {
  const number = /^(?:\d+\.?\d*|\.\d+)$/.test(text) ? Number(text) : Number.NaN
  if (!(number >= min && number <= max)) throw new Error('not such a number')
  return number
}

function parseWhole(text: string, min: number, max: number): number {
  if (!/^\d+$/.test(text)) throw new Error('not a whole number')
  return parseDecimal(text, min, max)
}

/** Rethrows errors as `Reason`. Use it only for parsers whose messages never contain the value. */
export function withReason<T>(parse: () => T): T {
  try {
    return parse()
  } catch (error) {
    throw new Reason(error instanceof Error ? error.message : 'unusable', { cause: error })
  }
}

/** The environment variable used when the flag is not given. */
export function envTwin(name: string): string {
  return `PLENUM_${name.toUpperCase().replaceAll('-', '_')}`
}

/** Whether a command's argument is the id of a meeting. Fifteen digits are exact as a number. */
export const isMeetingId = (text: string): boolean => /^[1-9]\d{0,14}$/.test(text)
