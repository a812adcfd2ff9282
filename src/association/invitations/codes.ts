import { randomBytes } from 'node:crypto'
import type { ISql } from 'postgres'
import { cardCodeLength, codeFrom } from '../../edge/tokens/typed-code.ts'

// A code has 12 of 32 signs: 2^60 possibilities. At 1,000 tries a minute a year has 5.3 * 10^8, which find one of
// 10,000 codes with a chance of 1 in 219,000 (docs/operator/association.md).

export const triesPerMinute = 1000

export const newCode = (): string => codeFrom(randomBytes(cardCodeLength))

export { codeText, readCode } from '../../edge/tokens/typed-code.ts'

/** Counts a try, and says whether it may be checked. */
export async function mayTry(sql: ISql): Promise<boolean> {
  const { count } = await sql`
    insert into plenum.code_tries as known (minute, tries) values (now(), 1)
    on conflict (one) do update
      set tries = case when known.minute > now() - interval '1 minute' then known.tries + 1 else 1 end,
        minute = case when known.minute > now() - interval '1 minute' then known.minute else now() end
      where known.tries < ${triesPerMinute} or known.minute <= now() - interval '1 minute'`
  return count > 0
}

type CodeTarget = Readonly<{ meeting: number; key: string; isVote: boolean }>

/** A code ends with its meeting. That of a long vote shows the result for another 30 days. */
export async function findCode(sql: ISql, code: string): Promise<CodeTarget | null> {
  const [found] = await sql<CodeTarget[]>`
    select k.meeting_id meeting, k.key, exists (select from plenum.long_vote where meeting_id = m.id) "isVote"
    from plenum.invitation i
      join membership_membermeetingkey k on k.id = i.key_id join membership_meeting m on m.id = k.meeting_id
    where i.code = ${code} and (m.state < 2 or m.id in (
      select meeting_id from plenum.long_vote where coalesce(held_until, closed_at) > now() - interval '30 days'))`
  return found ?? null
}
