// An election as it is stored now, and what pages are told of it.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import type { MemberId } from '../../model/member.ts'
import type { Decimal } from '../../voting/data.ts'
import { instantOf } from '../read.ts'
import type { ElectionHead, KeyPlan, Stage, TellerStep } from './data.ts'

export type Link = Readonly<{ hash: string; height: number }>

export type StoredTeller = { id: MemberId; name: string; place: number; done: TellerStep[] }

/** `size` is the number of tellers that was planned. One who has been erased since is missing in `tellers`. */
export type Election = Pick<ElectionHead, 'isSigned' | 'setupCode' | 'hasProofs' | 'due'> & {
  lot: string
  basis: string | null
  meeting: number
  stage: Stage
  group: string
  size: number
  threshold: number
  attempt: number
  fingerprint: string | null
  seconds: number
  isRanked: boolean
  hasKey: boolean
  perPaper: Decimal | null
  tellers: StoredTeller[]
  last: Link | null
}

/** Null unless the meeting is a secret long vote. */
export async function readElection(sql: ISql, meeting: number): Promise<Election | null> {
  const [row] = await sql<Election[]>`
    select meeting_id meeting, stage, group_name "group", tellers size, threshold, attempt, fingerprint,
      coalesce(seconds, 0) seconds, is_ranked "isRanked", server_key is not null "hasKey",
      trim_scale(per_paper)::text "perPaper", lot, basis, setup_code "setupCode", has_proofs "hasProofs",
      case when stage in ('keys', 'shuffling', 'decrypting') then ${instantOf(sql, sql`round_due`)} end due,
      tellers > 0 and not exists (select from plenum.election_teller
        where meeting_id = e.meeting_id and certificate is not null and not signs) "isSigned",
      coalesce((select json_agg(json_build_object('id', t.member_id, 'place', place,
          'name', coalesce(p.fullname, ''),
          'done', array_remove(array[
            case when certificate is not null then 'certificate' end,
            case when polynomial is not null or e.seconds is not null then 'polynomial' end,
            case when output is not null or e.seconds is not null then 'key' end,
            case when setup is not null then 'setup' end, case when tally is not null then 'tally' end,
            case when shuffle is not null then 'shuffle' end,
            case when decryption is not null then 'decryption' end], null)) order by place)
        from plenum.election_teller t left join membership_member p on p.user_id = t.member_id
        where t.meeting_id = e.meeting_id), '[]') tellers,
      (select json_build_object('hash', hash, 'height', height) from plenum.election_event
        where meeting_id = e.meeting_id order by height desc limit 1) "last"
    from plenum.election e where meeting_id = ${meeting}`
  if (!row) return null
  return { ...row, tellers: row.tellers.map((one) => ({ ...one, name: withoutDirections(one.name) })) }
}

/** An organiser's backup lacks the server's key, without which nothing can be counted. */
export const isKeyLost = ({ last, hasKey, stage }: Election): boolean =>
  last !== null && !hasKey && stage !== 'done' && stage !== 'abandoned'

export const howManyDid = ({ tellers }: Election, step: TellerStep): number =>
  tellers.filter(({ done }) => done.includes(step)).length

/** The step that the election waits for. */
export function stepDue(election: Election): TellerStep | null {
  const { stage, size, threshold, isSigned, setupCode } = election
  if (isKeyLost(election)) return null
  if (stage === 'shuffling') return 'shuffle'
  if (stage === 'decrypting')
    return isSigned && howManyDid(election, 'tally') < threshold ? 'tally' : 'decryption'
  if (stage === 'keys' && setupCode !== null) return 'setup'
  const rounds = stage === 'keys' ? (['certificate', 'polynomial', 'key'] as const) : []
  return rounds.find((step) => howManyDid(election, step) < size) ?? null
}

export function turnOf(election: Election, { done }: StoredTeller): TellerStep | null {
  const step = stepDue(election)
  // A teller does two steps in one visit wherever the second does not wait for the others.
  const isOfCount = step === 'shuffle' || step === 'decryption'
  const before = step === 'setup' ? 'key' : isOfCount && election.isSigned ? 'tally' : null
  return ([before, step] as const).find((one) => one && !done.includes(one)) ?? null
}

export function headOf(election: Election): ElectionHead {
  const { stage, threshold, fingerprint, last, isSigned, setupCode, hasProofs, due } = election
  const tellers = election.tellers.map((teller) => {
    const { id, name, done } = teller
    return { id, name, done, turn: turnOf(election, teller) }
  })
  return {
    stage,
    threshold,
    tellers,
    fingerprint,
    isSigned,
    setupCode,
    hasProofs,
    due,
    lastHash: last?.hash ?? null,
    ...(isKeyLost(election) && { isKeyLost: true }),
  }
}

export const keysOf = ({ size, tellers, threshold }: Election): KeyPlan =>
  size === 0 ? { holders: 'server' } : { holders: 'tellers', tellers: tellers.map(({ id }) => id), threshold }

export async function setStage(tx: ISql, meeting: number, stage: Stage): Promise<void> {
  await tx`update plenum.election set stage = ${stage} where meeting_id = ${meeting}`
}
