// What members and officers are sent of a vote.

import type { ISql, TransactionSql } from 'postgres'
import { isOneOf, keyHolders, type MeetingCaller } from '../../access/caller.ts'
import { withoutDirections } from '../../hub/text.ts'
import { readLatecomers } from '../../secretariat/keys/latecomers.ts'
import { type Election, keysOf, readElection } from './secret/read.ts'
import { showToMember, showToOfficer } from './secret/show.ts'
import { entitledWithWeights } from '../parts/shares/store.ts'
import { tally } from '../voting/poll.ts'
import { shownOutcome } from '../voting/withheld.ts'
import { readAnswers } from './cast.ts'
import type { DeskData, VoteData, VoteHead, Voter, VoteTurnout } from './data.ts'
import { holdsAmong } from '../incidents/kinds.ts'
import { readIncidents, readNotices, readUntold, readSeatChanges } from '../incidents/store.ts'
import { readUntoldCallOff } from './mails.ts'
import { countElectors, readLedger, readRoll } from './ledger.ts'
import { requireReady } from './open.ts'
import { readComments } from './participation/comments.ts'
import { withoutTiebreaker } from './presets.ts'
import { planOf } from './plan.ts'
import { type Question, shownQuestion, type Viewer } from './questions.ts'
import { findElector, findTiebreaker, instantOf, type Vote, votersOf } from './read.ts'
import { Refused } from './refused.ts'
import { mayAnswer } from './put.ts'
import { isUnopened } from './phases.ts'
import { readDeparted, readStruck } from './amend.ts'
import { readCandidacies } from './nominations.ts'
import { readForms } from './advance/forms.ts'
import { passingsOn } from '../voting/seats.ts'
import { readReports } from './result/report.ts'
import { readTurnout, turnoutOf } from '../store/turnout.ts'
import { allSettled } from '../store/changes.ts'
import { possibleActions } from './actions.ts'
import { phaseHas } from '../voting/phase-kinds.ts'
import { readErasedRunOffs } from './run-offs.ts'
import { mayStand } from './eligibility.ts'
import { readAsJson } from '../../db/as-json.ts'

const electionOf = async (sql: ISql, { meeting, terms }: Vote): Promise<Election | null> =>
  terms.names === 'secret' ? await readElection(sql, meeting) : null

const isOfAll = ({ terms: { kind, majority } }: Question): boolean =>
  kind === 'motion' && typeof majority === 'object' && majority?.base === 'entitled'

/** Where the rules leave a tie to the chair and no chair can decide it, members are told that it fails. */
async function shownQuestions(sql: ISql, vote: Vote, viewer: Viewer): Promise<VoteHead['questions']> {
  const counts =
    vote.kind === 'long' && vote.isFixed && vote.questions.some(isOfAll)
      ? await countElectors(sql, vote)
      : null
  const shown = vote.questions.map((question) => {
    const voters = counts?.get(question.item) ?? 0
    const isCounted = voters > 0 && isOfAll(question)
    return { ...shownQuestion(question, vote.terms, vote.rules, viewer), ...(isCounted && { voters }) }
  })
  if (vote.kind !== 'long' || shown.every(({ majority }) => majority?.tie !== 'chair')) return shown
  const chair = await findTiebreaker(sql, vote)
  const decidable = vote.questions.map((question) => chair !== null && mayAnswer(vote, question, chair.id))
  return shown.map((one, n) =>
    one.majority && !decidable[n] ? { ...one, majority: withoutTiebreaker(one.majority) } : one,
  )
}

const commentsOf = async (sql: ISql, vote: Vote): Promise<Pick<VoteHead, 'comments'>> =>
  vote.terms.hasComments && vote.isFixed ? { comments: await readComments(sql, vote.meeting) } : {}

async function readWarnings(sql: ISql, meeting: number): Promise<Pick<VoteHead, 'warnings' | 'actRemarks'>> {
  const [{ warnings, actRemarks }] = await sql<[Pick<VoteHead, 'warnings' | 'actRemarks'>]>`
    select jsonb_object_agg(poll, by_language) warnings,
      (select jsonb_object_agg(worded ->> 'poll', worded -> 'actRemarks') from plenum.decision
        where meeting_id = ${meeting} and worded ? 'actRemarks') "actRemarks"
    from (
      select d.worded ->> 'poll' poll, jsonb_object_agg(key, value -> 'warnings') by_language
      from plenum.decision d, jsonb_each(d.worded -> 'member')
      where d.meeting_id = ${meeting} and value -> 'warnings' <> '[]' group by 1) noted
    where poll is not null`
  return { ...(warnings && { warnings }), ...(actRemarks && { actRemarks }) }
}

