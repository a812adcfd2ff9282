// Stores written votes, sent by a member or entered from paper.

import { isDeepStrictEqual } from 'node:util'
import type { ISql } from 'postgres'
import type { Choice } from '../assembly/data.ts'
import type { MemberId } from '../model/member.ts'
import { refuse } from '../model/rejections.ts'
import { marksRefusal } from '../voting/marks-refusal.ts'
import type { SentAnswers, SentPaper, StoredAnswer, VoteData } from './data.ts'
import { noteIncident } from './incidents.ts'
import { mailReceipt } from './mails.ts'
import { isBarred, type Question } from './questions.ts'
import { type Elector, findElector, instantOf, type Vote } from './read.ts'
import { accepted, refused } from './refused.ts'

/** An answer to an earlier wording of its question is only named in `outdated`, so that the member is asked again. */
export async function readAnswers(
  sql: ISql,
  { meeting, questions }: Vote,
  member: MemberId,
): Promise<Pick<VoteData, 'answers' | 'outdated'>> {
  const rows = await sql<(StoredAnswer & { version: string | null })[]>`
    select item_id item, choice, version, ${instantOf(sql, sql`cast_at`)} "at",
      case when received_on is null then 'online' else 'paper' end way
    from plenum.written_vote where meeting_id = ${meeting} and member_id = ${member} order by item_id`
  const answers: StoredAnswer[] = []
  const outdated: number[] = []
  for (const { version, ...answer } of rows) {
    const question = questions.find(({ item }) => item === answer.item)
    if (version === null || version === question?.wording?.version) answers.push(answer)
    else if (question) outdated.push(answer.item)
  }
  return { answers, outdated }
}

/** `waitedMs` is the time since the request arrived: one that came in time is not late for having queued. */
export function requireOpen({ phase, now, until }: Vote, waitedMs = 0): void {
  if (phase === 'draft' || phase === 'waiting') throw refused('notOpenYet')
  if (phase !== 'open' || Date.parse(now) - waitedMs >= Date.parse(until)) throw refused('voteOver')
}

function requireChoice({ item, terms: { answers, election } }: Question, choice: Choice): void {
  if (election) accepted(marksRefusal(election, answers.length, choice), { item })
  else if (typeof choice !== 'number' || answers[choice] === undefined)
    accepted(refuse('invalid', { field: 'vote' }), { item })
}

type Paper = Readonly<{ receivedOn: string; by: string }>

/**
 * Returns the member if anything is new, or else null. An officer may correct what was entered from paper, but never
 * replaces what a member has sent.
 */
async function storeAnswers(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  { answers }: SentAnswers,
  paper?: Paper,
): Promise<Elector | null> {
  const { meeting, terms } = vote
  if (terms.names === 'secret') throw refused('onlyEncrypted')
  const elector = await findElector(tx, vote, member)
  if (!elector) throw refused('noVote')
  const { answers: stored } = await readAnswers(tx, vote, member)
  const changed = answers.filter(({ item, choice, version, replaces }) => {
    const question = vote.questions.find((one) => one.item === item)
    if (!question) throw refused('unknownQuestion', { item })
    if (version !== undefined && version !== question.wording?.version)
      throw refused('questionChanged', { item })
    if (isBarred(question, member)) throw refused('barredFromQuestion', { item })
    requireChoice(question, choice)
    const before = stored.find((one) => one.item === item)
    // This comes first, so that an officer cannot find a member's choice by trying.
    if (paper && before?.way === 'online') throw refused('votedOtherWay', { item })
    if (isDeepStrictEqual(before?.choice, choice)) return false
    if (before && terms.isFinal && !paper) throw refused('voteFinal', { item })
    if (before && replaces !== undefined && replaces !== before.at) throw refused('overtaken', { item })
    return true
  })
  if (changed.length === 0) return null
  const rows = changed.map(({ item, choice }) => ({
    item,
    choice,
    ...vote.questions.find((one) => one.item === item)?.wording,
  }))
  await tx`
    with a as (
      select * from jsonb_to_recordset(${JSON.stringify(rows)}::text::jsonb) a(item integer, choice jsonb, version text, asked jsonb)),
    worded as (
      insert into plenum.advance_question (meeting_id, version, asked)
      select ${meeting}::bigint, version, asked from a where version is not null on conflict do nothing)
    insert into plenum.written_vote (meeting_id, member_id, item_id, choice, version, received_on, entered_by)
    select ${meeting}::bigint, ${member}::bigint, item, choice, version, ${paper?.receivedOn ?? null}::text::date, ${paper?.by ?? null}
    from a
    on conflict (meeting_id, member_id, item_id) do update set choice = excluded.choice, cast_at = excluded.cast_at,
      version = excluded.version, received_on = excluded.received_on, entered_by = excluded.entered_by`
  if (terms.endsWhenDecided)
    await tx`update plenum.long_vote set has_news = true where meeting_id = ${meeting} and not has_news`
  await mailReceipt(tx, vote, member, (await readAnswers(tx, vote, member)).answers)
  return elector
}

export async function castAnswers(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  sent: SentAnswers,
  waitedMs: number,
): Promise<void> {
  requireOpen(vote, waitedMs)
  await storeAnswers(tx, vote, member, sent)
}

/** A paper may have arrived before the opening, in answer to the invitation. It can be entered until the count, or until its meeting is opened. */
export async function enterPaper(tx: ISql, vote: Vote, sent: SentPaper, by: string): Promise<void> {
  if (vote.kind === 'advance' ? vote.isFixed : vote.phase !== 'interrupted') requireOpen(vote)
  const { member, receivedOn } = sent
  const [{ isInTime }] = await tx<[{ isInTime: boolean }]>`
    select ${receivedOn}::text::date between (${vote.opens}::text::timestamptz - interval '1 year')::date
      and (least(now(), ${vote.until}::text::timestamptz - interval '1 ms') at time zone ${vote.zone})::date "isInTime"`
  if (!isInTime) throw refused('notReceivedInTime')
  const elector = await storeAnswers(tx, vote, member, sent, { receivedOn, by })
  if (elector && vote.kind === 'long')
    await noteIncident(tx, vote.meeting, { type: 'paper', member, name: elector.name, receivedOn, by })
}
