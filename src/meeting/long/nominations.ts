import { isDeepStrictEqual } from 'node:util'
import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import { requireClearNames } from './candidate-names.ts'
import { mayStand, requireMayStand } from './eligibility.ts'
import { sha256 } from '../minutes/hashes.ts'
import { foldText } from '../model/fields.ts'
import type { MemberId } from '../model/member.ts'
import { maxAnswer } from '../voting/poll-fields.ts'
import {
  isValidlyNominated,
  lacksProposer,
  type LongTerms,
  type Named,
  type SentCandidacy,
  type VoteData,
} from './data.ts'
import type { Question, Standing } from './questions.ts'
import { instantOf, type Vote } from './read.ts'
import { arrivedBefore, isBefore, requireRunning } from './phases.ts'
import { nameInAct } from '../../secretariat/activity/record.ts'
import { refused } from './refused.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import type { Happening, LeftOffCause } from '../incidents/kinds.ts'
import type { Roll } from '../model/assembly.ts'
import { readNamesakes } from '../parts/hall/store.ts'
import { maxNames, namesOn } from '../voting/marks.ts'
import { phaseHas } from '../voting/phase-kinds.ts'
import { askForMail } from '../../secretariat/post.ts'

export async function readCandidacies(
  sql: ISql,
  { meeting, nominationsUntil }: Vote,
  member: MemberId,
): Promise<VoteData['candidacies']> {
  if (nominationsUntil === null) return []
  return await sql<VoteData['candidacies']>`
    select item_id item, ${instantOf(sql, sql`changed_at`)} "at" from plenum.candidacy
    where meeting_id = ${meeting} and member_id = ${member} order by item_id`
}

/**
 * A member stands, accepts, changes their statement, or withdraws. They need no vote of their own to stand, and can
 * withdraw until the vote ends.
 */
export async function storeCandidacy(
  tx: ISql,
  vote: Vote,
  member: MemberId,
  { item, stands, statement, replaces }: SentCandidacy,
  waitedMs: number,
): Promise<void> {
  const { phase, nominationsUntil, questions } = vote
  const question = questions.find((one) => one.item === item)
  if (!question) throw refused('unknownQuestion', { item })
  const answer = question.candidates.findIndex(({ user }) => user === member)
  const before = question.candidates[answer]
  const isInTime =
    phaseHas(phase, 'isScheduled') &&
    arrivedBefore(vote, waitedMs, before ? vote.acceptUntil : nominationsUntil)
  if (!(isInTime && question.isClosed === false) && (stands || !before)) throw refused('noNominations')
  if (vote.calledOff !== null) throw refused('voteOver')
  const isGone = !before || question.terms.election?.withdrawn?.includes(answer)
  if (stands ? before?.stands && before.statement === statement : isGone) return
  const last = (await readCandidacies(tx, vote, member)).find((one) => one.item === item)
  if (last && replaces !== undefined && replaces !== last.at) throw refused('overtaken', { item })
  await noteCandidacy(tx, vote, item, member)
  if (question.isClosed !== false) return await storeWithdrawal(tx, vote, { item, answer, stands })
  // Whoever has the link may not be its member.
  if (before && (before.stands || !stands))
    await askForMail(tx, vote.meeting, [member], {
      kind: 'memo',
      item: `candidacy ${item}`,
      text: 'ownCandidacy',
      values: { office: question.terms.question, stands: String(stands) },
    })
  if (before && !stands) {
    await replaceCandidate(tx, vote, question, before, undefined)
    // Somebody who came forward alone and thought better of it is no matter for the minutes.
    if (!before.stands || concernedWith(before).length > 1)
      await recordLeftOff(tx, vote, question, before, 'declined')
    return
  }
  const own = { ...before, ...(await admitted(tx, vote, { member, name: '' })), stands }
  await replaceCandidate(tx, vote, question, before, withStatement(vote, own, statement))
}

export async function noteCandidacy(
  tx: ISql,
  { meeting }: Vote,
  item: number,
  member: MemberId,
): Promise<void> {
  await tx`
    insert into plenum.candidacy (meeting_id, member_id, item_id, changed_at) values (${meeting}, ${member}, ${item}, clock_timestamp())
    on conflict (meeting_id, member_id, item_id) do update set changed_at = excluded.changed_at`
}

