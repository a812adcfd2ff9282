import type { ISql, PendingQuery, Row } from 'postgres'
import { languages } from '../../../texts/languages.ts'
import { isUncontested, onEachName } from '../../voting/uncontested.ts'
import { formTextsIn } from '../../voting/form-texts.ts'
import type { AdvanceRules, Rules } from '../../assembly/rules.ts'
import type { Terms } from '../../assembly/terms.ts'
import { withDrafts } from '../../voting/item-terms.ts'
import { invitedBoard } from '../groups.ts'
import { usualRoles } from '../../voting/answer-roles.ts'
import { withoutDirectionsIn } from '../../../hub/text.ts'

// What members can vote on before a meeting. The meeting door takes their answers, and the association door prints the forms.

const textsOf = (language: string | null): ReturnType<typeof formTextsIn> =>
  formTextsIn(languages.find((one) => one === language) ?? 'en')

/** What the holder of a member's proxy does to their answers; '' if nothing. */
export const proxyCaveatText = (
  { advance, mandates }: Pick<Rules, 'advance' | 'mandates'>,
  language: string | null,
): string =>
  advance?.byHolder && mandates.allowed
    ? textsOf(language)('byHolder', { replacedBy: advance.replacedBy })
    : ''

/** What a member must know before they vote in advance: what cancels their answer, and what an amendment does to it. */
export function advanceTermsText(
  { replacedBy, amended, otherNames }: AdvanceRules,
  proxyCaveat: string,
  language: string | null,
): string {
  const f = textsOf(language)
  const sentences = [
    f('replacedBy', { replacedBy }),
    proxyCaveat,
    f('amended', { amended }),
    f('otherNames', { otherNames }),
    f('again'),
  ]
  return sentences.filter(Boolean).join(' ')
}

/** The fields of `newpoll` that the desk has prepared. They are checked only when the question is put. */
export type Draft = Readonly<Pick<Terms, 'question' | 'kind'> & Partial<Terms>>

/** An item with its question. `papers` are the hashes of its own papers. */
export type AskedItem = Readonly<{
  item: number
  label: string
  title: string
  text: string
  background?: string
  presentWording?: string
  draft: Draft
  papers: string[]
}>

type StoredItem = Pick<AskedItem, 'item' | 'label' | 'title' | 'text' | 'papers'> & {
  background: string | null
  presentWording: string | null
  kind: string
  /** The desk also prepares plain polls, which no rules decide. */
  draft: Partial<Draft> | { kind: 'plain'; question: string } | null
  candidates: { name: string; stands: boolean }[]
}

type StoredAgenda = {
  items: (StoredItem & { id: number; parent: number | null; isAsked: boolean })[]
  majorities: object
  board: number[]
  language: string | null
}

/** SQL for when the votes in advance of meeting `m` with details `d` end, given the `days` of its rules. Null for a long vote. */
export function advanceUntil(sql: ISql, days: PendingQuery<Row[]>): PendingQuery<Row[]> {
  const zone = sql`coalesce(plenum.known_zone(d.timezone), current_setting('timezone'))`
  return sql`case when not exists (select from plenum.long_vote where meeting_id = m.id)
    then coalesce(((m.dateandtime at time zone ${zone})::date - (${days})::int)::timestamp at time zone ${zone},
      m.dateandtime) end`
}

/** SQL for whether a member's answers to questions that are still on the agenda have `lapsed` or `changed`; null if neither. */
export const outdatedAdvance = (
  sql: ISql,
  meeting: PendingQuery<Row[]>,
  member: PendingQuery<Row[]>,
): PendingQuery<Row[]> => sql`(
  select max(case when fate = 'lapsed' then 'lapsed' else 'changed' end) from plenum.written_vote
  where meeting_id = ${meeting} and member_id = ${member} and item_id > 0 and fate is not null)`

