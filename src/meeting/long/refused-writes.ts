// A full disk refuses answers, but not the clock's sign of life, which needs no new room. So a refusal is noted in the
// sign's own row, where all nodes see it. No sign is left until it has passed, and the gap is an outage (outages.ts).

import type { Fragment, ISql, Sql } from 'postgres'
import { diskFullState, isUnwritable, quotaState } from '../../db/failure.ts'
import { codeOf } from '../../db/pool.ts'

/** A full disk still takes an answer now and then, so only a while without a refusal shows that it has passed. */
const quietSeconds = 60

/** A condition on the row of `long_clock`. */
export const wasJustRefused = (sql: ISql): Fragment =>
  sql`coalesce(abs(extract(epoch from now() - long_clock.refused_at)) < ${quietSeconds}, false)`

/** Passes on the outcome of a request's transaction. If the database could not write, an outage begins at the request's arrival. */
export async function noteIfRefused<Result>(
  sql: ISql,
  waitedMs: () => number,
  transaction: Promise<Result>,
): Promise<Result> {
  try {
    return await transaction
  } catch (error) {
    // Where this cannot be written, no sign of life can.
    if (isUnwritable(error)) await noteRefusal(sql, waitedMs()).catch(() => undefined)
    throw error
  }
}

async function noteRefusal(sql: ISql, waitedMs: number): Promise<void> {
  const arrival = sql`now() - make_interval(secs => ${waitedMs / 1000})`
  // A rush must not fill the row's page with its versions.
  await sql`
    update plenum.long_clock set refused_at = now(), seen_at = least(seen_at, ${arrival})
    where refused_at is null or refused_at < now() - interval '1 second' or seen_at > ${arrival}`
}

export async function hasUnrecordedRefusal(sql: ISql): Promise<boolean> {
  return (await sql`select from plenum.long_clock where refused_at is not null`).count > 0
}

/** Members may have given up trying. So this has PostgreSQL write a temporary file of over a megabyte, which takes no privilege. */
export async function isDiskStillFull(sql: Sql): Promise<boolean> {
  try {
    await sql.begin(async (tx) => {
      await tx`set local work_mem = '64kB'`
      await tx`select count(*) from generate_series(1, 100000)`
    })
    return false
  } catch (error) {
    if (codeOf(error) !== diskFullState && codeOf(error) !== quotaState) return false
    await noteRefusal(sql, 0)
    return true
  }
}
