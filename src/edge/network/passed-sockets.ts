import { fstatSync, readFileSync } from 'node:fs'

/** The first descriptor that systemd passes (sd_listen_fds(3)). */
const firstDescriptor = 3
const maxSockets = 100

/** The names of passed sockets, for -listen, -adminlisten and -profilelisten. */
export const listeners = ['listen', 'admin', 'profile'] as const

/** The descriptors of passed sockets, by listener. */
export type PassedSockets = Readonly<Record<(typeof listeners)[number], readonly number[]>>

/** The passed sockets are unusable. The message is one line. */
export class PassedSocketError extends Error {}

/** Whether this is a default name: systemd uses the unit's name, others "unknown" (sd_listen_fds(3)). */
const isNameless = (name: string): boolean => name === '' || name === 'unknown' || name.endsWith('.socket')

/**
 * Reads the sockets that systemd passed to process `pid` (LISTEN_PID, LISTEN_FDS, LISTEN_FDNAMES), and unsets
 * these variables so that children do not inherit them. A socket's name selects its listener; the default is
 * -listen.
 *
 * @throws PassedSocketError
 */
export function takePassedSockets(
  env: Record<string, string | undefined>,
  pid: number,
  isSocket: (descriptor: number) => boolean = mayBeSocket,
): PassedSockets {
  const sockets: Record<(typeof listeners)[number], number[]> = { listen: [], admin: [], profile: [] }
  // Both are always read, so that under Deno a missing permission shows at the first start.
  const { LISTEN_PID: whose, LISTEN_FDS: passed } = env
  if (whose !== String(pid)) return sockets
  const count = Number(passed)
  const names = env['LISTEN_FDNAMES']?.split(':')
  for (const name of ['LISTEN_PID', 'LISTEN_FDS', 'LISTEN_FDNAMES']) delete env[name]
  if (!Number.isInteger(count) || count < 0 || count > maxSockets)
    throw new PassedSocketError('LISTEN_FDS is no number of sockets')
  if (count > 0 && names && names.length !== count)
    throw new PassedSocketError(`LISTEN_FDNAMES has ${names.length} names for ${count} sockets`)
  for (let n = 0; n < count; n++) {
    const descriptor = firstDescriptor + n
    const given = names?.[n] ?? ''
    const name = isNameless(given) ? 'listen' : listeners.find((one) => one === given)
    if (!name)
      throw new PassedSocketError(
        `a socket passed by systemd has the name ${JSON.stringify(given)}: FileDescriptorName= takes ${listeners.join(', ')}`,
      )
    if (!isSocket(descriptor))
      throw new PassedSocketError(`descriptor ${descriptor}, passed by systemd as ${name}, is no socket`)
    sockets[name].push(descriptor)
  }
  return sockets
}

function mayBeSocket(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isSocket()
  } catch {
    // Deno can only stat descriptors that it opened. If this is not a socket, listening will fail.
    return true
  }
}

/**
 * The path of a passed Unix socket (proc_net(5), unix(7)); abstract ones begin with @. Null outside Linux,
 * and under Deno without all permissions.
 */
export function pathOfPassed(descriptor: number): string | null {
  try {
    const { ino } = fstatSync(descriptor)
    for (const line of readFileSync('/proc/net/unix', 'utf8').split('\n')) {
      const [, inode, path] = /^(?:\S+ +){6}(\d+) (.+)$/.exec(line) ?? []
      if (inode === String(ino)) return path ?? null
    }
  } catch {
    // The path stays unknown.
  }
  return null
}
