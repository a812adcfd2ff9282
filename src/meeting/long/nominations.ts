import { randomInt } from 'node:crypto'
import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import { foldText } from '../model/fields.ts'
import type { MemberId } from '../model/member.ts'
import { maxAnswer } from '../voting/poll-fields.ts'
import type { SentCandidacy } from './data.ts'
import { roomFor } from './plan.ts'
import type { Question, Standing } from './questions.ts'
import type { Vote } from './read.ts'
import { isBefore } from './phases.ts'
import { refused } from './refused.ts'

/** A member stands, accepts, changes their statement, or withdraws. They need no vote of their own to stand. */
export async function storeCandidacy(
  tx: ISql,
  { meeting, phase, now, nominationsUntil, questions }: Vote,
  member: MemberId,
  { item, stands, statement }: SentCandidacy,
): Promise<void> {
  const question = questions.find((one) => one.item === item)
  if (!question) throw refused('unknownQuestion', { item })
  const isInTime = phase === 'waiting' && nominationsUntil !== null && isBefore(now, nominationsUntil)
  if (!isInTime || question.isClosed !== false) throw refused('noNominations')
  const [invited] = await tx<{ name: string }[]>`
    select name from plenum.invited(${meeting}::bigint) where member_id = ${member}`
  if (!invited) throw refused('notInvited')
  const others = question.candidates.filter(({ user }) => user !== member)
  if (stands && others.length >= roomFor(question)) throw refused('tooManyNominees')
  const own = { user: member, name: withoutDirections(invited.name), stands, statement }
  await tx`
    update plenum.item set candidates = ${JSON.stringify(stands ? [...others, own] : others)}::text::jsonb
    where meeting_id = ${meeting} and id = ${item}`
}

/** Puts them into an order that is drawn by lot. */
export function drawOrder<One>(all: readonly One[]): One[] {
  const left = [...all]
  return all.flatMap(() => left.splice(randomInt(left.length), 1))
}

/** Answers must differ, so a namesake gets a number. */
function withDistinctNames(candidates: readonly Standing[], taken: readonly string[]): Standing[] {
  const used = new Set(taken)
  return candidates.map((one) => {
    const plain = Array.from(foldText(one.name), String)
      .slice(0, maxAnswer - 5)
      .join('')
    let name = plain
    for (let n = 2; used.has(name); n++) name = `${plain} (${n})`
    used.add(name)
    return { ...one, name }
  })
}

/** Closes the nominations: those who stand are the ballot. There are no more seats than names. Null if nobody stands. */
export function closeNominations(question: Question): Question | null {
  const { terms } = question
  if (!terms.election) return question
  const reopen = terms.answers.slice(terms.election.seats)
  const standing = question.candidates.filter(({ stands }) => stands)
  const candidates = drawOrder(withDistinctNames(standing, reopen))
  if (candidates.length === 0) return null
  const answers = [...candidates.map(({ name }) => name), ...reopen]
  const election = { ...terms.election, seats: Math.min(terms.election.seats, candidates.length) }
  return { ...question, candidates, isClosed: true, terms: { ...terms, answers, election } }
}
