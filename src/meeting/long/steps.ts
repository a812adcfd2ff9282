import type { ISql } from 'postgres'
import { askForMail } from '../../secretariat/post.ts'
import { recordIncident } from '../incidents/store.ts'
import { codeOf } from '../store/states.ts'
import { requireAnswersKept, type Step } from './phases.ts'
import type { Vote } from './read.ts'
import { refused } from './refused.ts'
import { readShortfall } from './secret/least.ts'
import { awaitsPost, hasPostalCountBegun } from './secret/postal-store.ts'
import { endSecretPeriod } from './secret-period.ts'
import { dropKeys, endBallots } from './secret/tally.ts'
import { recordUninvited } from './invitations.ts'
import { phaseHas } from '../voting/phase-kinds.ts'
import { recordProviderOutage } from './provider-outage.ts'

type Stepping = Pick<Vote, 'meeting' | 'terms' | 'areAnswersLost'>

export async function requireFitToCount(sql: ISql, vote: Stepping): Promise<void> {
  requireAnswersKept(vote)
  if (await readShortfall(sql, vote)) throw refused('tooFewBallots')
}

export async function requireExtendable(sql: ISql, vote: Stepping): Promise<void> {
  requireAnswersKept(vote)
  if (await hasPostalCountBegun(sql, vote)) throw refused('postOpened')
}

/** Stores what phases.ts has decided. The caller holds the vote's lock. */
export async function takeStep(tx: ISql, vote: Stepping, step: Step | null): Promise<void> {
  const { meeting } = vote
  const { phase, until, heldUntil, ending, dropsKeys, incident, mail } = step ?? {}
  // Every way to the count leads through here, and no officer's reason allows these.
  if (ending && !dropsKeys) {
    await requireFitToCount(tx, vote)
    if (await awaitsPost(tx, vote)) throw refused('postUncounted')
  }
  if (until) await requireExtendable(tx, vote)
  if (ending && phase && phaseHas(phase, 'isFinished')) {
    await tx`update membership_meeting set state = ${codeOf('closed')} where id = ${meeting}`
    await endSecretPeriod(tx, meeting)
  }
  if (phase)
    await tx`
      update plenum.long_vote set phase = ${phase}, until = coalesce(${until ?? null}::text::timestamptz, until)
      where meeting_id = ${meeting}`
  if (heldUntil)
    await tx`update plenum.long_vote set held_until = ${heldUntil}::text::timestamptz where meeting_id = ${meeting}`
  if (ending) {
    if (ending !== 'calledOff') await recordUninvited(tx, meeting)
    await recordProviderOutage(tx, meeting)
    await tx`
      update plenum.long_vote set ending = ${ending}, closed_at = least(now(), until), has_news = false
      where meeting_id = ${meeting}`
    await endBallots(tx, meeting)
  }
  if (dropsKeys) await dropKeys(tx, meeting)
  if (incident) await recordIncident(tx, meeting, incident)
  if (mail) await askForMail(tx, meeting, mail.to, mail.post)
}
