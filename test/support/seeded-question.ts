import assert from 'node:assert/strict'
import { usualRules } from '../../src/meeting/voting/usual-rules.ts'
import { PureMeeting } from './pure-meeting.ts'
import { Random, seed } from './random.ts'
import { attendeeOf } from './view.ts'

/** Member 1 is the chair. The first four weigh the same, so that a class of them has equal shares. */
export const weights = ['1', '1', '1', '1', '2', '2', '3.5']
export const members = weights.map((_, n) => n + 1)
export const chair = 1
export const packedRoll = members.map((one) => [one, attendeeOf(one).name, false, weights[one - 1]])

const names = ['Ann', 'Bo', 'Cy', 'Di']
const ranked = ['scottish', 'meek', 'schulze', 'borda']
const methods = ['single', 'limited', 'approval', 'each', ...ranked]
const half = { need: [1, 2], atLeast: false }
const twoThirds = { need: [2, 3], atLeast: true }

function drawMajority(random: Random) {
  const threshold = () => ({
    base: random.pick(['decided', 'decided', 'decided', 'cast', 'present', 'entitled']),
    ...random.pick([half, half, half, twoThirds]),
    ...(random.chance(0.35) && { by: 'shares' }),
  })
  return {
    ...threshold(),
    tie: random.pick(['chair', 'chair', 'chair', 'lot', 'fails']),
    ...(random.chance(0.1) && { and: threshold() }),
    ...(random.chance(0.1) && { minimum: { need: [1, 3], atLeast: true } }),
    ...(random.chance(0.1) && { leastCast: random.pick([[3, 4], { persons: 6 }]) }),
  }
}

/** Draws each rule that bears on a question, however it is held. */
export const playedRules = {
  majorities: (random: Random) => ({ ordinary: drawMajority(random), other: drawMajority(random) }),
  castingVoteOnly: (random: Random) => random.chance(0.5),
  elections: (random: Random) => ({
    method: random.pick(methods),
    order: 'name',
    showAll: random.pick([true, false, { need: [1, 4], atLeast: true }]),
  }),
  // These describe the rules, and must change no verdict.
  version: () => 1,
  preset: (random: Random) => random.pick([null, 'own']),
  source: (random: Random) => random.pick(['', 'Article 7']),
  association: (random: Random) => random.pick(['', 'The club']),
  signatures: (random: Random) => random.pick([[], ['chair', 'secretary']]),
  // The voting list applies it. Only the test with a server has a member who is too young.
  votingAge: (random: Random) => random.pick([16, 18]),
}

function drawDraft(random: Random) {
  const kind = random.pick(['motion', 'motion', 'motion', 'choice', 'election', 'election'])
  const draft = {
    kind,
    question: 'What now?',
    majority: random.pick([null, null, 'other', drawMajority(random)]),
    barred: random.pick([[], [], [], [chair], [3], [3, 7], [3, 3]]),
    ...(random.chance(0.3) && {
      class: {
        name: 'A',
        members: random.pick([
          [1, 2, 3, 4],
          [2, 3, 4],
          [1, 3, 5, 6, 7],
        ]),
      },
    }),
  }
  if (kind === 'motion') return { ...draft, ...(random.chance(0.1) && { bloc: names }) }
  if (kind === 'choice') return { ...draft, answers: names.slice(1) }
  const method = random.pick(methods)
  const election = {
    method,
    seats: method === 'single' ? 1 : 1 + random.below(2),
    ...(random.chance(0.3) && { by: random.pick(['heads', 'shares']) }),
    ...(method !== 'each' && random.chance(0.15) && { reopen: true }),
  }
  return { ...draft, answers: names, election, ...(ranked.includes(method) && { majority: null }) }
}

function drawChoice(random: Random, { election }) {
  if (!election) return random.pick([0, 0, 0, 1, 1, 1, 2])
  const { method, seats } = election
  if (method === 'each') return names.map(() => random.pick([1, 1, 0, -1]))
  const marks = names.map(() => 0)
  const left = [...names.keys()]
  const count =
    method === 'borda'
      ? names.length
      : 1 + random.below(method === 'single' || method === 'limited' ? seats : names.length)
  for (let n = 1; n <= count; n++)
    marks[left.splice(random.below(left.length), 1)[0]] = ranked.includes(method) ? n : 1
  return marks
}

/** Rules, a question, and the answers that members try to give, whether they may or not. */
export function seededQuestion(n: number) {
  const random = new Random(seed * 1000 + n)
  const drawn = Object.entries(playedRules).map(([key, draw]) => [key, draw(random)])
  const draft = drawDraft(random)
  const answers = new Map(
    members.filter(() => random.chance(0.9)).map((one) => [one, drawChoice(random, draft)]),
  )
  return { rules: { ...usualRules, ...Object.fromEntries(drawn) }, draft, answers }
}

/** What has to be equal of an outcome. A long vote calls those present the entitled, and has its lots drawn by Plenum. */
export const comparable = (outcome) =>
  JSON.parse(JSON.stringify(outcome), (key, value) => {
    if (key === 'tiebreak') return value && { by: value.by, answer: value.answer }
    return key === 'base' && value === 'present' ? 'entitled' : value
  })

/**
 * Holds the question in a meeting in which all are present, and returns its outcome or the code of its refusal. The lots fall
 * as in `lines`, the record of the long vote. The chair decides a tie by their answer, unless they are outside the class.
 */
export function inMeeting({ rules, draft, answers }, lines: string[]) {
  const meeting = new PureMeeting(packedRoll)
  const give = (command) => assert.equal(meeting.ask(chair, command), 'done')
  for (const member of members) meeting.come(member)
  give({ type: 'rules', rules })
  give({ type: 'open' })
  const code = meeting.ask(chair, { type: 'newpoll', mode: 'hidden', minutes: 5, ...draft })
  if (code !== 'done') return code
  const { id: poll, answers: asked } = meeting.view.poll
  for (const [member, vote] of answers)
    meeting.ask(member, { type: 'vote', poll, question: draft.question, vote })
  if (meeting.view.poll) give({ type: 'endpoll', poll })
  for (const line of lines) {
    const [, drawn] = /decided the tie by lot: "?(.*?)"?$/.exec(line) ?? []
    if (drawn) meeting.ask(chair, { type: 'tiebreak', poll, by: 'lot', answer: asked.indexOf(drawn) })
  }
  if (draft.class?.members.includes(chair) !== false)
    meeting.ask(chair, { type: 'tiebreak', poll, by: 'chair', answer: answers.get(chair) })
  return comparable(meeting.view.result.outcome)
}