async function headOf(sql: ISql, vote: Vote, viewer: Viewer): Promise<VoteHead> {
  const withResults =
    phaseHas(vote.phase, 'isFinished') || (viewer === 'officer' && vote.heldUntil !== undefined)
  const { rules: _rules, isFixed: _isFixed, questions: _questions, chair, ...head } = vote
  const presiding = chair === null ? null : await findElector(sql, vote, chair)
  const [{ papers, vacancies, results }] = await sql<[Pick<VoteHead, 'papers' | 'vacancies' | 'results'>]>`
    select coalesce((select json_agg(json_build_object('id', id, 'item', item_id, 'name', name,
        'bytes', bytes, 'isFiledLater', is_filed_later) order by id) from plenum.attachment where meeting_id = ${vote.meeting}), '[]') papers,
      coalesce((select json_agg(json_build_object('item', id, 'label', label, 'title', title,
          'seats', draft #> '{election,seats}') order by position)
        from plenum.item where meeting_id = ${vote.meeting} and state = 'withdrawn' and ${vote.kind === 'long'}), '[]') vacancies,
      case when ${vote.kind === 'long' && vote.isFixed && withResults} then coalesce((
        select json_agg(jsonb_build_object('item', item_id, 'poll', id, 'outcome', outcome, 'census', census #- '{class,members}')
          || jsonb_strip_nulls(jsonb_build_object('invalid', totals #> '{post,invalid}')) order by id)
        from plenum.poll where meeting_id = ${vote.meeting} and outcome is not null), '[]') end results`
  const changes = results ? await readSeatChanges(sql, vote.meeting) : []
  return {
    ...head,
    ...(presiding && { presiding: { member: presiding.id, name: presiding.name } }),
    questions: await shownQuestions(sql, vote, viewer),
    papers,
    vacancies,
    ...(results && (await readWarnings(sql, vote.meeting))),
    results:
      results &&
      results.map((result) => {
        const passings = passingsOn(result.item, changes)
        return { ...result, outcome: shownOutcome(result.outcome), ...(passings.length > 0 && { passings }) }
      }),
  }
}

/** Whoever has no key gets a preview. A draft is shown only there, and to chairs. */
export async function showVote(sql: ISql, vote: Vote, caller: MeetingCaller): Promise<VoteData> {
  const isPreview = !isOneOf(caller, keyHolders)
  const admin = caller.type === 'chair'
  // Clients know a preview by this id.
  const { id, name } = isPreview ? { id: 0, name: '' } : caller
  const [elector, notices, answers, head] = await allSettled([
    isPreview ? null : findElector(sql, vote, id),
    readNotices(sql, vote.meeting, id),
    readAnswers(sql, vote, id),
    headOf(sql, vote, id),
  ])
  const isIneligible = !isPreview && phaseHas(vote.phase, 'isScheduled') && !(await mayStand(sql, vote, id))
  const barred = isPreview
    ? []
    : vote.questions.flatMap((one) => (mayAnswer(vote, one, id) ? [] : [one.item]))
  const election = await electionOf(sql, vote)
  return {
    ...head,
    ...((isPreview || admin || elector !== null) && (await commentsOf(sql, vote))),
    ...(election && { secret: await showToMember(sql, vote, election, id) }),
    ...(phaseHas(vote.phase, 'isHidden') && !isPreview && !admin && { text: '', questions: [], papers: [] }),
    notices: notices.filter((one) => phaseHas(vote.phase, 'isFinished') || !('isHeld' in one)),
    candidacies: await readCandidacies(sql, vote, id),
    you: {
      id,
      name,
      hasVote: isPreview || elector !== null,
      weight: elector?.weight ?? '1',
      barred,
      ...(admin && { isInCharge: admin }),
      ...(isIneligible && { mayNotStand: true }),
    },
    ...(isPreview || (vote.kind === 'long' && !elector) ? { answers: [], outdated: [] } : answers),
  }
}

const named = <One extends { name: string }>(one: One): One => ({ ...one, name: withoutDirections(one.name) })

async function obstacleTo(tx: TransactionSql, vote: Vote): Promise<DeskData['obstacle']> {
  if (vote.kind !== 'long' || !isUnopened(vote)) return null
  try {
    await requireReady(tx, vote)
    return null
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    const { code = '', text, values = {} } = error.rejection
    return { code, text, values }
  }
}

