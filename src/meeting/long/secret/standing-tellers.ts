import type { ISql } from 'postgres'
import { readIncidents, recordIncident } from '../../../meeting/incidents/store.ts'
import { isCandidate } from '../../../meeting/long/organising.ts'
import { readElection } from './read.ts'

/** Records each teller who is on a ballot of their own vote, once. */
export async function recordStandingTellers(tx: ISql, meeting: number): Promise<void> {
  for (const teller of (await readElection(tx, meeting))?.tellers ?? []) {
    if (!(await isCandidate(tx, meeting, teller))) continue
    const known = await readIncidents(tx, meeting, 'tellerStands')
    if (known.every(({ member }) => member !== teller.id))
      await recordIncident(tx, meeting, { type: 'tellerStands', member: teller.id, name: teller.name })
  }
}
