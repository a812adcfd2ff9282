// Members nominate and second others, and officers enter what has come by mail.

import type { ISql, PendingQuery, Row } from 'postgres'
import type * as v from 'valibot'
import { withoutDirections } from '../../../hub/text.ts'
import { readIncidents, recordIncident } from '../../incidents/store.ts'
import type { MemberId } from '../../model/member.ts'
import { isSameName, plain } from '../../../edge/text/search-text.ts'
import { readNamesakes } from '../../parts/hall/store.ts'
import { requireReceipt } from '../cast.ts'
import { type Backer, isSamePerson, lacksProposer, longLimits, nominationsEach } from '../data.ts'
import type { EntryFields, NominationFields } from '../fields.ts'
import { mailNominees } from '../mails.ts'
import {
  admitted,
  concernedWith,
  noteCandidacy,
  recordLeftOff,
  recordOnce,
  replaceCandidate,
  withStatement,
} from '../nominations.ts'
import { arrivedBefore } from '../phases.ts'
import type { Question, Standing } from '../questions.ts'
import { findElector, type Vote } from '../read.ts'
import { refused } from '../refused.ts'
import { phaseHas } from '../../voting/phase-kinds.ts'
import { termKinds } from '../../voting/term-kinds.ts'
import { findPeople, isFound } from '../../../db/find-people.ts'

type Sent = v.InferOutput<typeof NominationFields>
type Entry = v.InferOutput<typeof EntryFields>

/** The election that a request is about, and the nominee as they are listed. */
function find({ questions, phase }: Vote, { item, nominee }: Sent | Entry): [Question, Standing | undefined] {
  const question = questions.find((one) => one.item === item)
  if (!question) throw refused('unknownQuestion', { item })
  if (question.isClosed !== false || phaseHas(phase, 'isFinished')) throw refused('noNominations')
  return [
    question,
    question.candidates.find(({ user, name }) => isSamePerson({ member: user, name }, nominee)),
  ]
}

async function backerOf(sql: ISql, vote: Vote, member: MemberId): Promise<Backer> {
  const elector = await findElector(sql, vote, member)
  if (!elector) throw refused('noVote')
  return { member, name: elector.name }
}

function requireNominating(vote: Vote, waitedMs = 0): void {
  if (!phaseHas(vote.phase, 'isScheduled') || !arrivedBefore(vote, waitedMs, vote.nominationsUntil))
    throw refused('noNominations')
}

/** The nominee after an act of a voter. It is the same object if the request is a repeat. */
async function backed(sql: ISql, vote: Vote, sent: Sent | Entry, by: Backer): Promise<Standing> {
  const [{ act, nominee, statement }, [, listed]] = [sent, find(vote, sent)]
  const isProposer = listed?.proposer?.member === by.member
  if (nominee.member === by.member) throw refused('ownNomination')
  if (act === 'nominate') {
    if (listed && lacksProposer(vote.terms, listed)) {
      if (listed.seconders?.some(({ member }) => member === by.member)) throw refused('ownNomination')
      return { ...listed, proposer: by }
    }
    if (listed && !isProposer) throw refused('alreadyNominated')
    const { user, name } = await admitted(sql, vote, nominee)
    // Members write their own statements.
    return (
      listed ??
      withStatement(vote, { user, name, stands: false, proposer: by }, user === null ? statement : undefined)
    )
  }
  if (!listed) throw refused('noSuchCandidate', { item: sent.item })
  if (isProposer) throw refused('ownNomination')
  const { seconders = [] } = listed
  if (seconders.some(({ member }) => member === by.member)) return listed
  if (!vote.terms.seconders || seconders.length >= termKinds.seconders.limits.max)
    throw refused('enoughSeconders')
  return { ...listed, seconders: [...seconders, by] }
}

function withoutSecond(listed: Standing, by: MemberId | undefined): Standing {
  const seconders = listed.seconders?.filter(({ member }) => member !== by)
  return !seconders || seconders.length === listed.seconders?.length ? listed : { ...listed, seconders }
}

/** Nominations that have ended still count, so that nobody can have members mailed again and again. */
async function requireAllowance(
  sql: ISql,
  vote: Vote,
  question: Question,
  { nominee }: Sent,
  by: MemberId,
): Promise<void> {
  const { item, candidates, terms } = question
  const ended = (await readIncidents(sql, vote.meeting, 'leftOff')).filter((one) => one.item === item)
  if (ended.some(({ nominee: member, name }) => isSamePerson({ member, name }, nominee)))
    throw refused('nominationEnded')
  const proposers = [...ended.map((one) => one.proposer), ...candidates.map((one) => one.proposer?.member)]
  if (proposers.filter((one) => one === by).length >= nominationsEach(terms))
    throw refused('tooManyNominations')
  const awaited = candidates.filter(({ user, stands }) => user === null && !stands)
  if (nominee.member === null && awaited.length >= longLimits.outsiders) throw refused('tooManyOutsiders')
}