/** The election as the desk would put it now: with those who stand, and with yes or no for each if they are unopposed. */
function electionOn({ candidates }: StoredItem, draft: Draft, reopening: string): Draft | null {
  const names =
    candidates.length > 0 ? candidates.flatMap(({ name, stands }) => (stands ? [name] : [])) : draft.answers
  if (!draft.election || !Array.isArray(names) || names.length === 0) return null
  const seats = Math.min(draft.election.seats, names.length)
  const reopen = draft.election.reopen === true && draft.election.method !== 'each'
  const isEach = isUncontested({ seats, reopen }, names) || draft.election.method === 'each'
  return {
    ...draft,
    answers: reopen ? [...names, reopening] : names,
    election: isEach ? onEachName({ ...draft.election, seats }) : { ...draft.election, seats },
  }
}

/** SQL for the hashes of an item's papers. */
export const papersOn = (
  sql: ISql,
  meeting: PendingQuery<Row[]>,
  item: PendingQuery<Row[]>,
): PendingQuery<Row[]> =>
  sql`to_json(array(select distinct sha256 from plenum.attachment a where a.meeting_id = ${meeting} and a.item_id = ${item} and not a.is_filed_later order by 1))`

/** Null for an item without a question, and for one that is to be decided in secret or without a count. */
function draftOn(item: StoredItem, f: ReturnType<typeof formTextsIn>): Draft | null {
  if (!item.draft && item.kind !== 'motion') return null
  if (item.draft?.kind === 'plain') return null
  const draft: Draft = { kind: 'motion', ...item.draft, question: item.draft?.question?.trim() || item.title }
  if (draft.mode === 'secret' || (draft.manner ?? 'hands') !== 'hands') return null
  if (draft.kind === 'election') return item.kind === 'motion' ? null : electionOn(item, draft, f('reopen'))
  if (item.kind === 'election') return null
  if (draft.kind !== 'motion') return Array.isArray(draft.answers) ? draft : null
  const answers = Array.isArray(draft.answers) ? draft.answers : [f('yes'), f('no'), f('abstain')]
  if (answers.some((answer) => typeof answer !== 'string')) return null
  const roles = usualRoles(answers)
  return {
    ...draft,
    answers,
    roles: Array.isArray(draft.roles) && draft.roles.length === answers.length ? draft.roles : roles,
  }
}

async function readAgenda(sql: ISql, meeting: number): Promise<StoredAgenda> {
  const [agenda] = await sql<StoredAgenda[]>`
    select coalesce(y.rules -> 'majorities', '{}') majorities, coalesce(${invitedBoard(sql)}, '[]') board, (select language from plenum.association) "language",
      to_json(array(select json_build_object('id', id, 'parent', parent_id, 'item', id, 'label', label, 'kind', kind, 'title', title, 'text', text,
          'background', background, 'presentWording', present_wording, 'draft', draft, 'candidates', candidates, 'papers', ${papersOn(sql, sql`i.meeting_id`, sql`i.id`)},
          'isAsked', not proposed and kind <> 'amendment' and state not in ('withdrawn', 'postponed'))
        from plenum.item i where meeting_id = m.id order by position)) items
    from membership_meeting m left join plenum.assembly y on y.meeting_id = m.id where m.id = ${meeting}`
  return withoutDirectionsIn(agenda ?? { items: [], majorities: {}, board: [], language: null })
}

/** The items that can be voted on in advance, in the order of the agenda. */
export async function readAskedItems(sql: ISql, meeting: number): Promise<AskedItem[]> {
  const { items, majorities, board, language } = await readAgenda(sql, meeting)
  return withDrafts(items, { majorities, board: board.length > 0 ? board : undefined })
    .filter(({ isAsked }) => isAsked)
    .flatMap((stored) => {
      const { item, label, title, text, background, presentWording, papers } = stored
      const draft = draftOn(stored, textsOf(language))
      const beside = { ...(background && { background }), ...(presentWording && { presentWording }) }
      return draft ? [{ item, label, title, text, ...beside, draft, papers }] : []
    })
}

/** SQL for whether meeting `m` has had votes in advance, and an incident. */
export const hasAdvanceIncidents = (sql: ISql): PendingQuery<Row[]> => sql`(
  exists (select from plenum.long_incident where meeting_id = m.id)
  and exists (select from plenum.advance_question where meeting_id = m.id))`
