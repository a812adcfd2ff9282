// Finds who has let in the organisers who have acted in a meeting.

import type { ISql } from 'postgres'
import { type ActivityActor, answeringName, answersFor } from '../../../activity/actor.ts'
import { type Act, loggedActor, readLoggedChanges } from '../../../activity/changes.ts'
import { clerkIdOf } from '../../../secretariat/organiser-id.ts'

type Enabler = Readonly<{ name: string; actor: ActivityActor; act: Act }>

/** For each act here, the last of `acts` that somebody else had done to its organiser, who is `name`. */
export async function readEnablers(sql: ISql, meeting: number, acts: readonly Act[]): Promise<Enabler[]> {
  const grants = await readLoggedChanges(sql, { subjects: ['organiser'], acts })
  // A change of members names no meeting, but the log of links has it at the same time.
  const entries = await sql<{ id: number; act: Act; actor: ActivityActor }[]>`
    select a.id::float8, a.act, ${loggedActor(sql)} actor from plenum.activity a where a.meeting = ${meeting}
      or (a.actor, a.done_at) in (select organiser, done_at from plenum.link_log where meeting_id = ${meeting})`
  const clerks = await sql<{ id: number }[]>`
    select member_id id from plenum.attendance where meeting_id = ${meeting} and acted_at is not null`
  return entries.flatMap(({ id, act, actor }) => {
    const hasOnlyWatched = act === 'deskOpened' && !clerks.some((one) => one.id === clerkIdOf(actor.id ?? 0))
    if (hasOnlyWatched) return []
    const name = answeringName(actor)
    const grant = grants.findLast((one) => {
      const organiser = { id: Number(one.key), name: one.label }
      return one.entry < id && answersFor(organiser, actor) && !answersFor(organiser, one.actor)
    })
    return name !== null && grant ? { name, actor: grant.actor, act: grant.act } : []
  })
}

export function sortedDistinct<Row>(rows: readonly Row[]): Row[] {
  const byText = new Map(rows.map((row) => [JSON.stringify(row), row]))
  return [...byText].sort(([one], [other]) => one.localeCompare(other, 'en')).map(([, row]) => row)
}
