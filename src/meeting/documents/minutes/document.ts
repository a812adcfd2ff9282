import { venueOf } from '../../minutes/venue.ts'
import type { Minutes, MinutesFacts, Particulars } from '../../minutes/facts.ts'
import { printedFacts } from '../../minutes/printed.ts'
import { formatsOf } from '../record/formats.ts'
import { warningReader } from '../warnings/reader.ts'
import { agenda } from './agenda.ts'
import { attendance } from './attendance.ts'
import { lines, type Printed, section, table } from './block.ts'
import { circumstanceLines } from './circumstances.ts'
import { decisions } from './decisions.ts'
import { particulars } from './elected.ts'
import { guestsText } from './guests.ts'
import { footOf, head } from './head.ts'
import { links } from './links.ts'
import { changeLines } from './long.ts'
import { namedVotes } from './named-votes.ts'
import { invalidity, proof } from './proof.ts'
import { papersSection } from './papers.ts'
import { restatedRows } from './restated.ts'
import { rulesSections } from './rules-in-force.ts'
import { corrections, laterChanges, signatures } from './signatures.ts'
import { timesOf } from './times.ts'
import { votesOf } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

export { minutesTexts } from './wording.ts'

/** The annexes that list people, which a print can leave out. */
export const nameLists = ['attendance', 'byName', 'links'] as const

export const listTitle = (
  { long }: MinutesFacts,
  list: (typeof nameLists)[number],
  t: MinutesTexts,
): string => t(long && list === 'attendance' ? 'long.onPaper' : list)

export type Printing = Readonly<{
  without?: readonly (typeof nameLists)[number][]
  persons?: readonly Particulars[]
  /** Set for the short minutes. They name a crowd only if `withAttendance` is set. */
  isShort?: boolean
  withAttendance?: boolean
}>

/** Builds the full version in one language: first what a registry looks for, then each item, then the annexes. */
export function minutesDocument(
  minutes: Minutes,
  t: MinutesTexts,
  { without = [], persons = [] }: Printing = {},
): Printed {
  const facts = printedFacts(minutes)
  const wording = { t, times: timesOf(facts, formatsOf(t)), venue: venueOf(facts) }
  const votes = votesOf(facts)
  const { items, others } = agenda(facts, votes, wording)
  const { weighty, ordinary } = circumstanceLines(facts, t)
  const annexes = [
    {
      title: listTitle(facts, 'attendance', t),
      isLeftOut: without.includes('attendance'),
      blocks: attendance(facts, wording),
    },
    {
      title: t('byName'),
      isLeftOut: without.includes('byName'),
      blocks: namedVotes(votes, t, facts),
    },
    {
      title: t('links'),
      isLeftOut: without.includes('links'),
      blocks: [...links(facts, wording), ...lines(ordinary)],
    },
    { title: t('howToCheck'), isLeftOut: false, blocks: proof(minutes, votes, t) },
  ]
    .filter(({ blocks }) => blocks.length > 0)
    .map((annex, n) => ({
      ...annex,
      id: `annex-${n + 1}`,
      title: t('annex', { number: n + 1, title: annex.title }),
    }))
  const leftOut = annexes.flatMap(({ title, isLeftOut }) => (isLeftOut ? [title] : []))
  const changes = facts.restated?.changes ?? []
  const restated = restatedRows(facts, changes, t).map((row, n) => [...row, changes[n]?.by ?? ''])
  const blocks = [
    ...invalidity(minutes, t),
    ...head(facts, wording, [[t('guests'), guestsText(facts, t)], ...laterChanges(minutes, wording)]),
    ...section('decisions', t('decisions'), decisions(facts, votes, t)),
    ...section(
      'circumstances',
      t('circumstances'),
      lines([...changeLines(facts, wording), ...warningReader(facts, wording).otherActs(), ...weighty]),
    ),
    ...section(
      'restated',
      t('restated'),
      table([t('subject'), t('restated.sealed'), t('restated.now'), t('restated.by')], restated),
    ),
    ...section('elected', t('elected.title'), particulars(votes, persons, t)),
    ...section('agenda', t(facts.long ? 'long.questions' : 'agenda'), items),
    ...section('other-votes', t('otherVotes'), others),
    ...papersSection(facts, wording),
    ...rulesSections(facts, wording),
    ...section('corrections', t('corrections'), corrections(minutes, wording)),
    ...section('signatures', t('signatures'), [
      ...signatures(minutes, t),
      ...lines(leftOut.length > 0 ? [t('leftOut', { annexes: leftOut.join(t.sign(';')) })] : []),
    ]),
    ...annexes.flatMap(({ id, title, blocks, isLeftOut }) => (isLeftOut ? [] : section(id, title, blocks))),
  ]
  return { above: t('minutes'), title: facts.meeting.name, blocks, foot: footOf(facts, wording), codes: [] }
}
