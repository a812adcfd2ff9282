// What meetings and votes have stored about one member, as far as it is neither secret nor held back.

import type { ISql, Row } from 'postgres'
import { codeOf } from './states.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

/** For each table with a `member_id`: the columns that a download has, or why it has none. */
export type MemberColumns = Readonly<Record<string, readonly string[] | string>>

export const meetingColumns: MemberColumns = {
  'plenum.apology': ['meeting_id', 'sent_at'],
  'plenum.attendance': ['meeting_id', 'entered_at', 'left_at'],
  'plenum.ban': ['meeting_id', 'banned_at'],
  'plenum.booth_visit': ['meeting_id', 'poll_id'],
  'plenum.candidacy': ['meeting_id', 'item_id', 'changed_at'],
  'plenum.check_in': ['meeting_id', 'way', 'came', 'went'],
  'plenum.command': 'It only keeps a request from being done twice.',
  'plenum.comment': ['meeting_id', 'text', 'written_at'],
  'plenum.count_demand': ['meeting_id', 'poll_id', 'name', 'demanded_at'],
  'plenum.election_credential': 'It ties a member to a secret ballot.',
  'plenum.election_teller': ['meeting_id', 'place'],
  'plenum.elector': ['poll_id', 'barred'],
  'plenum.guest': ['meeting_id', 'name'],
  'plenum.hand': 'It is part of a running show of hands.',
  'plenum.minutes_note': ['meeting_id', 'kind', 'text', 'added'],
  'plenum.office': ['meeting_id', 'role', 'from_at', 'to_at'],
  'plenum.paper': ['poll_id'],
  'plenum.postal_slip': ['meeting_id', 'is_opened'],
  'plenum.request': ['meeting_id', 'kind', 'note', 'asked_at', 'called_at'],
  'plenum.roll': ['meeting_id', 'name', 'weight', 'is_voteless', 'struck', 'reason'],
  'plenum.item_act': ['meeting_id', 'act', 'acted_at'],
  'plenum.roll_change': ['meeting_id', 'entitled', 'reason', 'changed_at'],
  'plenum.stay': ['meeting_id', 'via', 'came', 'went'],
  'plenum.taken_back': ['meeting_id', 'taken_at'],
  'plenum.teller_key': ['poll_id'],
  'plenum.told_loss': ['meeting_id'],
  'plenum.vote': 'The file has those votes that finished minutes show.',
  'plenum.weight': ['meeting_id', 'weight'],
  'plenum.written_vote': 'The file names its questions only where the minutes show who voted how.',
}

/** A member's rows by table, each with the title of its meeting. Tables without any are left out. */
export async function readMemberRows(
  sql: ISql,
  tables: MemberColumns,
  member: number,
): Promise<Record<string, Row[]>> {
  const found: Record<string, Row[]> = {}
  for (const [table, columns] of Object.entries(tables)) {
    if (typeof columns === 'string') continue
    const rows = await sql<{ one: Row }[]>`
      select jsonb_strip_nulls(one || jsonb_build_object('meeting', (select name from membership_meeting where id = (one ->> 'meeting_id')::bigint))) one
      from (select ${sql(columns as string[])} from ${sql(table)} where member_id = ${member}) own, to_jsonb(own) one order by 1`
    if (rows.length > 0) found[table.replace(/^plenum\.|^membership_/, '')] = rows.map(({ one }) => one)
  }
  return found
}

/** Where all who answered a question agree, having answered it gives a vote away. So would the number of rows. */
async function readAnswered(sql: ISql, member: number): Promise<Row[]> {
  const rows = await sql<{ one: Row }[]>`
    select distinct jsonb_strip_nulls(jsonb_build_object('meeting_id', w.meeting_id, 'meeting', m.name, 'received_on', received_on,
      'entered_by', entered_by, 'item_id', case when v.terms ->> 'names' = 'shown' then item_id end)) one
    from plenum.written_vote w left join plenum.long_vote v using (meeting_id) left join membership_meeting m on m.id = w.meeting_id
    where member_id = ${member} order by 1`
  return rows.map(({ one }) => one)
}

export async function readMeetingData(sql: ISql, member: number): Promise<Record<string, Row[]>> {
  const answered = await readAnswered(sql, member)
  return {
    ...(await readMemberRows(sql, meetingColumns, member)),
    ...(answered.length > 0 && { written_vote: answered }),
    votes: await sql`
      select m.name meeting, p.question, to_json(p.answers) answers, v.answer, to_json(v.choices) choices
      from plenum.vote v join plenum.poll p on p.id = v.poll_id join membership_meeting m on m.id = p.meeting_id
      where v.member_id = ${member} and p.ended_at is not null and p.mode = 'named' and m.state > ${codeOf('open')}
      order by p.id`,
    writtenVotes: await sql`
      select m.name meeting, p.question, to_json(p.answers) answers, w.choice answer
      from plenum.written_vote w join plenum.poll p using (meeting_id, item_id) join plenum.long_vote v using (meeting_id)
        join plenum.roll r using (meeting_id, member_id) join membership_meeting m on m.id = meeting_id
      where member_id = ${member} and not r.struck and v.phase = 'over' and v.terms ->> 'names' = 'shown' and p.outcome is not null order by p.id`,
    proxies: await sql`
      select m.name meeting, (select fullname from membership_member where user_id = principal_id) "from",
        (select fullname from membership_member where user_id = holder_id) "to", note, granted_at, ended_at
      from plenum.mandate d join membership_meeting m on m.id = meeting_id where ${member} in (principal_id, holder_id) order by d.id`,
    motions: await sql`
      select m.name meeting, i.title, i.text, i.background from plenum.item i join membership_meeting m on m.id = meeting_id
      where proposed_by = ${member} order by m.id, i.id`,
    nominations: await sql`
      select m.name meeting, i.title, one -> 'stands' stands, one -> 'statement' "statement"
      from plenum.item i join membership_meeting m on m.id = meeting_id, jsonb_array_elements(i.candidates) one
      where one ->> 'user' = ${String(member)} and not exists (select from plenum.long_vote where meeting_id = m.id and phase in ${phasesWith(sql, 'isHidden')})
      order by m.id, i.id`,
    openItems: await sql`
      select m.name meeting, i.title, i.text, follow_up ->> 'due' due from plenum.item i join membership_meeting m on m.id = meeting_id
      where follow_up ->> 'user' = ${String(member)} and m.state > ${codeOf('pending')}
        and exists (select from membership_membermeetingkey where meeting_id = m.id and member_id = ${member}) order by m.id, i.id`,
    messages: await sql`
      select m.name meeting, l.t as at, l.message from membership_meetingmessagelog l join membership_meeting m on m.id = meeting_id
      where sender_id = ${member} order by l.id`,
  }
}
