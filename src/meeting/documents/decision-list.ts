// Derives the rows of the association's list of decisions from stored minutes.
import type { ISql, PendingQuery, Row } from 'postgres'
import type { Piles } from '../../counting/method.ts'
import { lexemesOf } from '../../secretariat/decision-search.ts'
import type { Figures, RankedWording, WordedDecision } from '../../secretariat/result-data.ts'
import { type Language, languageOf, languages } from '../../texts/languages.ts'
import type { Minutes, MinutesFacts } from '../minutes/facts.ts'
import { atPlace, heldOf } from '../minutes/restated/held.ts'
import { printedFacts } from '../minutes/printed.ts'
import { sittingDay } from '../minutes/sittings.ts'
import { readStoredMinutes } from '../store/minutes.ts'
import { readPiles } from '../store/ranked-papers.ts'
import {
  type Decision,
  decisionsOf,
  ownQuestion,
  type SharedNotes,
  sharedNotesOf,
} from './decision/decision.ts'
import { repetitionRemarks } from './decision/remarks.ts'
import { decisionWording } from './decision/texts.ts'
import { settleRewording } from './minutes/rewording.ts'
import { votesOf } from './minutes/votes.ts'
import { minutesTexts } from './minutes/wording.ts'
import { rankedWordingOf } from './ranked-result.ts'
import { figuresOf } from './result-figures.ts'
import { threaded } from '../../db/threads/threaded.ts'

type Translated<Value> = Record<string, Value>

/** Those of ranked elections, by poll. Only a recount needs them. */
type Ballots = ReadonlyMap<number, Piles>

type Listed = {
  subject: string
  wording: string
  verdict: string
  score?: string
  result: Translated<string>
  worded?: Record<'member' | 'public', Translated<WordedDecision>> & {
    poll: number | null
    name: string
    /** The start of the name that says under which items it stands. */
    above?: string
    wordsInName?: string
    /** The day of its sitting, in a meeting of several days. */
    day?: string
    actRemarks?: Translated<string>
    /** Only a meeting's first row has them. */
    shared?: Record<'member' | 'public', Translated<SharedNotes>>
  }
  figures: Figures | null
  ranked?: Translated<RankedWording | null>
  hasCorrection?: boolean
  /** What else a search finds it by. */
  sought: readonly string[]
}

const inEachLanguage = <Value>(make: (language: Language) => Value): Record<Language, Value> =>
  Object.fromEntries(languages.map((one) => [one, make(one)])) as Record<Language, Value>

function wordingOf({ outcome, words, figures, remarks, warnings }: Decision): WordedDecision {
  return { outcome, words, figures, remarks, warnings }
}

/** A motion that was typed in one line has no `words`, and its name ends with that line, or with a bracket after it. A mail puts it beside the outcome. */
function wordsInNameOf({ vote, verdict, words, name }: Decision): { wordsInName?: string } {
  if (!vote || vote.isWritten || words !== '' || !['carried', 'rejected'].includes(verdict)) return {}
  const line = ownQuestion(vote) || (vote.item?.kind === 'motion' && vote.item.parent && vote.item.title)
  return line && !line.endsWith('?') && `: ${name} (`.includes(`: ${line} (`) ? { wordsInName: line } : {}
}

const aboveOf = ({ name, subject }: Decision): { above?: string } =>
  name !== subject && name.endsWith(subject) ? { above: name.slice(0, name.length - subject.length) } : {}

/** For the field `outcome` of programs. Heads alone would mislead where shares decide. */
function scoreOf({ vote, verdict }: Decision): string {
  const { kind, outcome } = vote?.poll.decision ?? {}
  if (kind !== 'motion' || !outcome || outcome.shares || outcome.declared || outcome.assent) return ''
  return ['carried', 'rejected', 'tied'].includes(verdict) ? `${outcome.yes}–${outcome.no}` : ''
}

/** Its candidates or answers, and the text of its item. */
function soughtBy({ vote }: Decision): string[] {
  if (!vote) return []
  const { decision, answers, item } = vote.poll
  const names = decision?.bloc ?? (decision?.kind === 'motion' ? [] : answers)
  return [...names, item === null ? '' : (vote.item?.text ?? '')]
}

function rankedOf(facts: MinutesFacts, { vote }: Decision, ballots: Ballots): Pick<Listed, 'ranked'> {
  if (!vote?.poll.decision?.outcome?.election?.ranked) return {}
  return {
    ranked: inEachLanguage((one) =>
      rankedWordingOf(vote, ballots.get(vote.poll.id), decisionWording(facts, one, 'public')),
    ),
  }
}

