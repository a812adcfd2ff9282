import type { ISql } from 'postgres'
import { groupOfMeeting } from '../../access/group-scope.ts'
import { isBoardOffice, readDischarging } from '../../meeting/api.ts'
import { boardGroup, boardNames } from '../../secretariat/group-data.ts'
import type { Figures } from '../../secretariat/result-data.ts'
import type { Need } from './data.ts'

type Elected = { meeting: number; title: string; subject: string; figures: Figures | null }

const askedDays = 30

/** The board's own name, and the meeting that has yet to discharge it. The texts take `none` for neither. */
async function describeBoard(sql: ISql): Promise<Record<'board' | 'discharge', string>> {
  const [{ name }] = await sql<
    [{ name: string }]
  >`select name from plenum.member_group where id = ${boardGroup}`
  const [discharge = 'none'] = await readDischarging(sql)
  return { board: Object.values(boardNames).includes(name) ? 'none' : name, discharge }
}

/** The newest election by all members with a winner who is not on the board, unless the board was changed since. */
export async function findNewBoard(sql: ISql): Promise<Need[]> {
  const rows = await sql<Elected[]>`
    select m.id meeting, m.name title, d.subject, d.figures
    from plenum.decision d join plenum.minutes n using (meeting_id, version) join membership_meeting m on m.id = meeting_id
    where d.verdict = 'elected' and n.made_at > now() - make_interval(days => ${askedDays}) and ${groupOfMeeting(sql, sql`m.id`)} is null
      and not exists (select from plenum.activity a join plenum.activity_change c on c.activity_id = a.id
        where a.done_at > n.made_at and a.act = 'groupChanged' and c.subject = 'group_member' and c.key like ${`${boardGroup} %`})
    order by n.made_at desc, d.place`
  for (const { meeting, title, subject, figures } of rows) {
    if (!figures || !isBoardOffice(subject)) continue
    const winners = figures.bars.filter(({ hasWon }) => hasWon).map(({ name }) => name)
    const missing = await sql`
      select from membership_member where fullname = any(${winners}::text[])
        and user_id not in (select member_id from plenum.group_member where group_id = ${boardGroup})`
    if (missing.count > 0)
      return [{ kind: 'newBoard', meeting, values: { title, ...(await describeBoard(sql)) } }]
  }
  return []
}
