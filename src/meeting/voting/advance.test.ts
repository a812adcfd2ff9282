import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formTextsIn } from './form-texts.ts'
import { houseRules } from '../../../test/support/assembly.ts'
import { fc } from '../../../test/support/fast-check.ts'
import { casesOf } from '../../../test/support/long-form.ts'
import { PureMeeting } from '../../../test/support/pure-meeting.ts'
import { attendeeOf } from '../../../test/support/view.ts'
import { onEachName } from './uncontested.ts'
import { translation } from '../../texts/files.ts'
import { completeLanguages } from '../../texts/languages.ts'
import { presets } from '../assembly/presets.ts'

const french = presets['fr-copro'].advance
const roles = ['yes', 'no', 'abstain']
const roof = {
  title: 'Roof',
  text: 'Mend it',
  question: null,
  kind: 'motion',
  answers: ['Oui', 'Non', 'Abstention'],
  roles,
}
const council = {
  ...roof,
  kind: 'election',
  answers: ['A', 'B', 'C'],
  roles: null,
  election: { method: 'single', seats: 1 },
}

/** Ten members, whose shares are their numbers. Those in `here` attend, and item 1 has these votes in advance. */
function opened(votes, { advance = {}, rules = {}, here = [1, 2], asked = roof, text = 'Mend it' } = {}) {
  const meeting = new PureMeeting(
    Array.from({ length: 10 }, (_, n) => [n + 1, attendeeOf(n + 1).name, false, String(n + 1)]),
  )
  meeting.advance = { voters: votes.map(([member]) => member), given: [{ item: 1, asked, votes }] } as never
  for (const one of here) meeting.come(one)
  const all = { ...houseRules, quorum: null, secretVotes: true, ...rules, advance: { ...french, ...advance } }
  for (const command of [
    { type: 'rules', rules: all },
    { type: 'item', title: 'Roof', text },
    { type: 'open' },
  ])
    assert.equal(meeting.ask(1, command), 'done')
  return meeting
}

const put = (meeting, terms = {}) =>
  meeting.ask(1, {
    type: 'newpoll',
    kind: 'motion',
    question: 'Roof: do you agree?',
    minutes: 5,
    item: 1,
    ...(terms.kind !== 'election' && { purpose: 'motion' }),
    ...terms,
  })

function vote(meeting, by, choice, member = by) {
  const { id: poll, question } = meeting.told('admins', 'poll')
  return meeting.ask(by, { type: 'vote', poll, question, vote: choice, for: member })
}

function end(meeting) {
  if (meeting.view.poll) assert.equal(meeting.ask(1, { type: 'endpoll' }), 'done')
  meeting.wait(10_000)
  return meeting.told('everyone', 'pollend')
}

test('a result has the votes in advance, online and on paper, in heads and in shares', () => {
  const meeting = opened([
    [5, 0],
    [6, 0],
    [7, 1],
  ])
  meeting.ask(1, { type: 'checkin', user: 3, way: 'paper' })
  assert.equal(put(meeting, { majority: presets['fr-copro'].majorities.ordinary }), 'done')
  vote(meeting, 2, 1)
  meeting.reload()
  meeting.ask(1, { type: 'papercount', poll: 1, votes: [{ member: 3, answer: 0 }] })
  meeting.ask(1, { type: 'confirmcount', poll: 1, version: 1 })
  const { tally, outcome } = end(meeting)
  assert.deepEqual(
    [tally, outcome.advance.tally, outcome.hall.tally],
    [
      [3, 2, 0],
      [2, 1, 0],
      [1, 0, 0],
    ],
  )
  assert.deepEqual(outcome.shares.parts, {
    advance: ['11', '7', '0'],
    online: ['0', '2', '0'],
    paper: ['3', '0', '0'],
  })
  assert.deepEqual([outcome.electors, outcome.notVoted, outcome.carried], [6, 1, true])
})

