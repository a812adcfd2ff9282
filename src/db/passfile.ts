import { findUndecoded } from '../edge/files/text-file.ts'
import { cannotRead, isSocket } from '../edge/network/place.ts'
import type { DatabaseHost, Host, Settings } from '../edge/network/place.ts'

type Account = {
  settings: Settings
  hosts: readonly DatabaseHost[]
  database: string
  user: string
}

/**
 * Finds the password in the password file (`passfile`, `PGPASSFILE` or `~/.pgpass`), in lines of
 * `host:port:database:user:password` where `*` matches everything and a backslash escapes. With several
 * hosts, the first host that has a matching line supplies the password.
 * @throws Error if an explicitly named file cannot be read, or the password is not UTF-8
 */
export function findPassword({ settings, hosts, database, user }: Account, host: Host): string | null {
  const given = settings.get('passfile')
  const path = given ?? `${host.home}/.pgpass`
  const text = host.readFile(path)
  // Ignoring this would lead to a misleading "password authentication failed".
  if (text === null && given !== undefined) throw new Error(`passfile: ${cannotRead(given, host)}`)
  if (text === null) return null
  const lines = text.split(/\r?\n/)
  for (const place of hosts) {
    for (const [index, line] of lines.entries()) {
      const password = !line.startsWith('#') && matchLine(line, place, [String(place.port), database, user])
      if (!password) continue
      const undecoded = findUndecoded(password, index + 1)
      if (undecoded) throw new Error(`passfile: ${path}: ${undecoded}`)
      return password
    }
  }
  return null
}

function matchLine(line: string, place: DatabaseHost, wanted: readonly string[]): string | null {
  // The password is the rest of the line, colons included.
  const match = /^((?:[^:\\]|\\.)*):((?:[^:\\]|\\.)*):((?:[^:\\]|\\.)*):((?:[^:\\]|\\.)*):(.*)$/s.exec(line)
  if (!match) return null
  const [host = '', ...fields] = match.slice(1, 5)
  const hostMatches = matches(host, place.host) || (isSocket(place) && host === 'localhost')
  if (!hostMatches || !fields.every((field, index) => matches(field, wanted[index] ?? ''))) return null
  return unescaped(match[5] ?? '')
}

function matches(field: string, wanted: string): boolean {
  return field === '*' || unescaped(field) === wanted
}

function unescaped(field: string): string {
  return field.replace(/\\(.)/gs, '$1')
}
