import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as v from 'valibot'
import { houseRules } from '../../../test/support/assembly.ts'
import { Random } from '../../../test/support/random.ts'
import { ada, assemblyWith, attendeeOf, meetingOf } from '../../../test/support/view.ts'
import { isRejection } from '../../hub/rejection.ts'
import { addItem } from '../parts/agenda/items.ts'
import { ItemFields } from '../parts/agenda/protocol.ts'
import { methods } from '../voting/methods.ts'
import type { Meeting } from '../model/view.ts'
import type { Marks } from './data.ts'
import { outcomeOf } from '../../../test/support/outcome.ts'
import { presets } from './presets.ts'
import { parseDraft } from './protocol.ts'
import { putToMeeting } from './questions.ts'
import { repeatOf, runOffOf, termsPut } from '../voting/repeat.ts'
import { parseRules, type Rules } from './rules.ts'
import { countAssembly } from './state.ts'
import { decisionFields, readTerms, type Terms } from './terms.ts'

type Setting = { rules?: Partial<Rules>; here?: number; held?: [principal: number, holder: number][] }

/** A meeting with 19 on the roll, all of one name. The first `here` are present; the second is a teller. */
function meetingWith({ rules, here = 12, held = [] }: Setting = {}): Meeting {
  const ids = Array.from({ length: 19 }, (_, n) => n + 1)
  const agenda = addItem([], { title: 'Which?', kind: 'motion' }, null, true, 1)
  const parsed = parseRules({ ...houseRules, secretVotes: true, ...rules })
  assert.ok(!isRejection(agenda) && !isRejection(parsed))
  const names = { principalName: 'Kim', holderName: 'Kim', source: 'self' } as const
  const meeting = meetingOf({
    attendees: ids.slice(0, here).map((id) => attendeeOf(id)),
    assembly: assemblyWith({
      rules: parsed,
      recorded: false,
      roll: ids.map((id) => [id, 'Kim', false]),
      mandates: held.map(([principal, holder]) => ({ principal, holder, ...names })),
      parts: { agenda, office: [{ user: 2, name: 'Kim', role: 'teller' }] },
    }),
  })
  meeting.assembly?.questions.set(7, 1)
  countAssembly(meeting, 0)
  return meeting
}

/** Sends terms as `newpoll` does. */
function tryToPut(meeting: Meeting, terms: object) {
  const draft = parseDraft({ kind: 'motion', question: 'Accept?', minutes: 5, ...structuredClone(terms) })
  assert.ok(!isRejection(draft) && draft.assembly, JSON.stringify([terms, draft]))
  return putToMeeting(meeting, ada, draft.assembly, draft)
}

function put(meeting: Meeting, terms: object) {
  const made = tryToPut(meeting, terms)
  assert.ok(!isRejection(made), JSON.stringify([terms, made]))
  return made
}

function refusal(setting: Setting, terms: object = {}): string | null {
  const made = tryToPut(meetingWith(setting), terms)
  return isRejection(made) ? made.text : null
}

function randomTerms(random: Random): Terms {
  const kind = random.pick(['motion', 'choice', 'election'] as const)
  const mode = random.pick(['named', 'hidden', 'secret'] as const)
  const method = random.pick(methods)
  const isSealed = mode === 'secret' && random.chance(0.7)
  const own = { base: 'present', need: [2, 3], atLeast: true, tie: 'lot', quorum: [1, 2] }
  const item = random.pick([1, null])
  const isBloc = kind === 'motion' && random.chance(0.4)
  const terms = readTerms({
    kind,
    mode,
    question: 'Which?',
    answers: ['A', 'B', 'C', 'D'],
    minutes: 2 + random.below(30),
    roles: kind === 'motion' ? ['no', 'abstain', 'yes', 'abstain'] : null,
    majority: random.pick([null, 'statutes', own]),
    barred: [3, 4, 15].filter(() => random.chance(0.5)),
    item,
    ...(mode === 'named' && { barredGroup: { group: 1, name: 'Board', members: [] } }),
    ...(mode !== 'secret' && { hallTotals: mode === 'named' }),
    ...(isBloc && { bloc: ['Ann', 'Ben'] }),
    ...(item && (isBloc || kind === 'election') && random.chance(0.5) && { office: 'secretary' }),
    ...(kind === 'election' && {
      election: { method, seats: method === 'single' ? 1 : 1 + random.below(3) },
    }),
    ...(mode !== 'secret' && random.chance(0.3) && { manner: random.pick(['hands', 'paper']) }),
    ...(random.chance(0.2) && { class: { name: 'Rowers', members: [1, 3, 4, 5, 6, 7, 8, 9, 15] } }),
    ...(isSealed && { seal: 'tellers', signers: random.chance(0.5) }),
  })
  assert.ok(!isRejection(terms))
  return terms
}

