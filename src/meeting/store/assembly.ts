import type { ISql, PendingQuery, Row, TransactionSql } from 'postgres'
import { lockRoll } from '../../secretariat/keys/roll-lock.ts'
import { recordIncident } from '../incidents/store.ts'
import { entitledWithWeights, storeWeights } from '../parts/shares/store.ts'
import { presentBoard } from '../preparation/groups.ts'
import type { MemberId } from '../model/member.ts'
import type { Annulment, Declaration, Election, Mandate, QuestionResult } from '../assembly/data.ts'
import { withoutDirections } from '../../hub/text.ts'
import { Conflict } from '../../hub/room-rules.ts'
import { tellOfAnnulledElection } from './annulled-election.ts'
import { keepFormerBoard } from './sent/circumstances.ts'
import { compareWithSent } from './sent/compare.ts'
import { keepOpenedAgenda } from './sent/opened-agenda.ts'
import type { PackedRoll } from '../voting/roll.ts'
import { planOf } from '../assembly/site.ts'
import type { StoredAssembly } from '../assembly/state.ts'
import type { HeldVotes } from '../model/advance.ts'
import type { Elector, Finding, PackedQuestion, Put } from '../model/question.ts'
import type { AssemblyWrite, MandateWrite, Write } from '../model/writes.ts'
import { storedAdvance } from './advance.ts'
import { forgetOpening } from './opening.ts'
import { storeRollChange } from './roll-change.ts'
import { storedParts } from './parts.ts'
import { secretFrom, storedSecret, type StoredSecret } from './ballot.ts'
import type { Manner } from '../parts/hall/data.ts'
import type { HallVote } from '../voting/data.ts'
import type { ElectedOffice } from '../parts/office/data.ts'
import { reviewProxies, tellOfProxy } from '../preparation/proxies.ts'
import { type PutWords, type StoredWords, wordsIn } from '../voting/words.ts'
import { inBatches } from '../../db/batches.ts'

const json = (value: unknown): string => JSON.stringify(value)

/** Writes an assembly's changes. Returns the voting roll if the write asks for it. */
export async function writeAssembly(
  tx: TransactionSql,
  meeting: number,
  write: AssemblyWrite,
): Promise<PackedRoll | undefined> {
  const {
    rules,
    quorate,
    opening,
    roll,
    mandates = [],
    said = [],
    electors,
    outcome,
    extension,
    readRoll,
    planned,
  } = write
  // An import that began before the opening may be suspending the keys of those whom it drops.
  if (readRoll === 'fixed') await lockRoll(tx)
  if (planned !== undefined) await requirePlan(tx, meeting, planned)
  if (rules && !(await storeRules(tx, meeting, rules.rules, rules.by)))
    throw new Conflict('the roll was fixed elsewhere')
  if (write.unopened) await forgetOpening(tx, meeting, write.unopened.by)
  if (write.weights) await storeWeights(tx, meeting, write.weights)
  if (quorate !== undefined)
    await requireOne(
      tx,
      'plenum.assembly',
      await tx`update plenum.assembly set quorate = ${quorate} where meeting_id = ${meeting}`,
    )
  if (opening)
    await tx`
      update plenum.assembly set opening = ${json(opening)}::text::jsonb
      where meeting_id = ${meeting} and opening is null`
  if (roll) await storeRollChange(tx, meeting, roll)
  for (const mandate of mandates) await storeMandate(tx, meeting, mandate)
  if (said.length > 0)
    await tx`
      update plenum.mandate d set unsaid = false
      from unnest(${said.map(({ principal }) => principal)}::bigint[], ${said.map(({ holder }) => holder)}::bigint[]) s(principal, holder)
      where d.meeting_id = ${meeting} and d.principal_id = s.principal and d.holder_id = s.holder and d.unsaid`
  if (electors) await insertElectors(tx, electors.poll, electors.people)
  if (outcome)
    await requireOne(
      tx,
      'plenum.poll',
      await tx`
        update plenum.poll set outcome = ${json(outcome.outcome)}::text::jsonb where id = ${outcome.poll}`,
    )
  if (write.finding)
    await requireOne(
      tx,
      'plenum.poll',
      await tx`update plenum.poll set finding = ${json(write.finding.finding)}::text::jsonb where id = ${write.finding.poll}`,
    )
  if (write.annul) await annulPoll(tx, meeting, write.annul)
  if (extension) await extendPoll(tx, extension.poll, extension.minutes, extension.isLastCall)
  if (write.timeUp !== undefined)
    await tx`update plenum.poll set is_time_up = true where id = ${write.timeUp}`
  if (!readRoll) return undefined
  const taken = await takeRoll(tx, meeting, readRoll === 'fixed')
  if (readRoll === 'fixed') {
    await compareWithSent(tx, meeting)
    await keepOpenedAgenda(tx, meeting)
    await keepFormerBoard(tx, meeting)
  }
  return taken
}

