import { createServer, get } from 'node:http'
import { createServer as createProbe } from 'node:net'
import { join } from 'node:path'
import { getRequestListener } from '@hono/node-server'
import { Keeper, type KeeperDeps } from '../acme/keeper.ts'
import { ownHeader, plainRoutes } from '../acme/routes.ts'
import { databaseStore, folderStore } from '../acme/store.ts'
import { openPool } from '../db/pool.ts'
import type { ListenAddress } from '../edge/network/address.ts'
import { listen, ListenError, type Listening, reachable } from '../edge/network/listen.ts'
import type { Outcome } from '../hub/door.ts'
import type { ServedDatabase } from './cluster.ts'
import type { DomainConfig } from './settings/domain-flags.ts'
import type { ServerConfig } from './settings/server-flags.ts'

/** In a data folder. */
const certificatesName = 'certificates'
const answerWithinMs = 5000

/** The keeper of the certificate for -domain. With a data folder it has files, and otherwise rows that nodes share. */
export function keeperOf(
  { name, directory }: DomainConfig,
  data: string | null,
  { control, openOne }: Pick<ServedDatabase, 'control' | 'openOne'>,
  deps: Pick<KeeperDeps, 'version' | 'log' | 'certify'>,
): Keeper {
  const store = data === null ? databaseStore(control, openOne) : folderStore(join(data, certificatesName))
  return new Keeper({ ...deps, domain: name, directory, store })
}

/**
 * The part of `plenum check` for -domain. Only the authority sees this server from outside. So a running server's last
 * order is reported; without one, the certificate is ordered now if it is due.
 */
export async function checkDomain(config: ServerConfig, version: string): Promise<Outcome | null> {
  const { domain, database, data, timezone } = config
  if (!domain || !database) return null
  const openOne = () => openPool(database, { timezone, max: 1 })
  const control = openOne()
  const notes: string[] = []
  const keeper = keeperOf(
    domain,
    data,
    { control, openOne },
    {
      version,
      certify: () => undefined,
      log(entry) {
        if (entry.event === 'certificateOrdered' && entry.terms)
          notes.push(`an order agrees to the terms of ${entry.authority}: ${entry.terms}`)
      },
    },
  )
  const answer = getRequestListener(plainRoutes(keeper, domain.origin).fetch)
  const server = createServer((request, response) => void answer(request, response))
  let listening: Listening | null = null
  try {
    if (await isOwnServer(domain.httpListen)) await keeper.load()
    else {
      listening = await listen(server, domain.httpListen, { socketMode: 0, flag: '-httplisten' })
      await (await listen(createProbe(), config.listen, { socketMode: 0, flag: '-listen' })).close()
      await keeper.turn()
    }
  } catch (error) {
    if (error instanceof ListenError) return { text: error.message, ok: false }
    throw error
  } finally {
    await listening?.close()
    server.closeAllConnections()
    await control.end({ timeout: 1 })
  }
  const { text, ok } = describe(keeper, domain.name)
  return { text: [text, ...notes].join('\n'), ok }
}

function describe({ certificate, failure }: Keeper, name: string): Outcome {
  const why = failure && `${failure.reason}; the next try is at ${new Date(failure.retryAt).toISOString()}`
  if (!certificate)
    return { text: `-domain: there is no certificate yet: ${why ?? 'it is being ordered'}`, ok: false }
  const until = certificate.validTo.toISOString()
  if (certificate.validTo.getTime() < Date.now())
    return {
      text: `-domain: the certificate has expired, ${until}: ${why ?? 'it is being renewed'}`,
      ok: false,
    }
  const valid = `the certificate for ${name} is valid until ${until}`
  return { text: why ? `${valid}\nbut it cannot be renewed: ${why}` : valid, ok: true }
}

function isOwnServer(address: ListenAddress): Promise<boolean> {
  if (address.type !== 'tcp') return Promise.resolve(false)
  const signal = AbortSignal.timeout(answerWithinMs)
  return new Promise((resolve) => {
    get({ host: reachable(address.host), port: address.port, agent: false, signal }, (response) => {
      resolve(response.headers[ownHeader[0]] === ownHeader[1])
      response.destroy()
    }).on('error', () => resolve(false))
  })
}
