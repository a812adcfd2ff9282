import type { TransactionSql } from 'postgres'
import type { Result } from '../../belenios/decryption.ts'
import { sum } from '../../counting/decimal.ts'
import { inSteps } from '../../counting/in-steps.ts'
import { inShares } from '../../counting/shares.ts'
import { withoutDirections } from '../../hub/text.ts'
import type { Outcome } from '../assembly/data.ts'
import { inSlices } from '../parts/ballot/list.ts'
import { formatVersion, totalsIn } from './secret/outcome.ts'
import type { LongFacts } from '../minutes/facts.ts'
import type { Roll } from '../model/assembly.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import { castIn } from '../voting/ledger.ts'
import { namedIn, votersLines } from '../voting/lines.ts'
import { isWeighed } from '../voting/needed.ts'
import { decide } from '../voting/outcome.ts'
import { ballotsIn, outcomeOf, termsOf } from '../voting/poll.ts'
import { ballotsFor, pool, type Pooled, pooledElectorate } from '../voting/pooled.ts'
import { resultLines, rulesOf } from '../voting/result-lines.ts'
import { weightOf } from '../voting/weights.ts'
import { readLedger, readRoll, termsFor } from './ledger.ts'
import { writeChange } from './lines.ts'
import { readVote, type Vote } from './read.ts'
import { type Chair, settleTie } from './ties.ts'

/** What the election of a secret vote has come to. */
export type Decrypted = Readonly<{
  /** Null if the count was given up. */
  result: Result | null
  /** Those whose ballots count. */
  voters: readonly MemberId[]
  /** The shares of one unit of weight, in millionths; null if each ballot counts once. */
  perPaper: bigint | null
  /** That of the archive's last event, in hex. */
  hash: string
  tellers: readonly string[]
  /** 0 if the server alone held the key. */
  threshold: number
}>

type Counting = Readonly<{ tx: TransactionSql; vote: Vote; roll: Roll; chairs: readonly Chair[] }>

/** Stores each question of a closed vote as a poll with its outcome, and finishes the meeting. */
export async function countLongVote(tx: TransactionSql, meeting: number, secret?: Decrypted): Promise<void> {
  const vote = await readVote(tx, meeting)
  if (!vote) return
  if ((vote.terms.names === 'secret') !== (secret !== undefined))
    throw new Error('a secret vote, and no other, is counted from the result of its election')
  const chairs = await tx<Chair[]>`
    select member_id id, coalesce(r.name, p.fullname) as name from membership_meeting_meetingadmins a
      join membership_member p on p.user_id = a.member_id left join plenum.roll r using (meeting_id, member_id)
    where meeting_id = ${meeting} order by member_id`
  const counting = {
    ...{ tx, vote, roll: await readRoll(tx, meeting) },
    chairs: chairs.map(({ id, name }) => ({ id, name: withoutDirections(name) })),
  }
  if (secret) await countSecret(counting, secret)
  else await countOpen(counting)
  await tx`
    update plenum.poll o set opened_at = l.opened_at, closes_at = l.until, ended_at = l.closed_at
    from plenum.long_vote l where l.meeting_id = ${meeting} and o.meeting_id = ${meeting}`
  await tx`update plenum.item set state = 'done' where meeting_id = ${meeting} and state = 'planned'`
  await writeChange(tx, meeting, { lines: [systemLine('finished')], state: { from: 'open', to: 'finished' } })
}

/** The turnout in shares is kept only if it is asked for: it could show who has voted. */
const turnoutOf = ({ census }: Question, weights: readonly bigint[]): Pooled['voted'] => ({
  members: weights.length,
  ...(census.turnout?.shares !== undefined && { shares: inShares(sum(weights)) }),
})

async function countOpen(counting: Counting): Promise<void> {
  const { tx, vote, roll } = counting
  for (const asked of vote.questions) {
    const question = await readLedger(tx, vote, asked, roll)
    const poll = await putQuestion(counting, question)
    if (vote.calledOff !== null) await abortQuestion(counting, poll)
    else if (vote.terms.names === 'shown') await countByName(counting, { ...question, id: poll })
    else {
      const ballots = ballotsIn(question)
      const voted = turnoutOf(
        question,
        ballots.map(({ weight }) => weight),
      )
      await countTotals(
        counting,
        { ...question, id: poll },
        { voted, ...pool(question, ballots, isWeighed(question)) },
      )
    }
  }
}

