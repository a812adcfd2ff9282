// Stores written votes, sent by a member or entered from paper.

import type { ISql } from 'postgres'
import type { MemberId } from '../model/member.ts'
import { mayEndEarly, type SentAnswers, type SentPaper, type StoredAnswer, type VoteData } from './data.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import { mailReceipt } from './mails.ts'
import { type Elector, findElector, instantOf, type Vote } from './read.ts'
import { refused, Refused } from './refused.ts'
import { newAnswers, requireSeen } from './answers.ts'
import { castingTime, requireAnswersKept, requireOpen, requireUncounted } from './phases.ts'
import { dropReceipts } from '../../secretariat/post.ts'
import { refuse } from '../model/rejections.ts'
import { guardAdvance } from '../preparation/advance/guard.ts'
import { type Asked, isCurrent } from '../voting/asked.ts'
import { allSettled } from '../store/changes.ts'
import { recordVoid } from './void-paper.ts'
import { asPrinted, requirePresentForm } from './advance/forms.ts'
import { requireLaterForm, requireNotTakenBack } from './advance/take-back.ts'
import { watchReplacement } from './replaced-answers.ts'
import { beginSecretPeriod } from './secret-period.ts'

/** An answer to an earlier wording of its question is only named in `outdated`, so that the member is asked again. */
export async function readAnswers(
  sql: ISql,
  { meeting, questions, terms }: Vote,
  member: MemberId,
): Promise<Pick<VoteData, 'answers' | 'outdated'>> {
  // A choice that is not read here reaches no link or receipt, and cannot be found by sending it again.
  const rows = await sql<(StoredAnswer & { asked: Asked | null })[]>`
    select item_id item, case when ${terms.names === 'shown'} then choice end choice, tag, asked, ${instantOf(sql, sql`cast_at`)} "at",
      case when received_on is null then 'online' else 'paper' end way
    from plenum.written_vote left join plenum.advance_question using (meeting_id, version)
    where meeting_id = ${meeting} and member_id = ${member} order by item_id`
  const answers: StoredAnswer[] = []
  const outdated: number[] = []
  for (const { asked, tag, ...answer } of rows) {
    const question = questions.find(({ item }) => item === answer.item)
    if (asked === null || (question?.wording && isCurrent(asked, question.wording.asked)))
      answers.push({ ...answer, ...(tag && { tag }) })
    else if (question) outdated.push(answer.item)
  }
  return { answers, outdated }
}

/** Has the clock look whether the vote is decided. */
async function noteNews(tx: ISql, { meeting, terms }: Vote): Promise<void> {
  if (mayEndEarly(terms))
    await tx`update plenum.long_vote set has_news = true where meeting_id = ${meeting} and not has_news`
}

export function requireUnencrypted({ terms }: Vote): void {
  if (terms.names === 'secret') throw refused('onlyEncrypted')
}

/** Paper can be entered until the count, or until its meeting is opened. */
export function requireTakesPaper(vote: Vote): void {
  requireAnswersKept(vote)
  if (vote.kind === 'long' || vote.isFixed) requireUncounted(vote)
}

type Paper = Readonly<{ receivedOn: string; by: string }>

/** Returns the member if anything is new, or else null. */
async function storeAnswers(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  { answers, changedAt }: SentAnswers,
  paper?: Paper,
): Promise<Elector | null> {
  const { meeting } = vote
  requireUnencrypted(vote)
  requireAnswersKept(vote)
  const [elector, { answers: stored }] = await allSettled([
    findElector(tx, vote, member),
    readAnswers(tx, vote, member),
  ])
  if (!elector) throw refused('noVote')
  const redated = paper
    ? (
        await tx<{ item: number }[]>`
      select item_id item from plenum.written_vote
      where meeting_id = ${meeting} and member_id = ${member} and received_on <> ${paper.receivedOn}::text::date`
      ).map(({ item }) => item)
    : []
  const changed = newAnswers(vote, { member, stored, isOnPaper: paper !== undefined, redated }, answers)
  if (changed.length === 0) return null
  requireSeen(vote, changedAt)
  const rows = changed.map(({ item, choice, tag }) => ({
    item,
    choice,
    tag,
    ...vote.questions.find((one) => one.item === item)?.wording,
  }))
  await tx`
    with a as (
      select * from jsonb_to_recordset(${JSON.stringify(rows)}::text::jsonb) a(item integer, choice jsonb, tag text, version text, asked jsonb)),
    worded as (
      insert into plenum.advance_question (meeting_id, version, asked)
      select ${meeting}::bigint, version, asked from a where version is not null on conflict do nothing)
    insert into plenum.written_vote (meeting_id, member_id, item_id, choice, tag, version, received_on, entered_by, cast_at)
    select ${meeting}::bigint, ${member}::bigint, item, choice, tag, version, ${paper?.receivedOn ?? null}::text::date, ${paper?.by ?? null},
      ${paper ? vote.now : castingTime(vote)}::text::timestamptz
    from a
    on conflict (meeting_id, member_id, item_id) do update set choice = excluded.choice, tag = excluded.tag, cast_at = excluded.cast_at,
      version = excluded.version, received_on = excluded.received_on, entered_by = excluded.entered_by, fate = null`
  if (vote.kind === 'long' && vote.terms.names === 'totals') await beginSecretPeriod(tx, meeting)
  await noteNews(tx, vote)
  const questions = vote.questions.flatMap(({ item, label }) =>
    changed.some((one) => one.item === item) && stored.some((one) => one.item === item && one.way === 'paper')
      ? [label]
      : [],
  )
  if (!paper && vote.kind === 'long' && questions.length > 0)
    await recordIncident(tx, meeting, { type: 'paperReplaced', member, name: elector.name, questions })
  const replaced = stored.filter(({ item }) => changed.some((one) => one.item === item))
  if (!paper) await watchReplacement(tx, vote, member, replaced)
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
  await requireNotTakenBack(tx, vote, member, sent.seenAt)
  await storeAnswers(tx, vote, member, sent)
}

