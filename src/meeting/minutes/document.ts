import { censusLine, tieLine, votersLines } from '../assembly/lines.ts'
import { resultLines, rulesOf } from '../election/lines.ts'
import { digestText, shortHash } from '../ballot/texts.ts'
import type { Formats } from '../record/formats.ts'
import { translate } from '../record/lines/all.ts'
import type { Words } from '../record/words.ts'
import type { Attendee, Minutes, MinutesFacts, MinutesItem, MinutesPoll } from './facts.ts'
import { hashOfKey, sha256 } from './sign.ts'
import type { MinutesWords } from './words.ts'

/** A document block, from which both the page and the plain text are rendered. */
export type Block =
  | { type: 'facts'; rows: (readonly [string, string])[] }
  | { type: 'section'; title: string }
  /** An agenda item, or a question, which may belong to an item. `title` is user-supplied text. */
  | { type: 'item' | 'question'; number: string; title: string }
  /** `isResult` marks a question's outcome. */
  | { type: 'lines'; texts: string[]; isResult?: true }
  | { type: 'table'; head: string[]; rows: string[][] }
  | { type: 'signatures'; roles: string[] }

type Signatory = keyof MinutesWords['roles']
export type Language = Readonly<{ words: Words; own: MinutesWords; formats: Formats }>

const say = (line: string, { words }: Language): string => translate(line, words.language)?.join('') ?? line
const lines = (texts: string[]): Block[] => (texts.length === 0 ? [] : [{ type: 'lines', texts }])
const table = (head: string[], rows: string[][]): Block[] =>
  rows.length === 0 ? [] : [{ type: 'table', head, rows }]
/** Returns a section, unless it would be empty. */
const section = (title: string, blocks: Block[]): Block[] =>
  blocks.length === 0 ? [] : [{ type: 'section', title }, ...blocks]

/** Builds the minutes in one language, in the customary order. */
export function minutesDocument(minutes: Minutes, language: Language): Block[] {
  const { facts } = minutes
  const { participation } = facts.rules
  const { words, own } = language
  return [
    ...headOf(facts, language),
    ...lines(facts.opening ? [say(censusLine(facts.opening), language)] : []),
    ...lines(participation ? [`${own.participation}${own.colon}${participation}`] : []),
    ...section(own.attendance, attendance(facts, language)),
    ...section(own.proxies, mandates(facts, language)),
    ...section(own.rollChanges, rollChanges(facts, language)),
    ...section(
      own.agenda,
      facts.items.flatMap((item) => [...itemOf(item, language), ...questions(facts, item.id, language)]),
    ),
    ...section(words.pollsTitle, questions(facts, null, language)),
    ...section(own.corrections, notes(minutes, language)),
    ...section(own.proof, proof(minutes, language)),
    { type: 'section', title: own.signatures },
    {
      type: 'signatures',
      roles: signers(facts).map(([role, name]) =>
        name === '' ? own.roles[role] : `${own.roles[role]}, ${name}`,
      ),
    },
    ...section(own.annex, namedVotes(facts, language)),
  ]
}

/** The roles that must sign, each with a name if it is known. */
function signers({ rules, chairs, officers }: MinutesFacts): (readonly [Signatory, string])[] {
  const names = new Map<Signatory, string[]>([['chair', chairs.length === 1 ? [...chairs] : []]])
  for (const { role, name } of officers) names.set(role, [...(names.get(role) ?? []), name])
  return (rules.signatures ?? ['chair', 'secretary']).map((role) => [role, names.get(role)?.shift() ?? ''])
}

function itemOf({ label, kind, title, text, mover, state, notes }: MinutesItem, language: Language): Block[] {
  const { own } = language
  const left =
    state === 'postponed' || state === 'withdrawn' ? [say(`Item ${label} was ${state}`, language)] : []
  return [
    { type: 'item', number: own.item(kind === 'amendment' ? `${label} (${own.amendment})` : label), title },
    ...lines([
      ...(mover === '' ? [] : [`${own.mover}${own.colon}${mover}`]),
      ...[text, notes].filter((said) => said !== ''),
      ...left,
    ]),
  ]
}

/** Returns the blocks for the questions put on an item, or on no item if it is null. */
const questions = ({ polls }: MinutesFacts, item: number | null, language: Language): Block[] =>
  polls.flatMap((poll, index) => (poll.item === item ? question(poll, index, language) : []))

function headOf(facts: MinutesFacts, { words, own, formats }: Language): Block[] {
  const { opened, finished, chairs, officers, rules, entitled, meeting } = facts
  const rows: (readonly [string, string])[] = [
    ...(rules.association ? [[own.association, rules.association] as const] : []),
    [words.scheduled, formats.moment(meeting.scheduled)],
    [words.opened, formats.moment(opened)],
    ...(finished === null ? [] : [[words.finished, formats.moment(finished)] as const]),
    [words.timezone, meeting.timezone],
    [own.chaired, chairs.join(', ')],
    ...(['secretary', 'teller', 'checker'] as const).flatMap((role) => {
      const names = officers.flatMap((one) => (one.role === role ? [one.name] : []))
      return names.length === 0 ? [] : [[own.roles[role], names.join(', ')] as const]
    }),
    [own.entitled, formats.number(entitled)],
    ...(rules.source === '' ? [] : [[own.rules, rules.source] as const]),
  ]
  return [{ type: 'facts', rows }]
}

