import type { ISql } from 'postgres'

/** Takes an erased member's values out of the log, and leaves the acts. Call it while their name is still stored. */
export async function forgetInActivity(tx: ISql, member: number): Promise<void> {
  const names = await tx<{ name: string }[]>`
    select fullname as name from membership_member where user_id = ${member}
    union select before ->> 'fullname' from plenum.activity_change where member = ${member} and before ? 'fullname'`
  await tx`
    update plenum.activity_change set before = case when before is not null then '{}'::jsonb end,
      after = case when after is not null then '{}'::jsonb end
    where member = ${member}`
  await tx`update plenum.activity set reason = null where member = ${member}`
  for (const { name } of names) {
    await tx`update plenum.activity set name = '', reason = null where name = ${name}`
    // Questions have candidates and movers by name.
    await tx`
      update plenum.activity_change set before = plenum.without_text(before, ${name}), after = plenum.without_text(after, ${name})
      where subject = 'item' and strpos(concat(before, after), ${JSON.stringify(name)}) > 0`
  }
}
