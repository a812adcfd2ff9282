// A restored copy becomes the real server when a valid link reaches it at the address in its backup: members' requests
// lead there now, and no longer to the original.

import type { Context, MiddlewareHandler } from 'hono'
import type { ISql } from 'postgres'
import { isOneOf, keyHolders } from '../access/caller.ts'
import { findHomeOwner, findMeetingCaller } from '../access/find-caller.ts'
import { isCopy, isKnownReal, readTakeoverUrl } from '../db/backup/restored.ts'
import type { Bulkhead } from '../db/contention.ts'
import { isUnavailable } from '../db/failure.ts'
import { keyBehind } from '../edge/handles/key-cookie.ts'
import type { Log } from '../edge/log/log.ts'
import { isUpgrade } from '../edge/sockets/websocket.ts'
import { confirmReal } from './restored.ts'

type TakeoverDeps = Readonly<{
  /** Null while no association is served. */
  database: () => Bulkhead | null
  behindProxy: boolean
  log: Log
}>

const linkPath = /^\/(?:join|meeting|ws\/meeting)\/(\d{1,15})\/([\w-]{54})(?:\/|$)/

function wasSentTo(c: Context, { host, hostname, port, protocol }: URL, behindProxy: boolean): boolean {
  const forwarded = behindProxy ? c.req.header('x-forwarded-host')?.split(',')[0] : undefined
  const asked = (forwarded ?? c.req.header('host'))?.trim().toLowerCase()
  const withPort = `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`
  // nginx passes the name on without its port.
  return asked === host || asked === withPort || (behindProxy && asked === hostname)
}

async function hasValidLink(c: Context, sql: ISql): Promise<boolean> {
  const [, meeting, key] = linkPath.exec(c.req.path) ?? []
  if (key === undefined) return (await findHomeOwner(sql, keyBehind(c, c.req.query('list') ?? ''))) !== null
  const caller = await findMeetingCaller(sql, Number(meeting), keyBehind(c, key))
  if (!caller) return false
  // An organiser may look around before they decide.
  return (
    isOneOf(caller, keyHolders) ||
    (caller.type === 'actingOrganiser' && (c.req.method === 'POST' || isUpgrade(c)))
  )
}

/** It stands before the routes of links, so the request that makes the server real is served as any other. */
export function takeOverByLink({ database, behindProxy, log }: TakeoverDeps): MiddlewareHandler {
  async function takeOver(c: Context, { sql, retrier }: Bulkhead): Promise<void> {
    try {
      const url = (await isCopy(sql)) ? await readTakeoverUrl(sql) : null
      if (url === null || !wasSentTo(c, new URL(url), behindProxy) || !(await hasValidLink(c, sql))) return
      if (await retrier()(() => sql.begin(confirmReal))) log({ level: 'warn', event: 'restoredReal', url })
    } catch (error) {
      // The route says that the database is away.
      if (!isUnavailable(error)) throw error
    }
  }
  // It is not async, so that it costs a real server's requests no promise.
  return (c, next) => {
    const found = database()
    if (!found || isKnownReal(found.sql) || !(linkPath.test(c.req.path) || c.req.path === '/join'))
      return next()
    return takeOver(c, found).then(next)
  }
}
