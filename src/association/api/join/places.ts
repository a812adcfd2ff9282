// An account has one place in each vote or meeting. It can be bound to several entries of the list, if its member has left
// and is listed anew, and a vote that had opened by then has the former entry on its voting list.
import type { ISql } from 'postgres'
import { hasVotedBefore, readVoterIds } from '../../../meeting/api.ts'
import { type Entry, readEntries } from '../../invitations/own-links.ts'
import { giveKeys } from '../../roll.ts'
import { readOtherEntries, withdrawFetchedLinks } from '../../sign-in/bindings.ts'
import { noteLockouts } from '../../sign-in/lockouts.ts'

/** Of the entries with a vote, one that has voted or taken part goes first. */
async function choosePlace(sql: ISql, first: Entry, rivals: readonly Entry[]): Promise<Entry> {
  const voters = await readVoterIds(
    sql,
    first.meeting,
    rivals.map(({ member }) => member),
  )
  const entitled = first.hasBegun ? rivals.filter(({ member }) => voters.includes(member)) : rivals
  const used = await sql<{ id: number }[]>`
    select key_id id from plenum.invitation where key_id = any(${entitled.map(({ keyId }) => keyId)}::int[]) and used_at is not null`
  return (
    entitled.find(({ hasVoted }) => hasVoted) ??
    entitled.find(({ keyId }) => used.some(({ id }) => id === keyId)) ??
    entitled[0] ??
    first
  )
}

/** The votes and meetings of somebody who has signed in as this member, each once. */
export async function readPlaces(sql: ISql, member: number): Promise<Entry[]> {
  const entries: Entry[] = []
  for (const id of [member, ...(await readOtherEntries(sql, member))])
    entries.push(...(await readEntries(sql, id)))
  const places: Entry[] = []
  for (const entry of entries) {
    const rivals = entries.filter(({ meeting }) => meeting === entry.meeting)
    if (rivals[0] === entry) places.push(rivals.length === 1 ? entry : await choosePlace(sql, entry, rivals))
  }
  return places
}

/**
 * Makes this the account's only place in its meeting. Returns false, and tells the organisers, while a vote counts that
 * was cast when the account was another member's.
 */
export async function takePlace(tx: ISql, { meeting, member }: Entry): Promise<boolean> {
  const [doubled] = await tx<{ account: string }[]>`
    select i.shown_as account from plenum.identity i join plenum.former_identity f using (subject, issuer)
    where i.member_id = ${member} and f.member_id <> i.member_id
      and ${hasVotedBefore(tx, meeting, tx`f.member_id`, tx`f.ended_at`)} limit 1`
  if (doubled) {
    await noteLockouts(tx, 'member_id', [member], { ...doubled, cause: 'secondVote' })
    return false
  }
  const members = await readOtherEntries(tx, member)
  if (await withdrawFetchedLinks(tx, members, meeting)) await giveKeys(tx, null, { members, meeting })
  return true
}