test('while there is a quorum, nothing that is told or recorded before the count depends on the choices, not even where a yes lapses', () => {
  for (const ending of ['abortpoll', 'census']) {
    const [one, other] = [0, 1].map((choice) => {
      const quorum = { at: 'vote', need: [1, 5], atLeast: true, represented: true }
      const meeting = opened(
        [2, 5, 6, 7].map((member) => [member, choice]),
        { text: 'Amended', rules: { quorum }, advance: { replacedBy: 'voting' } },
      )
      assert.equal(put(meeting), 'advanceChanged')
      assert.equal(put(meeting, { advanceKnown: true }), 'done')
      vote(meeting, 1, 0)
      meeting.come(5)
      meeting.look()
      meeting.ask(1, { type: ending })
      return [meeting.log.filter((entry) => typeof entry === 'string'), meeting.lines]
    })
    assert.deepEqual(one, other)
    assert.match(one[0].join(), /"tally":\[1,0,0\]/)
  }
})

test('a secret vote that misses its quorum shows nothing of the choices in advance', () => {
  const [one, other] = [0, 1].map((choice) => {
    const quorum = { at: 'vote', need: [1, 2], atLeast: true, represented: true }
    const meeting = opened([[5, choice]], { text: 'Amended', here: [1, 2, 3, 4], rules: { quorum } })
    const answer = put(meeting, { mode: 'secret', advanceKnown: true })
    assert.match(answer, /quor/i)
    return [answer, meeting.log.filter((entry) => typeof entry === 'string'), meeting.lines]
  })
  assert.deepEqual(one, other)
})

test('in France a yes to an amended motion counts as absent, and the other answers stand', () => {
  const meeting = opened(
    [
      [5, 0],
      [6, 1],
      [7, 2],
    ],
    { text: 'Replace it' },
  )
  put(meeting, { advanceKnown: true })
  const { outcome } = end(meeting)
  assert.deepEqual([outcome.tally, outcome.electors], [[0, 1, 1], 4])
  assert.ok(meeting.lines.includes('Question 1: votes in advance that lapsed with its change: Member 5'))
})

test('the rules say whether attending, voting again or a proxy holder replaces a vote in advance', () => {
  const tallyWith = (advance, act?) => {
    const meeting = opened(
      [
        [2, 0],
        [5, 0],
      ],
      { advance },
    )
    meeting.ask(1, { type: 'mandate', principal: 5, holder: 2 })
    put(meeting)
    act?.(meeting)
    return end(meeting).tally
  }
  const both = (meeting) => [vote(meeting, 2, 1), vote(meeting, 2, 1, 5)]
  assert.deepEqual(tallyWith({}), [0, 0, 0])
  assert.deepEqual(tallyWith({ byHolder: false }, both), [1, 1, 0])
  assert.deepEqual(tallyWith({ replacedBy: 'voting' }), [2, 0, 0])
  assert.deepEqual(tallyWith({ replacedBy: 'voting' }, both), [0, 2, 0])
})

test('who comes during the vote replaces theirs only if latecomers vote, and who has left before keeps it', () => {
  for (const latecomersVote of [true, false]) {
    const meeting = opened(
      [
        [2, 1],
        [5, 0],
      ],
      { rules: { latecomersVote } },
    )
    meeting.go(2, 'left')
    put(meeting)
    meeting.come(5)
    assert.deepEqual(end(meeting).tally, [latecomersVote ? 0 : 1, 1, 0])
  }
})

test('the barred, the struck and those of another class have no vote in advance', () => {
  const meeting = opened([5, 6, 7, 8].map((member) => [member, 0]))
  meeting.ask(1, { type: 'roll', user: 6, entitled: false, reason: 'sold' })
  const terms = { barred: [5], class: { name: 'Stairs A', members: [1, 5, 6, 8] } }
  assert.equal(put(meeting, terms), 'advanceBarred')
  put(meeting, { ...terms, advanceKnown: true })
  assert.equal(end(meeting).outcome.advance.cast, 1)
})

test('they count for the quorum if the rules say so, each member once', () => {
  const quorum = { at: 'vote', need: [1, 2], atLeast: true, represented: true }
  const votes = [2, 5, 6, 7].map((member) => [member, 0])
  const counting = opened(votes, { rules: { quorum } })
  const { present, advance, advanceVoters, quorate } = counting.told('everyone', 'assembly')
  assert.deepEqual([present, advance, advanceVoters, quorate], [2, 3, 4, true])
  assert.equal(put(counting), 'done')
  assert.equal(put(opened(votes, { rules: { quorum }, advance: { quorum: false } })), 'noQuorum')
})

