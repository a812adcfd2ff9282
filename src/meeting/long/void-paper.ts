import { isDeepStrictEqual } from 'node:util'
import type { ISql } from 'postgres'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import { refuse } from '../model/rejections.ts'
import { markedIn } from '../voting/marks.ts'
import { isRanked } from '../voting/ranks.ts'
import type { SentPaper } from './data.ts'
import { findElector, type Vote } from './read.ts'
import { Refused } from './refused.ts'

/** Records that an officer has ruled rankings on a member's paper void. They are stored as blank, which gives no name anything. */
export async function recordVoid(tx: ISql, vote: Vote, sent: SentPaper, by: string): Promise<void> {
  const { member, answers, voidItems = [] } = sent
  if (voidItems.length === 0) return
  const questions = Array.from(new Set(voidItems), (item) => {
    const question = vote.questions.find((one) => one.item === item)
    const choice = answers.find((one) => one.item === item)?.choice
    if (
      !question ||
      !isRanked(question.terms.election?.method) ||
      typeof choice !== 'object' ||
      markedIn(choice) > 0
    )
      throw new Refused(refuse('invalid', { field: 'voidItems' }))
    return question.terms.question
  })
  const last = (await readIncidents(tx, vote.meeting)).findLast(
    (one) => 'member' in one && one.member === member,
  )
  // The same request again.
  if (last?.type === 'paperVoid' && isDeepStrictEqual(last.questions, questions)) return
  const { name = '' } = (await findElector(tx, vote, member)) ?? {}
  await recordIncident(tx, vote.meeting, { type: 'paperVoid', member, name, by, questions })
}
