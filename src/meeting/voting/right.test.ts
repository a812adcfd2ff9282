import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import { PureMeeting } from '../../../test/support/pure-meeting.ts'
import { attendeeOf } from '../../../test/support/view.ts'

/** Members 1 to 6 are on the roll. */
function opened(here: number[], rules = {}) {
  const meeting = new PureMeeting([1, 2, 3, 4, 5, 6].map((one) => [one, attendeeOf(one).name, false]))
  const chair = (frame: object): string => meeting.ask(1, frame)
  for (const one of here) meeting.come(one)
  chair({ type: 'rules', rules: { ...houseRules, quorum: null, ...rules } })
  chair({ type: 'open' })
  return {
    ...{ meeting, chair },
    put: (terms = {}) =>
      assert.equal(chair({ type: 'newpoll', kind: 'motion', question: 'Q', minutes: 5, ...terms }), 'done'),
    vote: (by: number, vote: number, member = by) =>
      meeting.ask(by, { type: 'vote', question: 'Q', vote, for: member }),
    checkIn: (user: number, way = 'paper') => assert.equal(chair({ type: 'checkin', user, way }), 'done'),
    enter: (...members: number[]) =>
      chair({ type: 'papercount', poll: 1, votes: members.map((member) => ({ member, answer: 0 })) }),
    confirm: (version: number, by = 1) => meeting.ask(by, { type: 'confirmcount', poll: 1, version }),
    onPaper: () =>
      meeting
        .told('admins', 'papercount')
        .voters.map(({ member }) => member)
        .sort(),
    result: () => meeting.told('everyone', 'pollend'),
  }
}

test('a question waits for a member whose link is replaced', () => {
  const { meeting, put, vote, result } = opened([1, 2, 3, 4])
  put()
  for (const [n, answer] of [0, 0, 1].entries()) vote(n + 1, answer)
  meeting.changeLinks({ replaced: [4] })
  assert.equal(result(), undefined)
  meeting.come(4)
  assert.equal(vote(4, 1), 'done')
  assert.deepEqual(result().tally, [2, 2, 0])
})

test('a lost connection moves no vote to paper, but leaving does, and so does an absence from the start', () => {
  const { meeting, chair, put, vote, checkIn, onPaper } = opened([1, 2, 3, 4], {
    mandates: { ...houseRules.mandates, perHolder: null },
  })
  for (const principal of [2, 3, 4]) chair({ type: 'mandate', principal, holder: 5 })
  checkIn(5)
  meeting.go(4, 'lost')
  put()
  meeting.go(2, 'lost')
  meeting.go(3, 'left')
  meeting.reload()
  assert.deepEqual(onPaper(), [3, 4, 5])
  meeting.come(2)
  assert.equal(vote(2, 1), 'done')
})

test('whoever is checked in on paper after the count is confirmed votes online, and the usher is told', () => {
  const { meeting, put, vote, checkIn, enter, confirm } = opened([1, 2])
  checkIn(5)
  put()
  assert.deepEqual([enter(5), confirm(1)], ['done', 'done'])
  checkIn(2)
  assert.equal(meeting.told(2, 'votes').votes[0].state, 'open')
  assert.equal(meeting.look().door.people.find(({ id }) => id === 2)?.thisVote, 'device')
  assert.equal(vote(2, 1), 'done')
})

test('a longer list of voters needs a new entry, on paper and in a show of hands', () => {
  const paper = opened([1, 2])
  paper.checkIn(5)
  paper.put()
  paper.enter(5)
  paper.checkIn(6)
  assert.deepEqual(
    [paper.confirm(1), paper.enter(5, 6), paper.confirm(1), paper.confirm(2)],
    ['moreOnPaper', 'done', 'countChanged', 'done'],
  )
  const hands = opened([1, 2])
  hands.put({ manner: 'hands' })
  hands.chair({ type: 'papercount', poll: 1, totals: { papers: 2, tally: [2, 0, 0] } })
  hands.checkIn(6)
  assert.equal(hands.confirm(1), 'moreOnPaper')
})

