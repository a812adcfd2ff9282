// What a restore means for the votes and meetings that were not over in its backup.

import type { ISql, TransactionSql } from 'postgres'
import type { Unfinished } from '../../hub/door.ts'
import { isConvened } from '../preparation/convening.ts'
import type { Happening } from '../incidents/kinds.ts'
import { recordIncident } from '../incidents/store.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import type { Span } from '../incidents/outages.ts'
import { codeOf } from '../store/states.ts'
import type { Instant } from './data.ts'
import { leaveSign, recordOutage, runningSince } from './outages.ts'
import { postponement, silenceSeconds } from './phases.ts'
import { instantOf, readVote } from './read.ts'
import { takeStep } from './steps.ts'
import { isKeyLost, readElection } from './secret/read.ts'
import { type Phase, phasesWith } from '../voting/phase-kinds.ts'
import { systemLine } from '../model/lines.ts'
import { writeChange } from './lines.ts'

const words = {
  draft: 'a vote that was a draft',
  waiting: 'a vote that was to open',
  open: 'a vote that was open',
  collecting: 'a vote that waited for paper answers',
  interrupted: 'a vote that waited for an officer',
  counting: 'a vote that was being counted',
  counted: 'a vote whose result was held',
  unsent: 'a vote whose result was not sent yet',
  keyless: "a secret vote that can never be counted, as its key is only in the operator's backups",
  answerless: "a vote that can never be counted, as its answers are only in the operator's backups",
  advance: 'a meeting with votes in advance',
  sitting: 'a meeting that was under way, or due since',
  convened: 'a meeting for which members could submit motions or appoint proxies',
  coming: 'a meeting that had not begun',
} satisfies Record<Exclude<Phase, 'over'>, string> & Record<string, string>

type Found = {
  meeting: number
  title: string
  state: keyof typeof words
  hasEnded: boolean
  isSecret: boolean
}

async function findUnfinished(sql: ISql, since: Instant): Promise<Found[]> {
  const rows = await sql<Omit<Found, 'isSecret'>[]>`
    select m.id meeting, m.name title, coalesce(l.until <= now(), false) "hasEnded",
      case when m.state > ${codeOf('open')} then 'unsent' when p.are_answers_lost then 'answerless'
        when l.phase is not null then l.phase
        when m.state = ${codeOf('open')} then 'sitting' when jsonb_typeof(y.rules -> 'advance') = 'object' then 'advance'
        -- A meeting may open hours after its time.
        when m.dateandtime between ${since}::text::timestamptz - interval '12 hours' and now() then 'sitting'
        when m.dateandtime > now() and ${isConvened(sql, sql`m.id`)} then 'convened'
        else 'coming' end state
    from membership_meeting m left join plenum.long_vote l on l.meeting_id = m.id
      left join plenum.assembly y on y.meeting_id = m.id left join plenum.secret_period p on p.vote_id = m.id
    where coalesce(l.phase not in ${phasesWith(sql, 'isFinished')}, m.state <= ${codeOf('open')}) order by m.id`
  const found: Found[] = []
  for (const row of rows) {
    const election = await readElection(sql, row.meeting)
    found.push({
      ...row,
      isSecret: election !== null,
      ...(election && isKeyLost(election) && { state: 'keyless' }),
    })
  }
  return found
}

export async function describeUnfinished(sql: ISql, since: Instant): Promise<Unfinished[]> {
  return (await findUnfinished(sql, since)).map(({ meeting, title, state }) => ({
    text: `${JSON.stringify(title)} (${meeting}): ${words[state]}`,
    isAtStake: state !== 'coming',
  }))
}

function incidentOf({ state, hasEnded, isSecret }: Found, span: Span): Happening | null {
  // The facts of a counted vote are sealed in the backup, so its minutes come out the same.
  if (state === 'coming' || state === 'unsent') return null
  if (state === 'counted') return { type: 'restoredResult', ...span }
  if (state === 'draft') return { type: 'restoredDraft', ...span }
  if (state === 'sitting') return { type: 'restoredMeeting', ...span }
  if (state === 'convened') return { type: 'restoredComing', ...span }
  if (state === 'answerless') return { type: 'restored', ...span, stood: 'keyless', isSecret }
  const stood = state === 'counting' || state === 'keyless' ? state : hasEnded ? 'ended' : 'running'
  return { type: 'restored', ...span, stood, isSecret }
}

/**
 * Gives each vote its incident, which spans the lost time and the time as a copy. Nobody knows when the old server
 * stopped, so no part of that is called an outage. A silence before the backup is one.
 */
export async function resumeVotes(tx: ISql, since: Instant): Promise<void> {
  const [{ now, silentSince }] = await tx<[{ now: Instant; silentSince: Instant | null }]>`
    select ${instantOf(tx, tx`clock_timestamp()`)} "now", (select ${instantOf(tx, tx`seen_at`)} from plenum.long_clock
      where seen_at < ${since}::text::timestamptz - make_interval(secs => ${silenceSeconds.usual})) "silentSince"`
  if (silentSince !== null)
    for (const meeting of await runningSince(tx, silentSince, since))
      await recordOutage(tx, meeting, silentSince, since)
  for (const found of await findUnfinished(tx, since)) {
    const incident = incidentOf(found, { from: since, until: now })
    if (!incident) continue
    await holdMeetingWrites(tx, found.meeting)
    await recordIncident(tx, found.meeting, incident)
    // Its count would find no answers, and only a vote that is running can be called off.
    if (found.state === 'answerless')
      await tx`update plenum.long_vote set phase = 'interrupted' where meeting_id = ${found.meeting} and phase = 'counting'`
    const held = found.state === 'counted' && (await readVote(tx, found.meeting))
    if (held) await takeStep(tx, held, postponement(held))
  }
  // Set-ups have to be signed again, so the clock calls their tellers now.
  await tx`update plenum.election set watched_at = '-infinity' where stage in ('keys', 'ready')`
  // This sign replaces any earlier one.
  await tx`update plenum.long_clock set refused_at = null`
  await leaveSign(tx, new Date(0).toISOString())
}

/** An automatic backup has neither the keys nor the urn of a meeting's ballot, so that ballot cannot go on. */
export async function abortKeylessBallots(tx: TransactionSql): Promise<string[]> {
  const ballots = await tx<{ id: number; meeting: number; question: string }[]>`
    select id, meeting_id meeting, question from plenum.poll join plenum.ballot_key on poll_id = id
    where ended_at is null and private_key is null`
  for (const { id, meeting, question } of ballots) {
    await writeChange(tx, meeting, {
      lines: [systemLine('urnLost'), systemLine('pollAborted')],
      endPoll: { id, ending: 'aborted', isSecret: true },
    })
    await recordIncident(tx, meeting, { type: 'urnLost', poll: id, question })
  }
  return ballots.map(
    ({ meeting, question }) =>
      `the secret ballot on ${JSON.stringify(question)} is aborted, as the backup lacks its ballots: meeting ${meeting} has to hold it again`,
  )
}
