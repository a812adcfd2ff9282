import { censusLine, heldVotes, listLines, tieLine, votersLines } from '../assembly/lines.ts'
import { resultLines, rulesOf } from '../election/lines.ts'
import { settledLine } from '../election/ranked-lines.ts'
import { isRanked } from '../election/ranks.ts'
import { digestText, shortHash } from '../ballot/texts.ts'
import type { Formats } from '../record/formats.ts'
import { translate } from '../record/lines/all.ts'
import type { Moment } from '../record/record.ts'
import type { Words } from '../record/words.ts'
import type { Block } from './block.ts'
import type { Attendee, Minutes, MinutesFacts, MinutesItem, MinutesPoll } from './facts.ts'
import { rankedBlocks } from './ranked.ts'
import { rulesInForce, sourceOf } from './rules-in-force.ts'
import { hashOfKey, sha256 } from './sign.ts'
import { type Times, timesOf } from './times.ts'
import type { MinutesWords } from './words.ts'

type Signatory = keyof MinutesWords['roles']
export type Language = Readonly<{ words: Words; own: MinutesWords; formats: Formats }>
type Style = Language & { times: Times }

const say = (line: string, { words }: Language): string => translate(line, words.language)?.join('') ?? line
const lines = (texts: string[]): Block[] => (texts.length === 0 ? [] : [{ type: 'lines', texts }])
const table = (head: string[], rows: string[][]): Block[] =>
  rows.length === 0 ? [] : [{ type: 'table', head, rows }]
/** Returns a section, unless it would be empty. */
const section = (title: string, blocks: Block[]): Block[] =>
  blocks.length === 0 ? [] : [{ type: 'section', title }, ...blocks]