/** Rules and agenda are not followed after the opening, and the record begins with the proxies. */
async function requirePlan(tx: TransactionSql, meeting: number, planned: string): Promise<void> {
  await tx`select from plenum.assembly where meeting_id = ${meeting} for update`
  const stored = await readAssembly(tx, meeting)
  if (stored && planOf({ ...stored, ...stored.parts }) !== planned)
    throw new Conflict('the rules, the proxies or the agenda were changed elsewhere')
}

async function requireOne(tx: ISql, table: string, { count }: { count: number }): Promise<void> {
  if (count < 1) await tx`select plenum.require_rows(${table}::text, 0, 1)`
}

/** Stores a meeting's rules. Returns false if its roll is fixed, which freezes them. */
export async function storeRules(tx: ISql, meeting: number, rules: unknown, by: MemberId): Promise<boolean> {
  const { count } = await tx`
    insert into plenum.assembly as known (meeting_id, rules, changed_by)
    values (${meeting}, ${json(rules)}::text::jsonb, ${by})
    on conflict (meeting_id) do update set rules = excluded.rules, changed_by = excluded.changed_by, changed_at = now()
    where known.roll_fixed_at is null`
  if (count === 0) return false
  await tx`update plenum.details set unseen = array_remove(unseen, 'rules') where meeting_id = ${meeting} and 'rules' = any(unseen)`
  // The details tell the room when the time for motions is over.
  await tx`
    insert into plenum.details (meeting_id) select meeting_id from plenum.assembly
    where meeting_id = ${meeting} and rules -> 'motionDays' is not null on conflict do nothing`
  // Attendees who joined before there were rules get a stay that starts now.
  await tx`
    insert into plenum.stay (meeting_id, member_id, via)
    select a.meeting_id, a.member_id, nullif(k.proxyname, '') from plenum.attendance a
      left join membership_membermeetingkey k on k.meeting_id = a.meeting_id and k.member_id = a.member_id
    where a.meeting_id = ${meeting} and a.left_at is null and not exists (select from plenum.stay s
      where s.meeting_id = a.meeting_id and s.member_id = a.member_id and s.went is null)`
  await reviewProxies(tx, meeting)
  return true
}

/**
 * Gives a mandate, replacing an older one, or revokes it. `isSaid`: the same commit records it in a line; otherwise the
 * process that loads the meeting does.
 */
export async function storeMandate(
  tx: ISql,
  meeting: number,
  { principal, holder, source, note, by, toChair, isResting, exception }: MandateWrite,
  isSaid = true,
): Promise<void> {
  await tellOfProxy(tx, meeting, { principal, holder, source, by, toChair, isResting })
  if (exception)
    await recordIncident(tx, meeting, { type: 'proxyException', member: principal, ...exception })
  // A mandate that is revoked before it was announced needs no line.
  await tx`
    update plenum.mandate set ended_by = coalesce(ended_by, ${by}), ended_at = coalesce(ended_at, now()),
      unsaid = ${!isSaid} and not unsaid, is_resting = ${isResting === true} and ended_at is null
    where meeting_id = ${meeting} and principal_id = ${principal} and (ended_at is null or is_resting or (${isSaid} and unsaid))`
  if (holder === null) return
  await requireOne(
    tx,
    'plenum.mandate',
    await tx`
      insert into plenum.mandate (meeting_id, principal_id, holder_id, source, note, granted_by, unsaid, to_chair, is_exception)
      values (${meeting}, ${principal}, ${holder}, ${source}, ${note || null}, ${by}, ${!isSaid}, ${toChair === true},
        ${exception !== undefined})`,
  )
}

