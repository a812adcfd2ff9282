// An election as it is stored now, and what pages are told of it.

import type { ISql } from 'postgres'
import { withoutDirections } from '../../../hub/text.ts'
import type { MemberId } from '../../model/member.ts'
import type { Decimal } from '../../voting/data.ts'
import type { ElectionHead, KeyPlan, Stage, TellerStep } from './data.ts'

export type Link = Readonly<{ hash: string; height: number }>

export type StoredTeller = { id: MemberId; name: string; place: number; done: TellerStep[] }

/** `size` is the number of tellers that was planned. One who has been erased since is missing in `tellers`. */
export type Election = {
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
      trim_scale(per_paper)::text "perPaper",
      coalesce((select json_agg(json_build_object('id', t.member_id, 'place', place,
          'name', coalesce(p.fullname, ''),
          'done', array_remove(array[
            case when certificate is not null then 'certificate' end,
            case when polynomial is not null or e.seconds is not null then 'polynomial' end,
            case when output is not null or e.seconds is not null then 'key' end,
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

function stepDue(election: Election): TellerStep | null {
  const { stage, size } = election
  if (isKeyLost(election)) return null
  if (stage === 'shuffling') return 'shuffle'
  if (stage === 'decrypting') return 'decryption'
  const rounds = stage === 'keys' ? (['certificate', 'polynomial', 'key'] as const) : []
  return rounds.find((step) => howManyDid(election, step) < size) ?? null
}

export function turnOf(election: Election, { done }: StoredTeller): TellerStep | null {
  const step = stepDue(election)
  return step && !done.includes(step) ? step : null
}

export function headOf(election: Election): ElectionHead {
  const { stage, threshold, fingerprint, last } = election
  const tellers = election.tellers.map((teller) => {
    const { id, name, done } = teller
    return { id, name, done, turn: turnOf(election, teller) }
  })
  return {
    stage,
    threshold,
    tellers,
    fingerprint,
    lastHash: last?.hash ?? null,
    ...(isKeyLost(election) && { isKeyLost: true }),
  }
}

export const keysOf = ({ size, tellers, threshold }: Election): KeyPlan =>
  size === 0 ? { holders: 'server' } : { holders: 'tellers', tellers: tellers.map(({ id }) => id), threshold }

export async function setStage(tx: ISql, meeting: number, stage: Stage): Promise<void> {
  await tx`update plenum.election set stage = ${stage} where meeting_id = ${meeting}`
}