/** A decision has one name for all readers, in the association's `ownLanguage`. */
function decisionRowsOf(facts: MinutesFacts, ballots: Ballots, ownLanguage: Language): Listed[] {
  const forMembers = inEachLanguage((language) => decisionsOf(facts, language, 'member'))
  const forPublic = inEachLanguage((language) => decisionsOf(facts, language, 'public'))
  return forMembers.en.map((decision, place): Listed => {
    const pick = (all: typeof forMembers, language: Language): Decision => all[language][place] as Decision
    const day = decision.vote && sittingDay(facts, decision.vote.poll)
    return {
      subject: decision.subject,
      wording: decision.words,
      verdict: decision.verdict,
      score: scoreOf(decision),
      result: inEachLanguage((language) =>
        [...repetitionRemarks(facts, language), pick(forMembers, language).sentence].join(' '),
      ),
      worded: {
        poll: decision.vote?.poll.id ?? null,
        name: pick(forMembers, ownLanguage).name,
        ...aboveOf(pick(forMembers, ownLanguage)),
        ...wordsInNameOf(pick(forMembers, ownLanguage)),
        ...(day && { day }),
        ...(decision.actRemarks?.[0] && {
          actRemarks: inEachLanguage((language) => pick(forMembers, language).actRemarks?.join(' ') ?? ''),
        }),
        ...(place === 0 && {
          shared: {
            member: inEachLanguage((language) => sharedNotesOf(facts, language, 'member')),
            public: inEachLanguage((language) => sharedNotesOf(facts, language, 'public')),
          },
        }),
        member: inEachLanguage((language) => wordingOf(pick(forMembers, language))),
        public: inEachLanguage((language) => wordingOf(pick(forPublic, language))),
      },
      figures: figuresOf(facts, decision.vote),
      ...rankedOf(facts, decision, ballots),
      hasCorrection: decision.hasCorrection,
      sought: soughtBy(decision),
    }
  })
}

/** Minutes without a decision get one row all the same, so that the list leads to all minutes. */
function rowsOf(minutes: Minutes, ballots: Ballots, ownLanguage: Language): Listed[] {
  const facts = printedFacts(minutes)
  const whole = { subject: facts.meeting.name, wording: '', sought: [] }
  const saying = (key: 'invalid' | 'noDecisions'): Translated<string> =>
    inEachLanguage((language) => minutesTexts(language)(key))
  if (minutes.wrong.length > 0)
    return [{ ...whole, verdict: 'invalid', result: saying('invalid'), figures: null }]
  const rows = decisionRowsOf(facts, ballots, ownLanguage)
  if (rows.length > 0) return rows
  const verdict = facts.long?.ending === 'calledOff' ? 'calledOff' : 'none'
  return [{ ...whole, verdict, result: saying('noDecisions'), figures: figuresOf(facts) }]
}

/** The notes on each item, and the corrections. */
function notesOf(minutes: Minutes): Pick<Listed, 'subject' | 'wording'>[] {
  const { notes, wrong } = minutes
  if (wrong.length > 0) return []
  const facts = printedFacts(minutes)
  const corrections = (facts.restated?.changes ?? []).filter(({ field }) => field === 'correction')
  return [
    ...facts.items.map((item) => ({ subject: item.title, wording: item.notes })),
    ...facts.items.flatMap(({ isTask, title }) => (isTask ? { subject: '', wording: title } : [])),
    ...(facts.timedNotes ?? []).map(({ text }) => ({ subject: '', wording: text })),
    ...notes.filter(({ kind }) => kind === 'correction').map(({ text }) => ({ subject: '', wording: text })),
    ...corrections.map(({ value }) => ({ subject: '', wording: value })),
  ].filter(({ wording }) => wording !== '')
}

/** The moment by which the list is sorted, at the meeting's place. */
function decidedAt(facts: MinutesFacts): string {
  const local = atPlace(facts)
  const { day, start, isStated } = heldOf(facts)
  if (!isStated) return local(facts.long?.closed ?? facts.opened)
  return `${day}T${start || '12:00'}:00${local(`${day}T12:00:00${facts.opened.slice(19)}`).slice(19)}`
}

/** SQL for the wording of decision `d`; null where its row has none. */
export const wordedFor = (sql: ISql, reader: 'member' | 'public', language: Language): PendingQuery<Row[]> =>
  sql`coalesce(d.worded -> ${reader}::text -> ${language}::text, d.worded -> ${reader}::text -> 'en')`