export async function insertElectors(tx: ISql, poll: number, all: readonly Elector[]): Promise<void> {
  for (const electors of inBatches(all))
    await tx`
    with stored as (
      insert into plenum.elector (poll_id, member_id, holder_id, barred)
      select ${poll}::int, member, holder, barred = 1
      from unnest(${electors.map(({ member }) => member)}::bigint[], ${electors.map(({ holder }) => holder)}::bigint[],
        ${electors.map(({ barred }) => Number(barred))}::int[]) e(member, holder, barred)
      on conflict (poll_id, member_id) do update set barred = elector.barred
      returning member_id)
    select plenum.require_rows('plenum.elector', count(*), ${electors.length}::bigint) from stored`
}

/** Stores the extra data of a poll that the assembly's rules decide. */
export async function writeQuestion(
  tx: ISql,
  poll: number,
  { terms, electors, hall, held, leftOut }: Put,
): Promise<void> {
  const {
    number,
    kind,
    mode,
    roles,
    majority,
    repeats,
    census,
    item = null,
    minutes = null,
    election,
    seal = null,
    signers,
    manner = null,
    hallTotals = null,
    bloc = null,
    office = null,
    text = null,
    correction = null,
    wordings = null,
    items = null,
    purpose = null,
    subjects,
  } = terms
  await requireOne(
    tx,
    'plenum.poll',
    await tx`
      update plenum.poll set number = ${number}, kind = ${kind}, mode = ${mode}, roles = ${roles}::text[],
        majority = ${majority && json(majority)}::text::jsonb, repeats = ${repeats}::int,
        census = ${json(census)}::text::jsonb, item_id = ${item}::int, minutes = ${minutes}::int,
        election = ${election ? json(election) : null}::text::jsonb, seal = ${seal}::text, manner = ${manner}::text,
        bloc = ${bloc}::text[], office = ${office && JSON.stringify(office)}::text::jsonb, text = ${text}::text, wordings = ${wordings}::text[],
        signers = ${signers ? json(signers) : null}::text::jsonb, hall = ${hall ? json(hall) : null}::text::jsonb,
        is_majority_chosen = ${terms.isMajorityChosen ?? null}::boolean,
        declared = ${terms.declared ? json(terms.declared) : null}::text::jsonb,
        correction = ${correction}::text, purpose = ${purpose}::text, subjects = ${subjects ? json(subjects) : null}::text::jsonb,
        hall_totals = ${hallTotals}::boolean, items = ${items}::int[], held = ${held ? json(held) : null}::text::jsonb,
        left_out = ${leftOut ? json(leftOut) : null}::text::jsonb
      where id = ${poll}`,
  )
  await insertElectors(tx, poll, electors)
}

async function annulPoll(
  tx: ISql,
  meeting: number,
  { poll, annulled, motion }: Required<AssemblyWrite>['annul'],
): Promise<void> {
  await requireOne(
    tx,
    'plenum.poll',
    await tx`update plenum.poll set annulled = ${json(annulled)}::text::jsonb where id = ${poll}`,
  )
  await tellOfAnnulledElection(tx, meeting, poll, annulled)
  if (motion !== null)
    await tx`update plenum.item set whole_at = '-infinity' where meeting_id = ${meeting} and id = ${motion}`
}

async function extendPoll(tx: ISql, poll: number, minutes: number, isLastCall = false): Promise<void> {
  const { count } = await tx`
    update plenum.poll set closes_at = closes_at + ${minutes} * interval '1 minute', is_time_up = false,
      last_call = case when urn_closed_at is null then ${isLastCall} else last_call end
    where id = ${poll} and ended_at is null`
  if (count === 0) throw new Conflict('the poll was ended elsewhere')
}

