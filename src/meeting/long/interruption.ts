import type { ISql } from 'postgres'
import { askForMail } from '../../secretariat/post.ts'
import type { Instant } from './data.ts'
import { noteIncident } from './incidents.ts'
import type { Vote } from './read.ts'

/** Holds a vote whose closing time fell into an outage, until an officer counts or extends it. */
export async function interrupt(tx: ISql, { meeting, now }: Vote, from: Instant): Promise<void> {
  await tx`update plenum.long_vote set phase = 'interrupted' where meeting_id = ${meeting}`
  await noteIncident(tx, meeting, { type: 'outage', from, until: now })
  await askForMail(tx, meeting, 'chairs', { kind: 'outage' })
}
