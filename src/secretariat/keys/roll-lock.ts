import type { ISql } from 'postgres'
import { lockSpace } from '../../db/schema.ts'

const rollLock = 40

/** Makes transactions that change members or meetings run one after another. Call it before reading what will change. */
export async function lockRoll(tx: ISql): Promise<void> {
  await tx`select pg_advisory_xact_lock(${lockSpace}, ${rollLock})`
}
