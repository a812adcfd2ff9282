// Short mails that need no code of their own: a subject, a sentence and a button.
import type { ISql, PendingQuery, Row } from 'postgres'
import { groupOfMeeting } from '../access/group-scope.ts'
import type english from '../texts/en/post.json'

type NameIn<Key> = Key extends `memo.${infer Name}.subject` ? Name : never

/**
 * Its words are `memo.TEXT` and `memo.TEXT.subject` in the catalogue `post`. Besides `values` they get the `title` of the
 * meeting, if there is one. `quote` is shown below them as it is. An organiser's button leads to `/organise#PLACE`.
 */
export type Memo = Readonly<{
  text: NameIn<keyof typeof english>
  values?: Readonly<Record<string, string | number>>
  /** Those that differ in the subject. */
  subjectValues?: Readonly<Record<string, string>>
  quote?: string
  place?: string
  /** A calendar file to attach. */
  calendar?: string
  /** Set for a notice that goes to this address, whoever has it by then. It outlasts the removal of the mail server. */
  to?: Readonly<{ name: string; address: string }>
}>

/** SQL for the organisers who get mail about a meeting, or with null about the server. */
export const mailedOrganisers = (sql: ISql, meeting: number | null): PendingQuery<Row[]> => sql`
  plenum.organiser where email is not null and exists (select from plenum.mail_server)
    and ${meeting === null ? sql`role = 'administrator'` : sql`(role <> 'groupOrganiser' or group_id = ${groupOfMeeting(sql, sql`${meeting}`)})`}`

/**
 * Stores a mail for each organiser whose role it concerns, unless they have had one with this text about this meeting and
 * `occurrence`. Without a mail server nothing is stored.
 */
export async function mailOrganisers(
  tx: ISql,
  meeting: number | null,
  occurrence: string,
  memo: Memo,
): Promise<void> {
  await tx`
    insert into plenum.post (meeting_id, organiser_id, kind, occurrence, details, due_at)
    select ${meeting}::bigint, id, 'memo', ${`${memo.text} ${meeting} ${occurrence}`}, ${JSON.stringify({ kind: 'memo', ...memo })}::text::jsonb, 'epoch'
    from ${mailedOrganisers(tx, meeting)}
    order by id
    on conflict do nothing`
}

/** The rows name no member, since their time may be near that of a secret ballot. */
export async function mailAddresses(
  tx: ISql,
  member: number,
  memo: Memo,
  addresses: PendingQuery<Row[]>,
): Promise<void> {
  await tx`
    insert into plenum.post (kind, details, due_at)
    select distinct on (lower(address)) 'memo',
      ${JSON.stringify({ kind: 'memo', ...memo })}::text::jsonb || jsonb_build_object('to', jsonb_build_object('name', fullname, 'address', address)), timestamptz 'epoch'
    from membership_member, (${addresses}) known (address)
    where user_id = ${member} and address <> '' and exists (select from plenum.mail_server)`
}

/** Mails a member at their address, and at any others. */
export async function mailMember(
  tx: ISql,
  member: number,
  memo: Memo,
  otherAddresses: string[] = [],
): Promise<void> {
  const addresses = tx`select email from plenum.member where member_id = ${member} union select unnest(${otherAddresses}::text[])`
  await mailAddresses(tx, member, memo, addresses)
}

/** Mails members about an entry of the activity log, which counts them. The mails still go if a member is erased. */
export async function mailAboutEntry(
  tx: ISql,
  entry: string,
  notices: readonly { member: number; memo: Memo }[],
): Promise<void> {
  const { count } = await tx`
    insert into plenum.post (kind, details, is_bulk, due_at)
    select 'memo', memo || jsonb_build_object('kind', 'memo', 'to', jsonb_build_object('name', fullname, 'address', email)), true, now()
    from jsonb_to_recordset(${JSON.stringify(notices)}::text::jsonb) n(member int, memo jsonb)
      join plenum.member on member_id = n.member join membership_member on user_id = n.member where email is not null`
  await tx`update plenum.activity set told = told + ${count} where id = ${entry}`
}
