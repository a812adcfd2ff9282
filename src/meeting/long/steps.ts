import type { ISql } from 'postgres'
import { askForMail } from '../../secretariat/post.ts'
import { recordIncident } from '../../secretariat/incidents.ts'
import type { Step } from './phases.ts'
import type { Vote } from './read.ts'
import { dropKeys, endBallots } from './secret/tally.ts'
import { recordUninvited } from './invitations.ts'

/** Stores what phases.ts has decided. The caller holds the vote's lock. */
export async function takeStep(tx: ISql, { meeting }: Vote, step: Step | null): Promise<void> {
  const { phase, until = null, ending, dropsKeys, incident, mail } = step ?? {}
  if (phase)
    await tx`
      update plenum.long_vote set phase = ${phase}, until = coalesce(${until}::text::timestamptz, until)
      where meeting_id = ${meeting}`
  if (ending) {
    if (ending !== 'calledOff') await recordUninvited(tx, meeting)
    await tx`
      update plenum.long_vote set ending = ${ending}, closed_at = least(now(), until), has_news = false
      where meeting_id = ${meeting}`
    await endBallots(tx, meeting)
  }
  if (dropsKeys) await dropKeys(tx, meeting)
  if (incident) await recordIncident(tx, meeting, incident)
  if (mail) await askForMail(tx, meeting, mail.to, mail.post)
}