function attendance({ attendance }: MinutesFacts, { own, formats }: Language): Block[] {
  const stay = ({ came, went, via }: Attendee['stays'][number]): string => {
    const time = `${formats.clock(came)}–${went === null ? own.untilEnd : formats.clock(went)}`
    return via === null ? time : `${time} (${own.byProxy(via)})`
  }
  return table(
    [own.name, own.mayVote, own.there],
    attendance.map(({ name, isEntitled, stays }) => [
      name,
      isEntitled ? own.yes : own.no,
      stays.map(stay).join(', '),
    ]),
  )
}

const mandates = ({ mandates }: MinutesFacts, { own, formats }: Language): Block[] =>
  table(
    [own.whose, own.heldBy, own.valid, own.note],
    mandates.map(({ principal, holder, given, ended, note }) => [
      principal,
      holder,
      `${formats.moment(given)} – ${ended === null ? own.untilEnd : formats.clock(ended)}`,
      note ?? '',
    ]),
  )

const rollChanges = ({ rollChanges }: MinutesFacts, { own }: Language): Block[] =>
  table(
    [own.name, own.mayVote, own.note],
    rollChanges.map(({ name, isEntitled, reason }) => [name, isEntitled ? own.yes : own.no, reason]),
  )

const headingOf = (poll: MinutesPoll, index: number, { words, formats }: Language): Block => ({
  type: 'question',
  number: words.poll(formats.number(poll.decision?.number ?? index + 1)),
  title: poll.question,
})

/** Lists who voted how. Printed under each question, hundreds of names would bury the decisions. */
const namedVotes = ({ polls }: MinutesFacts, language: Language): Block[] =>
  polls.flatMap((poll, index) => {
    // Translation leaves lists of names alone, so a proxy is worded here.
    const votes = (poll.votes ?? []).map(({ name, answer, by }) => ({
      name: by === null ? name : `${name} (${language.own.byProxy(by)})`,
      answer,
      by: null,
    }))
    const named = votersLines(poll.answers, votes).map((line) => say(line, language))
    return named.length === 0 ? [] : [headingOf(poll, index, language), ...lines(named)]
  })

function question(poll: MinutesPoll, index: number, language: Language): Block[] {
  const { words, own, formats } = language
  const { answers, tally, by, opened, ended, ending, decision } = poll
  const [before, after] = words.startedBy
  const when =
    ended === null
      ? words.from(formats.clock(opened))
      : words.fromTo(formats.clock(opened), formats.clock(ended))
  const how = words.endings[ending ?? (tally === null ? 'hidden' : 'underWay')]
  return [
    headingOf(poll, index, language),
    ...lines([
      `${when} ${before}${by.name ?? words.someone}${after}`,
      ...(decision
        ? [`${own.modes[decision.mode]}.`, ...termsOf(poll).map((line) => say(line, language))]
        : []),
    ]),
    ...table(
      [words.answer, words.votes],
      answers.map((answer, n) => [
        answer,
        tally === null || tally[n] === null ? '–' : formats.number(tally[n] ?? 0),
      ]),
    ),
    ...lines([how]),
    ...resultOf(poll, language),
  ]
}

/** Returns a question's terms as the record states them. */
function termsOf({ decision, answers }: MinutesPoll): string[] {
  if (!decision) return []
  const { number, repeats, barred, census, outcome } = decision
  return [
    censusLine(census),
    ...(outcome ? rulesOf({ ...decision, electors: { size: outcome.electors } }, answers.length) : []),
    ...(repeats === null ? [] : [`Question ${number} is a new vote on question ${repeats}`]),
    ...barred.map((name) => `${name} may not vote on question ${number}`),
  ]
}

/** A poll's result, with its arithmetic. */
function resultOf({ decision, answers }: MinutesPoll, language: Language): Block[] {
  const { outcome } = decision ?? {}
  const said = (texts: readonly string[]): string[] => texts.map((text) => say(text, language))
  if (!decision || !outcome) return []
  const { tiebreak } = outcome
  const sums = resultLines(decision, answers, outcome)
  // The turnout comes first. In an election, all remaining lines are the result.
  const last = decision.election ? 1 : -1
  const result = [...sums.slice(last), ...(tiebreak ? [tieLine(tiebreak, answers)] : [])]
  return [...lines(said(sums.slice(0, last))), { type: 'lines', texts: said(result), isResult: true }]
}

const notes = ({ notes }: Minutes, { own, formats }: Language): Block[] =>
  lines(
    notes.map(({ kind, name, text, added }) =>
      kind === 'approval'
        ? own.approved(name, formats.moment(added))
        : `${formats.moment(added)}, ${name}${own.colon}${text}`,
    ),
  )

function proof({ facts, text, signature }: Minutes, { words, own }: Language): Block[] {
  const last = facts.seals.at(-1)
  return lines([
    ...(last ? [`${words.record}${own.colon}${digestText(last.hash)}`] : []),
    ...facts.seals.flatMap(({ line, isChanged }) => (isChanged ? [own.changed(line)] : [])),
    ...(text === null ? [] : [`${own.minutes}${own.colon}${digestText(sha256(text))}`]),
    ...(facts.previous === null ? [] : [own.replaces(digestText(facts.previous))]),
    ...(text === null
      ? [own.draft]
      : [signature ? own.signedBy(shortHash(hashOfKey(signature.key))) : own.notSigned, own.howToCheck]),
  ])
}
