// Goes through all short meetings, and holds Plenum to the reference after each act.

import assert from 'node:assert/strict'
import { adoptedText } from '../../src/meeting/documents/minutes/decisions.ts'
import { votesOf } from '../../src/meeting/documents/minutes/votes.ts'
import { findStandings } from '../../src/meeting/minutes/standings.ts'
import type { PollResult } from '../../src/meeting/model/poll.ts'
import { PureMeeting } from './pure-meeting.ts'
import {
  type Act,
  after,
  isVoted,
  majorityOf,
  type Meeting,
  outcomeOf,
  resolutionsOf,
  textOf,
  undecidedIn,
  type Vote,
} from './reference-meeting.ts'
import {
  commandOf,
  commandsAround,
  commandsToConfirm,
  commandsToEnd,
  commandsToPrepare,
  rules,
  stepsOf,
  voters,
} from './short-meetings.ts'
import { attendeeOf } from './view.ts'

/** A meeting so far: as the reference has it, and the results that Plenum has told. */
type Course = Readonly<{ expected: Meeting; results: readonly PollResult[]; acts: readonly Act[] }>

function give(meeting: PureMeeting, ...commands: object[]): void {
  for (const command of commands) {
    const answer = meeting.ask(1, command)
    if (answer !== 'done') assert.fail(`${answer}: ${JSON.stringify(command)}`)
  }
}

function open(start: Meeting): PureMeeting {
  const members = Array.from({ length: voters }, (_, n) => n + 1)
  const meeting = new PureMeeting(members.map((id) => [id, attendeeOf(id).name, false]))
  meeting.come(1)
  give(meeting, { type: 'rules', rules }, ...commandsToPrepare(start), { type: 'open' })
  give(meeting, ...members.map((user) => ({ type: 'checkin', user, way: 'paper' })), {
    type: 'goto',
    item: 1,
  })
  return meeting
}

/** Has the frames told a client what the reference says of each item? */
export function checkItems(expected: Meeting, agenda: PureMeeting['agenda'], hasDrafts: boolean): void {
  for (const { id, state, role } of expected.items) {
    if (state === 'unmoved' || role === 'heading') continue
    const { outcome, draft, voted, amended, state: told } = agenda[id]
    const text = agenda[id].text || agenda[id].title
    assert.deepEqual(
      {
        ...{ id, text, voted, amended, verdict: outcome?.verdict, whole: outcome?.whole },
        words: outcome && (outcome.words ?? text),
        state: ['withdrawn', 'postponed'].includes(told) ? told : undefined,
        majority: hasDrafts && (draft?.majority ?? 'ordinary'),
      },
      {
        ...{ id, text: textOf(expected, id), voted: isVoted(expected, id), amended: false },
        ...outcomeOf(expected, id),
        state,
        majority: hasDrafts && majorityOf(expected, id),
      },
    )
  }
}

function checkMinutes(meeting: PureMeeting, { expected, results }: Course): void {
  const { decided, parts } = meeting.view.assembly
  const polls = results.map((result) => ({
    ...{ id: result.id, item: result.item, question: result.question, decision: result },
    annulled: result.outcome && !decided.has(result.id),
  }))
  const minutes = { polls, items: parts.agenda, seals: [] }
  const standings = findStandings(minutes as never)
  const resolved = votesOf({ ...minutes, standings } as never).flatMap((vote, place) => {
    const words = adoptedText(vote)
    return words === '' ? [] : { vote: place, words: words.split('\n') }
  })
  assert.deepEqual(
    { resolved, undecided: standings.undecided.toSorted((one, other) => one - other) },
    { resolved: resolutionsOf(expected), undecided: undecidedIn(expected) },
  )
}

function checkResult(result, { majority, isCarried, ending, lacksQuorum }: Vote): void {
  assert.deepEqual(
    [result.majority?.need, result.outcome?.carried ?? false, Boolean(result.outcome), result.census.quorate],
    [rules.majorities[majority].need, isCarried, ending === 'completed', !lacksQuorum],
  )
}

