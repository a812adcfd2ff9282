// What an officer prepares: text, terms and questions. All of it is fixed at the opening.

import { isDeepStrictEqual } from 'node:util'
import type { TransactionSql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import type { Rules } from '../assembly/rules.ts'
import { refuse } from '../model/rejections.ts'
import { storeRules } from '../store/assembly.ts'
import { maxNames } from '../voting/marks.ts'
import { longLimits, type PlannedQuestion, type VotePlan } from './data.ts'
import { mailNominees } from './mails.ts'
import { type Question, readDraft, type Standing, withMajority } from './questions.ts'
import type { Vote } from './read.ts'
import { isBefore, requireUnopened } from './phases.ts'
import { followsLaw } from './presets.ts'
import { withoutMeasure } from '../voting/question.ts'
import { isRanked } from '../voting/ranks.ts'
import { accepted, refused } from './refused.ts'
import { resolveGroups } from './eligibility.ts'

/** The plan that leaves a vote as it is. */
export const planOf = ({ text, terms, nominationsUntil, questions }: Vote): VotePlan => ({
  ...{ text, terms, nominationsUntil },
  questions: questions.map(({ item, text, terms, candidates, isClosed }) => {
    const { minutes: _minutes, mode: _mode, ...draft } = terms
    const nominees = candidates.map(({ user, name }) => ({ member: user, name }))
    const answers = isClosed === false ? terms.answers.slice(terms.election?.seats) : terms.answers
    return { item, text, draft: { ...draft, answers }, ...(isClosed !== null && { nominees }) }
  }),
})

/**
 * A member may have come forward since the officer's page was loaded, so those who stand stay unless they are struck.
 * Somebody who is no member has no page to accept on, and stands at once.
 */
function candidatesFor({ nominees, struck = [] }: PlannedQuestion, before: readonly Standing[]): Standing[] {
  if (!nominees) return []
  const members = new Map<number, Standing>()
  for (const { member, name } of nominees)
    if (member !== null) members.set(member, { user: member, name, stands: false })
  for (const one of before) if (one.user !== null && one.stands) members.set(one.user, one)
  for (const member of struck) members.delete(member)
  const others = nominees.flatMap(({ member, name }) => (member === null ? [name] : []))
  return [...members.values(), ...Array.from(new Set(others), (name) => ({ user: null, name, stands: true }))]
}

/** A member is nominated under their own name, whatever was sent. */
async function withOwnNames(tx: TransactionSql, meeting: number, all: Standing[]): Promise<Standing[]> {
  if (all.every(({ user, stands }) => user === null || stands)) return all
  const rows = await tx<{ id: number; name: string }[]>`
    select member_id id, name from plenum.invited(${meeting}::bigint)
    where member_id = any(${all.flatMap(({ user }) => user ?? [])}::bigint[])`
  return all.map((one) => {
    if (one.user === null || one.stands) return one
    const known = rows.find(({ id }) => id === one.user)
    if (!known) throw refused('notInvited')
    return { ...one, name: withoutDirections(known.name) }
  })
}

export const roomFor = ({ terms }: Pick<Question, 'terms'>): number =>
  maxNames - (terms.election?.reopen ? 1 : 0)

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
export async function storePlan(tx: TransactionSql, vote: Vote, plan: VotePlan): Promise<void> {
  requireUnopened(vote)
  const { meeting } = vote
  const rules = withCastingVote(withMajorities(vote.rules, plan), plan)
  if (rules !== vote.rules) await storeRules(tx, meeting, rules, 0)
  if (plan.questions.length > longLimits.questions) throw refused('tooManyQuestions')
  if (vote.phase === 'waiting' && plan.questions.length === 0) throw refused('noQuestions')
  const nominationsUntil = plan.questions.some(({ nominees }) => nominees) ? plan.nominationsUntil : null
  if (nominationsUntil !== null && !isBefore(nominationsUntil, vote.until))
    throw refused('nominationsTooLate')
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
    const candidates = await withOwnNames(tx, meeting, candidatesFor(planned, known?.candidates ?? []))
    if (candidates.length > roomFor({ terms: draft })) throw refused('tooManyNominees', { place })
    items.push({
      ...{ id: known?.item ?? last + place + 1, position: place + 1, title: draft.question },
      ...{ kind: draft.kind === 'choice' ? 'other' : draft.kind, text: planned.text, draft, candidates },
      closed: planned.nominees ? false : null,
    })
  }
  await tx`delete from plenum.item where meeting_id = ${meeting} and id <> all(${items.map(({ id }) => id)}::int[])`
  await tx`
    insert into plenum.item (meeting_id, id, position, label, kind, title, text, draft, candidates, nominations_closed)
    select ${meeting}::bigint, id, position, position::text, kind, title, text, draft, candidates, closed
    from jsonb_to_recordset(${JSON.stringify(items)}::text::jsonb)
      i(id integer, position integer, kind text, title text, text text, draft jsonb, candidates jsonb, closed boolean)
    on conflict (meeting_id, id) do update set position = excluded.position, label = excluded.label, kind = excluded.kind,
      title = excluded.title, text = excluded.text, draft = excluded.draft, candidates = excluded.candidates,
      nominations_closed = excluded.nominations_closed`
  await tx`
    update plenum.long_vote set text = ${plan.text}, terms = ${JSON.stringify(plan.terms)}::text::jsonb,
      nominations_until = ${nominationsUntil}::text::timestamptz, planned_at = now()
    where meeting_id = ${meeting}`
  await resolveGroups(tx, meeting)
  await mailNominees(tx, vote)
}
