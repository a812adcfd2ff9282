import { outcomeSentence, ruleSentence } from '../assembly/sentences.ts'
import { words as shared } from '../assembly/words.ts'
import type { Poll, Result } from '../protocol.ts'
import { electedSentence, electionRule } from './sentences.ts'
import { words } from './words.ts'

/** Explains a question's decision rule to voters, and for an election how to mark the paper. */
export function ruleOf({
  kind = 'motion',
  roles = null,
  majority = null,
  answers,
  election,
}: Pick<Poll, 'kind' | 'roles' | 'majority' | 'answers' | 'election'>): string {
  return election
    ? electionRule(election, majority, words, shared)
    : ruleSentence({ kind, roles, majority, answers }, shared)
}

/** Describes a question's outcome with its arithmetic. Returns null if no rule decided it. */
export function verdictSentence({
  kind,
  majority = null,
  answers,
  election,
  outcome,
}: Result): string | null {
  if (!kind || !outcome) return null
  return election
    ? electedSentence({ answers }, election, outcome, words)
    : outcomeSentence({ kind, majority, answers }, outcome, shared)
}