test('random terms go through an item, a repeat and a run-off, and every one is found again', () => {
  const random = new Random(36)
  const meeting = meetingWith()
  const seen = new Set<string>()
  let runOffs = 0
  for (let n = 0; n < 300; n++) {
    const terms = randomTerms(random)
    for (const field of Object.keys(terms)) seen.add(field)
    const { draft } = v.parse(ItemFields, { draft: terms })
    assert.deepEqual(draft, terms)
    const first = put(meeting, terms).question.terms
    const { question, answers, minutes, election } = terms
    const known = termsPut({ ...first, id: 7, question, answers, tally: null, ending: 'aborted' }, 0)
    const repeat = repeatOf(known, 7)
    assert.deepEqual(put(meeting, repeat).question.terms, { ...first, repeats: 7 })
    assert.deepEqual([repeat.question, repeat.answers, repeat.minutes], [question, answers, minutes])

    const votes = Array.from({ length: 10 }, () => random.below(4))
    const papers = votes.map((vote): Marks => answers.map((_, name) => (name === vote ? 1 : 0)))
    const outcome = outcomeOf({ ...first, answers, electors: { size: 10 } }, election ? papers : votes)
    const runOff = runOffOf(known, 7, outcome)
    if (!runOff) continue
    runOffs++
    const elected = outcome.election?.elected ?? []
    const left = election && { election: { ...election, seats: election.seats - elected.length } }
    assert.deepEqual(put(meeting, runOff).question.terms, { ...first, repeats: 7, ...left })
    // Nobody is left out who has as many votes as somebody in the run-off, unless they are elected.
    const tally = answers.map((_, name) => votes.filter((vote) => vote === name).length)
    const fewest = Math.min(...tally.filter((_, name) => runOff.answers.includes(answers[name] ?? '')))
    const due = answers.filter((_, name) => (tally[name] ?? 0) >= fewest && !elected.includes(name))
    assert.deepEqual(runOff.answers, due)
  }
  // Only a declaration is not found again: it is repeated in order to count it.
  const declared = put(meeting, { declared: { result: 'rejected' } }).question.terms
  for (const field of Object.keys(declared)) seen.add(field)
  const again = termsPut({ ...declared, id: 7, question: 'Q', answers: [] }, 9)
  assert.deepEqual([again.declared, again.manner, again.minutes], [undefined, undefined, 9])
  assert.ok(runOffs > 50, String(runOffs))
  assert.deepEqual(
    Object.keys(decisionFields).filter((field) => !seen.has(field)),
    [],
  )
})

test('a second call waives the quorum of a majority, unless that has one for the second call', () => {
  const dissolution = { majority: 'dissolution' }
  const short = (needed: number) =>
    `There is no quorum: 4 of 19 are present or represented, ${needed} are needed`
  assert.equal(refusal({ rules: presets.pgeu, here: 4 }, dissolution), short(10))
  const second = { rules: { ...presets.pgeu, call: 2 as const }, here: 4 }
  const { census } = put(meetingWith(second), dissolution).question.terms
  assert.deepEqual([census.needed, census.quorate], [0, true])
  const usual = presets.pgeu.majorities['dissolution']
  assert.equal(refusal(second, { majority: { ...usual, quorumAtSecondCall: [1, 4] } }), short(5))
  assert.equal(refusal(second, { majority: { ...usual, quorumAtSecondCall: { persons: 7 } } }), short(7))
})

test('a quorum may be a number of members, alone or beside a share', () => {
  const quorum = { at: 'vote', persons: 7, represented: true } as const
  const needed = (more: object) =>
    meetingWith({ rules: { quorum: { ...quorum, ...more } } }).assembly?.census?.needed
  assert.deepEqual(
    [{}, { need: [1, 10], atLeast: true }, { need: [1, 2], atLeast: true }].map(needed),
    [7, 7, 10],
  )
  assert.equal(refusal({ rules: { quorum }, here: 7 }), null)
  assert.match(refusal({ rules: { quorum }, here: 6 }) ?? '', /7 are needed$/)
  assert.ok(isRejection(parseRules({ ...houseRules, quorum: { at: 'vote', represented: true } })))
})

test('a majority may be named in any script, but not with invisible characters', () => {
  const { ordinary } = houseRules.majorities
  assert.ok(ordinary)
  for (const name of ['Satzungsänderung', '§ 12 (2)', 'устав', '章程'])
    assert.equal(refusal({ rules: { majorities: { ordinary, [name]: ordinary } } }, { majority: name }), null)
  for (const name of ['', 'a\nb', 'a\u202Eb'])
    assert.ok(isRejection(parseRules({ ...houseRules, majorities: { ordinary, [name]: ordinary } })))
})

test('a secret vote needs five people, however many votes they hold', () => {
  const held: Setting['held'] = [
    [10, 2],
    [11, 2],
    [12, 3],
  ]
  const rules = { quorum: null }
  assert.equal(
    refusal({ rules, held, here: 4 }, { mode: 'secret' }),
    'A secret ballot needs at least 5 voters',
  )
  assert.equal(refusal({ rules, held, here: 5 }, { mode: 'secret' }), null)
})

test('the votes that two holders of one name hold are not added up', () => {
  const { lines } = put(
    meetingWith({
      held: [
        [15, 2],
        [16, 2],
        [17, 3],
      ],
    }),
    {},
  )
  assert.equal(lines.at(-1)?.text, "Votes held for others, to be cast on Plenum's page: Kim 2, Kim 1")
})
