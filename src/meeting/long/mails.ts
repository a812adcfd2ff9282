// What the mails of a written vote tell. The association door words and sends them.

import type { ISql } from 'postgres'
import { readIncidents } from '../incidents/store.ts'
import { askForMail, readUnmailed, type ToldAnswer } from '../../secretariat/post.ts'
import type { Choice } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import { isRanked } from '../voting/ranks.ts'
import type { DeskData, StoredAnswer } from './data.ts'
import type { Question } from './questions.ts'
import { readVote, type Vote } from './read.ts'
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

/** The mail takes its results from the list of decisions when it goes. */
export async function mailResult(tx: ISql, { meeting, calledOff }: Vote): Promise<void> {
  if (calledOff !== null)
    return await askForMail(tx, meeting, 'all', { kind: 'calledOff', reason: calledOff })
  const [abandoned] = await readIncidents(tx, meeting, 'abandoned')
  await askForMail(tx, meeting, 'all', { kind: 'result', abandoned })
}

/** The members whom no mail tells that the vote is off. That mail is stored once the vote is finished. */
export async function readUntoldCallOff(
  sql: ISql,
  { meeting, phase, calledOff }: Vote,
): Promise<DeskData['untold']> {
  if (calledOff === null || !phaseHas(phase, 'isFinished')) return []
  const [incident] = await readIncidents(sql, meeting, 'calledOff')
  if (!incident) return []
  const names = await readUnmailed(
    sql,
    meeting,
    'all',
    { kind: 'calledOff', reason: calledOff },
    new Date(incident.at),
  )
  return names.length > 0 ? [{ incident, names }] : []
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
