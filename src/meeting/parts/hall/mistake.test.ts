import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../test/support/assembly.ts'
import { casesOf } from '../../../../test/support/long-form.ts'
import { PureMeeting } from '../../../../test/support/pure-meeting.ts'
import { Random, seed } from '../../../../test/support/random.ts'
import { attendeeOf } from '../../../../test/support/view.ts'

/** Members 1 to 6 of eight are online, and 2 holds the proxy of 7. Proxies end on arrival, and no new ones are taken. */
function voting(terms = {}) {
  const meeting = new PureMeeting([1, 2, 3, 4, 5, 6, 7, 8].map((one) => [one, attendeeOf(one).name, false]))
  const chair = (frame): void => assert.equal(meeting.ask(1, frame), 'done')
  for (const one of [1, 2, 3, 4, 5, 6]) meeting.come(one)
  const mandates = { ...houseRules.mandates, presence: 'revokes', until: 'opening' }
  chair({
    type: 'rules',
    rules: { ...houseRules, quorum: null, secretVotes: true, latecomersVote: true, mandates },
  })
  chair({ type: 'mandate', principal: 7, holder: 2 })
  chair({ type: 'open' })
  chair({ type: 'newpoll', kind: 'motion', question: 'Q', minutes: 5, ...terms })
  return {
    meeting,
    chair,
    checkIn: (user, way = 'paper') => chair({ type: 'checkin', user, way, fewAgree: true }),
    undo: (user) => chair({ type: 'checkin', user, way: null, wasMistake: true }),
    vote: (by, member = by) => meeting.ask(by, { type: 'vote', question: 'Q', vote: 0, for: member }),
    onPaper: () => meeting.told('admins', 'papercount').voters.map(({ member }) => member),
  }
}

test('undoing a check-in gives a phone and a proxy their votes back, and takes both from the tellers', () => {
  const { meeting, checkIn, undo, vote, onPaper } = voting({ hallTotals: true })
  for (const user of [3, 7]) checkIn(user)
  assert.deepEqual([vote(3), vote(2, 7)], ['votesInHall', 'votesInHall'])
  for (const user of [3, 7]) undo(user)
  assert.deepEqual(onPaper(), [])
  const offered = [3, 2].flatMap((user) => meeting.told(user, 'votes').votes.map(({ state }) => state))
  assert.deepEqual(offered, ['open', 'open', 'open'])
  assert.deepEqual([vote(3), vote(2, 7)], ['done', 'done'])
})

test('totals that may have the hand are dropped, and confirmed ones keep the vote', () => {
  const { meeting, chair, checkIn, undo, vote } = voting({ hallTotals: true })
  const count = { type: 'papercount', poll: 1, totals: { papers: 1, tally: [1, 0, 0] } }
  for (const user of [3, 4]) checkIn(user)
  chair(count)
  undo(3)
  assert.equal(meeting.told('admins', 'papercount').count, undefined)
  assert.equal(meeting.ask(1, { type: 'confirmcount', poll: 1, version: 1 }), 'moreOnPaper')
  chair(count)
  chair({ type: 'confirmcount', poll: 1, version: 2 })
  undo(4)
  assert.equal(vote(4), 'votesInHall')
})

test('a secret paper may be in the box, so its vote stays with the tellers', () => {
  const { checkIn, undo, onPaper } = voting({ mode: 'secret' })
  checkIn(3)
  undo(3)
  assert.deepEqual(onPaper(), [3])
})

test('after the deadline a mistaken hand is not counted, and a mistaken undoing can be mended', () => {
  const { meeting, checkIn, undo, onPaper } = voting({ hallTotals: true })
  checkIn(8)
  meeting.wait(6 * 60_000)
  undo(8)
  assert.deepEqual(onPaper(), [])
  checkIn(8)
  assert.deepEqual(onPaper(), [8])
})

test('a proxy stays ended if its member has really come', () => {
  for (const isOnline of [true, false]) {
    const { meeting, checkIn, undo } = voting()
    checkIn(7, 'device')
    if (isOnline) meeting.come(7)
    else for (const way of [null, 'device']) checkIn(7, way)
    undo(7)
    assert.equal(meeting.view.assembly.mandates.size, 0)
  }
})

test('a proxy stays ended once a vote is over in which its member may have taken part', () => {
  const { meeting, chair, checkIn, undo } = voting()
  checkIn(7)
  chair({ type: 'papercount', poll: 1, votes: [{ member: 7, answer: 1 }] })
  chair({ type: 'confirmcount', poll: 1, version: 1 })
  meeting.wait(6 * 60_000)
  undo(7)
  assert.equal(meeting.view.assembly.mandates.size, 0)
})

test('each vote has one way and counts once, after any series of check-ins, mistakes, votes and restarts', () => {
  const random = new Random(seed)
  for (let round = 0; round < casesOf(60); round++) {
    const { meeting, chair, checkIn, undo, vote, onPaper } = voting({ hallTotals: random.chance(0.5) })
    const checkedIn = new Set<number>()
    const cast = new Set<number>()
    checkIn(8)
    for (let step = 0; step < 15; step++) {
      const member = random.pick([3, 4, 7])
      const act = random.pick(['checkIn', 'undo', 'vote', 'restart'])
      if (act === 'restart') meeting.reload()
      else if (act === 'checkIn') {
        checkIn(member)
        checkedIn.add(member)
      } else if (act === 'undo') {
        undo(member)
        checkedIn.delete(member)
      } else if (!cast.has(member)) {
        assert.equal(vote(member === 7 ? 2 : member, member), checkedIn.has(member) ? 'votesInHall' : 'done')
        if (!checkedIn.has(member)) cast.add(member)
      }
    }
    const inHall = [8, ...checkedIn].filter((member) => !cast.has(member))
    assert.deepEqual(new Set(onPaper()), new Set(inHall))
    chair({ type: 'papercount', poll: 1, votes: inHall.map((member) => ({ member, answer: 1 })) })
    chair({ type: 'confirmcount', poll: 1, version: 1 })
    meeting.wait(6 * 60_000)
    assert.deepEqual(meeting.told('everyone', 'pollend').tally, [cast.size, inHall.length, 0])
  }
})
