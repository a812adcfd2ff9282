// Tells a member's page which of its parts the ballot needs, so that it asks for them while it is still loading
// (page/client/kit/first.ts). The page's bytes stay the same for everybody.
import type { Context, MiddlewareHandler } from 'hono'
import type { ISql } from 'postgres'
import { keyOf } from '../../edge/handles/key-cookie.ts'
import { isNavigation } from '../../edge/http/notice.ts'
import { inTime } from '../../edge/process/in-time.ts'
import { Batcher } from '../../hub/batcher.ts'
import type { Credential } from '../commands/attendance.ts'
import { findCredentials } from '../store/credentials.ts'
import { isRanked } from '../voting/ranks.ts'
import { toId } from './readers.ts'

/** Pages load without the database. Any longer, and the answer would cost more than it saves. */
const patienceMs = 300

type Visit = Readonly<{ meeting: number; key: string }>

/** `methods` are those of the elections that are being voted on. */
type Voting = Readonly<{
  meeting: number
  isAssembly: boolean
  isSecret: boolean
  hasIncidents: boolean
  methods: string[]
  secretaries: number[]
}>

const readVoting = (sql: ISql, meetings: readonly number[]): Promise<Voting[]> => sql<Voting[]>`
  select m.id::float8 meeting, exists (select from plenum.assembly where meeting_id = m.id) "isAssembly",
    p.mode is not distinct from 'secret' "isSecret",
    exists (select from plenum.long_incident where meeting_id = m.id) "hasIncidents",
    array_remove(array(select i.draft #>> '{election,method}' from plenum.item i join plenum.long_vote using (meeting_id)
      where meeting_id = m.id and i.state <> 'withdrawn') || (p.election ->> 'method'), null) methods,
    array(select member_id::float8 from plenum.office
      where meeting_id = m.id and role = 'secretary' and to_at is null) secretaries
  from unnest(${meetings}::bigint[]) m (id) left join plenum.poll p on p.meeting_id = m.id and p.ended_at is null`

function partsFor({ id, admin, isLong, state }: Credential, voting: Voting): string[] {
  const ranked = voting.methods.some(isRanked) ? ['ranked'] : []
  if (state === 'finished') return []
  if (isLong) return [...(voting.hasIncidents ? ['incidents'] : []), ...ranked]
  if (!voting.isAssembly) return ['polls']
  // The desk is no member's page.
  if (admin || voting.secretaries.includes(id)) return []
  return ['assembly', ...(voting.isSecret ? ['ballot'] : []), ...ranked]
}

/** An unknown key learns nothing of the meeting. */
async function findParts(sql: ISql, visits: readonly Visit[]): Promise<string[][]> {
  const credentials = await findCredentials(sql, visits)
  const meetings = new Set(credentials.flatMap((credential) => credential?.meeting ?? []))
  const votings = meetings.size > 0 ? await readVoting(sql, [...meetings]) : []
  return credentials.map((credential) => {
    const voting = votings.find(({ meeting }) => meeting === credential?.meeting)
    return credential && voting ? partsFor(credential, voting) : []
  })
}

/** Stands before the page of a meeting or a vote. A hall that arrives at once shares its queries. */
export function nameFirstParts(sql: ISql, prepared: () => boolean): MiddlewareHandler {
  const lookups = new Batcher((visits: readonly Visit[]) => findParts(sql, visits))
  /** While the database hangs, visits must not pile up behind its query. */
  let overdue = 0

  async function partsOf(c: Context): Promise<string[]> {
    if (!isNavigation(c) || !prepared() || overdue > 0) return []
    const visit = { meeting: toId(c.req.param('meeting') ?? ''), key: keyOf(c) }
    const lookup = lookups.ask(visit).catch(() => [])
    try {
      return await inTime(lookup, patienceMs)
    } catch {
      overdue++
      void lookup.then(() => overdue--)
      return []
    }
  }

  return async function firstParts(c, next) {
    const parts = await partsOf(c)
    if (parts.length > 0) c.header('server-timing', parts.join(', '))
    await next()
  }
}