/** Throws unless this person may stand. A member is listed under their own name, whatever was sent. */
export async function admitted(
  sql: ISql,
  vote: Vote,
  nominee: Named,
): Promise<Pick<Standing, 'user' | 'name'>> {
  const { member: user } = nominee
  const [known] =
    user === null
      ? [nominee]
      : await sql<{ name: string }[]>`
    select name from plenum.invited(${vote.meeting}::bigint, ${user}::bigint)`
  if (!known) throw refused('notInvited')
  const name = withoutDirections(known.name)
  await requireMayStand(sql, vote, user, name)
  return { user, name }
}

/** Returns the same object if there is no new statement. */
export function withStatement({ terms }: Vote, one: Standing, statement: string | undefined): Standing {
  if (statement === undefined || statement === one.statement) return one
  const isRevised = !!one.statement && !one.isHidden && !!one.seconders?.length
  return { ...one, statement, isHidden: terms.hidesStatements === true, ...(isRevised && { isRevised }) }
}

export const fitOnBallot = (
  candidates: readonly Standing[],
  { election }: Question['terms'],
  terms: LongTerms,
): boolean =>
  candidates.filter((one) => isValidlyNominated(terms, one)).length <= maxNames - (election?.reopen ? 1 : 0)

/** Adds, changes or removes one nominee. */
export async function replaceCandidate(
  tx: ISql,
  vote: Vote,
  { item, terms, candidates }: Question,
  before: Standing | undefined,
  after: Standing | undefined,
): Promise<void> {
  const all = candidates.toSpliced(
    before ? candidates.indexOf(before) : Infinity,
    1,
    ...(after ? [after] : []),
  )
  if (!fitOnBallot(all, terms, vote.terms)) throw refused('tooManyNominees')
  if (vote.terms.oneOffice && after?.user === null) {
    const offices = vote.questions.map((one) => (one.item === item ? { ...one, candidates: all } : one))
    await requireClearNames(tx, vote, offices)
  }
  await storeCandidates(tx, vote.meeting, item, all)
}

export const concernedWith = ({ user, proposer, seconders = [] }: Standing): MemberId[] =>
  [user ?? [], proposer?.member ?? [], seconders.map(({ member }) => member)].flat()

/** Records why a nominee is not on the ballot, and tells them and their backers. */
export async function recordLeftOff(
  tx: ISql,
  { meeting }: Vote,
  { item, terms }: Question,
  one: Standing,
  cause: LeftOffCause,
  officer?: { by: string; reason?: string },
): Promise<void> {
  const incident = {
    type: 'leftOff' as const,
    item,
    question: terms.question,
    nominee: one.user,
    name: one.name,
    proposer: one.proposer?.member ?? null,
    seconders: one.seconders?.length ?? 0,
    members: concernedWith(one).filter((member) => cause !== 'declined' || member !== one.user),
    cause,
    ...officer,
  }
  await (cause === 'declined' ? recordOnce : recordIncident)(tx, meeting, incident)
}

/** For what a member can do and undo at will, which must not fill the minutes and other members' mailboxes. */
export async function recordOnce(tx: ISql, meeting: number, incident: Happening): Promise<void> {
  const earlier = await readIncidents(tx, meeting, incident.type)
  if (!earlier.some(({ at: _at, ...told }) => isDeepStrictEqual(told, incident)))
    await recordIncident(tx, meeting, incident)
}

async function storeCandidates(tx: ISql, meeting: number, item: number, all: Standing[]): Promise<void> {
  await tx`update plenum.item set candidates = ${JSON.stringify(all)}::text::jsonb where meeting_id = ${meeting} and id = ${item}`
}

/** Withdraws a name after the opening. It stays on the ballot, and the count passes over it. Only an officer can undo that. */
export async function storeWithdrawal(
  tx: ISql,
  vote: Vote,
  { item, answer, stands }: { item: number; answer: number; stands: boolean },
  officer?: { by: string; reason: string },
): Promise<void> {
  requireRunning(vote)
  const { meeting, questions, now } = vote
  const terms = questions.find((one) => one.item === item)?.terms
  if (!terms) throw refused('unknownQuestion', { item })
  const name = namesOn(terms)[answer]
  if (!terms.election || name === undefined) throw refused('noSuchCandidate', { item })
  if (officer) await nameInAct(tx, { name })
  const { withdrawn = [] } = terms.election
  // The same request again.
  if (withdrawn.includes(answer) !== stands) return
  const names = stands
    ? withdrawn.filter((one) => one !== answer)
    : [...withdrawn, answer].sort((a, b) => a - b)
  await tx`
    update plenum.item set withdrawals = ${JSON.stringify({ names, at: now })}::text::jsonb
    where meeting_id = ${meeting} and id = ${item}`
  const told = {
    item,
    question: terms.question,
    answer,
    name,
    revote: isBefore(now, vote.until) ? (vote.terms.isFinal ? 'once' : 'freely') : 'ended',
  } as const
  await recordIncident(
    tx,
    meeting,
    stands && officer
      ? { type: 'standsAgain', ...told, ...officer }
      : { type: 'withdrew', ...told, ...officer },
  )
}