test('a question that cannot take them is put only once the chair knows, and the record says so', () => {
  for (const [terms, code] of [
    [{ mode: 'secret' }, 'advanceSecret'],
    [{ manner: 'paper' }, 'advanceSecret'],
    [{ manner: 'assent' }, 'advanceUncounted'],
    [{ kind: 'choice', answers: ['Tiles', 'Slate'] }, 'advanceOther'],
    [{ answers: ['Yes', 'No'], roles: ['yes', 'no'] }, 'advanceOther'],
  ] as const) {
    const meeting = opened([[9, 1]], { here: [1, 2, 3, 4, 5] })
    assert.equal(put(meeting, terms), code)
    assert.equal(put(meeting, { ...terms, advanceKnown: true }), 'done')
    assert.ok(meeting.lines.includes('Question 1 has a rule: votes in advance that do not count in it: 1'))
    assert.equal(meeting.view.poll?.ledger.held.size, 0)
  }
})

test('no declaration passes over them, whatever the chair knows', () => {
  const terms = { declared: { result: 'carried' }, advanceKnown: true }
  assert.equal(put(opened([[9, 1]]), terms), 'advanceToCount')
})

test('each further vote on the motion has them again, and a further question on its item does not', () => {
  const meeting = opened([[5, 0]])
  put(meeting)
  end(meeting)
  assert.equal(put(meeting, { question: 'Roof: shall we ask for another offer?' }), 'advanceOther')
  for (const repeats of [1, 2]) {
    assert.equal(put(meeting, { repeats }), 'done')
    assert.deepEqual(end(meeting).tally, [1, 0, 0])
  }
})

test('marks follow their names into another order, and into a run-off if the rules say so', () => {
  const votes = [
    [5, [1, 0, 0]],
    [6, [0, 1, 0]],
    [7, [0, 0, 1]],
    [8, [1, 0, 0]],
  ]
  const asking = (answers, more = {}) => ({ kind: 'election', election: council.election, answers, ...more })
  const meeting = opened(votes, { asked: council })
  assert.equal(put(meeting, asking(['C', 'A', 'B'])), 'done')
  assert.deepEqual(end(meeting).tally, [1, 2, 1])
  assert.equal(put(meeting, asking(['C', 'A'], { repeats: 1, advanceKnown: true })), 'done')
  const { tally, outcome } = end(meeting)
  assert.deepEqual([tally, outcome.blank], [[1, 2], 0])
  assert.equal(
    put(opened(votes, { asked: council, advance: { otherNames: 'lapse' } }), asking(['C', 'A'])),
    'advanceOther',
  )
  const election = { method: 'scottish', seats: 1 }
  const ranked = opened([[5, [1, 3, 2]]], { asked: { ...council, election } })
  put(ranked, asking(['B', 'C'], { election, advanceKnown: true }))
  assert.deepEqual(end(ranked).tally, [0, 1])
})

test('the usual words of each desk ask the same, and no other words do, whatever the rule for amendments', () => {
  for (const language of completeLanguages) {
    const desk = translation(language, 'desk')
    const question = formTextsIn(language)('usual', { title: 'Roof' })
    const answers = roles.map((role) => desk[`answer.${role}`])
    assert.equal(put(opened([[5, 0]]), { question, answers, roles }), 'done', language)
  }
  for (const amended of ['lapse', 'yesLapses', 'stand'])
    assert.equal(
      put(opened([[5, 0]], { advance: { amended } }), { question: 'Postpone Roof?' }),
      'advanceOther',
    )
})

test('another majority leaves them out, but for a repeated vote', () => {
  const asked = { ...roof, needs: { majority: houseRules.majorities.ordinary, by: null } }
  const majority = { base: 'cast', need: [9, 10], atLeast: true, tie: 'fails' }
  const meeting = opened([[5, 0]], { asked })
  assert.equal(put(meeting, { majority }), 'advanceOther')
  assert.equal(put(meeting), 'done')
  end(meeting)
  assert.equal(put(meeting, { majority, repeats: 1 }), 'done')
})