/** Does one step, and returns the course after it; null if it was refused. */
function doStep(meeting: PureMeeting, course: Course, step: Act): Course | null {
  const { expected: before, results } = course
  const expected = after(before, step)
  const ids = { polls: results.map(({ id }) => id), leaver: voters }
  const around = commandsAround(step, ids)
  give(meeting, ...around.slice(0, 1))
  const answer = meeting.ask(1, commandOf(before, step, ids))
  if (Array.isArray(expected)) {
    if (!expected.includes(answer)) assert.fail(`${answer}, and not refused with ${expected.join(' or ')}`)
    give(meeting, ...around.slice(1))
    return null
  }
  assert.equal(answer, 'done')
  give(
    meeting,
    ...commandsToEnd(step, results.length + 1),
    ...around.slice(1),
    ...commandsToConfirm(before, expected),
  )
  if (expected.votes.length === before.votes.length) return { ...course, expected }
  const result = meeting.view.result
  checkResult(result, expected.votes.at(-1))
  return { ...course, expected, results: [...results, result] }
}

function doAct(meeting: PureMeeting, before: Course, act: Act): Course {
  let course = before
  for (const step of stepsOf(before.expected, act)) {
    const next = doStep(meeting, course, step)
    if (!next) break
    course = next
  }
  if (course === before) return before
  checkItems(course.expected, meeting.agenda, true)
  checkMinutes(meeting, course)
  return { ...course, acts: [...before.acts, act] }
}

/** Meetings are in the same state if each item has had the same votes in the same order. Rivals count as one item. */
function stateOf({ items, votes }: Meeting): string {
  const isContest = ({ purpose }: Vote): boolean => purpose === 'motion' || purpose === 'choice'
  const plain = votes.map((vote) => ({ ...vote, repeats: vote.repeats === undefined ? undefined : 0 }))
  return JSON.stringify([
    items.map(({ id, state, majority }) => [
      state,
      majority,
      plain.filter((vote) => !isContest(vote) && vote.items.includes(id)),
    ]),
    plain.filter(isContest),
    plain.filter(({ purpose }) => purpose === 'side'),
  ])
}

/** The number of ways to take up to `length` steps from a state. */
function countPaths(edges: Map<string, string[]>, start: string, length: number): number {
  let ways = new Map([[start, 1]])
  let paths = 0
  for (let n = 0; n < length; n++) {
    const next = new Map<string, number>()
    for (const [state, count] of ways)
      for (const reached of edges.get(state)) {
        next.set(reached, (next.get(reached) ?? 0) + count)
        paths += count
      }
    ways = next
  }
  return paths
}

/** Does each act once in each state that fewer than `length` acts can reach. Shorter meetings come first, and so fail first. */
export function walk(
  start: Meeting,
  acts: readonly Act[],
  length: number,
): { meetings: number; states: number } {
  const edges = new Map<string, string[]>([[stateOf(start), []]])
  let level = [
    { course: { expected: start, results: [], acts: [] } as Course, resume: open(start).snapshot() },
  ]
  for (let left = length; left > 0; left--) {
    const nextLevel: typeof level = []
    for (const { course: before, resume } of level) {
      const reached = edges.get(stateOf(before.expected))
      let meeting = resume()
      for (const act of acts.filter((one) => after(before.expected, one) !== undefined)) {
        let course: Course
        try {
          course = doAct(meeting, before, act)
        } catch (cause) {
          throw new Error([...before.acts, act].map((one) => JSON.stringify(one)).join('\n'), { cause })
        }
        const state = stateOf(course.expected)
        reached.push(state)
        if (left > 1 && !edges.has(state)) {
          edges.set(state, [])
          nextLevel.push({ course, resume: meeting.snapshot() })
        }
        if (course !== before) meeting = resume()
      }
    }
    level = nextLevel
  }
  return { meetings: countPaths(edges, stateOf(start), length), states: edges.size }
}
