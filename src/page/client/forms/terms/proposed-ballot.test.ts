// Each preset against each kind of question. Of 120 members with equal shares 117 vote, and tick at most their favourite.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { inAssembly, item, standing, stateOf } from '../../../../../test/support/page-state.ts'
import { millionths } from '../../../../counting/shares.ts'
import { presetNames, presets } from '../../../../meeting/assembly/presets.ts'
import { majorityFor, ofAll } from '../../../../meeting/voting/needed.ts'
import { decide } from '../../../../meeting/voting/outcome.ts'
import { usualRules } from '../../../../meeting/voting/usual-rules.ts'
import { reviewed, reviewOf } from '../../meeting/desk/review.ts'
import { newQuestion, newVote, planOf, withQuestions } from '../../organise/vote/edited.ts'
import { fromPreset } from '../rules/rules.ts'
import { blankTerms, termsToPut, withKind, withSeats } from './terms.ts'

const voters = 117
const census = {
  entitled: 120,
  present: voters,
  shares: { entitled: '120', present: '117', represented: '0' },
}

const questions = {
  motion: { seats: 0, ticks: [55, 45, 17] },
  '1 for 1': { seats: 1, ticks: [50] },
  '3 for 3': { seats: 3, ticks: [62, 30, 21] },
  '2 for 1': { seats: 1, ticks: [58, 55] },
  '3 for 1': { seats: 1, ticks: [44, 40, 29] },
  '5 for 3': { seats: 3, ticks: [62, 23, 15, 8, 5] },
}

/** For each question: who is elected, and who goes to a run-off. "y/n" marks a ballot with a no for each name. */
const expected = {
  usual: ['carried', 'y/n A', 'y/n ABC', 'A', 'A', 'ABC'],
  fr: ['carried', 'y/n A', 'y/n ABC', 'A', 'A', 'ABC'],
  sv: ['carried', 'y/n A', 'y/n ABC', 'A', 'A', 'ABC'],
  uk: ['carried', 'y/n A', 'y/n ABC', 'A', 'A', 'ABC'],
  us: ['rejected', 'A', 'ABC', 'A', 'A', 'ABC'],
  de: ['carried', 'y/n A', 'y/n ABC', 'A', 'run-off AB', 'A'],
  'de-weg': ['carried', 'y/n A', 'y/n ABC', 'A', 'run-off AB', 'A'],
  pgeu: ['rejected', 'y/n', 'y/n A', 'run-off AB', 'run-off AB', 'A'],
  'fr-copro': ['carried', 'y/n', 'y/n A', 'y/n', 'y/n', 'y/n A'],
}

function atDesk(rules, seats: number, names: string[]) {
  const asked = item(1, seats ? { kind: 'election', candidates: standing(...names) } : { kind: 'motion' })
  const state = stateOf([asked], inAssembly({ ...census, rules }))
  const review = reviewOf(withSeats(termsToPut(asked, state), seats, rules))
  const { terms } = reviewed(state, { ...review, majority: 'ordinary' })
  return { ...terms, majority: majorityFor(rules, terms) }
}

function withoutMeeting(rules, seats: number, answers: string[]) {
  const terms = seats
    ? { ...withSeats(withKind(blankTerms(), 'election', rules), seats, rules), answers }
    : { ...blankTerms(), majority: 'ordinary' }
  const vote = newVote({ zone: 'UTC', chairs: [], rules, rulesOf: null })
  const [{ draft }] = planOf(withQuestions(vote, [{ ...newQuestion(), terms }])).questions
  return { ...draft, majority: ofAll(majorityFor(rules, draft)) }
}

function counted(terms, ticks: number[]): string {
  const favourites = ticks.flatMap((times, answer) => Array(times).fill(answer))
  const ballots = Array.from({ length: voters }, (_, voter) => ({
    choice: terms.election ? ticks.map((_, name) => Number(name === favourites[voter])) : favourites[voter],
    weight: millionths('1'),
    source: 'online',
  }))
  const electorate = { heads: voters, shares: millionths(census.shares.present) }
  const { carried, election } = decide({ ...terms, census }, ballots, electorate)
  if (!election) return carried ? 'carried' : 'rejected'
  const [elected, runOff] = [election.elected, election.runOff].map((names) =>
    names.map((name) => terms.answers[name]).join(''),
  )
  return [terms.election.method === 'each' && 'y/n', elected, runOff && `run-off ${runOff}`]
    .filter(Boolean)
    .join(' ')
}

const stored = {
  'programs and 0.7.0': (name) => presets[name],
  pages: (name) => fromPreset(name, usualRules),
}

for (const [where, propose] of Object.entries({ 'at the desk': atDesk, 'without a meeting': withoutMeeting }))
  for (const [by, rulesOf] of Object.entries(stored))
    test(`the ballot ${where} is the expected one, under the presets of ${by}`, () => {
      const under = (rules) =>
        Object.values(questions).map(({ seats, ticks }) =>
          counted(propose(rules, seats, ['A', 'B', 'C', 'D', 'E'].slice(0, ticks.length)), ticks),
        )
      const rows = presetNames.map((name) => [name, under(rulesOf(name))])
      assert.deepEqual({ usual: under(usualRules), ...Object.fromEntries(rows) }, expected)
    })
