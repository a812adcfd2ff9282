// Who holds the key of a secret vote. It can change until the opening.

import type { TransactionSql } from 'postgres'
import { recordIncident } from '../../incidents/store.ts'
import { forecast } from '../open.ts'
import { readVote, type Vote } from '../read.ts'
import { refused } from '../refused.ts'
import type { KeyPlan } from './data.ts'
import { restartExchange, withdrawSetup } from './exchange.ts'
import { requireCountable, type Weighing, weighingOf } from './fitness.ts'
import { type Election, howManyDid, readElection } from './read.ts'
import { requireTellers, weightsOn } from './setup.ts'
import { watchTellers } from './watch.ts'
import { phaseHas } from '../../voting/phase-kinds.ts'
import { threaded } from '../../../db/threads/threaded.ts'

/** The weighing that the vote would have if it opened now. Throws why it could not be secret. */
export async function forecastWeighing(tx: TransactionSql, vote: Vote): Promise<Weighing> {
  const { questions, roll } = await forecast(tx, vote)
  return weighingOf(vote, questions, weightsOn(vote, roll))
}

/** Follows the storing of a plan, and throws if that cannot be secret. A teller who keeps their place keeps their code. */
export async function planElection(
  tx: TransactionSql,
  meeting: number,
  keys: KeyPlan | undefined,
  by: string,
): Promise<void> {
  const [vote, before] = [await readVote(tx, meeting), await readElection(tx, meeting)]
  if (!vote) return
  await storeKeyPlan(tx, vote, before, keys)
  await watchTellers(tx, meeting)
  // The tellers of a draft know nothing of it, unless one has made a code.
  if (!before?.size || (phaseHas(vote.phase, 'isHidden') && howManyDid(before, 'certificate') === 0)) return
  const { tellers = [], threshold = 0, attempt } = (await readElection(tx, meeting)) ?? {}
  if (threshold > 0 && attempt === before.attempt) return
  await recordIncident(tx, meeting, {
    type: 'newTellers',
    members: [...new Set([...before.tellers, ...tellers].map(({ id }) => id))],
    former: before.tellers.map(({ name }) => name),
    names: tellers.map(({ name }) => name),
    threshold,
    by,
  })
}

const storeKeyPlan = threaded(
  'storeKeyPlan',
  async (
    tx: TransactionSql,
    vote: Vote,
    before: Election | null,
    keys: KeyPlan | undefined,
  ): Promise<void> => {
    const { meeting } = vote
    if (vote.terms.names !== 'secret') {
      await withdrawSetup(tx, meeting)
      await tx`delete from plenum.election_teller where meeting_id = ${meeting}`
      await tx`delete from plenum.election where meeting_id = ${meeting}`
      return
    }
    const { questions, roll } = await forecast(tx, vote)
    const weights = weightsOn(vote, roll)
    weighingOf(vote, questions, weights)
    if (!keys) throw refused('noKeyHolders')
    requireCountable(questions, weights.length, keys.holders === 'tellers')
    const { tellers, threshold } = keys.holders === 'server' ? { tellers: [], threshold: 0 } : keys
    if (keys.holders === 'tellers') await requireTellers(tx, meeting, tellers, threshold)
    // A certificate names the threshold, the number of tellers, and its place among them.
    const kept =
      before?.threshold === threshold && before.size === tellers.length
        ? before.tellers.flatMap(({ id, place }) => (tellers[place - 1] === id ? [place] : []))
        : null
    if (kept?.length === tellers.length) return
    await withdrawSetup(tx, meeting)
    await tx`
    insert into plenum.election (meeting_id, stage, tellers, threshold)
    values (${meeting}, 'ready', ${tellers.length}, ${threshold})
    on conflict (meeting_id) do update set stage = excluded.stage, tellers = excluded.tellers, threshold = excluded.threshold`
    await tx`delete from plenum.election_teller where meeting_id = ${meeting} and place <> all(${kept ?? []}::int[])`
    if (tellers.length === 0) return
    await tx`
    insert into plenum.election_teller (meeting_id, place, member_id)
    select ${meeting}::bigint, place, member from unnest(${tellers}::bigint[]) with ordinality t(member, place)
    on conflict do nothing`
    await restartExchange(tx, meeting)
  },
)
