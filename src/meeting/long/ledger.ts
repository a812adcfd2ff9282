// Reads the voting list of a long vote, and the answers to its questions.

import type { ISql } from 'postgres'
import { readIncidentsOf } from '../incidents/store.ts'
import type { Choice } from '../assembly/data.ts'
import type { Roll } from '../model/assembly.ts'
import type { MemberId } from '../model/member.ts'
import { readAssembly } from '../store/assembly.ts'
import { rollOf } from '../voting/roll.ts'
import type { Question } from './questions.ts'
import { type Vote, votersOf } from './read.ts'
import { mayEndEarly, needsWholePeriod } from './data.ts'
import { type Settlement, settlements } from './decided.ts'
import { type Answered, mayAnswer, type Putting, withAnswers } from './put.ts'
import { maxCounted } from './limits.ts'
import { threaded } from '../../db/threads/threaded.ts'
import { readAsJson } from '../../db/as-json.ts'

export const readRoll = async (sql: ISql, meeting: number): Promise<Roll> =>
  rollOf((await readAssembly(sql, meeting))?.roll ?? [])

/** The question with every elector, and all votes that are cast so far. */
export async function readLedger(
  sql: ISql,
  vote: Vote & Putting,
  question: Question,
  roll: Roll,
): Promise<Answered> {
  const rows = await readAsJson<{ member: MemberId; choice: Choice }>(
    sql,
    sql`
    select member_id member, choice from plenum.written_vote
    where meeting_id = ${vote.meeting} and item_id = ${question.item} and choice is not null order by member_id`,
  )
  return withAnswers(vote, question, roll, new Map(rows.map(({ member, choice }) => [member, choice])))
}

export const areAllSettled = threaded(
  'areAllSettled',
  async (sql: ISql, vote: Vote, needed: Settlement): Promise<boolean> => {
    if (needsWholePeriod(vote.questions, await readIncidentsOf(sql, vote.meeting, ['struck', 'putBack'])))
      return false
    const isSettled = settlements[needed]
    const roll = await readRoll(sql, vote.meeting)
    for (const question of vote.questions)
      if (!isSettled(await readLedger(sql, vote, question, roll))) return false
    return true
  },
)

/** Has the clock look again after an officer's act, if no answer is left to come that would do so. Until then the others may still vote. */
export async function noteIfAllVoted(tx: ISql, vote: Vote): Promise<void> {
  if (mayEndEarly(vote.terms) && (await areAllSettled(tx, vote, 'allVoted')))
    await tx`update plenum.long_vote set has_news = true where meeting_id = ${vote.meeting} and phase = 'open'`
}

/** How many have a vote on each item. Null in a body that is too large to be counted for each ballot and mail. */
export async function countElectors(sql: ISql, vote: Vote): Promise<Map<number, number> | null> {
  const listed = vote.isFixed
    ? sql`plenum.roll where meeting_id = ${vote.meeting} and not struck`
    : sql`${votersOf(sql, vote)} v`
  const roll = await sql<{ id: MemberId }[]>`select member_id id from ${listed} limit ${maxCounted + 1}`
  if (roll.length > maxCounted) return null
  const voters = roll.filter(({ id }) => id !== vote.chair)
  return new Map(
    vote.questions.map((one) => [one.item, voters.filter(({ id }) => mayAnswer(vote, one, id)).length]),
  )
}
