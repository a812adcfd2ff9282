// What it means for the end of a vote that some voters have no invitation.

import type { ISql } from 'postgres'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import { countUninvited, countUnsent } from '../store/sent/uninvited.ts'
import { isDueToClose } from './phases.ts'
import type { Vote } from './read.ts'

/** Returns whether invitations still wait in the queue. Once the time is up, that is an incident which holds the count. */
export async function holdForInvitations(tx: ISql, vote: Vote): Promise<boolean> {
  const { meeting, until } = vote
  const { waiting } = await countUnsent(tx, meeting)
  if (
    waiting > 0 &&
    isDueToClose(vote) &&
    (await readIncidents(tx, meeting, 'unsent')).at(-1)?.until !== until
  )
    await recordIncident(tx, meeting, { type: 'unsent', count: waiting, until })
  return waiting > 0
}

/** Puts the number of voters who were never invited into the minutes. */
export async function recordUninvited(tx: ISql, meeting: number): Promise<void> {
  const { count } = await countUninvited(tx, meeting)
  if (count > 0) await recordIncident(tx, meeting, { type: 'uninvited', count })
}
