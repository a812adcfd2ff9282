import { PostgresError } from 'postgres'
import { codeOf, UnreadableNumber } from './pool.ts'
import { fencedState, movedState, outdatedState } from './schema.ts'
import { threadEndedCode } from '../edge/threads/thread.ts'

const unavailableCodes = new Set([
  'ECONNREFUSED',
  'ECONNRESET',
  'ECONNABORTED',
  'EPIPE',
  'ETIMEDOUT',
  'ENOTFOUND',
  'EAI_AGAIN',
  'EAI_FAIL',
  'EHOSTUNREACH',
  'EHOSTDOWN',
  'ENETUNREACH',
  'ENETDOWN',
  'EADDRNOTAVAIL',
  'ENOENT', // the file of a Unix socket
  'EMFILE',
  'ENFILE',
  'ERR_SOCKET_CLOSED',
  'ERR_STREAM_DESTROYED',
  'ERR_STREAM_WRITE_AFTER_END',
  'CONNECT_TIMEOUT',
  threadEndedCode,
])
// Transient SQLSTATEs: lost connection, insufficient resources, shutdown, cancellation or timeout, system
// error, read-only server, rollbacks to retry, and a used-up quota.
const unavailableStates = /^(?:08...|40...|53...|57...|58...|25006|25P0[34]|55006|55P03|XX000)$/

export const diskFullState = '53100'

/** PostgreSQL has no state for a used-up disk quota, and reports it as an internal error. */
export const quotaState = 'XX000'

/** Whether a state means that the database's storage takes no writes: it is full, faulty or read-only. */
export const isStorageFault = (state: string): boolean => /^(?:53100|58...|XX00[012]|25006)$/.test(state)

/** Whether the database cannot write, whatever is sent: its storage fails, or a privilege is gone. */
export const isUnwritable = (error: unknown): boolean =>
  isStorageFault(codeOf(error) ?? '') || codeOf(error) === '42501'

/**
 * Whether a transaction was rolled back because it used a statement that was prepared before its table changed. Its later
 * statements fail with 25P02. The driver forgets the statement, but retries by itself only outside a transaction.
 */
export const isOutdatedPlan = (error: unknown): boolean =>
  ['25P02', '26000'].includes(codeOf(error) ?? '') ||
  (error instanceof PostgresError && error.routine === 'RevalidateCachedQuery')

/**
 * Whether the error means that the database is temporarily unavailable, so a retry may succeed. No part of
 * the statement or transaction is known to have taken effect.
 */
export function isUnavailable(error: unknown): boolean {
  const code = codeOf(error)
  if (code === null) return false
  if (isOutdatedPlan(error)) return true
  return unavailableCodes.has(code) || unavailableStates.test(code) || code.startsWith('CONNECTION_')
}

/**
 * Whether PostgreSQL rejected the statement and would do so again, because of its data (encoding, constraint,
 * trigger) or a changed table or privilege. Nothing was written, so cached state is still valid. Errors that
 * end the connection, such as a wrong password, do not count.
 */
export function isRefused(error: unknown): boolean {
  if (error instanceof UnreadableNumber) return true
  return (
    error instanceof PostgresError &&
    error.severity === 'ERROR' &&
    !isUnavailable(error) &&
    ![fencedState, outdatedState, movedState].includes(error.code)
  )
}

/** The messages that clients see for a refused statement, by cause. */
export const refusalTexts = {
  character: 'The database lacks one of these characters: please leave it out',
  length: 'The database refuses this as too long: please make it shorter',
  other: 'The database refuses this: please change it, or tell the organisers',
} as const

/**
 * The text for a client whose command the database refused; `other` if its content was not the cause. It never quotes
 * the database's message, which can contain table names or other people's text.
 */
export function explainRefusal(error: unknown, other: string = refusalTexts.other): string {
  switch (codeOf(error) ?? '') {
    case '22021':
    case '22P05':
      return refusalTexts.character
    case '22001':
      return refusalTexts.length
    default:
      return other
  }
}

/**
 * Whether a refusal is due to the schema or privileges (SQLSTATE class 42), and so affects everybody, rather
 * than to one client's input.
 */
export const isSchemaFault = (error: unknown): boolean =>
  isRefused(error) && codeOf(error)?.startsWith('42') === true

/** The table and constraint of a refusal, for the log; '' if the database does not name them. */
export function whereRefused(error: unknown): { table: string; constraint: string } {
  const { table_name: table = '', constraint_name: constraint = '' } =
    error instanceof PostgresError ? error : {}
  return { table, constraint }
}