/** SQL for the wording of the ranked count of decision `d`; null if it has none, or was listed before 0.9.0. */
export const rankedFor = (sql: ISql, language: Language): PendingQuery<Row[]> =>
  sql`coalesce(d.ranked -> ${language}::text, d.ranked -> 'en')`

/** SQL for the notes that decision `d` shares with the others of its meeting, if it is the first. */
export const sharedNotesFor = (
  sql: ISql,
  reader: 'member' | 'public',
  language: Language,
): PendingQuery<Row[]> =>
  sql`coalesce(d.worded -> 'shared' -> ${reader}::text -> ${language}::text, d.worded -> 'shared' -> ${reader}::text -> 'en')`

/** SQL for the subject of decision `d` with its headings. */
export const decisionName = (sql: ISql): PendingQuery<Row[]> => sql`coalesce(d.worded ->> 'name', d.subject)`

/** SQL for the day on which decision `d` was taken. Its column `day` is that of the meeting. */
export const decisionDay = (sql: ISql): PendingQuery<Row[]> =>
  sql`coalesce((d.worded ->> 'day')::date, d.day)`

/** SQL for the headings with which the name of decision `d` begins, up to their last colon; null without any. */
export const headingsInName = (sql: ISql): PendingQuery<Row[]> => sql`d.worded ->> 'above'`

/** SQL for the one line in which decision `d` was typed; null if it has other words. */
export const typedLine = (sql: ISql): PendingQuery<Row[]> => sql`d.worded ->> 'wordsInName'`

/** Has the clock list all minutes again, as their index depends on the association's language. */
export async function unlistDecisions(tx: ISql): Promise<void> {
  await tx`update plenum.minutes set is_listed = false`
}

/** Replaces a meeting's rows, unless another node has done so. The lock on the minutes makes a new note wait. */
export const listDecisions = threaded('listDecisions', async (tx: ISql, meeting: number): Promise<void> => {
  const { count } =
    await tx`update plenum.minutes set is_listed = true where meeting_id = ${meeting} and not is_listed`
  const minutes = count > 0 ? await readStoredMinutes(tx, meeting) : null
  if (!minutes) return
  const { facts } = minutes
  await settleRewording(tx, meeting, facts)
  const [{ language }] = await tx<[{ language: string }]>`select language from plenum.association`
  const printed = minutes.wrong.length > 0 ? facts : printedFacts(minutes)
  const wasPassedOver =
    minutes.wrong.length === 0 && votesOf(printed).some(({ passings }) => passings.length > 0)
  const ballots: Ballots = wasPassedOver ? await readPiles(tx, meeting) : new Map()
  const decided = rowsOf(minutes, ballots, languageOf([language])).map(({ sought, ...row }) => ({
    ...row,
    words: lexemesOf(
      [row.worded?.name ?? row.subject, row.wording, ...sought, facts.meeting.name, facts.long?.text].join(
        '\n',
      ),
      language,
    ),
  }))
  const noted = notesOf(minutes).map((row) => ({
    ...row,
    verdict: 'noted',
    result: { en: '' },
    words: lexemesOf(`${row.subject}\n${row.wording}`, language),
  }))
  const rows = [...decided, ...noted].map((row, place) => ({ ...row, place }))
  const at = decidedAt(printed)
  const day = at.slice(0, 10)
  await tx`delete from plenum.decision where meeting_id = ${meeting}`
  await tx`
    insert into plenum.decision (meeting_id, version, place, decided_at, day, subject, wording, verdict, score, result, is_corrected, words, figures, worded, ranked)
    select ${meeting}, (select max(version) from plenum.minutes where meeting_id = ${meeting}), place,
      ${at}::text::timestamptz, ${day}::text::date, subject, wording, verdict, coalesce(score, ''), result,
      ${minutes.notes.some(({ kind, poll }) => kind === 'correction' && poll === undefined)} or "hasCorrection" is true,
      array_to_tsvector(words), figures, worded, ranked
    from json_to_recordset(${JSON.stringify(rows)}::text::json)
      as r (place int, subject text, wording text, verdict text, score text, result jsonb, words text[], figures jsonb, worded jsonb, ranked jsonb, "hasCorrection" boolean)`
})

/** Lists a meeting again if its ranked counts were listed before 0.9.0. That gives it today's words, so only an organiser's preview or publishing may do it. */
export async function listRankedCounts(tx: ISql, meeting: number): Promise<void> {
  const { count } = await tx`
    update plenum.minutes set is_listed = false where (meeting_id, version) in (
      select meeting_id, version from plenum.decision
      where meeting_id = ${meeting} and figures ->> 'unit' in ('firsts', 'points') and ranked is null)`
  if (count > 0) await listDecisions(tx, meeting)
}
