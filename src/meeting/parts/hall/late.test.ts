import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../test/support/assembly.ts'
import { PureMeeting } from '../../../../test/support/pure-meeting.ts'
import { attendeeOf } from '../../../../test/support/view.ts'

const question = 'Roof: do you agree?'
const roles = ['yes', 'no', 'abstain']
const asked = {
  title: 'Roof',
  text: '',
  question: null,
  kind: 'motion',
  answers: ['Oui', 'Non', 'Abstention'],
  roles,
}
const advance = {
  days: null,
  quorum: true,
  replacedBy: 'attending',
  byHolder: true,
  amended: 'lapse',
  otherNames: 'lapse',
}

/** 1 and 2 are online, and 3 has no phone. 4 and 5 have voted No in advance. 2 holds the proxy of 6, and 7 that of 5. */
function voting(presence = 'suspends') {
  const meeting = new PureMeeting([1, 2, 3, 4, 5, 6, 7].map((one) => [one, attendeeOf(one).name, false]))
  meeting.advance = { voters: [4, 5], given: [{ item: 1, asked, votes: [4, 5].map((one) => [one, 1]) }] }
  const chair = (frame): void => assert.equal(meeting.ask(1, frame), 'done')
  const checkIn = (user, way = 'paper') => chair({ type: 'checkin', user, way })
  const put = () =>
    chair({
      type: 'newpoll',
      kind: 'motion',
      question,
      minutes: 5,
      item: 1,
      purpose: 'motion',
      hallTotals: true,
      advanceKnown: true,
    })
  for (const one of [1, 2]) meeting.come(one)
  const mandates = { ...houseRules.mandates, presence }
  chair({ type: 'rules', rules: { ...houseRules, quorum: null, latecomersVote: true, mandates, advance } })
  chair({ type: 'item', title: 'Roof' })
  chair({ type: 'mandate', principal: 6, holder: 2 })
  chair({ type: 'mandate', principal: 5, holder: 7 })
  chair({ type: 'open' })
  checkIn(3)
  put()
  return {
    ...{ meeting, chair, checkIn, put },
    vote: (by, member = by) => meeting.ask(by, { type: 'vote', question, vote: 0, for: member }),
    confirm: () => {
      chair({ type: 'papercount', poll: 1, totals: { papers: 1, tally: [1, 0, 0] } })
      chair({ type: 'confirmcount', poll: 1, version: 1 })
    },
    end: () => {
      if (meeting.view.poll) chair({ type: 'endpoll', poll: 1, to: 'count' })
      const { tally, outcome } = meeting.told('everyone', 'pollend')
      return [...tally, outcome.electors]
    },
  }
}

for (const presence of ['suspends', 'revokes'])
  test(`a check-in after the hands were counted counts from the next question, if presence ${presence} a proxy`, () => {
    const { meeting, checkIn, put, vote, confirm, end } = voting(presence)
    confirm()
    for (const late of [4, 6, 7]) checkIn(late)
    meeting.reload()
    assert.deepEqual([vote(1), vote(2, 6), vote(2)], ['done', 'done', 'done'])
    assert.equal(meeting.view.poll, null, 'the question waits for no latecomer')
    assert.deepEqual(end(), [4, 2, 0, 6])
    assert.equal(meeting.view.assembly.mandates.get(6)?.holder, presence === 'revokes' ? undefined : 2)
    meeting.wait(60_000)
    put()
    const onPaper = meeting.told('admins', 'papercount').voters.map(({ member }) => member)
    assert.deepEqual(onPaper.sort(), [3, 4, 5, 6, 7])
  })

test('a latecomer who connects after all, or goes to the booth, has their vote', () => {
  const { meeting, chair, checkIn, vote, confirm } = voting('revokes')
  confirm()
  for (const late of [4, 6]) checkIn(late)
  meeting.come(4)
  assert.equal(vote(4), 'done')
  const key = 'B'.repeat(54)
  chair({ type: 'setbooth', key })
  chair({ type: 'openbooth', user: 6 })
  assert.equal(vote(2, 6), 'notHeld')
  assert.equal(meeting.ask(6, { type: 'vote', question, vote: 1, for: 6 }, key), 'done')
  assert.equal(meeting.view.assembly.mandates.get(6), undefined)
})

test('a check-in with a phone that is corrected to none cancels no vote in advance', () => {
  const { checkIn, confirm, end } = voting()
  confirm()
  for (const way of ['device', 'paper']) checkIn(4, way)
  assert.deepEqual(end().slice(0, 3), [1, 2, 0])
})

test('after the deadline no check-in cancels a vote in advance', () => {
  const { meeting, checkIn, confirm, end } = voting()
  meeting.come(4)
  meeting.go(4, 'left')
  meeting.wait(6 * 60_000)
  checkIn(4, 'device')
  confirm()
  assert.deepEqual(end(), [1, 2, 0, 6])
})
