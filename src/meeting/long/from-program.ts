// The plan of a vote as a program sends it. It is shorter than the form's, and refuses a field that it does not know.

import type { TransactionSql } from 'postgres'
import * as v from 'valibot'
import { readFields } from '../../hub/json.ts'
import { MajorityFields } from '../assembly/rules.ts'
import { decisionFields } from '../assembly/terms.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { conflictsIn } from '../voting/term-kinds.ts'
import { longLimits, type LongTerms, type PlannedQuestion, usualTerms } from './data.ts'
import { PlanFields } from './fields.ts'
import { refuse } from '../model/rejections.ts'
import { forecast, releaseVote } from './open.ts'
import { storePlan } from './plan.ts'
import { longPresetNames, longPresets } from './presets.ts'
import { hasTellingShares } from './put.ts'
import { readVote, type Vote } from './read.ts'
import { accepted } from './refused.ts'
import { type KeyPlan, usualLeastBallots } from './secret/data.ts'
import { planElection } from './secret/plan.ts'
import { votersOn } from './secret/setup.ts'

const Majority = v.union([
  v.string(),
  v.pick(v.strictObject(MajorityFields.entries), ['base', 'need', 'atLeast', 'tie', 'by']),
])

const AllTerms = v.strictObject({ ...PlanFields.entries.terms.entries, majority: v.nullable(Majority) })

const QuestionFields = v.strictObject({
  kind: decisionFields.kind,
  question: v.string(),
  text: v.optional(v.string()),
  answers: v.exactOptional(v.array(v.string())),
  majority: v.exactOptional(Majority),
  election: v.exactOptional(v.omit(v.strictObject(decisionFields.election.wrapped.entries), ['leastCast'])),
})

export const ProgramPlanFields = v.strictObject({
  text: v.optional(v.string()),
  questions: v.pipe(v.array(QuestionFields), v.minLength(1), v.maxLength(longLimits.questions)),
  preset: v.optional(v.picklist(longPresetNames)),
  terms: v.optional(v.partial(v.omit(AllTerms, ['preset', 'standingGroup']))),
  nominationsUntil: v.optional(PlanFields.entries.nominationsUntil.wrapped),
})

type ProgramPlan = v.InferOutput<typeof ProgramPlanFields>

/** `offline` are the members who have neither an address nor an account. */
type SentPlan = ProgramPlan & { keys: KeyPlan; offline: ReadonlySet<number> }

function termsOf({ preset, terms: own = {} }: ProgramPlan): LongTerms {
  const base = preset ? longPresets[preset].terms : usualTerms
  if (Object.keys(own).length === 0) return base
  const usual = own.names === 'secret' && { leastBallots: usualLeastBallots }
  const terms = { ...usual, ...base, ...own, preset: null } as LongTerms
  // The form drops a term that conflicts with another, and shows that. A program would not notice.
  const conflict = conflictsIn(terms).find(({ name }) => name in own)
  if (conflict) accepted(refuse('invalid', { field: `terms.${conflict.name}` }))
  return terms
}

/** An election without `answers` takes nominations. */
/** It names its item, so that it keeps that id if the plan is stored again. */
function questionOf(
  { text = '', ...draft }: ProgramPlan['questions'][number],
  place: number,
): PlannedQuestion {
  return {
    item: place + 1,
    text,
    draft,
    ...(draft.kind === 'election' && !draft.answers && { nominees: [] }),
  }
}

async function holdVote(tx: TransactionSql, meeting: number): Promise<Vote> {
  await holdMeetingWrites(tx, meeting)
  const vote = await readVote(tx, meeting)
  if (!vote) throw new Error(`meeting ${meeting} is no vote`)
  return vote
}

/** As on the form: an election is secret where it can be, and otherwise has only totals. */
async function proposeTerms(tx: TransactionSql, vote: Vote, sent: SentPlan): Promise<LongTerms> {
  const { roll, questions } = await forecast(tx, vote)
  const voters = votersOn(vote, roll)
  const online = voters.filter((member) => !sent.offline.has(member)).length
  const post = online < voters.length && { byPost: true }
  const secret = {
    ...usualTerms,
    leastBallots: usualLeastBallots,
    ...post,
    ...sent.terms,
    names: 'secret',
  } as LongTerms
  const canBeSecret =
    online >= (secret.leastBallots ?? 0) &&
    conflictsIn(secret).length === 0 &&
    !questions.some((one) => hasTellingShares(vote, one, roll))
  return canBeSecret ? secret : termsOf({ ...sent, terms: { ...sent.terms, names: 'totals' } })
}

/** Gives a new draft its terms and questions. Throws `Refused`. */
export async function storeProgramPlan(
  tx: TransactionSql,
  meeting: number,
  sent: SentPlan,
  by: string,
): Promise<void> {
  const { text = '', nominationsUntil = null, keys } = sent
  const questions = sent.questions.map(questionOf)
  if (nominationsUntil !== null && !questions.some(({ nominees }) => nominees))
    accepted(refuse('invalid', { field: 'nominationsUntil' }))
  async function store(terms: LongTerms): Promise<void> {
    const plan = accepted(readFields(PlanFields, { text, terms, nominationsUntil, questions }))
    await storePlan(tx, await holdVote(tx, meeting), plan, by)
  }
  const isProposed =
    !sent.preset && !sent.terms?.names && sent.questions.some(({ kind }) => kind === 'election')
  // The proposal depends on the questions as they are put.
  if (isProposed) await store(usualTerms)
  const terms = isProposed ? await proposeTerms(tx, await holdVote(tx, meeting), sent) : termsOf(sent)
  // Whoever names tellers expects a secret vote.
  if (keys.holders === 'tellers' && terms.names !== 'secret')
    accepted(refuse('invalid', { field: 'tellers' }))
  await store(terms)
  await planElection(tx, meeting, terms.names === 'secret' ? keys : undefined, by)
}

/** Throws `Refused` if the vote could not open. */
export async function releaseDraft(tx: TransactionSql, meeting: number): Promise<void> {
  await releaseVote(tx, await holdVote(tx, meeting))
}
