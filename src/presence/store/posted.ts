// What Socket.IO clients have posted, for nodes that the bus did not reach. It holds credentials, so it is encrypted
// with the client's ticket, which is not stored.
import { createHmac } from 'node:crypto'
import type { Sql } from 'postgres'
import { seal, unseal } from '../../hub/nodes/seal.ts'
import { ticketSeconds } from '../socketio/ticket.ts'

const derive = (ticket: string, use: 'name' | 'key'): Buffer =>
  createHmac('sha256', ticket).update(use).digest()

export async function keepPosted(sql: Sql, ticket: string, messages: readonly string[]): Promise<void> {
  const sealed = seal(derive(ticket, 'key'), 'posted', JSON.stringify(messages))
  await sql`insert into plenum.presence_posted (name, sealed) values (${derive(ticket, 'name')}, ${sealed})`
  await forgetPosted(sql)
}

/** Removes and returns a client's messages, in order. */
export async function takePosted(sql: Sql, ticket: string): Promise<string[]> {
  const rows = await sql<{ sealed: string }[]>`
    with taken as (delete from plenum.presence_posted where name = ${derive(ticket, 'name')} returning *)
    select sealed from taken order by at`
  return rows.flatMap(
    ({ sealed }) => JSON.parse(unseal(derive(ticket, 'key'), 'posted', sealed) ?? '[]') as string[],
  )
}

export async function forgetPosted(sql: Sql): Promise<void> {
  await sql`
    delete from plenum.presence_posted where ctid in (
      select ctid from plenum.presence_posted where at < now() - ${ticketSeconds} * interval '1 second'
      for update skip locked)`
}
