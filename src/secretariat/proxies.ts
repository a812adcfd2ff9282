// The mails about a proxy, to both of its parties.
import type { ISql } from 'postgres'
import type { Memo } from './memos.ts'
import { askForMail } from './post.ts'
import { readRules } from './rules.ts'

type Change = Readonly<{ principal: number; holder: number | null; source: string; by: number }>

/** A member who keeps choosing others must not be able to mail the whole association. */
const holdersPerDay = 10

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