test('it stands again once a check-in is undone, or a short visit has ended', () => {
  const meeting = opened(
    [5, 6, 7].map((member) => [member, 0]),
    { rules: { latecomersVote: true } },
  )
  put(meeting)
  for (const way of ['device', null]) assert.equal(meeting.ask(1, { type: 'checkin', user: 5, way }), 'done')
  for (const [member, how] of [
    [6, 'left'],
    [7, 'lost'],
  ] as const) {
    meeting.come(member)
    meeting.go(member, how)
  }
  assert.deepEqual(end(meeting).tally, [3, 0, 0])
})

test('it stands again if the check-in came before the vote, and not while the check-in stays', () => {
  const meeting = opened([5, 6, 7, 8].map((member) => [member, 0]))
  const ask = (command) => assert.equal(meeting.ask(1, command), 'done')
  for (const user of [5, 6, 7, 8]) ask({ type: 'checkin', user, way: user < 7 ? 'device' : 'paper' })
  put(meeting)
  for (const user of [5, 7]) ask({ type: 'checkin', user, way: null })
  meeting.reload()
  ask({ type: 'papercount', poll: 1, votes: [{ member: 8, answer: 1 }] })
  ask({ type: 'confirmcount', poll: 1, version: 1 })
  assert.deepEqual(end(meeting).tally, [2, 1, 0])
})

test('an unopposed election counts heads or shares as it was prepared, whatever motions count', () => {
  for (const [by, majorities, elected] of [
    ['heads', { ordinary: presets['fr-copro'].majorities.ordinary }, [0]],
    ['shares', { ...houseRules.majorities, weighed: presets['fr-copro'].majorities.ordinary }, []],
  ] as const) {
    const meeting = opened([], { here: [1, 2, 9], rules: { majorities } })
    assert.equal(
      put(meeting, { kind: 'election', answers: ['A'], election: onEachName({ seats: 1, by }) }),
      'done',
    )
    for (const member of [1, 2, 9]) assert.equal(vote(meeting, member, [member === 9 ? -1 : 1]), 'done')
    assert.deepEqual(end(meeting).outcome.election.elected, elected)
  }
})

test('in a show of hands each member counts once, after any series of check-ins, mistakes and restarts', async () => {
  const step = fc.tuple(fc.constantFrom(5, 6, 7), fc.constantFrom('comes', 'leaves', 'mistake', 'restart'))
  await fc.assert(
    fc.property(fc.array(step), (steps) => {
      const meeting = opened([5, 6, 8].map((member) => [member, 0]))
      const ask = (command) => assert.equal(meeting.ask(1, command), 'done')
      ask({ type: 'mandate', principal: 8, holder: 7 })
      for (const user of [5, 6, 7]) ask({ type: 'checkin', user, way: 'paper' })
      assert.equal(put(meeting, { manner: 'hands' }), 'done')
      const restored = new Set()
      for (const [user, act] of steps) {
        if (act === 'restart') meeting.reload()
        else
          ask({ type: 'checkin', user, way: act === 'comes' ? 'paper' : null, wasMistake: act === 'mistake' })
        if (act === 'mistake') restored.add(user)
        if (act === 'comes') restored.delete(user)
      }
      const hands = 6 - restored.size
      const count = (papers) => ({ type: 'papercount', poll: 1, totals: { papers, tally: [0, papers, 0] } })
      assert.notEqual(meeting.ask(1, count(hands + 1)), 'done')
      ask(count(hands))
      ask({ type: 'confirmcount', poll: 1, version: 1 })
      assert.deepEqual(end(meeting).tally, [restored.size, hands, 0])
    }),
    { numRuns: casesOf(100) },
  )
})

