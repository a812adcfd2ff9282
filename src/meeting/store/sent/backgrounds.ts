import type { ISql } from 'postgres'
import type { MinutesItem } from '../../minutes/facts.ts'
import { counterpartsOf } from './counterparts.ts'
import type { WholeItem } from './differences.ts'
import { readWholePlan } from './snapshot.ts'

/** The items, each with the first background that members were sent and that it no longer has. */
export async function withSentBackgrounds(
  sql: ISql,
  meeting: number,
  items: MinutesItem[],
): Promise<MinutesItem[]> {
  const invitations = await sql<{ agenda: WholeItem[] }[]>`
    select plan -> 'items' agenda from plenum.sent_plan
    where meeting_id = ${meeting} and since = 'invitation' and not is_links_only and not is_difference order by id`
  const all = [...items, ...invitations.flatMap(({ agenda }) => agenda)]
  if (!all.some(({ background }) => background)) return items
  const present = await readWholePlan(sql, meeting)
  const changes = invitations
    .flatMap(({ agenda }) => [...counterpartsOf(agenda, present.items)])
    .filter(([sent, now]) => sent.background !== now.background)
  return items.map((item) => {
    const [sent] = changes.find(([, now]) => now.id === item.id) ?? []
    return sent ? { ...item, backgroundSent: sent.background ?? '' } : item
  })
}