test('an open vote takes the hall’s totals only if it was put so, and names always', () => {
  const totals = { type: 'papercount', poll: 1, totals: { papers: 1, tally: [1, 0, 0] } }
  for (const hallTotals of [undefined, false, true]) {
    const { meeting, chair, put, checkIn, enter, confirm, vote, result } = opened([1])
    checkIn(5)
    put({ hallTotals })
    assert.equal(meeting.told('admins', 'papercount').form, hallTotals ? 'totals' : 'votes')
    assert.equal(chair({ ...totals, totals: { papers: 0, tally: [0, 0, 0] }, invalid: 1 }), 'invalid')
    assert.equal(chair(totals), hallTotals ? 'done' : 'invalid')
    assert.deepEqual([enter(5), confirm(hallTotals ? 2 : 1), vote(1, 1)], ['done', 'done', 'done'])
    assert.deepEqual([result().tally, result().hallTotals], [[1, 1, 0], hallTotals])
  }
})

test('tellers learn whose hand not to count: who is barred, or has voted before their phone failed', () => {
  const { meeting, put, checkIn, vote, onPaper } = opened([1, 2])
  for (const one of [5, 6]) checkIn(one)
  put({ hallTotals: true, barred: [6] })
  vote(2, 0)
  for (const one of [2, 4]) checkIn(one)
  assert.deepEqual(onPaper(), [4, 5])
  assert.deepEqual(
    meeting.told('admins', 'papercount').notCounted,
    [6, 2].map((one) => attendeeOf(one).name),
  )
})

test('nobody joins on paper after the deadline, unless the chair gives more time', () => {
  const { meeting, chair, put, checkIn, onPaper } = opened([1, 2])
  checkIn(5)
  put()
  meeting.wait(5 * 60_000)
  for (const one of [2, 6]) checkIn(one)
  assert.deepEqual([onPaper(), meeting.told('admins', 'poll').electors], [[5], 3])
  chair({ type: 'extendpoll', minutes: 1 })
  assert.deepEqual(onPaper(), [2, 5, 6])
})

test('rules can demand that two people enter and confirm a count', () => {
  const { chair, put, checkIn, enter, confirm } = opened([1, 2], { countedByTwo: true })
  chair({ type: 'appoint', user: 2, role: 'teller' })
  checkIn(5)
  put()
  assert.deepEqual([enter(5), confirm(1), confirm(1, 2)], ['done', 'countedByTwo', 'done'])
})

test('leaving on purpose checks a member out, so that their proxy works; a lost connection does not', () => {
  const { meeting, chair, put, vote, checkIn } = opened([1, 2, 3, 4])
  for (const principal of [3, 4]) {
    checkIn(principal, 'device')
    chair({ type: 'mandate', principal, holder: 2 })
  }
  meeting.go(3, 'left')
  meeting.go(4, 'lost')
  put()
  assert.deepEqual([vote(2, 0, 3), vote(2, 0, 4)], ['done', 'notHeld'])
})

test('a banned member is not present, and no question waits for them', () => {
  const { meeting, chair, put, vote, checkIn, result } = opened([1, 2, 3])
  for (const one of [2, 3]) checkIn(one, 'device')
  put()
  meeting.go(3, 'lost')
  vote(1, 0)
  chair({ type: 'kick', user: 2, canrejoin: false })
  meeting.changeLinks({ banned: [3] })
  assert.deepEqual([result()?.ending, meeting.view.assembly?.census?.present], ['voted', 1])
})

test('a guest who holds a proxy has a name in the record of a hidden vote', () => {
  const { meeting, chair, put, vote } = opened([1, 20], {
    mandates: { ...houseRules.mandates, guests: true },
  })
  chair({ type: 'mandate', principal: 2, holder: 20 })
  put({ mode: 'hidden' })
  vote(20, 1, 2)
  vote(1, 0)
  assert.match(meeting.lines.find((line) => line.startsWith('Votes for No')) ?? '', /Member 20/)
})
