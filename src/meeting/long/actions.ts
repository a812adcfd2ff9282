// What officers can do with a vote now. Each entry asks the guard or the step that refuses the request itself.

import type { ISql } from 'postgres'
import { holdsAmong, type Incident } from '../incidents/kinds.ts'
import { requireTakesNotices } from './amend.ts'
import { requireTakesPaper, requireUnencrypted } from './cast.ts'
import type { DeskAction } from './data.ts'
import { requireTakesComments } from './participation/comments.ts'
import {
  announcement,
  callingOff,
  countingAnyway,
  givingUp,
  isWaitingForPaper,
  isWaitingForPost,
  requireCounted,
  requireRunning,
  requireUncounted,
  requireUnopened,
} from './phases.ts'
import type { Vote } from './read.ts'
import { Refused } from './refused.ts'
import { requireWaitingForPost } from './secret/postal.ts'
import type { Election } from './secret/read.ts'
import { requireFitToCount, requireExtendable } from './steps.ts'

type Circumstances = Readonly<{ sql: ISql; incidents: Incident[]; election: Election | null }>

/** Throws the refusal, or returns null if the request would do nothing. It stores nothing. */
type Trial = (vote: Vote, circumstances: Circumstances) => unknown

const anyOfficer = ''
const anyReason = ''

const inAdvanceToo = {
  notice: requireTakesNotices,
  paper(vote: Vote): void {
    requireTakesPaper(vote)
    requireUnencrypted(vote)
  },
}

const trials: Readonly<Record<DeskAction, Trial>> = {
  ...inAdvanceToo,
  plan: requireUnopened,
  reply: requireTakesComments,
  elector: requireUncounted,
  newElector: requireRunning,
  async extension(vote, { sql }) {
    requireRunning(vote)
    await requireExtendable(sql, vote)
  },
  withdrawal: requireRunning,
  async count(vote, { sql, incidents }) {
    if (isWaitingForPost(vote)) return null
    if (!isWaitingForPaper(vote)) countingAnyway(vote, anyOfficer, holdsAmong(incidents, vote), anyReason)
    return await requireFitToCount(sql, vote)
  },
  slips: requireWaitingForPost,
  calloff: (vote, { incidents }) => callingOff(vote, anyReason, anyOfficer, incidents),
  abandon: (_, { election }) => givingUp(election, anyReason, anyOfficer),
  announce: (vote) => announcement(vote, anyOfficer),
  passover: requireCounted,
}

export async function possibleActions(vote: Vote, circumstances: Circumstances): Promise<DeskAction[]> {
  const possible: DeskAction[] = []
  for (const action of Object.keys(vote.kind === 'long' ? trials : inAdvanceToo) as DeskAction[])
    try {
      if ((await trials[action](vote, circumstances)) !== null) possible.push(action)
    } catch (error) {
      if (!(error instanceof Refused)) throw error
    }
  return possible
}
