// What an officer prepares: text, terms and questions. All of it is fixed at the opening.

import { isDeepStrictEqual } from 'node:util'
import type { TransactionSql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import type { Rules } from '../assembly/rules.ts'
import { refuse } from '../model/rejections.ts'
import { storeRules } from '../store/assembly.ts'
import { readIncidents, recordIncident } from '../incidents/store.ts'
import { acceptanceEnd } from './organising.ts'
import { type Instant, longLimits, type PlannedQuestion, type VotePlan } from './data.ts'
import { requireClearNames } from './candidate-names.ts'
import { mailNominees } from './mails.ts'
import { concernedWith, fitOnBallot, recordLeftOff } from './nominations.ts'
import { type Question, readDraft, type Standing, withMajority } from './questions.ts'
import { instantOf, type Vote } from './read.ts'
import { isBefore, requireUnopened } from './phases.ts'
import { followsLaw } from './presets.ts'
import { withoutMeasure } from '../voting/question.ts'
import { isRanked } from '../voting/ranks.ts'
import { accepted, refused } from './refused.ts'
import { requireMayStand, resolveGroups } from './eligibility.ts'
import { writePlan } from './stored-plan.ts'
import { phaseHas, wasSent } from '../voting/phase-kinds.ts'

/** The plan that leaves a vote as it is. It omits members' nominations, so that an old copy cannot bring one back. */
export const planOf = ({ text, terms, nominationsUntil, questions }: Vote): VotePlan => ({
  ...{ text, terms, nominationsUntil },
  questions: questions.map(({ item, text, terms, candidates, isClosed }) => {
    const { minutes: _minutes, mode: _mode, ...draft } = terms
    const nominees = candidates.flatMap(({ user, name, proposer }) =>
      proposer ? [] : { member: user, name },
    )
    const answers = isClosed === false ? terms.answers.slice(terms.election?.seats) : terms.answers
    return { item, text, draft: { ...draft, answers }, ...(isClosed !== null && { nominees }) }
  }),
})

const keyOf = ({ user, name }: Pick<Standing, 'user' | 'name'>): number | string => user ?? name

/**
 * Members may have come forward or nominated somebody since the officer's page was loaded, so those stay unless they are
 * struck. A non-member whom the officer names has no page to accept on, and stands at once.
 */
function candidatesFor({ nominees, struck = [] }: PlannedQuestion, before: readonly Standing[]): Standing[] {
  if (!nominees) return []
  const named = nominees.map(({ member, name }): Standing => ({
    user: member,
    name,
    stands: member === null,
  }))
  const all = new Map(named.map((one) => [keyOf(one), one]))
  for (const one of before)
    if (all.has(keyOf(one)) || one.proposer || (one.user !== null && one.stands)) all.set(keyOf(one), one)
  for (const member of struck) all.delete(member)
  return [...all.values()]
}

/** What `acceptUntil` of a vote will be under a plan. */
async function acceptanceEndOf(
  tx: TransactionSql,
  { meeting }: Vote,
  plan: VotePlan,
): Promise<Instant | null> {
  const [{ until }] = await tx<[{ until: Instant | null }]>`
    select ${instantOf(tx, acceptanceEnd(tx))} "until"
    from (select ${meeting}::bigint, ${plan.nominationsUntil}::text::timestamptz, ${JSON.stringify(plan.terms)}::text::jsonb)
      l (meeting_id, nominations_until, terms)`
  return until
}

/** Tells nominees and their backers that a plan has dropped them, or changed their election. Nobody knows a new draft. */
async function tellNominees(
  tx: TransactionSql,
  vote: Vote,
  items: readonly { id: number; title: string; candidates: Standing[] }[],
  plan: VotePlan,
  by: string,
): Promise<void> {
  if (!wasSent({ ...vote, incidents: await readIncidents(tx, vote.meeting, 'unopened') })) return
  const { seconders = 0, acceptDays = 0, needsProposer = false } = plan.terms
  for (const [deadline, from, until] of [
    ['nominating', vote.nominationsUntil, plan.nominationsUntil],
    [
      'accepting',
      vote.acceptUntil,
      acceptDays !== (vote.terms.acceptDays ?? 0) && (await acceptanceEndOf(tx, vote, plan)),
    ],
  ] as const)
    if (from && until && Date.parse(from) !== Date.parse(until))
      await recordIncident(tx, vote.meeting, { type: 'nominationsMoved', deadline, from, until, by })
  const before = vote.terms.seconders ?? 0
  const hasNominees = vote.questions.some(({ candidates }) => candidates.length > 0)
  if (needsProposer !== (vote.terms.needsProposer ?? false) && hasNominees)
    await recordIncident(tx, vote.meeting, { type: 'proposerChanged', isNeeded: needsProposer, by })
  if (seconders !== before && hasNominees)
    await recordIncident(tx, vote.meeting, { type: 'secondersChanged', before, seconders, by })
  for (const question of vote.questions) {
    const { title = '', candidates = [] } = items.find(({ id }) => id === question.item) ?? {}
    const kept = new Set(candidates.map(keyOf))
    for (const one of question.candidates)
      if (!kept.has(keyOf(one))) await recordLeftOff(tx, vote, question, one, 'removed', { by })
    const members = [
      ...new Set(
        candidates.filter((one) => one.stands || one.proposer || one.seconders).flatMap(concernedWith),
      ),
    ]
    const former = question.terms.question
    if (title !== former && members.length > 0)
      await recordIncident(tx, vote.meeting, {
        type: 'electionReworded',
        former,
        question: title,
        members,
        by,
      })
  }
}

/** A member is nominated under their own name, whatever was sent. */
async function withOwnNames(
  tx: TransactionSql,
  meeting: number,
  all: Standing[],
  before: readonly Standing[],
): Promise<Standing[]> {
  if (all.every((one) => one.user === null || before.includes(one))) return all
  const rows = await tx<{ id: number; name: string }[]>`
    select member_id id, name from plenum.invited(${meeting}::bigint)
    where member_id = any(${all.flatMap(({ user }) => user ?? [])}::bigint[])`
  return all.map((one) => {
    if (one.user === null || before.includes(one)) return one
    const known = rows.find(({ id }) => id === one.user)
    if (!known) throw refused('notInvited')
    return { ...one, name: withoutDirections(known.name) }
  })
}

/** Rules with other majorities are no longer a preset's, and do not cite its source. */
const withMajorities = (rules: Rules, { majorities = rules.majorities }: VotePlan): Rules =>
  isDeepStrictEqual(majorities, rules.majorities)
    ? rules
    : { ...rules, majorities, preset: null, source: rules.preset === null ? rules.source : '' }

const withCastingVote = (rules: Rules, { castingVoteOnly }: VotePlan): Rules =>
  castingVoteOnly === undefined || castingVoteOnly === (rules.castingVoteOnly ?? false)
    ? rules
    : { ...rules, castingVoteOnly }

/** The law that a preset cites asks the same majority of a choice or an election as of a motion. */
function underPreset(draft: Question['terms'], terms: VotePlan['terms']): Question['terms'] {
  const { kind, majority, election } = draft
  if (!followsLaw(terms) || kind === 'motion' || majority || isRanked(election?.method)) return draft
  return { ...draft, majority: terms.majority, ...(election && { election: withoutMeasure(election) }) }
}

/** Replaces what is planned. A refusal about a question has its `place`, counted from 0. */
export async function storePlan(tx: TransactionSql, vote: Vote, plan: VotePlan, by: string): Promise<void> {
  requireUnopened(vote)
  const { meeting } = vote
  const rules = withCastingVote(withMajorities(vote.rules, plan), plan)
  if (rules !== vote.rules) await storeRules(tx, meeting, rules, 0)
  if (plan.questions.length > longLimits.questions) throw refused('tooManyQuestions')
  if (phaseHas(vote.phase, 'isScheduled') && plan.questions.length === 0) throw refused('noQuestions')
  const nominationsUntil = plan.questions.some(({ nominees }) => nominees) ? plan.nominationsUntil : null
  const lastAcceptance = await acceptanceEndOf(tx, vote, { ...plan, nominationsUntil })
  if (lastAcceptance !== null && !isBefore(lastAcceptance, vote.until)) throw refused('nominationsTooLate')
  const [{ last }] = await tx<[{ last: number }]>`
    select coalesce(max(id), 0) as last from plenum.item where meeting_id = ${meeting}`
  const unclaimed = new Map(vote.questions.map((question) => [question.item, question]))
  const asked = new Set<string>()
  const items = []
  for (const [place, planned] of plan.questions.entries()) {
    const draft = underPreset(
      accepted(readDraft(planned.draft, planned.nominees !== undefined), { place }),
      plan.terms,
    )
    accepted(withMajority(draft, plan.terms, rules), { place })
    if (planned.nominees && nominationsUntil === null)
      accepted(refuse('missing', { field: 'nominationsUntil' }), { place })
    // A vote over the websocket names its question by these words.
    if (asked.has(draft.question)) throw refused('sameQuestion', { place })
    asked.add(draft.question)
    const known = planned.item === null ? undefined : unclaimed.get(planned.item)
    if (known) unclaimed.delete(known.item)
    const before = known?.candidates ?? []
    const candidates = await withOwnNames(tx, meeting, candidatesFor(planned, before), before)
    for (const one of candidates)
      if (!before.includes(one)) await requireMayStand(tx, { meeting, terms: plan.terms }, one.user, one.name)
    if (!fitOnBallot(candidates, draft, plan.terms)) throw refused('tooManyNominees', { place })
    items.push({
      ...{ id: known?.item ?? last + place + 1, position: place + 1, title: draft.question },
      ...{ kind: draft.kind === 'choice' ? 'other' : draft.kind, text: planned.text, draft, candidates },
      closed: planned.nominees ? false : null,
    })
  }
  if (plan.terms.oneOffice) {
    const offices = items.map((one) => ({ ...one, item: one.id, terms: one.draft, isClosed: one.closed }))
    await requireClearNames(tx, vote, offices)
  }
  await writePlan(tx, meeting, { text: plan.text, terms: plan.terms, nominationsUntil, items })
  await resolveGroups(tx, meeting)
  await tellNominees(tx, vote, items, { ...plan, nominationsUntil }, by)
  await mailNominees(tx, vote)
}
