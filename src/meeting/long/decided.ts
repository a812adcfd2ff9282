import type { Choice } from '../assembly/data.ts'
import { unboundIn } from '../voting/ledger.ts'
import { type Ballot, decide } from '../voting/outcome.ts'
import { ballotsIn } from '../voting/poll.ts'
import { sum } from '../../counting/decimal.ts'
import type { Answered } from './put.ts'

/**
 * Whether the missing votes cannot change the result. For a motion or a choice it is enough to try them all on one answer,
 * for each answer, and not at all: any mix lies between these. An election is decided only when all have voted.
 */
export function isDecided(question: Answered): boolean {
  const { entries } = question.ledger
  const missing = unboundIn(question.ledger)
  if (question.election) return missing.length === 0
  const cast = ballotsIn(question)
  const electorate = {
    heads: entries.size,
    shares: sum(Array.from(entries.values(), ({ weight }) => weight)),
  }
  const allFor = (choice: Choice): Ballot[] =>
    missing.map((member) => ({ choice, weight: entries.get(member)?.weight ?? 0n, source: 'online' }))
  const verdicts = [[], ...question.answers.map((_, answer) => allFor(answer))].map((more) => {
    const { carried, winner } = decide(question, [...cast, ...more], electorate)
    return question.kind === 'motion' || !carried ? carried : winner
  })
  const awaitsChair = question.casting === null && verdicts.includes(null)
  return new Set(verdicts).size === 1 && !awaitsChair
}

/** A chair with only a casting vote is waited for in a tie. */
export const haveAllVoted = (question: Answered): boolean =>
  unboundIn(question.ledger).length === 0 && isDecided(question)

/** Also waits for a casting vote that is not needed, so that it does not show whether there is a tie. */
const isComplete = ({ ledger, casting }: Answered): boolean =>
  unboundIn(ledger).length === 0 && casting !== null

/** What an early end can ask of each question. */
export const settlements = { decided: isDecided, allVoted: haveAllVoted, complete: isComplete }
export type Settlement = keyof typeof settlements
