// What the sample's organiser has done after its past meeting, so that their Home has nothing to warn of.
import type { Sql } from 'postgres'
import { readElections, storeSeating } from '../src/association/members/board-elections.ts'
import { firstOrganiser } from '../src/association/organisers.ts'
import { until } from '../src/meeting/cli/rehearsal/wait.ts'
import { logLinks } from '../src/secretariat/keys/log.ts'

/** Notes that the board stays as it is, and a backup. Only once, so that the user's own minutes still ask for one. */
export async function followUp(sql: Sql, meeting: number, signal: AbortSignal): Promise<void> {
  const [isDone] = await sql`select from plenum.link_log where meeting_id = ${meeting} and action = 'backup'`
  if (isDone) return
  const hasAllDecisions = async (): Promise<boolean> => {
    const [lacking] = await sql`
      select from membership_meeting where (id = ${meeting} or id in (select meeting from demo.past))
        and id not in (select meeting_id from plenum.minutes where is_listed)`
    return !lacking
  }
  await until('the sample’s past is in the list of decisions', hasAllDecisions, signal)
  await sql.begin(async (tx) => {
    const { groups = [], winners = [] } = (await readElections(tx, meeting)) ?? {}
    for (const { id } of groups.filter(({ isBoard }) => isBoard))
      await storeSeating(tx, id, { meeting, winners: winners.map(({ key }) => key) })
    // An entry without a meeting would be told in the minutes of every meeting to come.
    await logLinks(tx, { action: 'backup', meeting, member: null, organiser: firstOrganiser })
  })
}
