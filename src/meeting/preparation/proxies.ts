// The mails about a proxy, to both of its parties.
import type { ISql, PendingQuery, Row } from 'postgres'
import type { Memo } from '../../secretariat/memos.ts'
import { askForMail } from '../../secretariat/post.ts'
import { readRules } from './rules.ts'

type Change = Readonly<{ principal: number; holder: number | null; source: string; by: number }>

/** A member who keeps choosing others must not be able to mail the whole association. */
const holdersPerDay = 10

/** SQL for those invited who would lose a proxy, given or held, or a motion if the meeting `m` were erased. */
export const losingProxyOrMotion = (sql: ISql): PendingQuery<Row[]> => sql`
  select member_id from membership_membermeetingkey where meeting_id = m.id and m.state = 0 and member_id in (
    select unnest(array[principal_id, holder_id]) from plenum.mandate where meeting_id = m.id and ended_at is null
    union all select proposed_by from plenum.item where meeting_id = m.id and state <> 'withdrawn')`

/** Call it before the change is stored. Those who act during the meeting see the change there. */
export async function tellOfProxy(
  tx: ISql,
  meeting: number,
  { principal, holder, source, by }: Change,
): Promise<void> {
  const [known] = await tx<{ former: number | null; recent: number; names: Record<number, string> }[]>`
    select former::int, recent::int,
      (select json_object_agg(user_id, fullname) from membership_member where user_id in (${principal}::bigint, ${holder}::bigint, former)) as names
    from plenum.mail_server, membership_meeting m, lateral (
      select min(holder_id) filter (where ended_at is null) former,
        count(*) filter (where source = 'self' and ${source === 'self'} and granted_at > now() - interval '1 day') recent
      from plenum.mandate where meeting_id = m.id and principal_id = ${principal}) earlier
    where m.id = ${meeting} and (m.state = 0 or ${source === 'operator'})`
  if (!known) return
  const { former, recent, names } = known
  const { advance } = (await readRules(tx, meeting)) ?? {}
  const common = {
    principal: names[principal] ?? '',
    by: source !== 'self' ? 'officer' : by === principal ? 'principal' : 'holder',
    advance: !advance ? 'none' : advance.byHolder ? advance.replacedBy : 'kept',
  }
  const tell = (whom: number, text: Memo['text'], about: number): Promise<void> =>
    askForMail(tx, meeting, [whom], {
      kind: 'memo',
      item: `proxy ${principal}`,
      text,
      values: { ...common, holder: names[about] ?? '' },
    })
  if (former !== null && recent <= holdersPerDay) await tell(former, 'proxyEnded', former)
  if (holder !== null && recent < holdersPerDay) await tell(holder, 'proxyHeld', holder)
  if (holder !== null) await tell(principal, 'proxyGiven', holder)
  else if (former !== null) await tell(principal, 'proxyEnded', former)
}

/**
 * Tells members whose proxy has become void, or valid again, while they can still act. The proxy itself stays until the
 * opening, so that a slip can be undone. Call it after the rules or the keys have changed.
 */
export async function reviewProxies(tx: ISql, meeting: number): Promise<void> {
  const [some] = await tx`
    select from plenum.association, plenum.mandate d join membership_meeting m on m.id = d.meeting_id
    where m.id = ${meeting} and m.state = 0 and ended_at is null limit 1`
  const rules = some && (await readRules(tx, meeting))
  if (!rules) return
  const { allowed, perHolder, guests = false } = rules.mandates
  const changed = await tx<{ principal: number; holder: string; isVoid: boolean }[]>`
    with voters as materialized (select member_id from plenum.invited(${meeting}::bigint) where not is_voteless),
    judged as (
      select id, ${allowed} and coalesce(row_number() over (partition by holder_id order by id) <= ${perHolder}::int, true)
        and holder_id in (select member_id from voters
          union all select member_id from membership_membermeetingkey where meeting_id = ${meeting} and ${guests}) is_valid
      from plenum.mandate where meeting_id = ${meeting} and ended_at is null and principal_id in (table voters))
    update plenum.mandate d set told_void = not is_valid from judged, membership_member
    where d.id = judged.id and told_void = is_valid and user_id = holder_id
    returning principal_id::int principal, fullname holder, told_void "isVoid"`
  for (const { principal, holder, isVoid } of changed) {
    const text = isVoid ? 'proxyVoid' : 'proxyValid'
    await askForMail(tx, meeting, [principal], {
      kind: 'memo',
      item: `proxy ${principal}`,
      text,
      values: { holder },
    })
  }
}
