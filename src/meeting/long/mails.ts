// What the mails of a written vote tell. The association door words and sends them.

import type { ISql } from 'postgres'
import { readIncidents, readSeatChanges } from '../incidents/store.ts'
import { askForMail, type ToldAnswer, type ToldResult } from '../../secretariat/post.ts'
import type { Choice, Outcome } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import { isRanked } from '../voting/ranks.ts'
import { lacksTurnout, verdictOf } from '../voting/verdict.ts'
import type { StoredAnswer } from './data.ts'
import type { Question } from './questions.ts'
import { readVote, type Vote } from './read.ts'
import { reasonsFor } from '../voting/reasons.ts'
import { shownOutcome } from '../voting/withheld.ts'
import { holdersOf, type Passing, passingsOn } from '../voting/seats.ts'
import { phaseHas } from '../voting/phase-kinds.ts'

function marksOf({ terms: { answers, election, roles } }: Question, choice: Choice): ToldAnswer['marks'] {
  if (typeof choice === 'number')
    return [{ answer: answers[choice] ?? '', mark: 'chosen', role: roles?.[choice] }]
  const marked = answers
    .map((answer, n) => ({ answer, mark: choice[n] ?? 0 }))
    .filter(({ mark }) => mark !== 0)
  if (isRanked(election?.method)) return marked.sort((one, other) => one.mark - other.mark)
  return marked.map(({ answer, mark }) => ({
    answer,
    mark: election?.method !== 'each' ? 'chosen' : mark === 1 ? 'yes' : 'no',
  }))
}

/** `stored` are all answers of the member. */
export async function mailReceipt(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  stored: readonly StoredAnswer[],
): Promise<void> {
  const answers = vote.questions.flatMap((one): ToldAnswer[] => {
    const answer = stored.find(({ item }) => item === one.item)
    if (!answer) return []
    // The sending mailbox may keep a copy, where officers would read it.
    const isByName = vote.kind === 'long' || (one.terms.mode === 'named' && !one.terms.manner)
    return [
      {
        label: one.label,
        question: one.terms.question,
        marks: isByName && answer.choice !== null ? marksOf(one, answer.choice) : null,
        isOnPaper: answer.way === 'paper',
      },
    ]
  })
  await askForMail(tx, vote.meeting, [member], { kind: 'receipt', answers })
}

/** Heads alone would mislead where shares decide, so the numbers are then left to the page. */
function resultOf({ item, terms }: Question, outcome: Outcome, passings: Passing[]): ToldResult {
  const verdict = verdictOf(terms, outcome)
  const votes =
    terms.kind === 'motion' && !outcome.shares ? ([outcome.yes, outcome.no, outcome.abstain] as const) : null
  const named = (answer: number): string => terms.answers[answer] ?? ''
  if (verdict.type === 'chosen') return { item, verdict: 'chosen', names: [named(verdict.answer)], votes }
  if (verdict.type !== 'elected' && verdict.type !== 'bloc')
    return { item, verdict: lacksTurnout(outcome) ? 'none' : verdict.type, names: [], votes }
  const names = verdict.type === 'bloc' ? verdict.elected : holdersOf(terms.answers, outcome, passings)
  return {
    item,
    verdict:
      names.length > 0 ? 'elected' : (passings.at(-1)?.tied.length ?? outcome.tied) ? 'tied' : 'nobody',
    names,
    votes,
  }
}

export async function mailResult(tx: ISql, { meeting, questions, calledOff }: Vote): Promise<void> {
  if (calledOff !== null)
    return await askForMail(tx, meeting, 'all', { kind: 'calledOff', reason: calledOff })
  const items = await tx<
    { item: number; label: string; title: string; seats: number; outcome: Outcome | null }[]
  >`
    select i.id item, i.label, i.title, i.draft #> '{election,seats}' seats, o.outcome
    from plenum.item i left join plenum.poll o on o.meeting_id = i.meeting_id and o.item_id = i.id
    where i.meeting_id = ${meeting} and i.draft is not null order by i.position`
  const changes = await readSeatChanges(tx, meeting)
  const results = items.map(({ item, outcome, seats, ...vacancy }): ToldResult => {
    const question = questions.find((one) => one.item === item)
    const undecided = { item, verdict: 'none', names: [], votes: null }
    if (!question)
      return {
        ...undecided,
        verdict: 'nobody',
        vacancy,
        reasons: [{ type: 'nobodyStood', values: { seats } }],
      }
    if (!outcome) return undecided
    const passings = passingsOn(item, changes)
    return {
      ...resultOf(question, outcome, passings),
      reasons: reasonsFor({ ...question.terms, passings }, shownOutcome(outcome)),
    }
  })
  const [abandoned] = await readIncidents(tx, meeting, 'abandoned')
  await askForMail(tx, meeting, 'all', { kind: 'result', results, abandoned })
}

/** Mails each nomination that is not accepted, and was not mailed with the vote as it stood `before`. A draft mails none. */
export async function mailNominees(tx: ISql, before: Vote): Promise<void> {
  const vote = await readVote(tx, before.meeting)
  if (!vote || !phaseHas(vote.phase, 'isScheduled')) return
  const mailed = phaseHas(before.phase, 'isScheduled') ? before.questions : []
  for (const { item, terms, candidates } of vote.questions) {
    const known =
      mailed.find((one) => one.item === item && one.terms.question === terms.question)?.candidates ?? []
    for (const { user, stands, proposer } of candidates)
      if (user !== null && !stands && !known.some((one) => one.user === user))
        await askForMail(tx, vote.meeting, [user], { kind: 'nominated', item, proposer: proposer?.name })
  }
}
