import { setTimeout as wait } from 'node:timers/promises'
import type { ISql, Sql } from 'postgres'
import { eraseMember } from '../src/association/erase.ts'
import { open } from '../src/association/meetings.ts'
import { Refusal } from '../src/association/refusal.ts'
import { lockRoll } from '../src/association/roll.ts'
import { people } from './people.ts'

const everyMs = 1000
const finished = 2

/** The sample members who have lost their vote to the user's own. One who was renamed is the user's. */
const replacedIn = (sql: ISql): Promise<{ id: number; isAll: boolean }[]> => sql<
  { id: number; isAll: boolean }[]
>`
  select m.member_id::int id,
    not exists (select from plenum.member where member_id = any(d.members) and entitled) "isAll"
  from demo.made d, unnest(d.members, ${people.map(({ name }) => name)}::text[]) s (id, name)
    join plenum.member m on m.member_id = s.id
    join membership_member p on p.user_id = s.id and p.fullname = s.name
  where not m.entitled and exists (select from plenum.member where member_id <> all(d.members))`

/** Erases the sample members whom the user's list has replaced. Meetings that were held keep what they say. */
async function eraseReplaced(sql: Sql): Promise<void> {
  if ((await replacedIn(sql)).length === 0) return
  await sql.begin(async (tx) => {
    await lockRoll(tx)
    const replaced = await replacedIn(tx)
    // Without its chair nobody could finish the sample meeting.
    if (replaced[0]?.isAll)
      await tx`
        update membership_meeting set state = ${finished}
        where state = ${open} and id = (select meeting from demo.made)`
    for (const { id } of replaced)
      await eraseMember(tx, id).catch((error: unknown) => {
        // They are in a meeting that is open, and go after it.
        if (!(error instanceof Refusal)) throw error
      })
  })
}

/** Does so until `signal` aborts, and never rejects. */
export async function keepErasing(sql: Sql, signal: AbortSignal): Promise<void> {
  while (!signal.aborted)
    await wait(everyMs, null, { signal })
      .then(() => eraseReplaced(sql))
      // The database may be stopping.
      .catch(() => undefined)
}
