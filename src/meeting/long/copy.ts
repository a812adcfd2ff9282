import { isDeepStrictEqual } from 'node:util'
import type { ISql } from 'postgres'
import { copyPapers, keepPapersOn } from '../../secretariat/papers.ts'
import type { Rules } from '../assembly/rules.ts'
import { recordIncident } from '../incidents/store.ts'
import { keepSource } from '../store/sent/snapshot.ts'
import { namesOn } from '../voting/marks.ts'
import { majorityFor } from '../voting/needed.ts'
import type { Ending } from './data.ts'
import { zoneOfVote } from './organising.ts'
import type { Standing } from './questions.ts'
import type { RunOffItem } from './run-offs.ts'
import { type PlanItem, type StoredPlan, writePlan } from './stored-plan.ts'
import { onEachName } from '../voting/uncontested.ts'

export const hasTellers = async (sql: ISql, meeting: number): Promise<boolean> =>
  (await sql`select from plenum.election where meeting_id = ${meeting} and tellers > 0`).count > 0

type SourceItem = PlanItem & { withdrawn: number[] | null }

/** `rules` and `nominationsUntil` are those of the copy. The time to accept a nomination ends when that opens. */
type Source = Omit<StoredPlan, 'items'> & {
  items: SourceItem[]
  ending: Ending | null
  rules: Rules
}

/** Unlike `readVote`, it includes the elections for which nobody stood. */
async function readSource(sql: ISql, from: number, to: number): Promise<Source> {
  const [source] = await sql<[Omit<Source, 'items'>]>`
    select l.text, l.terms, l.ending, y.rules, case when l.nominations_until is not null then to_json(
      (m.dateandtime at time zone zone - make_interval(days => coalesce((l.terms ->> 'acceptDays')::int, 0))) at time zone zone) end "nominationsUntil"
    from plenum.long_vote l, membership_meeting m join plenum.assembly y on y.meeting_id = m.id, ${zoneOfVote(sql, sql`m.id`)} zone
    where l.meeting_id = ${from} and m.id = ${to}`
  const items = await sql<SourceItem[]>`
    select id, position, kind, title, text, draft, candidates, nominations_closed closed, withdrawals -> 'names' withdrawn
    from plenum.item where meeting_id = ${from} and draft is not null order by position`
  return { ...source, items }
}

/**
 * Those who stood in an election that was held have not agreed to stand in the next. Statements that are still hidden are
 * left out, since the copy could open first.
 */
function copiedCandidates(
  { candidates, closed, withdrawn }: SourceItem,
  { terms, ending }: Source,
): Standing[] {
  const wasHeld = ending !== null && ending !== 'calledOff'
  if (wasHeld || closed === null) return []
  return candidates
    .filter((_, n) => !withdrawn?.includes(n))
    .map((one) => {
      const { statement: _statement, ...withoutStatement } = one
      return !closed && (one.isHidden || terms?.hidesStatements) ? withoutStatement : one
    })
}

function copiedDraft({ draft, closed, withdrawn }: SourceItem, { terms, rules }: Source): PlanItem['draft'] {
  const { kind, election, majority } = draft
  // The opening wrote the vote's majority into each motion. In the copy those follow the vote's terms again.
  if (
    kind === 'motion' &&
    isDeepStrictEqual(majority, majorityFor(rules, { kind, majority: terms?.majority ?? null }))
  )
    return { ...draft, majority: null }
  if (!election || closed !== null) return draft
  const answers = draft.answers.filter((_, n) => !withdrawn?.includes(n))
  return namesOn({ answers, election }).length > 0 ? { ...draft, answers } : draft
}

function copiedPlan(source: Source): StoredPlan {
  const { text, terms, nominationsUntil, items } = source
  return {
    text,
    terms,
    nominationsUntil,
    items: items.map((item) => ({
      ...item,
      draft: copiedDraft(item, source),
      candidates: copiedCandidates(item, source),
      closed: item.closed === null ? null : false,
    })),
  }
}

/** It follows no group, so that the question keeps the voters of its first round. A single name gets a yes or a no. */
function runOffDraft(
  { barredGroup: _barredGroup, ...draft }: PlanItem['draft'],
  { answers, election }: RunOffItem,
): PlanItem['draft'] {
  return {
    ...draft,
    answers,
    ...(draft.election && {
      election: answers.length === 1 ? onEachName(draft.election) : { ...draft.election, ...election },
    }),
    ...(draft.class && { class: { name: draft.class.name, members: draft.class.members } }),
  }
}

/** Cuts a plan down to its run-offs, which take no nominations. */
function runOffPlan({ text, terms, items }: StoredPlan, runOffs: readonly RunOffItem[]): StoredPlan {
  return {
    text,
    terms: terms && { ...terms, standingGroup: undefined },
    nominationsUntil: null,
    items: runOffs.flatMap((runOff, n) => {
      const item = items.find(({ id }) => id === runOff.id)
      return item ? { ...item, position: n + 1, closed: null, draft: runOffDraft(item.draft, runOff) } : []
    }),
  }
}

/**
 * Gives a new long vote the text, terms, questions, papers and tellers of another, or only its `runOffs`. What no longer
 * fits, such as a deleted group, is copied too, so that an officer can mend it in the draft.
 */
export async function copyVotePlan(
  tx: ISql,
  from: number,
  to: number,
  runOffs?: readonly RunOffItem[],
): Promise<void> {
  const plan = copiedPlan(await readSource(tx, from, to))
  await writePlan(tx, to, runOffs ? runOffPlan(plan, runOffs) : plan)
  await tx`
    update plenum.long_vote set made_as = (select made_as from plenum.long_vote where meeting_id = ${from}) where meeting_id = ${to}`
  await copyPapers(tx, from, to)
  if (runOffs)
    await keepPapersOn(
      tx,
      to,
      runOffs.map(({ id }) => id),
    )
  await tx`
    insert into plenum.election (meeting_id, stage, tellers, threshold)
    select ${to}, case when tellers > 0 then 'keys' else 'ready' end, tellers, threshold
    from plenum.election where meeting_id = ${from}`
  await tx`
    insert into plenum.election_teller (meeting_id, place, member_id)
    select ${to}, place, member_id from plenum.election_teller where meeting_id = ${from}
      and member_id in (select member_id from membership_membermeetingkey where meeting_id = ${to})`
}

/** Makes the minutes of a new copy or run-off cite its source, and say what differs. A draft that nobody was sent is no source. */
export async function citeSource(tx: ISql, from: number, to: number, isRunOff: boolean): Promise<void> {
  const [source] = await tx<{ title: string; ending: Ending | null }[]>`
    select name title, ending from membership_meeting m join plenum.long_vote on meeting_id = m.id
    where m.id = ${from} and (opened_at is not null or exists (select from plenum.sent_plan where meeting_id = m.id))`
  if (!source) return
  await keepSource(tx, from, to)
  const { title, ending } = source
  const fate = ending === null ? 'open' : ending === 'calledOff' ? ending : 'decided'
  if (!isRunOff) await recordIncident(tx, to, { type: 'copied', title, fate })
}