async function totalsOf(sql: ISql, vote: Vote): Promise<DeskData['totals']> {
  if (!vote.terms.showsTotals || vote.terms.names !== 'shown' || !vote.isFixed) return null
  const roll = await readRoll(sql, vote.meeting)
  const totals = []
  for (const question of vote.questions)
    totals.push({ item: question.item, tally: tally(await readLedger(sql, vote, question, roll)) })
  return totals
}

/** Votes in advance, and a vote that has not opened, have no fixed list. Nobody is missing who has no question to answer. */
async function turnoutAtDesk(sql: ISql, vote: Vote, voters: readonly Voter[]): Promise<VoteTurnout> {
  const turnout =
    vote.kind === 'long' && vote.isFixed
      ? await readTurnout(sql, vote.meeting)
      : turnoutOf(
          voters.map(({ id, weight, answered, onPaper }) => ({
            id,
            weight,
            hasAnswered: answered > 0,
            isOnPaper: onPaper.length > 0,
            isCastingChair: id === vote.chair,
          })),
        )
  const missing = turnout.missing.filter((id) => vote.questions.some((one) => mayAnswer(vote, one, id)))
  return { ...turnout, missing }
}

type Answering = Pick<Voter, 'id' | 'answered' | 'way' | 'onPaper'>

/** The two lists are joined here. PostgreSQL plans for a new vote as if it were empty, and would read all answers for each voter. */
async function readVoters(tx: TransactionSql, vote: Vote): Promise<Voter[]> {
  const { meeting } = vote
  const electors = await readAsJson<Pick<Voter, 'id' | 'name' | 'weight'>>(
    tx,
    tx`select member_id id, name, trim_scale(weight)::text weight from ${votersOf(tx, vote)} v order by name, member_id`,
  )
  const answering = await readAsJson<Answering>(
    tx,
    tx`
    select member_id id, (count(*) filter (where fate is distinct from 'lapsed'))::int answered,
      case when bool_or(received_on is null) then 'online' else 'paper' end way,
      coalesce(json_agg(json_build_object('item', item_id, 'at', ${instantOf(tx, tx`cast_at`)}) order by item_id)
        filter (where received_on is not null), '[]') "onPaper"
    from plenum.written_vote where meeting_id = ${meeting} group by member_id
    union all select member_id, ${vote.questions.length}::int, 'online', '[]' from plenum.election_credential
    where meeting_id = ${meeting} and ballots > 0`,
  )
  const byMember = new Map(answering.map((one) => [one.id, one]))
  return electors.map((one) => ({ ...one, answered: 0, way: null, onPaper: [], ...byMember.get(one.id) }))
}

export async function showDesk(tx: TransactionSql, vote: Vote): Promise<DeskData> {
  const { meeting, rules } = vote
  const voters = await readVoters(tx, vote)
  const unlisted = await tx<DeskData['unlisted']>`
    select member_id id, name from (${entitledWithWeights(tx, meeting)}) e
    where not is_voteless and member_id not in (select member_id from ${votersOf(tx, vote)} v) order by name, member_id`
  const election = await electionOf(tx, vote)
  const forms = (await readForms(tx, vote)).map(({ code, questions }) => ({
    code,
    questions: questions.map((question) => shownQuestion(question, vote.terms, rules)),
  }))
  const incidents = await readIncidents(tx, meeting)
  const plan = { ...planOf(vote), ...(election && { keys: keysOf(election) }) }
  return {
    ...(await headOf(tx, vote, 'officer')),
    ...(await commentsOf(tx, vote)),
    ...(election && { secret: await showToOfficer(tx, vote, election) }),
    ...{ rules, plan, voters: voters.map(named), unlisted: unlisted.map(named) },
    actions: await possibleActions(vote, { sql: tx, incidents, election }),
    turnout: await turnoutAtDesk(tx, vote, voters),
    incidents,
    erasedRunOffs: await readErasedRunOffs(tx, meeting),
    reports: await readReports(tx, meeting),
    ...(forms.length > 0 && { forms }),
    holds: vote.kind === 'long' ? holdsAmong(incidents, vote) : [],
    struck: await readStruck(tx, vote),
    departed: (await readDeparted(tx, vote)).map(named),
    latecomers: phaseHas(vote.phase, 'takesAnswers') ? (await readLatecomers(tx, meeting)).map(named) : [],
    untold: [...(await readUntold(tx, meeting)), ...(await readUntoldCallOff(tx, vote))],
    obstacle: await obstacleTo(tx, vote),
    totals: await totalsOf(tx, vote),
  }
}
