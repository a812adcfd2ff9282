import { describePlace } from './place.ts'

/** One address of a bus. */
export type Endpoint = Readonly<{ host: string; port: number }>

/** A parsed and percent-decoded message bus URL. */
export type SourceUrl<Scheme extends string = string> = Readonly<{
  scheme: Scheme
  user: string | null
  password: string | null
  /** In the order in which they are written. */
  endpoints: readonly Endpoint[]
  /** Without its leading `/`; null if the URL has no path. */
  path: string | null
  parameters: ReadonlyMap<string, string>
}>

/** The URL syntax that a scheme allows. */
export type SourceForm = Readonly<{
  /** Null for an in-process bus, whose URL has no host. 0 if every host needs an explicit port. */
  defaultPort: number | null
  /** The host may be omitted, because peers connect to us. */
  isHostOptional?: boolean
  parameters: readonly string[]
}>

/**
 * Parses `scheme://user:password@host:port,host:port/path?parameter=value&...`. `#` is literal, since brokers
 * use it in patterns. `+` is literal too, not a space.
 *
 * @throws Error whose message contains nothing from the URL except its scheme and parameter names
 */
export function readSourceUrl<Scheme extends string>(
  text: string,
  forms: Readonly<Record<Scheme, SourceForm>>,
): SourceUrl<Scheme> {
  const schemes = Object.keys(forms) as Scheme[]
  const scheme = schemes.find((scheme) => text.startsWith(`${scheme}:`))
  const known = schemes.map((scheme) => `${scheme}:${forms[scheme].defaultPort === null ? '' : '//'}`)
  if (scheme === undefined) throw new Error(`the URL has to begin with ${known.join(', ')}`)
  const form = forms[scheme]
  const [place, query] = split(text.slice(scheme.length + 1), '?')
  const parameters = readParameters(query, form)
  if (form.defaultPort === null) {
    if (place !== '' && place !== '//') throw new Error(`nothing but parameters can follow "${scheme}:"`)
    return { scheme, user: null, password: null, endpoints: [], path: null, parameters }
  }
  if (!place.startsWith('//')) throw new Error(`"//" and a host have to follow "${scheme}:"`)
  const [authority, path] = split(place.slice(2), '/')
  // Otherwise part of the password would be parsed, and logged, as the host.
  if (path?.includes('@'))
    throw new Error('an "@" stands after the first "/": write %2F for a "/" in a password')
  const at = authority.lastIndexOf('@')
  const [user, password] = at < 0 ? [] : split(authority.slice(0, at), ':')
  return {
    scheme,
    user: user ? unescaped(user, 'the name of the user') : null,
    password: password === undefined ? null : unescaped(password, 'the password'),
    endpoints:
      form.isHostOptional && authority.length === at + 1
        ? []
        : readEndpoints(authority.slice(at + 1), form.defaultPort),
    path: path ? unescaped(path, 'the path') : null,
    parameters,
  }
}

/** For display and logs: scheme and hosts, without user, password and parameters. */
export function describeSource({ scheme, endpoints }: SourceUrl): string {
  return endpoints.length === 0 ? `${scheme}:` : `${scheme}://${endpoints.map(describePlace).join(',')}`
}

function readEndpoints(text: string, defaultPort: number): Endpoint[] {
  const endpoints = text.split(',').map((place): Endpoint => {
    const match = /^(?:\[([\da-f:.]+)\]|([^\s:[\]/?#@%]+))(?::(\d{1,5}))?$/i.exec(place)
    const host = match?.[1] ?? match?.[2]
    const port = match?.[3] === undefined ? defaultPort : Number(match[3])
    if (host === undefined || port < 1 || port > 65_535)
      throw new Error(
        `hosts are written as ${defaultPort === 0 ? '' : '"host", '}"host:port" or "[IPv6]:port", with commas between them`,
      )
    return { host, port }
  })
  return endpoints
}

function readParameters(query: string | undefined, { parameters }: SourceForm): Map<string, string> {
  const read = new Map<string, string>()
  for (const part of (query ?? '').split('&').filter((part) => part !== '')) {
    const [name, value = ''] = split(part, '=')
    const known = parameters.length === 0 ? 'there are none' : `there are ${parameters.join(', ')}`
    if (!parameters.includes(name)) throw new Error(`a parameter of the URL is not known: ${known}`)
    if (read.has(name)) throw new Error(`the parameter "${name}" is given twice`)
    read.set(name, unescaped(value, `the parameter "${name}"`))
  }
  return read
}

/** Splits at the first `mark`. The second part is undefined if there is none. */
function split(text: string, mark: string): [string, string?] {
  const at = text.indexOf(mark)
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + mark.length)]
}

function unescaped(text: string, what: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    throw new Error(`${what} has a "%" that escapes nothing: write %25 for it`)
  }
}