/** Reads the voting roll from the site's current data. With `isFixed`, also stores it permanently. */
async function takeRoll(tx: ISql, meeting: number, isFixed: boolean): Promise<PackedRoll> {
  if (isFixed) {
    await tx`
      insert into plenum.roll (meeting_id, member_id, name, weight, struck, is_voteless)
      select ${meeting}::bigint, member_id, name, weight, is_voteless, is_voteless from (${entitledWithWeights(tx, meeting)}) entitled
      on conflict do nothing`
    const stored = await tx`
      update plenum.assembly set roll_fixed_at = now(), opened_board = ${presentBoard(tx)}
      where meeting_id = ${meeting} and roll_fixed_at is null`
    if (stored.count === 0) throw new Conflict('the roll was fixed elsewhere')
  }
  const people = isFixed
    ? tx`select member_id, name, weight, is_voteless from plenum.roll where meeting_id = ${meeting}`
    : entitledWithWeights(tx, meeting)
  const rows = await tx<{ member: number; name: string; weight: string; isVoteless: boolean }[]>`
    select member_id member, name, trim_scale(weight)::text weight, is_voteless "isVoteless" from (${people}) people order by member_id`
  return rows.map(({ member, name, weight, isVoteless }) =>
    isVoteless
      ? [member, withoutDirections(name), true, weight, true]
      : weight === '1'
        ? [member, withoutDirections(name), false]
        : [member, withoutDirections(name), false, weight],
  )
}

/** Writes an assembly's arrivals and departures, in the same commit as plenum.attendance. */
export async function writeStays(
  tx: ISql,
  meeting: number,
  write: Pick<Write, 'attend' | 'depart' | 'notBack' | 'back'>,
): Promise<void> {
  const notBack = new Set(write.notBack)
  const depart = [...(write.depart ?? []), ...notBack]
  const attend = [...(write.attend ?? []).filter((member) => !notBack.has(member)), ...(write.back ?? [])]
  if (depart.length > 0)
    await tx`
      update plenum.stay set went = now()
      where meeting_id = ${meeting} and member_id = any(${depart}::bigint[]) and went is null`
  // The planner knows of no stays in a meeting that is filling up. With `not exists` it would read them all for each member.
  if (attend.length > 0)
    await tx`
      insert into plenum.stay (meeting_id, member_id, via)
      select ${meeting}::bigint, member, nullif(k.proxyname, '')
      from (select unnest(${attend}::bigint[]) member
        except select member_id from plenum.stay
        where meeting_id = ${meeting} and member_id = any(${attend}::bigint[]) and went is null) arriving
        left join membership_membermeetingkey k on k.meeting_id = ${meeting} and k.member_id = member
      on conflict do nothing`
}

/** SQL for the assembly of meeting `m` as JSON; null if it has no rules. */
export const storedAssembly = (sql: ISql): PendingQuery<Row[]> => sql`(
  select json_build_object('rules', y.rules, 'isFixed', y.roll_fixed_at is not null, 'recorded', y.quorate,
    'deletedItem', y.deleted_item,
    'wasFinished', m.state > 1 or y.closing is not null or exists (select from plenum.minutes where meeting_id = m.id),
    'roll', case when y.roll_fixed_at is not null then coalesce((
      select json_agg(case
        when r.place_of is not null then json_build_array(r.member_id, r.name, r.struck, trim_scale(r.weight)::text, r.is_voteless, r.place_of)
        when r.is_voteless then json_build_array(r.member_id, r.name, r.struck, trim_scale(r.weight)::text, true)
        when r.weight = 1 then json_build_array(r.member_id, r.name, r.struck)
        else json_build_array(r.member_id, r.name, r.struck, trim_scale(r.weight)::text) end order by r.member_id)
      from plenum.roll r where r.meeting_id = m.id), '[]') end,
    'mandates', ${validMandates(sql)}, 'admins', ${namedAdmins(sql)},
    'unsaid', json_build_object('given', ${mandatesWhere(sql, sql`d.unsaid and d.ended_at is null`)},
      'ended', ${mandatesWhere(sql, sql`d.unsaid and d.ended_at is not null`)}),
    'questions', coalesce((select json_agg(json_build_array(q.id, q.number) order by q.number)
      from plenum.poll q where q.meeting_id = m.id and q.number is not null), '[]'),
    'decided', array(select q.id from plenum.poll q
      where q.meeting_id = m.id and q.outcome is not null and q.annulled is null order by q.id),
    'advance', ${storedAdvance(sql)},
    'parts', ${storedParts(sql)})
  from plenum.assembly y where y.meeting_id = m.id)`

