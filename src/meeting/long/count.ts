import type { TransactionSql } from 'postgres'
import type { Result } from '../../belenios/decryption.ts'
import { sum } from '../../counting/decimal.ts'
import { inShares } from '../../counting/shares.ts'
import type { Outcome } from '../assembly/data.ts'
import { formatVersion, totalsIn } from './secret/outcome.ts'
import { takePostalCount } from './secret/postal-store.ts'
import { readIncidents } from '../incidents/store.ts'
import { encryptedEnvelopes } from '../minutes/postal.ts'
import type { ArchiveFacts, LongFacts } from '../minutes/facts.ts'
import type { Roll } from '../model/assembly.ts'
import { systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { Question } from '../model/poll.ts'
import { castIn } from '../voting/ledger.ts'
import { isWeighed } from '../voting/needed.ts'
import { decide } from '../voting/outcome.ts'
import { ballotsIn, outcomeOf } from '../voting/poll.ts'
import { ballotsFor, pool, type Pooled, pooledElectorate } from '../voting/pooled.ts'
import { postalPapersIn } from '../voting/totals.ts'
import { weightOf } from '../voting/weights.ts'
import { readLedger, readRoll } from './ledger.ts'
import { chairsOfVote } from '../store/long-facts.ts'
import { writeChange } from './lines.ts'
import { findTiebreaker, readVote, type Vote } from './read.ts'
import { endSecretPeriod } from './secret-period.ts'
import { settleTie } from './ties.ts'
import { closingLines, tallyLines } from '../voting/question.ts'
import type { Answered } from './put.ts'
import { inBatches } from '../../db/batches.ts'
import { oweRewrite } from '../../db/rewrite.ts'

/** What the election of a secret vote has come to. */
export type Decrypted = Readonly<{
  /** Null if the count was given up. */
  result: Result | null
  /** Those whose online ballots count. */
  voters: readonly MemberId[]
  /** The shares of one unit of weight, in millionths; null if each ballot counts once. */
  perPaper: bigint | null
  /** That of the archive's last event, in hex. */
  hash: string
  tellers: readonly string[]
  proofs?: ArchiveFacts['proofs']
  /** 0 if the server alone held the key. */
  threshold: number
}>

type Counting = Readonly<{ tx: TransactionSql; vote: Vote; roll: Roll; by: MemberId }>

/** Stores each question of a closed vote as a poll with its outcome. */
export async function countLongVote(tx: TransactionSql, meeting: number, secret?: Decrypted): Promise<void> {
  const vote = await readVote(tx, meeting)
  if (!vote) return
  if ((vote.terms.names === 'secret') !== (secret !== undefined))
    throw new Error('a secret vote, and no other, is counted from the result of its election')
  const [{ by }] = await tx<
    [{ by: MemberId }]
  >`select coalesce(min(member_id), 0) "by" from ${chairsOfVote(tx, meeting)} a`
  const counting = { tx, vote, by, roll: await readRoll(tx, meeting) }
  if (secret) await countSecret(counting, secret)
  else await countOpen(counting)
  // The polls have the totals now. Only who has answered, and when, is kept.
  if (vote.terms.names === 'totals') {
    await tx`update plenum.written_vote set choice = null where meeting_id = ${meeting}`
    await oweRewrite(tx, 'plenum.written_vote')
  }
  await tx`
    update plenum.poll o set opened_at = l.opened_at, closes_at = l.until, ended_at = l.closed_at
    from plenum.long_vote l where l.meeting_id = ${meeting} and o.meeting_id = ${meeting}`
  await tx`update plenum.item set state = 'done' where meeting_id = ${meeting} and state = 'planned'`
  await endSecretPeriod(tx, meeting)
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
    const poll = await storePoll(counting, question)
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
  const { result, voters, perPaper, hash, threshold, proofs } = secret
  const post = await takePostalCount(tx, vote.meeting)
  const byPost = post?.voters ?? []
  const stated: Pick<LongFacts, 'voted' | 'archive'> = {
    voted: { members: voters.length + byPost.length, onPaper: byPost.length },
    archive: {
      hash,
      version: formatVersion,
      threshold,
      tellers: [...secret.tellers],
      ...(proofs && { proofs }),
    },
  }
  await tx`update plenum.long_vote set secret = ${JSON.stringify(stated)}::text::jsonb where meeting_id = ${vote.meeting}`
  const questions = []
  for (const asked of vote.questions)
    questions.push({ ...(await readLedger(tx, { ...vote, perPaper }, asked, roll)), item: asked.item })
  const weights = voters.map((member) => weightOf(roll, member))
  const inArchive = encryptedEnvelopes({ incidents: await readIncidents(tx, vote.meeting, 'postCounted') })
  const cast = perPaper === null ? voters.length + inArchive : Number(sum(weights) / perPaper)
  const papers = post?.counts.map(({ item: _item, ...count }) => count) ?? []
  const totals = result && totalsIn(questions, result, cast, { posts: papers, inArchive })
  for (const [n, question] of questions.entries()) {
    const id = await storePoll(counting, question)
    // Postal voters weigh the same, so it does not matter whose papers were valid.
    const ofPapers = byPost.slice(0, postalPapersIn(papers[n])).map((member) => weightOf(roll, member))
    const voted = turnoutOf(question, [...weights, ...ofPapers])
    if (totals) await countTotals(counting, { ...question, id }, { voted, ...totals[n] })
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
async function storePoll({ tx, vote, by }: Counting, question: Answered): Promise<number> {
  const { answers, opening } = question
  const id = await writeChange(tx, vote.meeting, {
    lines: [systemLine('pollOpened', { question: question.question }), ...opening.lines],
    openPoll: {
      ...{ question: question.question, answers, minutes: 1, by },
      assembly: { terms: opening.terms, electors: opening.electors },
    },
  })
  if (id === null) throw new Error('a question was not stored')
  return id
}

async function countByName(counting: Counting, question: Answered): Promise<void> {
  const { tx, vote } = counting
  const { id, ledger } = question
  for (const cast of inBatches(castIn(ledger)))
    await writeChange(tx, vote.meeting, {
      lines: [],
      votes: { poll: id, cast: cast.map(({ member, answer }) => ({ member, answer })) },
    })
  const outcome = outcomeOf(question, vote.rules)
  await storeOutcome(counting, question, outcome)
}

/** No vote is stored with the poll, so nothing that reads polls can put a name beside a choice. */
async function countTotals(counting: Counting, question: Answered, totals: Pooled): Promise<void> {
  const { tx, vote } = counting
  const ballots = ballotsFor(question, totals)
  if (!ballots) throw new Error('valid votes cannot give the totals of a question')
  await tx`update plenum.poll set totals = ${JSON.stringify(totals)}::text::jsonb where id = ${question.id}`
  const electorate = pooledElectorate(question, totals)
  const outcome = decide(question, ballots, electorate, { rules: vote.rules })
  await storeOutcome(counting, question, outcome)
}

async function storeOutcome(
  { tx, vote, roll }: Counting,
  question: Answered,
  counted: Outcome,
): Promise<void> {
  const { id, answers } = question
  const showsNames = vote.terms.names === 'shown'
  const lines = [
    systemLine('pollEnded'),
    ...tallyLines(answers, counted.tally, counted),
    ...closingLines(question, counted, showsNames ? (member) => roll.get(member)?.name ?? '' : null),
  ]
  await writeChange(tx, vote.meeting, { lines, endPoll: { id, ending: 'time', outcome: counted } })
  const chair = counted.tied ? await findTiebreaker(tx, vote) : null
  for (const { outcome, lines } of settleTie(question, counted, vote.rules, chair))
    await writeChange(tx, vote.meeting, { lines, assembly: { outcome: { poll: id, outcome } } })
}
