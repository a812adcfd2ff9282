// The commands of a meeting's websocket that a long vote has.

import type { TransactionSql } from 'postgres'
import { isRejection } from '../../hub/rejection.ts'
import { readElection } from './secret/read.ts'
import { foldText } from '../model/fields.ts'
import type { PollDraft } from '../model/poll.ts'
import type { Question } from '../commands/protocol.ts'
import { notPermitted, refuse } from '../model/rejections.ts'
import type { Credential } from '../commands/attendance.ts'
import type { Command, V1Command } from '../commands/commands.ts'
import { castAnswers } from './cast.ts'
import { isBefore, requireOpen, requireUnopened } from './phases.ts'
import { openVote, requireReady } from './open.ts'
import { planOf, storePlan } from './plan.ts'
import type { Vote } from './read.ts'
import { accepted, Refused, refused } from './refused.ts'
import { phaseHas } from '../voting/phase-kinds.ts'

/** A plain poll becomes a choice. The same question again is no error, as a client may send a command twice. */
async function addQuestion(
  tx: TransactionSql,
  vote: Vote,
  { assembly, ...asked }: PollDraft,
  by: string,
): Promise<void> {
  requireUnopened(vote)
  if (assembly?.mode === 'secret' && vote.terms.names !== 'secret') throw refused('notSecret')
  const plan = planOf(vote)
  const added = { item: null, text: '', draft: { kind: 'choice', ...asked, ...assembly } }
  const isKnown = vote.questions.some(
    ({ terms }) => terms.question === asked.question && String(terms.answers) === String(asked.answers),
  )
  if (!isKnown) await storePlan(tx, vote, { ...plan, questions: [...plan.questions, added] }, by)
}

/** Throws `Refused`. */
export async function carryOut(
  tx: TransactionSql,
  vote: Vote,
  by: Credential,
  command: Command | V1Command | Question,
  waitedMs: number,
): Promise<void> {
  if (command.type === 'vote') {
    requireOpen(vote, waitedMs)
    const { question, poll, answer, for: member = by.id } = command
    const asked = vote.questions.find(({ terms }) => terms.question === foldText(question))
    if (!asked || (poll !== null && poll !== asked.item)) throw new Refused(refuse('wrongQuestion'))
    if (member !== by.id) throw refused('noVote')
    const choice = accepted(answer ?? refuse('invalid', { field: 'vote' }))
    return await castAnswers(tx, vote, member, { answers: [{ item: asked.item, choice }] }, waitedMs)
  }
  if (command.type !== 'newPoll' && command.type !== 'open') throw refused('noSitting')
  if (!by.admin) throw new Refused(notPermitted)
  if (command.type === 'newPoll') {
    if (isRejection(command.draft)) throw new Refused(command.draft)
    return await addQuestion(tx, vote, command.draft, by.name)
  }
  if (vote.isFixed) throw new Refused(refuse('alreadyOpen'))
  if (phaseHas(vote.phase, 'isFinished')) throw refused('voteOver')
  const isNominating = vote.questions.some(({ isClosed }) => isClosed === false)
  if (isNominating && isBefore(vote.now, vote.acceptUntil ?? vote.now)) throw refused('stillNominating')
  await requireReady(tx, vote)
  if ((await readElection(tx, vote.meeting))?.stage === 'keys') throw refused('keysNotReady')
  await openVote(tx, vote)
}
