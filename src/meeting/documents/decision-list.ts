// Derives the rows of the association's list of decisions from stored minutes.
import type { ISql } from 'postgres'
import { lexemesOf } from '../../secretariat/decision-search.ts'
import { decisionTextsIn } from '../../secretariat/decisions.ts'
import { type Language, languages } from '../../texts/languages.ts'
import type { Minutes } from '../minutes/facts.ts'
import { readStoredMinutes } from '../store/minutes.ts'
import { lacksTurnout, verdictOf } from '../voting/verdict.ts'
import { electedIn } from './minutes/acceptance.ts'
import { decidedWords, decisionRows, isFirstReading } from './minutes/decisions.ts'
import { minutesTexts } from './minutes/document.ts'
import { votesOf, type Vote } from './minutes/votes.ts'
import { localIn } from './record/zone.ts'
import { seatHolders } from '../voting/seats.ts'
import { withReports } from '../minutes/versions.ts'
import { figuresOf, repeatedRunOff } from './result-figures.ts'
import { settleRewording } from './minutes/rewording.ts'

/** `names` are the candidates or answers, by which a row is found too. */
type Listed = {
  subject: string
  wording: string
  result: string
  verdict: string
  score?: string
  names?: readonly string[]
  /** The text of its item. */
  about?: string
  vote?: Vote
}

function outcomeOf({ poll, passings }: Vote): Pick<Listed, 'verdict' | 'score' | 'names'> {
  const { decision, answers } = poll
  if (!decision?.outcome || lacksTurnout(decision.outcome)) return { verdict: 'none' }
  const { yes, no, shares, declared } = decision.outcome
  const { type } = verdictOf(decision, decision.outcome)
  if (type === 'elected' || type === 'bloc')
    return {
      verdict: seatHolders(electedIn(poll), passings).length > 0 ? 'elected' : 'nobody',
      names: decision.bloc ?? answers,
    }
  if (type === 'assented') return { verdict: 'carried' }
  if (decision.kind !== 'motion') return { verdict: type, names: answers }
  // Heads alone would mislead where shares decide.
  return { verdict: type, score: shares || declared ? '' : `${yes}–${no}` }
}

/** Minutes without a decision get one row all the same, so that the list leads to all minutes. */
function rowsOf({ facts: signed, notes, wrong }: Minutes, language: Language): Listed[] {
  const facts = withReports(signed, notes)
  const t = minutesTexts(language)
  const whole = { subject: facts.meeting.name, wording: '' }
  if (wrong.length > 0) return [{ ...whole, verdict: 'invalid', result: t('invalid') }]
  const repeats = repeatedRunOff(facts)
  const rows = decisionRows(facts, votesOf(facts), t).map(({ subject, result, vote }): Listed => {
    if (!vote) return { subject, result, wording: '', verdict: facts.long ? 'nobody' : 'postponed' }
    const { poll, item, repeatedIn } = vote
    const outcome = outcomeOf(vote)
    // A further round of an election fills the other seats, and unseats nobody.
    const isReplaced = repeatedIn !== undefined && outcome.verdict !== 'elected'
    return {
      subject,
      result: repeats ? `${decisionTextsIn(language)('repetition', repeats)} ${result}` : result,
      vote,
      wording: decidedWords(vote),
      ...(isReplaced ? { verdict: 'repeated' } : outcome),
      ...(isFirstReading(vote) && { verdict: 'firstReading', score: '' }),
      ...(poll.item !== null && item && { about: item.text }),
    }
  })
  const verdict = facts.long?.ending === 'calledOff' ? 'calledOff' : 'none'
  return rows.length > 0 ? rows : [{ ...whole, verdict, result: t('noDecisions') }]
}

/** The notes on each item, and the corrections. */
function notesOf({ facts, notes, wrong }: Minutes): Pick<Listed, 'subject' | 'wording'>[] {
  if (wrong.length > 0) return []
  return [
    ...withReports(facts, notes).items.map((item) => ({ subject: item.title, wording: item.notes })),
    ...facts.items.flatMap(({ isTask, title }) => (isTask ? { subject: '', wording: title } : [])),
    ...(facts.timedNotes ?? []).map(({ text }) => ({ subject: '', wording: text })),
    ...notes.filter(({ kind }) => kind === 'correction').map(({ text }) => ({ subject: '', wording: text })),
  ].filter(({ wording }) => wording !== '')
}

/** Has the clock list all minutes again, as their index depends on the association's language. */
export async function unlistDecisions(tx: ISql): Promise<void> {
  await tx`update plenum.minutes set is_listed = false`
}

/** Replaces a meeting's rows, unless another node has done so. The lock on the minutes makes a new note wait. */
export async function listDecisions(tx: ISql, meeting: number): Promise<void> {
  const { count } =
    await tx`update plenum.minutes set is_listed = true where meeting_id = ${meeting} and not is_listed`
  const minutes = count > 0 ? await readStoredMinutes(tx, meeting) : null
  if (!minutes) return
  const { facts } = minutes
  await settleRewording(tx, meeting, facts)
  const [{ language }] = await tx<[{ language: string }]>`select language from plenum.association`
  const translated = languages.map((one) => [one, rowsOf(minutes, one)] as const)
  const decided = rowsOf(minutes, 'en').map(({ names = [], about, vote, ...row }, place) => ({
    ...row,
    figures: minutes.wrong.length > 0 ? null : figuresOf(facts, vote),
    result: Object.fromEntries(translated.map(([one, all]) => [one, all[place]?.result])),
    words: lexemesOf(
      [row.subject, row.wording, about, ...names, facts.meeting.name, facts.long?.text].join('\n'),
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
  const at = facts.long?.closed ?? facts.opened
  const day = (localIn(facts.details?.timezone)?.(at) ?? at).slice(0, 10)
  await tx`delete from plenum.decision where meeting_id = ${meeting}`
  await tx`
    insert into plenum.decision (meeting_id, version, place, decided_at, day, subject, wording, verdict, score, result, is_corrected, words, figures)
    select ${meeting}, (select max(version) from plenum.minutes where meeting_id = ${meeting}), place,
      ${at}::text::timestamptz, ${day}::text::date, subject, wording, verdict, coalesce(score, ''), result,
      ${minutes.notes.some(({ kind }) => kind === 'correction')},
      array_to_tsvector(words), figures
    from json_to_recordset(${JSON.stringify(rows)}::text::json)
      as r (place int, subject text, wording text, verdict text, score text, result jsonb, words text[], figures jsonb)`
}