/** The shortest names come first, so that a longer search is never needed to reach one. */
async function findInvited(sql: ISql, { meeting }: Vote, search: string): Promise<Backer[]> {
  const invited = (): PendingQuery<Row[]> =>
    sql`select member_id member, name from plenum.invited(${meeting}::bigint)`
  const ids = await findPeople(sql, invited(), search)
  return await sql<
    Backer[]
  >`${invited()} where ${isFound(sql, sql`member_id`, ids)} order by length(name), name, member_id`
}

/** A new name that is exactly one member's means that member, who would otherwise stand twice. */
async function withMember(sql: ISql, vote: Vote, sent: Sent): Promise<Sent> {
  const { nominee } = sent
  if (nominee.member !== null || find(vote, sent)[1]) return sent
  const found = await findInvited(sql, vote, nominee.name)
  const [one, namesake] = found.filter(({ name }) => isSameName(name, nominee.name))
  return one && !namesake ? { ...sent, nominee: one } : sent
}

/** A second is final unless the statement has changed, as taking it back at the last minute would end a candidacy. */
export async function storeNomination(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  given: Sent,
  waitedMs: number,
): Promise<void> {
  requireNominating(vote, waitedMs)
  const sent = await withMember(tx, vote, given)
  const [question, listed] = find(vote, sent)
  const by = await backerOf(tx, vote, member)
  const told = { question: question.terms.question, backer: by.name }
  if (sent.act === 'unsecond') {
    if (!listed?.isRevised) throw refused('secondFinal')
    const after = withoutSecond(listed, member)
    if (after === listed) return
    await replaceCandidate(tx, vote, question, listed, after)
    const members = concernedWith({ ...listed, seconders: [] })
    return await recordOnce(tx, vote.meeting, {
      type: 'secondTakenBack',
      ...told,
      name: listed.name,
      members,
    })
  }
  const nominee = await backed(tx, vote, sent, by)
  if (!listed) await requireAllowance(tx, vote, question, sent, member)
  await replaceCandidate(tx, vote, question, listed, nominee)
  await mailNominees(tx, vote)
  if (!listed && nominee.user === null)
    await recordIncident(tx, vote.meeting, { type: 'outsiderNominated', ...told, name: nominee.name })
}

async function entered(sql: ISql, vote: Vote, sent: Entry): Promise<Standing> {
  const [{ act, nominee, backer = 0, statement }, [, listed]] = [sent, find(vote, sent)]
  if (act === 'nominate' || act === 'second')
    return await backed(sql, vote, sent, await backerOf(sql, vote, backer))
  if (act === 'accept') {
    const { user, name } = await admitted(sql, vote, nominee)
    return withStatement(vote, listed?.stands ? listed : { user, name, ...listed, stands: true }, statement)
  }
  if (!listed) throw refused('noSuchCandidate', { item: sent.item })
  if (act === 'unsecond') return withoutSecond(listed, backer)
  return listed.stands ? { ...listed, stands: false } : listed
}

/** An officer can enter until the opening what was received in time, and correct the list with a reason. */
export async function enterNomination(tx: ISql, vote: Vote, sent: Entry, by: string): Promise<void> {
  const [question, listed] = find(vote, sent)
  const { act, receivedOn, reason, backer } = sent
  const deadline = act === 'accept' && listed ? vote.acceptUntil : vote.nominationsUntil
  if (receivedOn !== undefined)
    await requireReceipt(tx, { ...vote, until: deadline ?? vote.opens }, receivedOn)
  const nominee = act === 'remove' ? undefined : await entered(tx, vote, sent)
  if (nominee === listed) return
  await replaceCandidate(tx, vote, question, listed, nominee)
  if (sent.nominee.member !== null && backer === undefined)
    await noteCandidacy(tx, vote, sent.item, sent.nominee.member)
  const officer = { by, ...(reason !== undefined && { reason }) }
  if (!nominee) return listed && (await recordLeftOff(tx, vote, question, listed, 'removed', officer))
  const backers = [nominee.proposer, ...(nominee.seconders ?? []), ...(listed?.seconders ?? [])]
  await recordIncident(tx, vote.meeting, {
    type: 'nominationEntered',
    act,
    question: question.terms.question,
    name: nominee.name,
    backer: backers.find((one) => one?.member === backer)?.name ?? '',
    members: backer === undefined ? concernedWith(nominee) : [backer, nominee.user ?? []].flat(),
    ...(receivedOn !== undefined && { receivedOn }),
    ...officer,
  })
  await mailNominees(tx, vote)
}

const maxOffered = 8

/** The first few invited members whose name fits this text. Only those who may nominate can look. */
export async function findNominees(
  sql: ISql,
  vote: Vote,
  member: MemberId,
  search: string,
): Promise<{ members: Backer[]; hasMore?: true }> {
  requireNominating(vote)
  await backerOf(sql, vote, member)
  if (plain(search.trim()).length < 2) return { members: [] }
  const found = await findInvited(sql, vote, search)
  const namesakes = new Map(
    (await readNamesakes(sql, vote.meeting)).map(({ id, number }) => [id, ` (${number})`]),
  )
  return {
    ...(found.length > maxOffered && { hasMore: true }),
    members: found.slice(0, maxOffered).map((one) => ({
      ...one,
      name: withoutDirections(one.name) + (namesakes.get(one.member) ?? ''),
    })),
  }
}
