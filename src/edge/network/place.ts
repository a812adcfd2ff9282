/** Environment variables, as in `process.env`. */
export type Env = Readonly<Record<string, string | undefined>>

/**
 * Access to the operating system. `readFile` returns null for an unreadable file; `whyUnreadable` then gives
 * the reason and advice, as the end of a sentence. It throws `FileError` for a file that is too large.
 */
export type Host = Readonly<{
  osUser: string
  home: string
  readFile: (path: string, as?: 'secret') => string | null
  whyUnreadable?: (path: string) => string
}>

/** The error message for an unreadable file. */
export function cannotRead(path: string, host: Pick<Host, 'whyUnreadable'>): string {
  const reason = host.whyUnreadable?.(path)
  return `${path} cannot be read${reason ? `: ${reason}` : ''}`
}

/** Connection settings, keyed by libpq keyword. Empty ones are omitted. */
export type Settings = ReadonlyMap<string, string>

/** Where a server listens. A host that begins with `/` is the folder of a Unix socket. */
export type DatabaseHost = Readonly<{ host: string; port: number }>

export function isSocket({ host }: DatabaseHost): boolean {
  return host.startsWith('/')
}

export function socketPath({ host, port }: DatabaseHost): string {
  return `${host.replace(/\/+$/, '')}/.s.PGSQL.${port}`
}

/** Formats a socket path, or host and port, for messages. */
export function describePlace(place: DatabaseHost): string {
  if (isSocket(place)) return socketPath(place)
  return place.host.includes(':') ? `[${place.host}]:${place.port}` : `${place.host}:${place.port}`
}
