import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as phases from './phases.ts'

const day = (n, time = '12:00:00.000') => `2030-03-${n}T${time}Z`
const voteIn = (phase, now) => ({ phase, now, opens: day(10), until: day(20), calledOff: null })
const states = {
  draft: voteIn('draft', day(10)),
  waiting: voteIn('waiting', day(10)),
  open: voteIn('open', day(15)),
  overdue: voteIn('open', day(21)),
  interrupted: voteIn('interrupted', day(21)),
  counting: voteIn('counting', day(21)),
  over: voteIn('over', day(21)),
}

/** The phase to which an act leads, `-` if it changes nothing, or the code of its refusal. */
function after(act, vote) {
  try {
    const step = act(vote)
    return step ? (step.phase ?? vote.phase) : '-'
  } catch (error) {
    return error.rejection.code
  }
}

const forgotten = { member: 7, name: 'Eva', isListed: false, reason: 'forgotten' }

for (const [name, act, expected] of [
  ['releasing', phases.release, 'waiting waiting - - - - -'],
  ['opening', phases.opening, 'open open voteOpened voteOpened voteOpened voteOpened voteOpened'],
  ['an outage', (vote) => phases.outage(vote, day(14)), '- - open interrupted - - -'],
  ['closing', phases.closingOnTime, '- - - counting - - -'],
  ['completing', phases.completion, '- - - - - over -'],
  [
    'extending',
    (vote) => phases.extension(vote, day(25), 'Ann'),
    'notOpenYet notOpenYet open voteOver open voteOver voteOver',
  ],
  [
    'adding a voter',
    (vote) => phases.addition(vote, forgotten, 'Ann'),
    'notOpenYet notOpenYet open voteOver interrupted voteOver voteOver',
  ],
  [
    'calling off',
    (vote) => phases.callingOff(vote, 'a typo', 'Ann'),
    'notOpenYet over counting voteOver counting voteOver voteOver',
  ],
  [
    'counting anyway',
    (vote) => phases.countingAnyway(vote, 'Ann', [], 'all have voted'),
    `${'notInterrupted '.repeat(4)}counting notInterrupted notInterrupted`,
  ],
] as const)
  test(`what ${name} does in each phase`, () =>
    assert.equal(
      Object.values(states)
        .map((vote) => after(act, vote))
        .join(' '),
      expected,
    ))

test('an extension is recorded, and ends in the future and within a year', () => {
  assert.deepEqual(phases.extension(states.open, day(25), 'Ann'), {
    phase: 'open',
    until: day(25),
    incident: { type: 'extended', from: day(20), until: day(25), by: 'Ann' },
  })
  for (const until of [day(19), day(20), day(21), '2031-03-11T12:00:00.001Z'])
    assert.equal(
      after((vote) => phases.extension(vote, until, 'Ann'), states.interrupted),
      'notLater',
    )
})

test('a request that is sent again changes nothing', () => {
  assert.equal(phases.extension(states.open, day(20), 'Ann'), null)
  assert.equal(phases.callingOff({ ...states.over, calledOff: 'a typo' }, 'a typo', 'Ann'), null)
  assert.equal(phases.addition(states.open, { ...forgotten, isListed: true }, 'Ann'), null)
  assert.equal(phases.givingUp({ stage: 'abandoned', hasKey: false }, 'lost', 'Ann'), null)
})

test('a vote that opens after its end is interrupted for its whole period', () => {
  const { phase, incident } = phases.opening(voteIn('waiting', day(21)))
  assert.deepEqual([phase, incident], ['interrupted', { type: 'outage', from: day(10), until: day(21) }])
})

test('an answer that arrived in time is taken after the end, and the closing is not due before it', () => {
  const vote = voteIn('open', day(20, '12:00:00.999'))
  assert.equal(
    after((one) => phases.requireOpen(one, 1000), vote),
    '-',
  )
  assert.equal(
    after((one) => phases.requireOpen(one, 999), vote),
    'voteOver',
  )
  assert.equal(phases.closingOnTime(voteIn('open', day(20, '11:59:59.999'))), null)
})

test('a secret count is given up only while it waits for tellers, or lacks the server’s key', () => {
  const giveUp = (stage, hasKey) => phases.givingUp({ stage, hasKey }, 'lost', 'Ann').dropsKeys
  assert.deepEqual(
    [giveUp('shuffling', true), giveUp('decrypting', true), giveUp('finishing', false)],
    [true, true, true],
  )
  for (const stage of ['voting', 'finishing', 'done'])
    assert.equal(
      after(() => giveUp(stage, true)),
      'notWaitingForTellers',
    )
})

test('a restart in the last minute is an outage, and an earlier one is not', () => {
  const gap = (from, until) => phases.outage(voteIn('open', day(20, until)), day(20, from))?.incident.type
  assert.deepEqual([gap('11:59:25', '11:59:50'), gap('11:50:00', '11:55:00')], ['outage', 'outage'])
  assert.deepEqual([gap('11:50:00', '11:50:25'), gap('11:00:00', '11:15:00')], [undefined, undefined])
})

test('a late vote opens by itself if its end was moved to make up for the delay', () => {
  const planned = { opens: day(10), until: day(20) }
  const phaseWith = (until) => phases.opening({ ...voteIn('waiting', day(13)), until }, planned).phase
  assert.deepEqual([phaseWith(day(21)), phaseWith(day(23))], ['interrupted', 'open'])
})

test('a held result is put off only if less time is left than was lost, and by a day at most', () => {
  const putOff = (now, since) =>
    phases.postponement({ ...voteIn('counted', now), heldUntil: day(25) }, since)?.heldUntil
  assert.deepEqual(
    [putOff(day(23), day(21)), putOff(day(27), day(21)), putOff(day(27), day(25, '10:00:00.000'))],
    [undefined, day(28), day(27, '14:00:00.000')],
  )
})