test('beside phones each member counts once, after any series of check-ins, mistakes and restarts', async () => {
  const step = fc.tuple(fc.constantFrom(5, 6, 7), fc.constantFrom('comes', 'leaves', 'mistake', 'restart'))
  await fc.assert(
    fc.property(fc.array(step), (steps) => {
      const meeting = opened([5, 6, 8].map((member) => [member, 0]))
      const ask = (command) => assert.equal(meeting.ask(1, command), 'done')
      ask({ type: 'mandate', principal: 8, holder: 7 })
      for (const user of [5, 6, 7]) ask({ type: 'checkin', user, way: 'paper' })
      assert.equal(put(meeting, { hallTotals: true }), 'done')
      assert.equal(vote(meeting, 2, 2), 'done')
      const restored = new Set()
      for (const [user, act] of steps) {
        if (act === 'restart') meeting.reload()
        else
          ask({ type: 'checkin', user, way: act === 'comes' ? 'paper' : null, wasMistake: act === 'mistake' })
        if (act === 'mistake') restored.add(user)
        if (act === 'comes') restored.delete(user)
      }
      // Member 7 has a hand of their own, and one for 8.
      const hands = 4 - restored.size - Number(restored.has(7))
      const { size, voters } = meeting.told('admins', 'papercount')
      assert.deepEqual([size, voters.length], [hands, hands])
      if (hands === 0) return assert.deepEqual(end(meeting).tally, [3, 0, 1])
      const count = (papers) => ({ type: 'papercount', poll: 1, totals: { papers, tally: [0, papers, 0] } })
      assert.equal(meeting.ask(1, count(hands + 1)), 'tooManyPapers')
      for (const user of restored) {
        const votes = [{ member: user === 7 ? 8 : user, answer: 1 }]
        assert.equal(meeting.ask(1, { type: 'papercount', poll: 1, votes }), 'notOnPaper')
      }
      ask(count(hands))
      ask({ type: 'confirmcount', poll: 1, version: 1 })
      assert.deepEqual(end(meeting).tally, [restored.size, hands, 1])
    }),
    { numRuns: casesOf(100) },
  )
})

test('the hall takes names once somebody is there whose vote in advance only another vote replaces', () => {
  const meeting = opened([[5, 0]], { advance: { replacedBy: 'voting' } })
  const ask = (command) => meeting.ask(1, command)
  const totals = { type: 'papercount', poll: 1, totals: { papers: 1, tally: [0, 1, 0] } }
  ask({ type: 'checkin', user: 6, way: 'paper' })
  assert.deepEqual([put(meeting, { hallTotals: true }), ask(totals)], ['done', 'done'])
  ask({ type: 'checkin', user: 5, way: 'paper' })
  meeting.reload()
  const { form, count } = meeting.told('admins', 'papercount')
  assert.deepEqual([form, count, ask(totals)], ['votes', undefined, 'invalid'])
  ask({ type: 'papercount', poll: 1, votes: [{ member: 6, answer: 1 }] })
  ask({ type: 'confirmcount', poll: 1, version: 2 })
  assert.deepEqual(end(meeting).tally, [1, 1, 0])
})

test('a stored No that had the role of a yes counts as no, unless its ballot said otherwise', () => {
  const answers = ['Non', 'Oui', 'Abstention']
  const terms = { answers, roles: ['no', 'yes', 'abstain'] }
  const meeting = opened([[5, 0]], { asked: { ...roof, answers } })
  assert.equal(put(meeting, terms), 'done')
  const { yes, no } = end(meeting).outcome
  assert.deepEqual([yes, no], [0, 1])
  const asked = { ...roof, answers, showsRoles: true }
  assert.equal(put(opened([[5, 0]], { asked }), terms), 'advanceChanged')
})

test('the vote in advance of somebody who had gone counts again, and the desk asks alike whatever it says', () => {
  const rules = { quorum: { at: 'vote', persons: 3, represented: true } }
  for (const answer of [0, 1]) {
    const meeting = opened([[5, answer]], { rules, advance: { quorum: true, replacedBy: 'attending' } })
    meeting.ask(1, { type: 'checkin', user: 5, way: 'device' })
    assert.equal(put(meeting), 'done')
    assert.equal(meeting.look().missing.silent.stake, 'result')
    assert.equal(meeting.ask(1, { type: 'endpoll', gone: [5] }), 'done')
    const { tally, electors, attendance } = meeting.view.result.outcome
    const { present, advance, quorate } = attendance.census
    assert.deepEqual([tally[answer], electors, present, advance, quorate], [1, 3, 2, 1, true])
  }
})