async function countSecret(counting: Counting, secret: Decrypted): Promise<void> {
  const { tx, vote, roll } = counting
  const { result, voters, perPaper, hash, threshold } = secret
  const stated: Pick<LongFacts, 'voted' | 'archive'> = {
    voted: { members: voters.length, onPaper: 0 },
    archive: { hash, version: formatVersion, threshold, tellers: [...secret.tellers] },
  }
  await tx`update plenum.long_vote set secret = ${JSON.stringify(stated)}::text::jsonb where meeting_id = ${vote.meeting}`
  const questions = vote.questions.map((asked) => {
    const terms = termsFor(vote, asked, roll)
    if (perPaper !== null && terms.census.shares) terms.census.shares.perPaper = inShares(perPaper)
    return { ...asked.terms, ...terms, item: asked.item }
  })
  const weights = voters.map((member) => weightOf(roll, member))
  const cast = perPaper === null ? voters.length : Number(sum(weights) / perPaper)
  const totals = result && totalsIn(questions, result, cast)
  for (const [n, asked] of vote.questions.entries()) {
    const question = { ...(await readLedger(tx, vote, asked, roll)), census: questions[n]!.census }
    const id = await putQuestion(counting, question)
    if (totals)
      await countTotals(counting, { ...question, id }, { voted: turnoutOf(question, weights), ...totals[n] })
    else await abortQuestion(counting, id)
  }
}

async function abortQuestion({ tx, vote }: Counting, id: number): Promise<void> {
  await writeChange(tx, vote.meeting, {
    lines: [systemLine('pollAborted')],
    endPoll: { id, ending: 'aborted' },
  })
}

/** Stores the question as a running poll with its electors, and returns its id. */
async function putQuestion({ tx, vote, roll, chairs }: Counting, question: Question): Promise<number> {
  const { number, answers, ledger, barred, bloc } = question
  const electors = [...ledger.entries.keys(), ...barred].map((member) => ({
    ...{ member, holder: null, barred: !ledger.entries.has(member) },
  }))
  const id = await writeChange(tx, vote.meeting, {
    lines: [
      systemLine('pollOpened', { question: question.question }),
      ...rulesOf({ ...question, electors: ledger.entries }, answers.length),
      ...(bloc ? [systemLine('electsBloc', { number, people: bloc })] : []),
      ...barred.map((member) => systemLine('barred', { name: roll.get(member)?.name ?? '', number })),
    ],
    openPoll: {
      ...{ question: question.question, answers, minutes: 1, by: chairs[0]?.id ?? 0 },
      assembly: { terms: termsOf(question), electors },
    },
  })
  if (id === null) throw new Error('a question was not stored')
  return id
}

async function countByName(counting: Counting, question: Question): Promise<void> {
  const { tx, vote, roll, chairs } = counting
  const { id, answers, ledger, election } = question
  const cast = castIn(ledger)
  await writeChange(tx, vote.meeting, {
    lines: [],
    votes: { poll: id, cast: cast.map(({ member, answer }) => ({ member, answer })) },
  })
  const named = namedIn(cast, (member) => roll.get(member)?.name ?? '')
  const outcome = await inSteps(() => outcomeOf(question, vote.rules), inSlices())
  await endQuestion(counting, question, outcome, votersLines(answers, named, election), chairs)
}

/** No vote is stored with the poll, so nothing that reads polls can put a name beside a choice. */
async function countTotals(counting: Counting, question: Question, totals: Pooled): Promise<void> {
  const { tx, vote } = counting
  const ballots = ballotsFor(question, totals)
  if (!ballots) throw new Error('valid votes cannot give the totals of a question')
  await tx`update plenum.poll set totals = ${JSON.stringify(totals)}::text::jsonb where id = ${question.id}`
  const electorate = pooledElectorate(question, totals)
  const outcome = await inSteps(
    () => decide(question, ballots, electorate, { rules: vote.rules }),
    inSlices(),
  )
  // A tie that followed the chair's vote would show it.
  await endQuestion(counting, question, outcome, [], [])
}

async function endQuestion(
  { tx, vote }: Counting,
  question: Question,
  counted: Outcome,
  disclosed: readonly SystemLine[],
  chairs: readonly Chair[],
): Promise<void> {
  const { id, number, answers } = question
  const tally = counted.election?.withheld ? [] : counted.tally
  const lines = [
    systemLine('pollEnded'),
    ...tally.map((votes, n) => systemLine('tally', { answer: answers[n] ?? '', votes: votes ?? 0 })),
    ...disclosed,
    ...(counted.blank ? [systemLine('blanks', { number, papers: counted.blank })] : []),
    ...resultLines(question, answers, counted),
  ]
  await writeChange(tx, vote.meeting, { lines, endPoll: { id, ending: 'time', outcome: counted } })
  for await (const { outcome, lines } of settleTie(question, counted, vote.rules, chairs))
    await writeChange(tx, vote.meeting, { lines, assembly: { outcome: { poll: id, outcome } } })
}