/** SQL for the admins of meeting `m`, in the order in which they were named. */
export const namedAdmins = (sql: ISql): PendingQuery<Row[]> =>
  sql`array(select member_id from membership_meeting_meetingadmins where meeting_id = m.id order by id)`

/** SQL for the active and resting mandates of meeting `m` as JSON, oldest first. */
export const validMandates = (sql: ISql): PendingQuery<Row[]> =>
  mandatesWhere(sql, sql`(d.ended_at is null or d.is_resting)`)

const mandatesWhere = (sql: ISql, condition: PendingQuery<Row[]>): PendingQuery<Row[]> => sql`coalesce((
  select json_agg(json_strip_nulls(json_build_object('principal', d.principal_id, 'principalName', p.fullname,
    'holder', d.holder_id, 'holderName', h.fullname, 'source', d.source, 'toChair', nullif(d.to_chair, false),
    'isResting', nullif(d.is_resting, false), 'isException', nullif(d.is_exception, false))) order by d.id)
  from plenum.mandate d join membership_member p on p.user_id = d.principal_id
    join membership_member h on h.user_id = d.holder_id
  where d.meeting_id = m.id and ${condition}), '[]')`

/** Reads an assembly; null if the meeting has no rules. */
export async function readAssembly(sql: ISql, meeting: number): Promise<StoredAssembly | null> {
  const [row] = await sql<{ assembly: StoredAssembly | null }[]>`
    select ${storedAssembly(sql)} assembly from membership_meeting m where m.id = ${meeting}`
  return row?.assembly ? assemblyFrom(row.assembly) : null
}

/** SQL for the terms and outcome of the assembly question `o`, as JSON. */
export const storedTerms = (sql: ISql): PendingQuery<Row[]> => sql`
  json_build_object('number', o.number, 'kind', o.kind, 'mode', o.mode, 'roles', o.roles, 'majority', o.majority,
    'repeats', o.repeats, 'census', o.census, 'outcome', o.outcome, 'item', o.item_id, 'election', o.election, 'seal', o.seal, 'signers', o.signers,
    'bloc', o.bloc, 'office', o.office, 'text', o.text, 'wordings', o.wordings, 'items', o.items, 'annulled', o.annulled,
    'correction', o.correction, 'purpose', o.purpose, 'subjects', o.subjects,
    'isMajorityChosen', o.is_majority_chosen,
    'declared', o.declared, 'manner', o.manner, 'hallTotals', o.hall_totals, 'minutes', o.minutes, 'barred', coalesce((select json_agg(e.member_id) from plenum.elector e where e.poll_id = o.id and e.barred), '[]'))`

/** SQL for the signs in question `o`. No table has the time at which a connection was lost, so any stay during it is a sign. */
const storedSigns = (sql: ISql): PendingQuery<Row[]> => sql`to_json(array(
  select json_build_array(member_id, bool_or(is_sign)) from (
    select member_id, went, true is_sign from plenum.stay where meeting_id = o.meeting_id
    union all select member_id, went, came > o.opened_at from plenum.check_in where meeting_id = o.meeting_id) there
  where coalesce(went, 'infinity') > o.opened_at group by member_id order by member_id))`