/** A form never replaces an answer that was sent online, to whichever version. The guard tells its member if it is outdated. */
async function enterForm(tx: ISql, vote: Vote, sent: SentPaper, by: string): Promise<void> {
  const { member, receivedOn, answers } = sent
  const [online] = await tx<{ item: number }[]>`
    select item_id item from plenum.written_vote where meeting_id = ${vote.meeting} and member_id = ${member}
      and received_on is null and item_id = any(${answers.map(({ item }) => item)}::int[]) order by 1`
  if (online) throw refused('votedOtherWay', online)
  await requireLaterForm(tx, vote, member, receivedOn)
  const printed = await asPrinted(tx, vote, sent)
  await guardAdvance(tx, vote.meeting, true, () =>
    storeAnswers(tx, printed, member, sent, { receivedOn, by }),
  )
}

/** A paper may have arrived before the opening, in answer to the invitation. */
export async function enterPaper(tx: ISql, vote: Vote, sent: SentPaper, by: string): Promise<void> {
  requireTakesPaper(vote)
  const [first] = sent.answers
  if (!first) return await takePaperBack(tx, vote, sent, by)
  const { member, receivedOn, defersEnd, takenBack = Infinity } = sent
  // A take-back leaves no answer with which `replaces` could be compared.
  const takeBacks = await readIncidents(tx, vote.meeting, 'paperTakenBack')
  if (takeBacks.filter((one) => one.member === member).length > takenBack)
    throw refused('overtaken', { item: first.item })
  await requireReceipt(tx, vote, receivedOn)
  if (vote.kind === 'advance') {
    await enterForm(tx, vote, sent, by)
    return await recordVoid(tx, vote, sent, by)
  }
  await requirePresentForm(tx, vote, sent)
  const elector = await storeAnswers(tx, vote, member, sent, { receivedOn, by })
  const told = { member, receivedOn, by, ...(defersEnd && { defersEnd }) }
  if (elector) await recordIncident(tx, vote.meeting, { type: 'paper', name: elector.name, ...told })
  await recordVoid(tx, vote, sent, by)
}

/** Removes all that was entered from paper for a member. What they have sent themselves stays. */
async function takePaperBack(tx: ISql, vote: Vote, { member, reason }: SentPaper, by: string): Promise<void> {
  const { meeting } = vote
  requireUnencrypted(vote)
  if (reason === undefined) throw new Refused(refuse('noReason'))
  const elector = await findElector(tx, vote, member)
  if (!elector) throw refused('noVote')
  const { count } = await tx`
    delete from plenum.written_vote where meeting_id = ${meeting} and member_id = ${member} and received_on is not null`
  if (count > 0) {
    await dropReceipts(tx, meeting, member)
    await recordIncident(tx, meeting, { type: 'paperTakenBack', member, name: elector.name, reason, by })
  } else if ((await readAnswers(tx, vote, member)).answers.length > 0) throw refused('votedOtherWay')
}

/** Throws unless that day has come, and is no later than the day of `vote.until`. */
export async function requireReceipt(tx: ISql, vote: Vote, receivedOn: string): Promise<void> {
  const [{ isInTime }] = await tx<[{ isInTime: boolean }]>`
    select ${receivedOn}::text::date between (${vote.opens}::text::timestamptz - interval '1 year')::date
      and (least(now(), ${vote.until}::text::timestamptz - interval '1 ms') at time zone ${vote.zone})::date "isInTime"`
  if (!isInTime) throw refused('notReceivedInTime')
}
