import { existsSync } from 'node:fs'
import { hostname, networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { localUrl } from '../../db/local/address.ts'
import type { ListenAddress } from '../../edge/network/address.ts'
import { flagsByName } from './flags.ts'

/** In a data folder: the file that -config defaults to, and the folders of PostgreSQL and of backups. */
export const settingsName = 'settings'
export const postgresName = 'postgres'
export const backupsName = 'backups'

/** The files that flags name and a data folder holds. */
export const folderFiles = Array.from(flagsByName).flatMap(([flag, { inFolder }]) =>
  inFolder ? [{ flag, ...inFolder }] : [],
)

export const hasFile = (path: string): boolean => existsSync(path)

/** What flags default to with -data. A file that the first start has yet to make is left out. */
export function folderDefaults(
  folder: string,
  valueOf: (flag: 'listen' | 'tlscert') => unknown,
): Map<string, string> {
  const defaults = new Map([
    ['dburl', localUrl(join(folder, postgresName))],
    ['backups', join(folder, backupsName)],
  ])
  for (const { flag, name } of folderFiles)
    if (hasFile(join(folder, name))) defaults.set(flag, join(folder, name))
  const origins = ownOrigins(valueOf('listen') as ListenAddress, valueOf('tlscert') !== null)
  if (origins.length > 0) defaults.set('origin', origins.join())
  return defaults
}

/** The origins under which browsers reach this address without a proxy, the one to show first. */
function ownOrigins(listen: ListenAddress, isSecure: boolean): string[] {
  if (listen.type === 'unix') return []
  const local = ['127.0.0.1', 'localhost']
  const hosts = ['', '0.0.0.0', '::'].includes(listen.host)
    ? [...ownAddresses(), ...local, ...[hostname()].filter((name) => /^[a-z][\w.-]*[a-z\d]$/i.test(name))]
    : [listen.host, ...([...local, '::1'].includes(listen.host) ? local : [])]
  return Array.from(
    new Set(hosts),
    (host) => `http${isSecure ? 's' : ''}://${host.includes(':') ? `[${host}]` : host}:${listen.port}`,
  )
}

function ownAddresses(): string[] {
  try {
    return Object.values(networkInterfaces()).flatMap((addresses = []) =>
      addresses
        .filter(({ family, internal }) => family === 'IPv4' && !internal)
        .map(({ address }) => address),
    )
  } catch {
    // A service that may not ask the kernel is still reached on this machine.
    return []
  }
}