/** SQL for the running question: its terms, its electors, and who has voted for others. */
export const storedQuestion = (sql: ISql): PendingQuery<Row[]> => sql`
  case when o.number is not null then json_build_object('terms', ${storedTerms(sql)}, 'hall', o.hall, 'held', o.held,
    'isTimeUp', o.is_time_up, 'leftOut', o.left_out, 'finding', o.finding, 'signs', ${storedSigns(sql)},
    'electors', coalesce((select json_agg(e.member_id order by e.member_id)
      from plenum.elector e where e.poll_id = o.id and not e.barred), '[]'),
    'present', coalesce((select json_agg(e.member_id) from plenum.elector e
      where e.poll_id = o.id and not e.barred and e.holder_id is null), '[]'),
    'casters', coalesce((select json_agg(json_build_array(v.member_id, v.by_id))
      from plenum.vote v where v.poll_id = o.id and v.by_id is not null), '[]'),
    'secret', case when o.mode = 'secret' then ${storedSecret(sql)} end) end`

export type StoredQuestion = {
  terms: StoredTerms
  electors: MemberId[]
  present: MemberId[]
  casters: [MemberId, MemberId][]
  secret: StoredSecret | null
  hall: HallVote | null
  held: HeldVotes | null
  leftOut: MemberId[] | null
  signs: [MemberId, boolean][]
  finding: Finding | null
  isTimeUp: boolean
}

/** A question's terms as stored: the optional fields are null rather than absent. */
export type StoredTerms = Omit<
  QuestionResult,
  | 'item'
  | 'election'
  | 'seal'
  | 'signers'
  | 'minutes'
  | 'manner'
  | 'hallTotals'
  | 'isMajorityChosen'
  | 'declared'
  | 'bloc'
  | 'office'
  | 'annulled'
  | keyof PutWords
> &
  StoredWords & {
    bloc: string[] | null
    office: ElectedOffice | null
    annulled: Annulment | null
    minutes: number | null
    signers: QuestionResult['signers'] | null
    item: number | null
    election: Election | null
    seal: 'tellers' | null
    manner: Manner | null
    hallTotals: boolean | null
    isMajorityChosen: boolean | null
    declared: Declaration | null
  }

export const termsFrom = ({
  item,
  election,
  seal,
  signers,
  minutes,
  manner,
  hallTotals,
  isMajorityChosen,
  declared,
  bloc,
  office,
  text,
  correction,
  wordings,
  items,
  purpose,
  subjects,
  annulled,
  ...terms
}: StoredTerms): QuestionResult => ({
  ...terms,
  ...(minutes !== null && { minutes }),
  ...(seal && { seal }),
  ...(manner && { manner }),
  ...(hallTotals !== null && { hallTotals }),
  ...(isMajorityChosen !== null && { isMajorityChosen }),
  ...(declared && { declared }),
  ...(signers && { signers }),
  ...(item !== null && { item }),
  ...(election && { election }),
  ...(bloc && { bloc }),
  ...wordsIn({ purpose, subjects, text, correction, wordings, items }),
  ...(office && { office }),
  ...(annulled && { annulled }),
})

export const questionFrom = ({
  terms,
  secret,
  hall,
  held,
  leftOut,
  finding,
  isTimeUp,
  ...people
}: StoredQuestion): PackedQuestion => {
  const { outcome: _, ...fixed } = termsFrom(terms)
  return {
    ...fixed,
    ...people,
    ...(hall && { hall }),
    ...(held && { held }),
    ...(leftOut && { leftOut }),
    ...(finding && { finding }),
    ...(isTimeUp && { isTimeUp }),
    ...(secret && { secret: secretFrom(secret) }),
  }
}

/** Removes bidirectional controls from the names. */
export const mandateFrom = (mandate: Mandate): Mandate => ({
  ...mandate,
  principalName: withoutDirections(mandate.principalName),
  holderName: withoutDirections(mandate.holderName),
})

export const assemblyFrom = (stored: StoredAssembly): StoredAssembly => ({
  ...stored,
  roll:
    stored.roll && stored.roll.map(([member, name, ...rest]) => [member, withoutDirections(name), ...rest]),
  mandates: stored.mandates.map(mandateFrom),
  unsaid: {
    given: stored.unsaid?.given.map(mandateFrom) ?? [],
    ended: stored.unsaid?.ended.map(mandateFrom) ?? [],
  },
})
