// Lets a form's request act once, however often it arrives. Bodies and replies hold secrets, so neither is stored.

import { createHash } from 'node:crypto'
import type { ISql } from 'postgres'

/** For `forgetCommands`. Somebody whose connection has failed may try again the next morning. */
export const formRequestKeys = { table: 'plenum.form_request', rememberedMs: 24 * 3_600_000 } as const

/** `made` is the id of the new row. The request is forgotten when `meeting` or `member` is erased. */
export type Done = Readonly<{ made: number | null; meeting: number | null; member: number | null }>

/**
 * Names a request by its form's id, its caller and what it asks for; null if the form has sent no id. A browser can
 * bring back a form with its old id, and what is then edited must not pass for a repeat.
 */
export function formRequestOf(
  id: string | undefined,
  caller: number | string,
  asked: unknown,
  bytes: Uint8Array = new Uint8Array(),
): string | null {
  if (!id) return null
  return createHash('sha256')
    .update(JSON.stringify([id, caller, asked]))
    .update(bytes)
    .digest('hex')
}

/** Null if the request has not acted yet. Call it before any other lock: it waits for a copy that is acting now. */
export async function findDone(tx: ISql, request: string | null): Promise<Pick<Done, 'made'> | null> {
  if (request === null) return null
  await tx`select pg_advisory_xact_lock(hashtextextended(${request}, 0))`
  const [done] = await tx<Pick<Done, 'made'>[]>`select made from plenum.form_request where id = ${request}`
  return done ?? null
}

/** Call it in the transaction of the act. */
export async function storeDone(tx: ISql, request: string | null, done: Done): Promise<void> {
  if (request === null) return
  await tx`
    insert into plenum.form_request (id, made, meeting_id, member_id)
    values (${request}, ${done.made}, ${done.meeting}, ${done.member})`
}
