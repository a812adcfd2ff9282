// Which written answers are taken. Pure functions.

import { isDeepStrictEqual } from 'node:util'
import type { Choice } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import { refuse } from '../model/rejections.ts'
import { marksRefusal } from '../voting/marks-refusal.ts'
import { isFinalVote, lastChange, type SentAnswers, type StoredAnswer } from './data.ts'
import { mayAnswer, type Putting } from './put.ts'
import type { Question } from './questions.ts'
import { accepted, refused } from './refused.ts'

function requireChoice({ item, terms: { answers, election } }: Question, choice: Choice): void {
  if (election) accepted(marksRefusal(election, answers.length, choice), { item })
  else if (typeof choice !== 'number' || answers[choice] === undefined)
    accepted(refuse('invalid', { field: 'vote' }), { item })
}

/** A final vote that was marked before a withdrawal, and stored after it, could never be changed. */
export function requireSeen({ terms, questions }: Putting, seen: SentAnswers['changedAt']): void {
  if (terms.isFinal && seen !== undefined && seen !== lastChange(questions)) throw refused('questionChanged')
}

type Sender = Readonly<{
  member: MemberId
  stored: readonly StoredAnswer[]
  isOnPaper: boolean
  /** The items that are stored from paper with another day of receipt than this request has. */
  redated?: readonly number[]
}>

/**
 * Returns the answers that differ from the stored ones, or throws why one is refused. An officer may correct what was
 * entered from paper, but never replaces what a member has sent.
 */
export function newAnswers(
  vote: Putting,
  { member, stored, isOnPaper, redated = [] }: Sender,
  answers: SentAnswers['answers'],
): SentAnswers['answers'] {
  return answers.filter(({ item, choice, version, replaces }) => {
    const question = vote.questions.find((one) => one.item === item)
    if (!question) throw refused('unknownQuestion', { item })
    if (version !== undefined && version !== question.wording?.version)
      throw refused('questionChanged', { item })
    if (!mayAnswer(vote, question, member)) throw refused('barredFromQuestion', { item })
    requireChoice(question, choice)
    const before = stored.find((one) => one.item === item)
    // This comes first, so that an officer cannot find a member's choice by trying.
    if (isOnPaper && before?.way === 'online') throw refused('votedOtherWay', { item })
    // A member who confirms their paper makes the answer their own, so that no officer can replace it.
    if (isDeepStrictEqual(before?.choice, choice) && !redated.includes(item))
      return !isOnPaper && before?.way === 'paper'
    if (before && isFinalVote(vote.terms, [question], before.at) && !isOnPaper)
      throw refused('voteFinal', { item })
    if (before && replaces !== undefined && replaces !== before.at) throw refused('overtaken', { item })
    return true
  })
}
