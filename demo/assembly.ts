import type { Sql } from 'postgres'
import { presets } from '../src/meeting/assembly/presets.ts'
import type { SampleMeeting } from '../src/meeting/rehearsal/association.ts'

/** Half of the others must be present or represented. Three windows suffice, because two members gave proxies. */
const rules = {
  ...presets['pgeu'],
  preset: null,
  source: 'A sample: statutes ask for less, or for nothing.',
  quorum: { at: 'opening', need: [5, 13], atLeast: true, represented: true },
}

/**
 * Gives the sample meeting rules, two proxies and an introduction by the chair, unless it already has rules or was
 * opened without them. The server's tables must exist.
 */
export async function ensureRules(sql: Sql, { id, members }: SampleMeeting): Promise<void> {
  const [chair, holder] = members
  const givers = members.filter(({ proxyName }) => proxyName === null).slice(-2)
  await sql.begin(async (tx) => {
    const { count } = await tx`
      insert into plenum.assembly (meeting_id, rules, changed_by)
      select id, ${JSON.stringify(rules)}::text::jsonb, 0 from membership_meeting where id = ${id} and state = 0
      on conflict do nothing`
    if (count === 0 || !chair || !holder) return
    for (const { memberId } of givers)
      await tx`
        insert into plenum.mandate (meeting_id, principal_id, holder_id, source, note, granted_by)
        values (${id}, ${memberId}, ${holder.memberId}, 'operator', 'sample', 0)`
    await tx`
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      values (now(), 'Good evening! Once there is a quorum I open the meeting. Then we decide: shall the accounts of last year be approved?',
        ${id}, ${chair.memberId})`
  })
}
