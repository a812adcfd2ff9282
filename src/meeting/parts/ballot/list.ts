import { setImmediate as nextTurn } from 'node:timers/promises'
import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import type { Election, Outcome } from '../../assembly/data.ts'
import { countBallots, formatFor, type Published } from './published.ts'
import { choiceIn } from './sealed.ts'
import { type Ballot, toBase64url } from './texts.ts'

type Teller = Exclude<Published['tellers'], undefined>[number]
type Row = Pick<Published, 'question' | 'answers' | 'electors' | 'papers'> & {
  election: Election | null
  outcome: Outcome | null
  per_paper: string | null
  tellers: (Omit<Teller, 'signs'> & { signs: string | null })[] | null
  key: Buffer
  stamp_key: Buffer
}

const sliceMs = 10
/** A member's row has so many bytes for each of their papers. */
export const paperBytes = 256

/** Returns a function to await in each round of a long loop. It yields to the event loop when a slice of time is used up. */
export function inSlices(): () => Promise<void> {
  let begun = performance.now()
  return async () => {
    if (performance.now() - begun < sliceMs) return
    await nextTurn()
    begun = performance.now()
  }
}

/**
 * Reuses the count made when a sealed urn was opened, rather than recounting per request. The stored outcome withholds
 * nothing. The list has only what was cast online.
 */
const countedIn = ({ tally, blank, unread = 0, election, hall }: Outcome) => ({
  ...{
    tally: tally.map((votes, n) => (votes ?? 0) - (hall?.tally[n] ?? 0)),
    blank: blank - (hall?.blank ?? 0),
    unread,
  },
  ...(election && {
    against: election.counts.map((count, n) => (count?.no ?? 0) - (hall?.against?.[n] ?? 0)),
  }),
})

/** Reads the published list of a secret vote (docs/clients/verifying-ballots.md). Returns null unless the vote exists and has ended. */
export async function readBallots(sql: ISql, meeting: number, poll: number): Promise<Published | null> {
  const [row] = await sql<Row[]>`
    select o.question, o.answers, o.election, o.outcome, o.census #>> '{shares,perPaper}' per_paper, k.public_key key, k.stamp_public stamp_key,
      (select count(*)::int from plenum.elector e where e.poll_id = o.id and not e.barred) electors,
      coalesce((select json_agg(json_build_object('id', p.member_id, 'name', coalesce(r.name, '')) order by p.member_id)
        from plenum.paper p left join plenum.roll r on r.meeting_id = o.meeting_id and r.member_id = p.member_id
          cross join generate_series(1, greatest(1, length(p.blinded) / ${paperBytes}::int))
        where p.poll_id = o.id), '[]') papers,
      case when o.seal is not null then (select json_agg(json_build_object('name', t.name, 'key', t.public_key,
          'opens', t.private_key, 'signs', t.signing_key) order by t.member_id) from plenum.teller_key t where t.poll_id = o.id) end tellers
    from plenum.poll o join plenum.ballot_key k on k.poll_id = o.id
    where o.id = ${poll} and o.meeting_id = ${meeting} and o.ended_at is not null and o.ending <> 'aborted'`
  if (!row) return null
  const { question, answers, electors, election, tellers, outcome } = row
  const stored = await sql<{ body: string; stamp: Buffer }[]>`
    select convert_from(body, 'UTF8') body, stamp from plenum.ballot where poll_id = ${poll} order by hash`
  const pause = inSlices()
  const ballots: Published['ballots'] = []
  for (const { body, stamp } of stored) {
    await pause()
    ballots.push({ ...(JSON.parse(body) as Ballot), stamp: stamp.toString('base64url') })
  }
  return {
    format: formatFor(election ?? undefined, row.per_paper ?? undefined),
    ...{ meeting, poll, question, answers, electors },
    key: toBase64url(row.key),
    stampKey: toBase64url(row.stamp_key),
    papers: row.papers.map(({ id, name }) => ({ id, name: withoutDirections(name) })),
    ...(election && { election }),
    ...(row.per_paper !== null && { perPaper: row.per_paper }),
    ...(tellers && outcome
      ? {
          tellers: tellers.map(({ signs, ...one }) => ({ ...one, ...(signs !== null && { signs }) })),
          ...countedIn(outcome),
        }
      : countBallots({ answers, ...(election && { election }) }, ballots.map(choiceIn))),
    ...(outcome?.hall && { onPaper: outcome.hall.cast }),
    ballots,
  }
}
