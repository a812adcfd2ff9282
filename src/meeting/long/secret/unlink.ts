import type { ISql } from 'postgres'
import { blurSignIns } from '../../../secretariat/blur-sign-ins.ts'
import { blurUses } from '../../../secretariat/link-use.ts'
import { forgetReceipts } from '../../../secretariat/post.ts'

/**
 * Deletes which credential and which ballot was whose, so that a key that is found later opens nobody's ballot by name. A member's row
 * goes on saying whether they voted, with their id in the place of the credential. The rows are written anew, as their order on disk
 * is that of the ballots.
 */
export async function unlinkBallots(tx: ISql, meeting: number): Promise<void> {
  const { count } = await tx`
    update plenum.election set codes = array(
      select code from plenum.election_credential where meeting_id = ${meeting} and code is not null order by code)
    where meeting_id = ${meeting} and codes is null`
  if (count === 0) return
  // This takes the lock of the list, whose holder may be waiting for the rows below.
  await blurSignIns(tx, meeting)
  await tx`
    with linked as (
      delete from plenum.election_credential where meeting_id = ${meeting} and member_id is not null returning *)
    insert into plenum.election_credential (meeting_id, credential, member_id, ballots)
    select meeting_id, member_id::text credential, member_id, least(ballots, 1) from linked order by member_id`
  await forgetReceipts(tx, meeting)
  const [vote] = await tx<{ opening: string | null }[]>`
    select to_json(opened_at) opening from plenum.long_vote where meeting_id = ${meeting}`
  if (vote?.opening) await blurUses(tx, meeting, vote.opening)
}