/** Builds the minutes in one language, in the customary order. */
export function minutesDocument(minutes: Minutes, given: Language): Block[] {
  const { facts, wrong } = minutes
  const language = { ...given, times: timesOf(facts, given.formats) }
  const majorities = facts.polls.map(({ decision }) => decision?.majority ?? null)
  const { participation } = facts.rules
  const { words, own } = language
  return [
    ...(wrong.length > 0 ? [{ type: 'warning', texts: [own.invalid, ...wrong] } satisfies Block] : []),
    ...headOf(facts, language),
    ...lines(facts.opening ? [say(censusLine(facts.opening), language)] : []),
    ...lines(participation ? [`${own.participation}${own.colon}${participation}`] : []),
    ...section(own.rules, lines(rulesInForce(facts.rules, majorities, words.language, own.colon))),
    ...section(own.attendance, attendance(facts, language)),
    ...section(own.proxies, mandates(facts, language)),
    ...section(own.rollChanges, rollChanges(facts, language)),
    ...section(own.agenda, agenda(facts, language)),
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
  const names = new Map<Signatory, string[]>()
  for (const { role, name } of officers) names.set(role, [...(names.get(role) ?? []), name])
  if (!names.has('chair') && chairs.length === 1) names.set('chair', [...chairs])
  return (rules.signatures ?? ['chair', 'secretary']).map((role) => [role, names.get(role)?.shift() ?? ''])
}

/** A motion with amendments reads as it was dealt with: as moved, each amendment and its vote, as amended, its vote. */
function agenda(facts: MinutesFacts, language: Style): Block[] {
  const { own } = language
  const isAsked = ({ id }: MinutesItem): boolean => facts.polls.some(({ item }) => item === id)
  // An item without a number was never on the agenda.
  const items = facts.items.filter((item) => item.label !== '' || item.isProposal === true || isAsked(item))
  const blocksOf = (item: MinutesItem): Block[] => {
    const { id, label, text, moved = null, mover, notes, state } = item
    const isChanged = moved !== null && moved !== text
    const amendments = items.filter(({ parent }) => parent === id).flatMap(blocksOf)
    const isLeft = state === 'postponed' || state === 'withdrawn'
    const decided = [
      ...lines([
        ...(isChanged ? [`${own.asAmended}${own.colon}${text}`] : []),
        ...(notes === '' ? [] : [notes]),
        ...(isLeft ? [label === '' ? own.declined : say(`Item ${label} was ${state}`, language)] : []),
      ]),
      ...questions(facts, id, language),
    ]
    return [
      itemHeading(item, language),
      ...lines([
        ...(mover === '' ? [] : [`${own.mover}${own.colon}${mover}`]),
        ...(isChanged ? [`${own.asMoved}${own.colon}${moved}`] : text === '' ? [] : [text]),
      ]),
      ...amendments,
      ...(amendments.length > 0 && decided.length > 0 ? [itemHeading(item, language)] : []),
      ...decided,
    ]
  }
  return items.filter(({ parent }) => !items.some(({ id }) => id === parent)).flatMap(blocksOf)
}

const itemHeading = ({ label, kind, title }: MinutesItem, { own }: Language): Block => ({
  type: 'item',
  number:
    label === '' ? own.proposal : own.item(kind === 'amendment' ? `${label} (${own.amendment})` : label),
  title,
})

/** Returns the blocks for the questions put on an item or during it, or for all others if it is null. */
const questions = (facts: MinutesFacts, item: number | null, language: Style): Block[] =>
  facts.polls.flatMap((poll) =>
    (poll.item ?? poll.standing?.during ?? null) === item
      ? question(
          poll,
          facts.polls,
          facts.items.find(({ id }) => id === poll.item),
          language,
        )
      : [],
  )

function headOf(facts: MinutesFacts, language: Style): Block[] {
  const { words, own, formats, times } = language
  const { opened, finished, chairs, rules, entitled, opening, meeting } = facts
  const [first, last] = [formats.number(opening?.entitled ?? entitled), formats.number(entitled)]
  const rows: (readonly [string, string])[] = [
    [own.association, rules.association ?? ''],
    [words.scheduled, formats.moment(meeting.scheduled)],
    [words.opened, times.moment(opened)],
    [words.finished, finished === null ? '' : times.moment(finished)],
    [words.timezone, meeting.timezone],
    [own.chaired, holdersOf(facts, 'chair', language) || chairs.join(', ')],
    ...(['secretary', 'teller', 'checker'] as const).map(
      (role) => [own.roles[role], holdersOf(facts, role, language)] as const,
    ),
    [own.entitled, first === last ? last : own.rollSizes(first, last)],
    [own.rules, sourceOf(rules)],
  ]
  return [{ type: 'facts', rows: rows.filter(([, value]) => value !== '') }]
}

const span = (from: Moment, to: Moment | null, { own, times }: Style): string =>
  `${times.short(from)}–${to === null ? own.untilEnd : times.short(to, from)}`

/** Names who held an office, with their times unless they held it throughout. */
function holdersOf({ offices, officers, opened }: MinutesFacts, role: Signatory, language: Style): string {
  const terms = offices ?? officers.map((one) => ({ ...one, from: opened, to: null }))
  return terms
    .filter((term) => term.role === role)
    .map(({ name, from, to }) =>
      to === null && (!offices || Date.parse(from) < Date.parse(opened))
        ? name
        : `${name} (${span(from, to, language)})`,
    )
    .join(', ')
}

function attendance({ attendance, rollChanges }: MinutesFacts, language: Style): Block[] {
  const { own, times } = language
  const stay = ({ came, went, via }: Attendee['stays'][number]): string =>
    `${span(came, went, language)}${via === null ? '' : ` (${own.byProxy(via)})`}`
  const said = (isEntitled: boolean): string => (isEntitled ? own.yes : own.no)
  const mayVote = ({ id, isEntitled }: Attendee): string => {
    const changes = rollChanges.filter((change) => change.id === id)
    const later = changes.map(
      ({ isEntitled, at }) => `${said(isEntitled)}${at ? ` ${own.since(times.short(at))}` : ''}`,
    )
    return [said(changes[0] ? !changes[0].isEntitled : isEntitled), ...later].join(' → ')
  }
  return table(
    [own.name, own.mayVote, own.there],
    attendance.map((one) => [one.name, mayVote(one), one.stays.map(stay).join(', ')]),
  )
}

const mandates = ({ mandates }: MinutesFacts, { own, times }: Style): Block[] =>
  table(
    [own.whose, own.heldBy, own.valid, own.note],
    mandates.map(({ principal, holder, given, ended, note }) => [
      principal,
      holder,
      `${times.moment(given)} – ${ended === null ? own.untilEnd : times.short(ended, given)}`,
      note ?? '',
    ]),
  )

const rollChanges = ({ rollChanges }: MinutesFacts, { own, times }: Style): Block[] =>
  table(
    [own.name, own.mayVote, own.time, own.note],
    rollChanges.map(({ name, isEntitled, at, reason }) => [
      name,
      isEntitled ? own.yes : own.no,
      at ? times.short(at) : '–',
      reason,
    ]),
  )

/** A question has its number in the record. A plain poll has its place, with a letter if a question has that number. */
function numberOf(poll: MinutesPoll, polls: readonly MinutesPoll[], { words, formats }: Language): string {
  const number = poll.decision?.number ?? polls.indexOf(poll) + 1
  const isTaken = !poll.decision && polls.some(({ decision }) => decision?.number === number)
  return words.poll(`${formats.number(number)}${isTaken ? 'a' : ''}`)
}

const headingOf = (poll: MinutesPoll, polls: readonly MinutesPoll[], language: Language): Block => ({
  type: 'question',
  number: numberOf(poll, polls, language),
  title: poll.question,
})

/** Lists who voted how. Printed under each question, hundreds of names would bury the decisions. */
const namedVotes = ({ polls }: MinutesFacts, language: Language): Block[] =>
  polls.flatMap((poll) => {
    // Translation leaves lists of names alone, so a proxy is worded here.
    const votes = (poll.votes ?? []).map(({ name, answer, by }) => ({
      name: by === null ? name : `${name} (${language.own.byProxy(by)})`,
      answer,
      by: null,
    }))
    const named = votersLines(poll.answers, votes, poll.decision?.election).map((line) => say(line, language))
    const voters = new Set(poll.votes?.map(({ id }) => id))
    const silent = poll.votes && poll.electors?.flatMap(({ id, name }) => (voters.has(id) ? [] : [name]))
    named.push(...listLines(`${language.own.notVoted}${language.own.colon}`, silent ?? []))
    return named.length === 0 ? [] : [headingOf(poll, polls, language), ...lines(named)]
  })

function question(
  poll: MinutesPoll,
  polls: readonly MinutesPoll[],
  item: MinutesItem | undefined,
  language: Style,
): Block[] {
  const { words, own, times } = language
  const { tally, by, opened, ended, ending, decision, standing, ballots } = poll
  const notCast = ballots ? ballots.papers.length - ballots.ballots.length : 0
  // Lots are part of the result.
  const settled = decision?.outcome?.election?.ranked?.settled ?? []
  const [before, after] = words.startedBy
  const when =
    ended === null
      ? words.from(times.short(opened))
      : words.fromTo(times.short(opened), times.short(ended, opened))
  const how = words.endings[ending ?? (tally === null ? 'hidden' : 'underWay')]
  return [
    headingOf(poll, polls, language),
    ...lines([
      `${when} ${before}${by.name ?? words.someone}${after}`,
      ...(item && standing && standing.text !== item.text
        ? [`${own.asPut}${own.colon}${standing.text}`]
        : []),
      ...(decision
        ? [`${own.modes[decision.mode]}.`, ...termsOf(poll).map((line) => say(line, language))]
        : []),
    ]),
    ...counts(poll, language),
    ...rankedBlocks(poll, own.ranked),
    ...lines(
      settled.flatMap((tie) => (tie.by === 'lot' ? [] : [say(settledLine(poll.answers, tie), language)])),
    ),
    ...lines([how, ...(notCast > 0 ? [`${own.notCast}${own.colon}${notCast}`] : [])]),
    ...resultOf(poll, language),
  ]
}

function counts({ answers, tally, decision }: MinutesPoll, { words, own, formats }: Language): Block[] {
  const { blank = 0, election } = decision?.outcome ?? {}
  const number = (votes: number | null = null): string => (votes === null ? '–' : formats.number(votes))
  const against = (cell: string): string[] => (decision?.election?.method === 'each' ? [cell] : [])
  return table(
    [
      words.answer,
      isRanked(decision?.election?.method) ? own.ranked.firsts : words.votes,
      ...against(own.against),
    ],
    [
      ...answers.map((answer, n) => [
        answer,
        number(tally?.[n]),
        ...against(number(election?.counts[n]?.no)),
      ]),
      ...(blank > 0 ? [[own.blank, number(blank), ...against('')]] : []),
    ],
  )
}

/** Returns a question's terms as the record states them. */
function termsOf({ decision, answers, standing }: MinutesPoll): string[] {
  if (!decision) return []
  const { number, repeats, barred, census, outcome } = decision
  const uncast = (standing?.proxies ?? []).flatMap(({ principal, holder, isBarred }) =>
    isBarred ? [{ principalName: principal, holderName: holder }] : [],
  )
  const rules = outcome ? rulesOf({ ...decision, electors: { size: outcome.electors } }, answers.length) : []
  return [
    censusLine(census),
    ...rules,
    ...(repeats === null ? [] : [`Question ${number} is a new vote on question ${repeats}`]),
    ...barred.map((name) => `${name} may not vote on question ${number}`),
    ...listLines(`Not cast on question ${number} by a proxy who may not vote on it: `, heldVotes(uncast)),
  ]
}

/** A poll's result, with its arithmetic. */
function resultOf({ decision, answers }: MinutesPoll, language: Language): Block[] {
  const { outcome } = decision ?? {}
  const said = (texts: readonly string[]): string[] => texts.map((text) => say(text, language))
  if (!decision || !outcome) return []
  const { tiebreak } = outcome
  const sums = resultLines(decision, answers, outcome)
  // The turnout comes first, and for ranks what the numbers are. In an election, all remaining lines are the result.
  const last = outcome.election?.ranked ? 2 : decision.election ? 1 : -1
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

function proof({ facts, text, signature, wrong }: Minutes, language: Language): Block[] {
  const { words, own } = language
  if (wrong.length > 0) return lines([own.invalid])
  const unproven = facts.polls.flatMap((poll) =>
    poll.standing || poll.ending === null ? [] : [numberOf(poll, facts.polls, language)],
  )
  const last = facts.seals.at(-1)
  return lines([
    ...(last ? [`${words.record}${own.colon}${digestText(last.hash)}`] : []),
    ...facts.seals.flatMap(({ line, isChanged }) => (isChanged ? [own.changed(line)] : [])),
    ...(text === null ? [] : [`${own.minutes}${own.colon}${digestText(sha256(text))}`]),
    ...(unproven.length > 0 ? [own.unproven([...new Set(unproven)].join(', '))] : []),
    ...(facts.previous === null ? [] : [own.replaces(digestText(facts.previous))]),
    ...(text === null
      ? [own.draft]
      : [signature ? own.signedBy(shortHash(hashOfKey(signature.key))) : own.notSigned, own.howToCheck]),
  ])
}