async function whyLeftOff(sql: ISql, vote: Vote, one: Standing): Promise<LeftOffCause | null> {
  if (!one.stands) return 'unaccepted'
  if (!isValidlyNominated(vote.terms, one))
    return lacksProposer(vote.terms, one) ? 'unproposed' : 'unseconded'
  return (await mayStand(sql, vote, one.user)) ? null : 'ineligible'
}

/** The questions with those who are validly nominated, as the roll has them at the opening. Namesakes get their member numbers. */
export async function rereadCandidates(
  tx: ISql,
  vote: Vote,
  roll: Roll,
  as: 'forecast' | 'fixed',
): Promise<Question[]> {
  const { meeting, questions } = vote
  if (questions.every(({ isClosed }) => isClosed !== false)) return questions
  const namesakes = await readNamesakes(tx, meeting)
  const reread = []
  for (const question of questions) {
    const candidates = []
    for (const one of question.candidates) {
      const name = one.user === null ? one.name : roll.get(one.user)?.name
      const number = namesakes.find(({ id }) => id === one.user)?.number
      const cause = await whyLeftOff(tx, vote, one)
      if (cause) {
        if (as === 'fixed') await recordLeftOff(tx, vote, question, one, cause)
      } else if (name !== undefined)
        candidates.push({ ...one, name: withSuffix(name, number ? ` (${number})` : '') })
      else if (as === 'fixed')
        await recordIncident(tx, meeting, {
          type: 'candidateLeft',
          ids: { items: [question.item] },
          question: question.terms.question,
          name: one.name,
          members: concernedWith(one),
        })
    }
    if (as === 'fixed') await storeCandidates(tx, meeting, question.item, candidates)
    reread.push({ ...question, candidates })
  }
  return reread
}

/** Puts them into the order that a random `lot` gives their names. The same lot gives the same order again. */
export function drawOrder<One>(all: readonly One[], lot: string, nameOf: (one: One) => string): One[] {
  const drawn = all.map((one) => ({ one, ticket: sha256(`${lot} ${nameOf(one)}`) }))
  return drawn.sort((a, b) => (a.ticket < b.ticket ? -1 : 1)).map(({ one }) => one)
}

/** A name is shortened so that it fits on a ballot with its suffix. */
const withSuffix = (name: string, suffix: string): string =>
  foldText(
    [...Array.from(foldText(name)).slice(0, Math.max(1, maxAnswer - suffix.length)), ...Array.from(suffix)]
      .slice(0, maxAnswer)
      .join(''),
  )

/** Answers must differ. A namesake who is no member gets a star, as a number would be taken for a member's. */
function withDistinctNames(candidates: readonly Standing[], taken: readonly string[]): Standing[] {
  const used = new Set(taken)
  const membersFirst = candidates.toSorted(
    (one, other) => Number(one.user === null) - Number(other.user === null),
  )
  return membersFirst.map((one) => {
    let { name } = one
    for (let n = 1; used.has(name); n++) name = withSuffix(one.name, ` ${'*'.repeat(n)}`)
    used.add(name)
    return { ...one, name }
  })
}

/** Closes the nominations: those whom `rereadCandidates` has kept are the ballot. Null if there are none. */
export function closeNominations(question: Question, lot: string): Question | null {
  const { terms } = question
  if (!terms.election) return question
  const reopen = terms.answers.slice(terms.election.seats)
  const candidates = drawOrder(withDistinctNames(question.candidates, reopen), lot, ({ name }) => name)
  if (candidates.length === 0) return null
  const answers = [...candidates.map(({ name }) => name), ...reopen]
  return { ...question, candidates, isClosed: true, terms: { ...terms, answers } }
}
