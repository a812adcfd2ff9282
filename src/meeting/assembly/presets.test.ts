import assert from 'node:assert/strict'
import { test } from 'node:test'
import { PureMeeting } from '../../../test/support/pure-meeting.ts'
import { attendeeOf } from '../../../test/support/view.ts'
import { presets } from './presets.ts'

/** The first members come, one for each vote. Null casts none. Returns the outcome, or the code of the refusal. */
function hold(preset: string, weights: number[], terms: object, votes: unknown[]) {
  const meeting = new PureMeeting(
    weights.map((one, n) => [n + 1, attendeeOf(n + 1).name, false, String(one)]),
  )
  for (const n of votes.keys()) meeting.come(n + 1)
  const question = 'Who or what?'
  for (const command of [
    { type: 'rules', rules: presets[preset] },
    { type: 'item', title: 'Elections', kind: 'other' },
    { type: 'open' },
    { type: 'newpoll', question, minutes: 5, ...terms },
  ]) {
    const code = meeting.ask(1, command)
    if (code !== 'done') return code
  }
  const poll = meeting.view.poll.id
  for (const [n, vote] of votes.entries())
    if (vote !== null) assert.equal(meeting.ask(n + 1, { type: 'vote', poll, question, vote }), 'done')
  meeting.ask(1, { type: 'endpoll', poll })
  return meeting.view.result.outcome
}

const heads = (n: number): number[] => Array(n).fill(1)
const electing = (method: string) => ({
  kind: 'election',
  answers: ['A', 'B', 'C'],
  election: { method, seats: 1 },
})
const [a, b, c] = [0, 1, 2].map((n) => [0, 0, 0].with(n, 1))
const [yes, no, abstain] = [0, 1, 2]

test('a French syndic needs more than half of all shares, and the chair of the meeting does not', () => {
  for (const method of ['single', 'limited', 'approval', 'each']) {
    const elected = (shares: number, more = {}) =>
      hold('fr-copro', [shares, 150, 850 - shares], { ...electing(method), ...more }, [a, b]).election.elected
    assert.deepEqual([elected(220), elected(500), elected(501)], [[], [], [0]], method)
    assert.deepEqual(elected(220, { office: 'chair', item: 1 }), [0], method)
  }
  assert.equal(hold('fr-copro', [220, 780], { kind: 'motion', bloc: ['A', 'B'] }, [yes]).carried, false)
})

test('a plurality elects an American director, and no German manager', () => {
  const elected = (preset: string) =>
    hold(preset, heads(4), electing('limited'), [a, a, b, c]).election.elected
  assert.deepEqual([elected('us'), elected('de-weg')], [[0], []])
})

test('motions need the quorum and the majority that their preset cites', () => {
  for (const [preset, members, majority, votes, expected] of [
    ['pgeu', 5, 'dissolution', [yes, yes, yes, no, no], false],
    ['pgeu', 5, 'dissolution', [yes, yes, no], true],
    ['uk', 60, 'statutes', [yes, yes, no], false],
    ['uk', 60, 'statutes', [yes, yes, yes, no, abstain], true],
    ['uk', 60, null, [yes, no, abstain], null],
    ['uk', 61, null, [yes, yes, yes], 'refused'],
    ['uk', 10, null, [yes, yes], 'refused'],
    ['us', 9, null, [yes, yes, no], true],
    ['us', 9, null, [yes, yes, abstain, null], false],
    ['us', 9, 'dissolution', [yes, yes, yes, yes], false],
    ['us', 10, null, [yes, yes, yes], 'refused'],
  ]) {
    const outcome = hold(preset, heads(members), { kind: 'motion', majority }, votes)
    if (expected === 'refused') assert.match(outcome, /quor/i)
    else assert.equal(outcome.carried, expected, JSON.stringify([preset, majority, votes]))
  }
})
