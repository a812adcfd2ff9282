// What is compared: replies, results, the agenda, the list of decisions, and the codes of warnings and remarks.
// Times, ids that count through all meetings, and Plenum's own sentences are left out.

import { isDeepStrictEqual } from 'node:util'
import { within } from '../within.ts'
import type { Command } from './generator.ts'
import type { CodeOf } from './note-codes.ts'
import { candidates } from './people.ts'
import type { Played, PlayedStep } from './player.ts'

/** One meeting's entries, with names such as "step 12", "item Roof", "listed Roof" and "result Roof". */
export type Answers = Readonly<Record<string, Command>>

/** `field` is empty if a whole entry has come or gone. A code that has come or gone is a difference of its own. */
// oxlint-disable-next-line typescript/no-explicit-any -- the values depend on the field
export type Difference = Readonly<{ entry: string; field: string; was: any; now: any }>

function ofStep({ replies, mails, terms, pollend }: PlayedStep): Command {
  if (!terms) return { replies, mails }
  const { id: _, number: __, repeats, ...result } = pollend ?? {}
  return {
    replies,
    terms: Object.values(terms),
    pollend: pollend ? { ...result, repeats: repeats !== null } : null,
  }
}

const ofItem = ({ label, parent, text, state, voted, outcome, draft }: Command): Command => ({
  label,
  parent,
  text,
  state,
  voted,
  verdict: outcome?.verdict ?? null,
  whole: outcome?.whole,
  terms: [draft?.majority, draft?.manner].filter(Boolean),
})

const ofDecision = (
  { subject, name, verdict, outcome, wording, bars, decision }: Command,
  codeOf: CodeOf,
): Command => ({
  subject,
  name,
  verdict,
  wording,
  words: decision.words,
  score: outcome.match(/\d+/g),
  names: outcome.match(new RegExp(`\\b(?:${candidates.join('|')})\\b`, 'g')) ?? undefined,
  bars: bars?.map(({ count }) => count),
  warnings: decision.warnings.map(({ lead }) => codeOf(lead)),
  remarks: decision.remarks.map(codeOf),
})

/** Names decisions by their items, so that one which is missing does not shift the others. */
function decisionEntries(list: string, decisions: Command[], codeOf: CodeOf): [string, Command][] {
  const titles = decisions.map(({ subject }) => subject.split(/\W/)[0])
  return decisions.map((decision, place) => {
    const later = titles.slice(place + 1).filter((title) => title === titles[place]).length
    return [`${list} ${titles[place]}${' (earlier)'.repeat(later)}`, ofDecision(decision, codeOf)]
  })
}

/** The types of the incidents on the item with this title. The empty title gets those on no item. */
function incidentsOn(title: string, { incidents = [], polls, items }: Command): string[] {
  function titlesOf({ number, titles, question = '' }: Command): string[] {
    if (!number) return (titles ?? [question]).map((withHeadings) => withHeadings.split(': ').at(-1))
    const { item } = polls.find(({ decision }) => decision.number === number)
    return [items.find(({ id }) => id === item).title]
  }
  return [
    ...new Set<string>(incidents.filter((one) => titlesOf(one).includes(title)).map(({ type }) => type)),
  ]
}

export function answersOf({ steps, items, result, decisions, facts }: Played, codeOf: CodeOf): Answers {
  const entries = [
    ...steps.map((step, place) => [`step ${place + 1}`, ofStep(step)]),
    ...items.map((item) => [
      `item ${item.title}`,
      { ...ofItem(item), incidents: incidentsOn(item.title, facts) },
    ]),
    ...decisionEntries('listed', decisions, codeOf),
    ...decisionEntries('result', result.questions, codeOf),
    ['minutes', { format: facts.format, turnout: result.turnout, incidents: incidentsOn('', facts) }],
  ]
  // Like a record, it has no undefined fields.
  return JSON.parse(JSON.stringify(Object.fromEntries(entries)))
}

const codeFields = new Set(['warnings', 'remarks', 'incidents'])
const without = (codes: string[], others: string[]): string[] =>
  codes.filter((code) => !others.includes(code))
const isObject = (value: unknown): boolean => value?.constructor === Object

function differencesIn(place: Difference): Difference[] {
  const { entry, field, was, now } = place
  if (codeFields.has(field))
    return [
      ...without(was, now).map((code) => ({ entry, field, was: code, now: undefined })),
      ...without(now, was).map((code) => ({ entry, field, was: undefined, now: code })),
    ]
  if (!isObject(was) || !isObject(now)) return isDeepStrictEqual(within(now, was), was) ? [] : [place]
  return Object.keys(was).flatMap((name) =>
    differencesIn({ entry, field: field ? `${field}.${name}` : name, was: was[name], now: now[name] }),
  )
}

/** An added field is no difference. An added entry or code is one, and so is another order of the entries. */
export function differencesOf(was: Answers, now: Answers): Difference[] {
  const order = (one: Answers, other: Answers): string[] => Object.keys(one).filter((entry) => entry in other)
  return [
    ...Object.keys({ ...was, ...now }).map((entry) => ({
      entry,
      field: '',
      was: was[entry],
      now: now[entry],
    })),
    { entry: 'minutes', field: 'order', was: order(was, now), now: order(now, was) },
  ].flatMap(differencesIn)
}
