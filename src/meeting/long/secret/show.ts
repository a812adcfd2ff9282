// What a secret vote adds to the pages of members and officers.

import type { ISql, TransactionSql } from 'postgres'
import { instantOf, type Vote } from '../read.ts'
import { Refused } from '../refused.ts'
import type { MemberId } from '../../model/member.ts'
import type { DeskElection, MemberElection, TrackingCodes } from './data.ts'
import { forecastWeighing } from './plan.ts'
import { readEnvelope } from './postal-store.ts'
import { type Election, headOf } from './read.ts'
import { isFinalVote } from '../data.ts'
import { phaseHas } from '../../voting/phase-kinds.ts'

export async function showToMember(
  sql: ISql,
  { meeting, phase, terms, questions }: Vote,
  election: Election,
  member: MemberId,
): Promise<MemberElection> {
  const [own] = await sql<Pick<MemberElection, 'election' | 'credential' | 'cast' | 'hasVoted'>[]>`
    select e.description election, c.secret credential, c.ballots > 0 "hasVoted",
      case when code is not null and c.ballots > 0 then json_build_object('code', code, 'at', ${instantOf(sql, sql`cast_at`)}) end "cast"
    from plenum.election_credential c join plenum.election e using (meeting_id)
    where c.meeting_id = ${meeting} and c.member_id = ${member}`
  const canVote =
    phaseHas(phase, 'takesAnswers') && !(own?.cast && isFinalVote(terms, questions, own.cast.at))
  return {
    ...headOf(election),
    election: null,
    credential: null,
    cast: own?.cast ?? null,
    hasVoted: own?.hasVoted ?? false,
    ...(canVote && own),
    ...(terms.byPost && (await readEnvelope(sql, meeting, member))),
  }
}

async function wouldBeWeighed(tx: TransactionSql, vote: Vote): Promise<boolean> {
  try {
    return (await forecastWeighing(tx, vote)).perPaper !== null
  } catch (error) {
    if (error instanceof Refused) return false
    throw error
  }
}

export async function showToOfficer(
  tx: TransactionSql,
  vote: Vote,
  election: Election,
): Promise<DeskElection> {
  if (election.last === null)
    return { ...headOf(election), isWeighed: await wouldBeWeighed(tx, vote), sparesLeft: null }
  const spares = await tx`
    select from plenum.election_credential where meeting_id = ${election.meeting} and member_id is null`
  return { ...headOf(election), isWeighed: election.perPaper !== null, sparesLeft: spares.length }
}

export async function readCodes(sql: ISql, meeting: number): Promise<TrackingCodes> {
  const rows = await sql<{ code: string }[]>`
    select code collate "C" from plenum.election_credential where meeting_id = ${meeting} and code is not null
    union all select unnest(codes) from plenum.election where meeting_id = ${meeting} order by code`
  return { codes: rows.map(({ code }) => code) }
}
