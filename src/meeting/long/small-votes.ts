import type { ISql } from 'postgres'
import { maxCounted } from './limits.ts'

/** `isQuiet`: no answer has come for a minute. `stamp` changes with each answer, and every hour. */
export type SmallVote = Readonly<{ meeting: number; title: string; isQuiet: boolean; stamp: string }>

/** The open votes that have an answer, and few enough voters to be counted at each. */
export const listSmallVotes = (sql: ISql): Promise<SmallVote[]> => sql<SmallVote[]>`
  with small as materialized (
    select meeting_id from plenum.long_vote v where phase = 'open'
      and not exists (select from plenum.roll where meeting_id = v.meeting_id and not struck offset ${maxCounted}))
  select m.id meeting, m.name title, last < now() - interval '1 minute' "isQuiet", concat(m.id, ' ', last, date_trunc('hour', now())) stamp
  from small join membership_meeting m on m.id = meeting_id,
    lateral (select max(cast_at) "last" from plenum.written_vote where meeting_id = m.id) answers
  where last is not null order by m.id`
