import type { ISql, TransactionSql } from 'postgres'
import { type Officer, storedIdOf } from '../../access/caller.ts'
import { hasDepartedBy } from '../../secretariat/departed.ts'
import { withoutDirections } from '../../hub/text.ts'
import { giveSpare } from './secret/setup.ts'
import { systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { entitledWithWeights } from '../parts/shares/store.ts'
import { withFormsOut } from './forms-out.ts'
import {
  addition,
  closingUnlessHeld,
  countingAnyway,
  isBefore,
  isWaitingForPaper,
  isWaitingForPost,
  paperDeadline,
  requireRunning,
  requireUncounted,
  waitingForPaper,
} from './phases.ts'
import { writeChange } from './lines.ts'
import { hasOtherEntry } from './listed-twice.ts'
import { findElector, type Vote } from './read.ts'
import { awaitsPost } from './secret/postal-store.ts'
import { requireFitToCount, takeStep } from './steps.ts'
import { readHolds, readIncidents, recordIncident } from '../incidents/store.ts'
import { dropReceipts } from '../../secretariat/post.ts'
import { type DeskData, longLimits } from './data.ts'
import { noteIfAllVoted, readRoll } from './ledger.ts'
import { putInWriting } from './put.ts'
import { refused } from './refused.ts'
import { hasVoted } from '../store/turnout.ts'
import { phaseHas } from '../voting/phase-kinds.ts'
import { threaded } from '../../db/threads/threaded.ts'

type Listing = Readonly<{ member: MemberId; entitled: boolean; reason: string }>

/** Adds somebody who has a link and the right to vote, and was not on the list at the opening. */
async function addElector(
  tx: TransactionSql,
  vote: Vote,
  { member, reason }: Listing,
  by: Officer,
): Promise<void> {
  const { meeting } = vote
  const [known] = await tx<{ name: string; weight: string }[]>`
    select name, trim_scale(weight)::text weight from (${entitledWithWeights(tx, meeting)}) e
    where member_id = ${member} and not is_voteless`
  const name = known ? withoutDirections(known.name) : null
  const isListed = (await findElector(tx, vote, member)) !== null
  const step = addition(vote, { member, name, isListed, reason }, by.name)
  if (!step || !known || name === null) return
  await writeRoll(tx, vote, { member, name, entitled: true, reason, weight: known.weight }, by)
  await takeStep(tx, vote, step)
  if (vote.terms.names === 'secret' && member !== vote.chair)
    await giveSpare(tx, meeting, { id: member, name, weight: known.weight })
}

async function writeRoll(
  tx: TransactionSql,
  { meeting }: Vote,
  change: Listing & { name: string; weight?: string },
  by: Officer,
): Promise<void> {
  const { entitled, name, reason } = change
  await writeChange(tx, meeting, {
    lines: [systemLine(entitled ? 'enrolled' : 'struck', { by: by.name, name, reason })],
    assembly: { roll: { ...change, by: storedIdOf(by) } },
  })
}

/**
 * Adds a voter, strikes one off, or puts them back. The answers of a voter who is struck off stay stored, so that they
 * count again if that was a slip. A secret ballot cannot be taken out, so its voter remains in the base.
 */
export const changeElector = threaded(
  'changeElector',
  async (tx: TransactionSql, vote: Vote, sent: Listing, by: Officer): Promise<void> => {
    const { meeting, terms } = vote
    const { member, entitled, reason } = sent
    requireUncounted(vote)
    const struck = (await readStruck(tx, vote)).find(({ id }) => id === member)
    if (entitled && !struck) return await addElector(tx, vote, sent, by)
    // The same request again.
    if (!entitled && struck) return
    const { name } = struck ?? (await findElector(tx, vote, member)) ?? {}
    if (name === undefined) throw refused('noVote')
    const [{ isCast }] = await tx<
      [{ isCast: boolean }]
    >`select ${hasVoted(tx, tx`${meeting}`, tx`${member}`)} "isCast"`
    const stays = isCast && terms.names === 'secret'
    if (stays)
      await tx`update plenum.roll set struck_too_late = ${!entitled} where meeting_id = ${meeting} and member_id = ${member}`
    else await writeRoll(tx, vote, { ...sent, name }, by)
    const roll = await readRoll(tx, meeting)
    const deserted = vote.questions.find((one) => putInWriting(vote, one, roll).basis.entitled.length === 0)
    if (deserted) throw refused('lastVoter', { item: deserted.item })
    if (!entitled && !stays) await dropReceipts(tx, meeting, member)
    const keepsVote = !entitled && !isCast && (await hasOtherEntry(tx, meeting, member))
    const told = { member, name, reason, by: by.name }
    await recordIncident(
      tx,
      meeting,
      entitled
        ? { type: 'putBack', ...told }
        : {
            type: 'struck',
            ...told,
            vote: stays ? 'stays' : isCast ? 'leftOut' : 'none',
            ...(keepsVote && { hasOtherEntry: true }),
          },
    )
    if (entitled) await noteIfAllVoted(tx, vote)
  },
)

/** Members without a vote are stored as struck too, but without a reason. */
export async function readStruck(sql: ISql, { meeting }: Vote): Promise<DeskData['struck']> {
  const rows = await sql<DeskData['struck']>`
    select member_id id, name from plenum.roll
    where meeting_id = ${meeting} and (struck_too_late or (struck and reason is not null)) order by name, member_id`
  return rows.map(({ id, name }) => ({ id, name: withoutDirections(name) }))
}

/** The entry with which a twin has voted is left out, so that nobody strikes the wrong one. */
export async function readDeparted(
  sql: ISql,
  { meeting, phase, zone, questions, isFixed }: Vote,
): Promise<DeskData['departed']> {
  if (phaseHas(phase, 'isClosed')) return []
  const standing = questions.flatMap(({ candidates, terms }) =>
    candidates.flatMap(({ user }, n) =>
      user === null || terms.election?.withdrawn?.includes(n) ? [] : [user],
    ),
  )
  return await sql<DeskData['departed']>`
    select e.member_id id, coalesce(r.name, fullname) as name from plenum.member e join membership_member on user_id = e.member_id
      left join lateral (select * from plenum.roll where meeting_id = ${meeting} and member_id = e.member_id offset 0) r on true
    where (not (struck or struck_too_late) or (${isFixed} and e.member_id = any(${standing}::bigint[])))
      and ${hasDepartedBy(sql, sql`(now() at time zone ${zone})::date`)}
      and not exists (select from plenum.long_incident where meeting_id = ${meeting}
        and incident ->> 'type' = 'listedTwice' and incident -> 'member' = to_jsonb(e.member_id))
    order by name, id`
}

export function requireTakesNotices(vote: Vote): void {
  // The minutes of a held result are not signed yet.
  if (!phaseHas(vote.phase, 'isScheduled') && vote.phase !== 'counted') requireRunning(vote)
}

/** Tells everybody something about the vote, such as a typo in it. The questions stay as they are. */
export async function addNotice(tx: ISql, vote: Vote, text: string, by: string): Promise<void> {
  requireTakesNotices(vote)
  const notices = await readIncidents(tx, vote.meeting, 'notice')
  // The same request again.
  if (notices.some((one) => one.text === text)) return
  if (notices.length >= longLimits.notices) throw refused('tooManyNotices', { max: longLimits.notices })
  await recordIncident(tx, vote.meeting, { type: 'notice', text, by })
}

/** An officer says that all paper is entered, or overrides a hold. Neither implies the other. */
export async function countNow(tx: ISql, vote: Vote, by: string, reason?: string): Promise<void> {
  const holds = await readHolds(tx, vote.meeting, vote)
  if (isWaitingForPaper(vote)) {
    // The request that lifted the hold has been sent again, or another officer has sent theirs.
    if (reason !== undefined && (await readIncidents(tx, vote.meeting, 'countedAnyway')).length > 0) return
    if (isWaitingForPost(vote)) throw refused('postUncounted')
    await recordIncident(tx, vote.meeting, { type: 'collected', by })
    return await takeStep(tx, vote, closingUnlessHeld(holds))
  }
  const held = await withFormsOut(tx, vote)
  const step = countingAnyway(held, by, holds, reason)
  const deadline = paperDeadline(held)
  const hasWaited = (await readIncidents(tx, vote.meeting, 'collecting')).some(
    ({ until }) => until === deadline,
  )
  const isPaperDue = (await awaitsPost(tx, vote)) || (!hasWaited && isBefore(vote.now, deadline))
  if (!isPaperDue) return await takeStep(tx, vote, step)
  // No envelope may be opened for a vote that cannot be counted.
  await requireFitToCount(tx, vote)
  if (step.incident) await recordIncident(tx, vote.meeting, step.incident)
  await takeStep(tx, vote, waitingForPaper(held))
}
