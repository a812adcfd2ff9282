// An organiser can find that two voters of an open vote are one person. It takes no vote away: an officer has to do that.
import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import { countingEntries } from '../incidents/kinds.ts'
import { readIncidentsOf, recordIncident } from '../incidents/store.ts'
import type { MemberId } from '../model/member.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

/** Locks the open votes that have one of these members, and returns them. */
export async function holdVotesOf(tx: ISql, members: readonly MemberId[]): Promise<number[]> {
  const votes = await tx<{ meeting: number }[]>`
    select distinct meeting_id::int meeting from plenum.long_vote join plenum.roll using (meeting_id)
    where phase in ${phasesWith(tx, 'awaitsCount')} and member_id = any(${members}::bigint[]) order by 1`
  for (const { meeting } of votes) await holdMeetingWrites(tx, meeting)
  return votes.map(({ meeting }) => meeting)
}

/** Records it in each vote that has several entries of one of these people. The main entry is one that has voted, or else the first. */
export async function recordListedTwice(tx: ISql, people: readonly MemberId[][]): Promise<void> {
  if (people.length === 0) return
  for (const meeting of await holdVotesOf(tx, people.flat())) {
    // The vote may have closed while this waited for the lock.
    const voters = await tx<{ member: MemberId; name: string; hasVoted: boolean }[]>`
      select member_id::int member, name, (meeting_id, member_id) in (
          select meeting_id, member_id from plenum.written_vote where meeting_id = ${meeting}
          union all select meeting_id, member_id from plenum.election_credential where meeting_id = ${meeting} and ballots > 0) "hasVoted"
      from plenum.roll join plenum.long_vote using (meeting_id)
      where meeting_id = ${meeting} and phase in ${phasesWith(tx, 'awaitsCount')}
        and member_id = any(${people.flat()}::bigint[])`
    const byId = new Map(voters.map((voter) => [voter.member, voter]))
    for (const ids of people) {
      const entries = ids.flatMap((id) => byId.get(id) ?? [])
      const main = entries.find(({ hasVoted }) => hasVoted) ?? entries[0]
      if (!main || entries.length < 2) continue
      // The names of the opening show if two people have been made to look like one since.
      const names = new Set(entries.map(({ name }) => withoutDirections(name)))
      await recordIncident(tx, meeting, {
        type: 'listedTwice',
        member: main.member,
        name: [...names].join(' / '),
        entries: entries.map(({ member }) => member),
        isJoined: true,
      })
    }
  }
}

export async function hasOtherEntry(sql: ISql, meeting: number, member: MemberId): Promise<boolean> {
  const incidents = await readIncidentsOf(sql, meeting, ['listedTwice', 'struck', 'putBack'])
  return incidents.some(
    (one) =>
      one.type === 'listedTwice' &&
      one.entries.includes(member) &&
      countingEntries(one.entries, incidents).some((entry) => entry !== member),
  )
}
