// With the first invitation, tells the members whose vote was taken or reweighed shortly before it. Later changes are compared with that invitation.

import type { ISql } from 'postgres'
import { mailAboutEntry, type Memo } from '../../../secretariat/memos.ts'
import type { Rules } from '../../assembly/rules.ts'
import type { MemberId } from '../../model/member.ts'
import { entitledWithWeights } from '../../parts/shares/store.ts'
import { usesShares } from '../../voting/needed.ts'
import { readChangedRights } from './changed-rights.ts'
import { readReweighings } from './voter-acts.ts'
import { readPeople } from './loss-causes.ts'
import { readLeavingMemos } from './leaving-memos.ts'

/** Other meetings of the same people have told of the changes up to the entry `toldUpTo`, and up to the time `toldUntil`. */
type FirstSending = Readonly<{ title: string; rules: Rules; toldUpTo: number; toldUntil: number }>

/** Call it before a plan is kept, and at the opening. A member gets one mail at most, and none if another invitation has told them. */
export async function tellOfEarlyChanges(tx: ISql, meeting: number): Promise<void> {
  const [first] = await tx<FirstSending[]>`
    select m.name title, y.rules, others.*
    from plenum.mail_server, membership_meeting m join plenum.assembly y on y.meeting_id = m.id
      left join plenum.meeting_group g on g.meeting_id = m.id, lateral (
        select coalesce(max(last_entry), 0)::float8 "toldUpTo", coalesce(extract(epoch from max(oy.roll_fixed_at)) * 1000, 0)::float8 "toldUntil"
        from membership_meeting o join plenum.assembly oy on oy.meeting_id = o.id left join plenum.meeting_group og on og.meeting_id = o.id
          left join plenum.sent_plan s on s.meeting_id = o.id and since = 'invitation'
        where o.id <> m.id and (og.group_id = g.group_id or o.allmembers and m.allmembers)) others
    where m.id = ${meeting} and not exists (select from plenum.sent_plan where meeting_id = m.id and since = 'invitation')
      and not exists (select from plenum.delivery where meeting_id = m.id and way <> 'link')`
  if (!first) return
  const { title, rules, toldUpTo, toldUntil } = first
  const [{ listed }] = await tx<[{ listed: [MemberId, string][] }]>`
    select coalesce(json_agg(json_build_array(member_id, trim_scale(weight)::text)), '[]') listed
    from (${entitledWithWeights(tx, meeting)}) e where not is_voteless`
  const voters = new Map(listed)
  const told = await tx<{ member: MemberId }[]>`select distinct member_id::int member from plenum.told_loss`
  const knowing = new Set(told.map(({ member }) => member))
  const acts = [
    ...(await readChangedRights(tx, meeting, voters, Infinity)).filter(
      ({ kind, member }) => kind === 'taken' && !knowing.has(member),
    ),
    ...(usesShares(rules) ? await readReweighings(tx, meeting, voters, Infinity) : []),
  ]
  if (acts.length === 0) return
  const people = await readPeople(
    tx,
    meeting,
    acts.map(({ member }) => member),
  )
  const causes = new Map(people.map(({ id, cause }) => [id, cause]))
  const leavingMemo = await readLeavingMemos(tx, meeting)
  const byEntry = new Map<number, { member: MemberId; memo: Memo }[]>()
  for (const { kind, member, by, entry = 0, time = 0 } of acts) {
    if (entry <= toldUpTo || time <= toldUntil) continue
    const memo: Memo =
      kind === 'taken'
        ? (leavingMemo(member, causes.get(member), by) ?? { text: 'takenEarly' })
        : { text: 'reweighedEarly', values: { title, shares: voters.get(member) ?? '' } }
    if (!byEntry.get(entry)?.push({ member, memo })) byEntry.set(entry, [{ member, memo }])
  }
  for (const [entry, notices] of byEntry) await mailAboutEntry(tx, String(entry), notices)
}
