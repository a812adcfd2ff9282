// Tells invited members at once that they have lost a vote, while there is time to object. The opening makes it an incident.

import { isDeepStrictEqual } from 'node:util'
import type { ISql } from 'postgres'
import { readAssociationLanguage } from '../../../secretariat/activity/field-words.ts'
import { isInScope, maxInScope, type MemberScope, scopeOf } from '../../../secretariat/keys/member-scope.ts'
import { mailAboutEntry, type Memo } from '../../../secretariat/memos.ts'
import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/incidents.json' with { type: 'json' }
import type { MemberId } from '../../model/member.ts'
import { readPeople } from './loss-causes.ts'
import { voterDifferences } from './differences.ts'
import { readPresent, readSent } from './snapshot.ts'
import { readLeavingMemos } from './leaving-memos.ts'

const incidentTexts = catalogue('incidents', english)

/** The tables of the activity log on which a vote depends. */
const subjects = [
  'member',
  'group_member',
  'membership_meeting',
  'membership_meeting_members',
  'meeting_group',
  'assembly',
  'long_vote',
  'item',
]

/** `by` is the person who has made the change, or empty. */
type ComingMeeting = Readonly<{ id: number; title: string; by: string }>
type NewsLine = Readonly<{ member: MemberId; isLoss: boolean; text: string; leaving?: Memo }>

/** By member, the questions that they can no longer answer. An empty one stands for all. */
async function readLosses(
  sql: ISql,
  meeting: number,
  scope: MemberScope,
): Promise<Map<MemberId, Set<string>>> {
  const sent = (await readSent(sql, meeting, scope)).filter(({ since }) => since === 'invitation')
  const now = await readPresent(sql, meeting, scope)
  const losses = new Map<MemberId, Set<string>>()
  for (const { how, question, members } of sent.flatMap((one) => voterDifferences(one, now)))
    if (how === 'lost')
      for (const member of members)
        losses.set(member, (losses.get(member) ?? new Set<string>()).add(question))
  return losses
}

/** Stores who is without a vote now, and returns what is news to them and to those who have it back. */
async function reviewLosses(
  tx: ISql,
  { id, title, by }: ComingMeeting,
  scope: MemberScope,
): Promise<NewsLine[]> {
  const losses = await readLosses(tx, id, scope)
  const counts = [...losses].map(([member, questions]) => ({
    member,
    questions: questions.has('') ? 0 : questions.size,
  }))
  const back = await tx<{ member: MemberId }[]>`
    delete from plenum.told_loss where meeting_id = ${id} and ${isInScope(tx, scope)} and member_id <> all(${[...losses.keys()]}::bigint[])
    returning member_id::int member`
  const lost = await tx<{ member: MemberId }[]>`
    insert into plenum.told_loss as known (meeting_id, member_id, questions)
    select ${id}, member, questions from jsonb_to_recordset(${JSON.stringify(counts)}::text::jsonb) l(member bigint, questions int)
    where member in (select member_id from plenum.delivery where meeting_id = ${id} and ${isInScope(tx, scope)}) is true order by member
    on conflict (meeting_id, member_id) do update set questions = excluded.questions where known.questions <> excluded.questions
    returning member_id::int member`
  const t = incidentTexts(await readAssociationLanguage(tx))
  const since = t('changed.since', { since: 'invitation' })
  const lines = back.map(({ member }): NewsLine => ({
    member,
    isLoss: false,
    text: `${title}\n${t('voteLost.undone')}`,
  }))
  if (lost.length === 0) return lines
  const leavingMemo = await readLeavingMemos(tx, id)
  for (const { id: member, name, cause } of await readPeople(
    tx,
    id,
    lost.map((one) => one.member),
  )) {
    const sentences = [...(losses.get(member) ?? [])].map((question) =>
      t('voteLost', {
        since,
        names: name,
        namesCount: 1,
        members: 1,
        question,
        cause: question === '' ? cause : 'question',
      }),
    )
    const leaving = losses.get(member)?.has('') && leavingMemo(member, cause, by)
    lines.push({ member, isLoss: true, text: [title, ...sentences].join('\n'), ...(leaving && { leaving }) })
  }
  return lines
}

/** A changed row that is no member's, such as a question, can concern them all. */
async function readEntryScope(sql: ISql, entry: string): Promise<MemberScope> {
  const rows = await sql<{ member: MemberId | null }[]>`
    select distinct member::int from plenum.activity_change
    where activity_id = ${entry} and subject = any(${subjects}::text[]) limit ${maxInScope + 1}`
  const members = rows.flatMap(({ member }) => member ?? [])
  return members.length < rows.length ? null : scopeOf(members)
}

function memoOf(lines: readonly NewsLine[]): Memo {
  const leaving = lines[0]?.leaving
  if (leaving && lines.every((line) => isDeepStrictEqual(line.leaving, leaving))) return leaving
  return {
    text: 'rightChanged',
    values: { isLoss: String(lines.some(({ isLoss }) => isLoss)) },
    quote: lines.map(({ text }) => text).join('\n\n'),
  }
}

/** Call it with a finished entry of the activity log. A member gets one mail for all meetings, even if they are erased before it goes. */
export async function tellOfLostVotes(tx: ISql, entry: string): Promise<void> {
  const meetings = await tx<ComingMeeting[]>`
    select m.id::int, m.name title, case when actor_type in ('command', 'siteImport') then '' else actor end "by"
    from membership_meeting m join plenum.assembly y on y.meeting_id = m.id, plenum.activity a
    where a.id = ${entry} and coalesce(a.meeting = m.id, true) and m.state = 0 and y.roll_fixed_at is null
      and m.dateandtime > now() - interval '1 day' and exists (select from plenum.mail_server)
      and exists (select from plenum.activity_change where activity_id = a.id and subject = any(${subjects}::text[]))
      and exists (select from plenum.delivery where meeting_id = m.id) order by m.id`
  if (meetings.length === 0) return
  const scope = await readEntryScope(tx, entry)
  const news = new Map<MemberId, NewsLine[]>()
  for (const meeting of meetings)
    for (const line of await reviewLosses(tx, meeting, scope))
      news.set(line.member, [...(news.get(line.member) ?? []), line])
  if (news.size === 0) return
  const notices = [...news].map(([member, lines]) => ({ member, memo: memoOf(lines) }))
  await mailAboutEntry(tx, entry, notices)
}
