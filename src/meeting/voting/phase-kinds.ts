// What holds in each phase of a long vote. long/phases.ts has the steps between them. Pages import this file.

import type { ISql, PendingQuery, Row } from 'postgres'
import type { Incident } from '../incidents/kinds.ts'

type PhaseProperty =
  /** Members see no questions, and nobody is mailed. */
  | 'isHidden'
  /** Its plan and its voting list can still change. */
  | 'isUnopened'
  /** Members expect its opening. Nominations and the tellers' keys are made now. */
  | 'isScheduled'
  /** Members are invited, and are shown its period and terms. */
  | 'invites'
  /** Members can answer until its end. */
  | 'takesAnswers'
  /** It can be extended, corrected and commented on. */
  | 'isRunning'
  /** It has opened, and is not closed. */
  | 'awaitsCount'
  /** No answer can be added or taken out any more. */
  | 'isClosed'
  /** Tellers may have a step to take. */
  | 'needsTellers'
  /** The clock takes its next step. */
  | 'isClocked'
  /** It ends at a set time, so an outage shortens it. */
  | 'hasDeadline'
  /** Its count is complete. */
  | 'isCounted'
  /** Nothing is left to do, and nothing is held back from members. */
  | 'isFinished'

const phaseKinds = {
  /** It was never sent, or could not open: see `wasSent`. */
  draft: ['isHidden', 'isUnopened'],
  waiting: ['isUnopened', 'isScheduled', 'invites', 'needsTellers', 'isClocked'],
  open: ['invites', 'takesAnswers', 'isRunning', 'awaitsCount', 'isClocked', 'hasDeadline'],
  /** Its time is up, and officers still enter the paper that came in time. */
  collecting: ['awaitsCount', 'isClocked', 'hasDeadline'],
  /** An incident holds it, and an officer has to choose between counting and extending. */
  interrupted: ['isRunning', 'awaitsCount'],
  /** Its minutes are not signed yet. */
  counting: ['isClosed', 'needsTellers', 'isClocked'],
  /** The terms hold its result. The announcement takes it back to `counting` until its minutes are signed. */
  counted: ['isClosed', 'isCounted', 'isClocked', 'hasDeadline'],
  over: ['isClosed', 'isCounted', 'isFinished'],
} satisfies Record<string, PhaseProperty[]>

export type Phase = keyof typeof phaseKinds

/** A meeting has no phase, and so none of these properties. */
export const phaseHas = (phase: Phase | null, property: PhaseProperty): boolean =>
  phase !== null && phaseKinds[phase].some((one) => one === property)

/** SQL for the list of the phases with a property. They are literals, so that PostgreSQL can keep one plan. */
export function phasesWith(sql: ISql, property: PhaseProperty): PendingQuery<Row[]> {
  const phases = (Object.keys(phaseKinds) as Phase[]).filter((phase) => phaseHas(phase, property))
  return sql.unsafe(`('${phases.join("', '")}')`)
}

/** Whether members know of the vote. One that could not open is a draft again, but was sent. */
export const wasSent = ({
  phase,
  incidents,
}: Readonly<{ phase: Phase; incidents: readonly Incident[] }>): boolean =>
  !phaseHas(phase, 'isHidden') || incidents.some(({ type }) => type === 'unopened')
