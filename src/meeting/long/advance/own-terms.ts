// A program may answer a sub-item that is not offered, because it inherits secrecy or a bar. The answer counts if the
// question is put without those terms. Otherwise it is left out then, and its member is told.

import type { ISql } from 'postgres'
import type { MemberId } from '../../model/member.ts'
import { ownTermsMark, readOnOwnTerms } from '../../preparation/advance/items.ts'
import type { SentAnswers } from '../data.ts'
import { mayAnswer } from '../put.ts'
import type { Vote } from '../read.ts'
import { questionsOn } from './read.ts'

/** Adds those sub-items to the vote's questions. Pages name the version of what they answer, and so add none. */
export async function withOwnTerms(
  sql: ISql,
  vote: Vote,
  member: MemberId,
  answers: SentAnswers['answers'],
): Promise<Vote> {
  const { advance, majorities } = vote.rules
  if (vote.kind !== 'advance' || !advance) return vote
  const isOffered = (item: number): boolean =>
    vote.questions.some((one) => one.item === item && mayAnswer(vote, one, member))
  const unoffered = answers.flatMap(({ item, version }) =>
    version === undefined && !isOffered(item) ? item : [],
  )
  if (unoffered.length === 0) return vote
  const items = (await readOnOwnTerms(sql, vote.meeting)).filter(({ item }) => unoffered.includes(item))
  const added = questionsOn({ items, rules: { advance, majorities } }).map(({ wording, ...question }) => ({
    ...question,
    ...(wording && { wording: { ...wording, version: ownTermsMark + wording.version } }),
  }))
  const others = vote.questions.filter((one) => added.every(({ item }) => item !== one.item))
  return { ...vote, questions: [...others, ...added] }
}
