// The mails about a proxy, to both of its parties.
import type { ISql, PendingQuery, Row } from 'postgres'
import { isInScope, type MemberScope } from '../../secretariat/keys/member-scope.ts'
import type { Memo } from '../../secretariat/memos.ts'
import { askForMail } from '../../secretariat/post.ts'
import { readRules } from './rules.ts'
import { allowedMandates } from '../voting/mandate.ts'
import { isEntitled } from '../voting/roll.ts'
import type { Rules } from '../assembly/rules.ts'

type Change = Readonly<{
  principal: number
  holder: number | null
  source: string
  by: number
  toChair?: true | undefined
  isResting?: true | undefined
}>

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
  { principal, holder, source, by, toChair, isResting }: Change,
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
    by: source !== 'self' || by === 0 ? 'officer' : by === principal ? 'principal' : 'holder',
    advance: !advance ? 'none' : advance.byHolder ? advance.replacedBy : 'kept',
  }
  const tell = (whom: number, text: Memo['text'], about: number): Promise<void> =>
    askForMail(tx, meeting, [whom], {
      kind: 'memo',
      item: `proxy ${principal}`,
      text,
      values: { ...common, ...(isResting && { by: 'rules' }), holder: names[about] ?? '' },
    })
  if (former !== null && recent <= holdersPerDay) await tell(former, 'proxyEnded', former)
  if (holder !== null && recent < holdersPerDay) await tell(holder, 'proxyHeld', holder)
  if (holder !== null) await tell(principal, toChair ? 'proxyToChair' : 'proxyGiven', holder)
  else if (former !== null) await tell(principal, 'proxyEnded', former)
  if (holder !== null && !toChair && (await hasApologised(tx, meeting, holder)))
    await tellOfHolder(tx, meeting, principal, 'proxyAway', names[holder] ?? '')
}

const hasApologised = async (sql: ISql, meeting: number, member: number): Promise<boolean> =>
  (await sql`select from plenum.apology where meeting_id = ${meeting} and member_id = ${member}`).count > 0

const tellOfHolder = (
  tx: ISql,
  meeting: number,
  principal: number,
  text: 'proxyAway' | 'proxyBack',
  holder: string,
): Promise<void> =>
  askForMail(tx, meeting, [principal], { kind: 'memo', item: 'holder', text, values: { holder } })

type HeldProxy = Readonly<{ principal: number; name: string; holder: string }>

/** The proxies that nobody would use if this member stayed away. One for whoever chairs passes to the next chair. */
export const readHeldProxies = (sql: ISql, meeting: number, holder: number): Promise<HeldProxy[]> => sql<
  HeldProxy[]
>`
  select principal_id::int principal, p.fullname as name, h.fullname holder
  from plenum.mandate join membership_member p on p.user_id = principal_id join membership_member h on h.user_id = holder_id
  where meeting_id = ${meeting} and holder_id = ${holder} and ended_at is null and not told_void and not to_chair
  order by p.fullname`

/** Tells those whose proxy a member holds of that member's apologies. The proxies stay, as their holder may come after all. */
export async function tellOfApology(
  tx: ISql,
  meeting: number,
  holder: number,
  isSent: boolean,
): Promise<void> {
  for (const held of await readHeldProxies(tx, meeting, holder))
    await tellOfHolder(tx, meeting, held.principal, isSent ? 'proxyAway' : 'proxyBack', held.holder)
}

type StoredProxy = Readonly<{
  id: number
  principal: number
  holder: number
  hasLink: boolean
  isException: boolean
}>

/** Which of the voters' proxies would be void if the meeting opened now. So is one whose holder has no link to come by. */
async function judgeProxies(
  sql: ISql,
  meeting: number,
  rules: Rules,
): Promise<{ id: number; isVoid: boolean }[]> {
  const invited = await sql<{ id: number; struck: boolean }[]>`
    select member_id id, is_voteless struck from plenum.invited(${meeting}::bigint)`
  const proxies = await sql<StoredProxy[]>`
    select id, principal_id principal, holder_id holder, is_exception "isException",
      holder_id in (select member_id from membership_membermeetingkey where meeting_id = ${meeting}) "hasLink"
    from plenum.mandate where meeting_id = ${meeting} and ended_at is null order by id`
  const roll = new Map(invited.map((one) => [one.id, one]))
  const usable = proxies.filter(({ holder, hasLink }) => hasLink || isEntitled(roll, holder))
  const valid = allowedMandates(rules.mandates, roll, new Map(usable.map((one) => [one.principal, one])))
  return proxies
    .filter(({ principal }) => isEntitled(roll, principal))
    .map(({ id, principal }) => ({ id, isVoid: !valid.has(principal) }))
}

/**
 * Tells members whose proxy has become void, or valid again, while they can still act. The proxy itself stays until the
 * opening, so that a slip can be undone. Call it after the rules or the keys have changed.
 */
export async function reviewProxies(tx: ISql, meeting: number, scope: MemberScope = null): Promise<void> {
  const [some] = await tx`
    select from plenum.association, plenum.mandate d join membership_meeting m on m.id = d.meeting_id,
      unnest(array[principal_id, holder_id]) member_id
    where m.id = ${meeting} and m.state = 0 and ended_at is null and ${isInScope(tx, scope)} limit 1`
  const rules = some && (await readRules(tx, meeting))
  if (!rules) return
  const judged = await judgeProxies(tx, meeting, rules)
  const changed = await tx<{ principal: number; holder: string; isVoid: boolean }[]>`
    update plenum.mandate d set told_void = j."isVoid"
    from jsonb_to_recordset(${JSON.stringify(judged)}::text::jsonb) j(id bigint, "isVoid" boolean), membership_member
    where d.id = j.id and told_void <> j."isVoid" and user_id = holder_id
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

type GivenProxy = Readonly<{ holder: string; isVoid: boolean; toChair: boolean; isAway: boolean }>

/** The proxy that a member has given for a meeting that has not begun. */
export async function readGivenProxy(
  sql: ISql,
  meeting: number,
  member: number,
): Promise<GivenProxy | undefined> {
  const [given] = await sql<GivenProxy[]>`
    select fullname holder, told_void "isVoid", to_chair "toChair",
      holder_id in (select member_id from plenum.apology where meeting_id = ${meeting}) "isAway"
    from plenum.mandate join membership_member on user_id = holder_id
    where meeting_id = ${meeting} and principal_id = ${member} and ended_at is null`
  return given
}
