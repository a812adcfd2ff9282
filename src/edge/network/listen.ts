import { constants } from 'node:fs'
import { access, chmod, lstat, unlink } from 'node:fs/promises'
import { type AddressInfo, connect, createServer, type Server } from 'node:net'
import { dirname } from 'node:path'
import type { ListenAddress } from './address.ts'
import { pathOfPassed } from './passed-sockets.ts'

/** The accept queue's length: after a restart, all clients reconnect at the same moment. */
const backlog = 4096

/** Formats an address for display and logs. */
export function describeAddress(address: ListenAddress): string {
  if (address.type === 'unix') return address.path
  const host = address.host.includes(':') ? `[${address.host}]` : address.host
  return `${host}:${address.port}`
}

/** Where a server should listen: an address, or an already open socket (LISTEN_FDS). */
export type Place = ListenAddress | { type: 'passed'; descriptor: number }

/** A listening server. */
export type Listening = {
  /** The address for display and logs. For port 0 it has the port that the system chose. */
  readonly address: string
  /** Stops listening: no new connections are accepted, and a socket file that we created is removed. */
  close: () => Promise<void>
}

/**
 * Makes `server` listen. A stale Unix socket file is replaced; one in use, or another kind of file, is an
 * error.
 *
 * @param flag the flag to name in error messages
 * @throws ListenError
 */
export async function listen(
  server: Server,
  place: Place,
  { socketMode, flag }: { socketMode: number; flag: string },
): Promise<Listening> {
  const ours = place.type === 'unix' ? place.path : null
  if (ours) await removeStale(ours)
  const where =
    place.type === 'passed'
      ? { fd: place.descriptor }
      : place.type === 'unix'
        ? { path: place.path, backlog }
        : { host: place.host, port: place.port, backlog }
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject)
    server.listen(where, () => {
      server.off('error', reject)
      resolve()
    })
  }).catch(async (error: unknown) => {
    // The runtimes report a missing folder as a permission error.
    const seen = place.type === 'passed' ? null : await findListenProblem(place)
    throw new ListenError(`${flag}: ${seen ?? explain(error, place)}`, { cause: error })
  })
  if (ours) await chmod(ours, socketMode)
  return {
    address: addressOf(server, place),
    async close() {
      server.close()
      if (ours) await unlink(ours).catch(() => undefined)
    },
  }
}

/** Listens for a moment, and returns the address with its port: for port 0, a free one. Throws `ListenError`. */
export async function choosePort(
  address: Extract<ListenAddress, { type: 'tcp' }>,
  flag = '-listen',
): Promise<ListenAddress> {
  const probe = createServer((socket) => socket.destroy())
  await listen(probe, address, { socketMode: 0, flag })
  const { port } = probe.address() as AddressInfo
  await new Promise((resolve) => probe.close(resolve))
  return { ...address, port }
}

/** Formats the bound address. The runtimes do not report the path of a passed Unix socket. */
function addressOf(server: Server, place: Place): string {
  const bound = server.address()
  const described =
    bound === null || typeof bound === 'string'
      ? bound
      : describeAddress({ type: 'tcp', host: bound.address, port: bound.port })
  if (place.type !== 'passed') return described ?? describeAddress(place)
  const path = described ?? pathOfPassed(place.descriptor) ?? `descriptor ${place.descriptor}`
  return `${path} (passed by systemd)`
}

/** Listening failed. The message is one line and says what to do. */
export class ListenError extends Error {}

/** Checks, without binding, whether listening at `address` would fail. Returns the reason, or null. */
export async function findListenProblem(address: ListenAddress): Promise<string | null> {
  if (address.type !== 'unix') return null
  try {
    await access(dirname(address.path), constants.W_OK | constants.X_OK)
    const found = await lstat(address.path).catch(() => null)
    return found && !found.isSocket() ? notSocket(address.path) : null
  } catch (error) {
    return explain(error, address)
  }
}

function explain(error: unknown, place: Place): string {
  const { code = '', message } = error as Error & { code?: string }
  if (place.type === 'passed')
    return `the socket that systemd passed as descriptor ${place.descriptor} cannot be listened on (${code || message}): a stream socket (ListenStream=) with Accept=no is needed`
  const where = describeAddress(place)
  if (place.type === 'unix') {
    const folder = dirname(place.path)
    const unit = 'a unit of systemd makes one below /run by RuntimeDirectory='
    if (code === 'ENOENT')
      return `the folder ${folder} for the socket ${where} does not exist: make it (${unit})`
    if (code === 'ENOTDIR') return `${folder} is not a folder: the socket ${where} cannot be made in it`
    if (code === 'EACCES' || code === 'EPERM' || code === 'EROFS')
      return `the socket ${where} cannot be made (${code}): whoever runs this needs the right to write to the folder ${folder} (${unit})`
    return message
  }
  if (code === 'EADDRINUSE' && (place.port === 80 || place.port === 443))
    return `${where} is in use by another process (EADDRINUSE), usually a web server such as nginx or Apache. If nothing needs it, stop it (systemctl disable --now nginx apache2); otherwise put Plenum behind it`
  if (code === 'EADDRINUSE') return `${where} is in use by another process (EADDRINUSE)`
  if (code === 'EADDRNOTAVAIL') return `this machine has no address ${place.host} (EADDRNOTAVAIL)`
  if (code === 'EACCES' && place.port < 1024)
    return `whoever runs this may not listen on port ${place.port} (EACCES): run it as root or by Debian's package, let systemd open it (plenum.socket), or take one from 1024 on`
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN')
    return `the name ${place.host} is not known here (${code}): an address is safer`
  return message
}

const notSocket = (path: string): string =>
  `${path} exists and is not a socket; remove it or choose another path`

async function removeStale(path: string): Promise<void> {
  const found = await lstat(path).catch(() => null)
  if (!found) return
  if (!found.isSocket()) throw new ListenError(notSocket(path))
  const answered = await new Promise<boolean>((resolve) => {
    const probe = connect({ path })
    probe.once('connect', () => {
      probe.destroy()
      resolve(true)
    })
    probe.once('error', () => resolve(false))
  })
  if (answered) throw new ListenError(`${path} is in use by another process`)
  await unlink(path)
}

/** Maps a wildcard listen address to the loopback address. */
export function reachable(host: string): string {
  if (host === '' || host === '0.0.0.0') return '127.0.0.1'
  return host === '::' ? '::1' : host
}
