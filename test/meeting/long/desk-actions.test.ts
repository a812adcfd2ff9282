// In each phase, every action that the desk offers is taken, and every other is refused or changes nothing.
import assert from 'node:assert/strict'
import { after, describe, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { makeElection } from '../../support/election.ts'
import { answersOf, election, inHours, type LongVote, makeLongVote } from '../../support/long-vote.ts'
import { moveTime } from '../../support/move-time.ts'

const club = await openAssociation({ after }, ['-rate', '0'])
const [ada, bo, cy] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }, { name: 'Cy' }])
const reason = 'A slip'
const questions = [election('Treasurer', ['Pia', 'Quin', 'Rae'])]
const make = (terms = {}, phase = 'open') =>
  makeLongVote(club, { chair: ada, questions, phase, terms: { hasComments: true, ...terms } })

async function ended(terms: object, phase): Promise<LongVote> {
  const vote = await make(terms)
  await vote.cast(bo, [1, 0, 0])
  await vote.timeUp()
  await vote.reaches(phase)
  return vote
}

const states: Record<string, [string, () => Promise<LongVote>]> = {
  'a draft': ['plan', () => make({}, 'draft')],
  waiting: ['calloff notice plan', () => make({}, 'waiting')],
  open: ['calloff elector extension newElector notice paper reply withdrawal', () => make()],
  'waiting for paper': ['count elector paper', () => ended({ paperDays: 2 }, 'collecting')],
  interrupted: [
    'calloff count elector extension newElector notice paper reply withdrawal',
    async () => {
      const vote = await make()
      await moveTime(
        club.db.sql,
        vote.id,
      )`update plenum.long_vote set phase = 'interrupted', until = now() where meeting_id = ${vote.id}`
      return vote
    },
  ],
  'secret and short of ballots': [
    'calloff elector extension newElector notice withdrawal',
    async () => {
      const { vote } = await makeElection(club, { chair: ada, questions, terms: { leastBallots: 2 } })
      await vote.timeUp()
      await vote.reaches('interrupted')
      return vote
    },
  ],
  'waiting for postal ballots': [
    'elector slips',
    async () => {
      const { vote } = await makeElection(club, { chair: ada, questions, terms: { byPost: true } })
      await vote.timeUp()
      await vote.reaches('collecting')
      return vote
    },
  ],
  counted: ['announce notice passover', () => ended({ holdDays: 2 }, 'counted')],
  over: ['passover', () => ended({}, 'over')],
}

const bodies = {
  notice: { text: 'A typo' },
  paper: { member: ada, receivedOn: inHours(-24).slice(0, 10), answers: answersOf([[0, 1, 0]]) },
  reply: { text: 'Thank you' },
  elector: { member: cy, entitled: false, reason },
  newElector: { member: bo, reason },
  withdrawal: { item: 1, answer: 2, reason },
  passover: { item: 1, name: 'Pia', cause: 'declined', reason },
  extension: { until: `${inHours(500)}:00Z` },
  count: { reason },
  slips: { add: [bo] },
  calloff: { reason },
  abandon: { reason },
  announce: {},
}

describe('the desk offers exactly the actions that are taken', { concurrency: true }, () => {
  for (const [state, [expected, prepare]] of Object.entries(states))
    test(`when the vote is ${state}`, async () => {
      let vote = await prepare()
      const { actions, plan, phase } = await vote.desk()
      assert.equal(actions.toSorted().join(' '), expected)
      for (const [action, body] of Object.entries({ plan, ...bodies })) {
        if ((await vote.phase()) !== phase) vote = await prepare()
        const { status, text } = await vote.at(
          vote.officers,
          action === 'newElector' ? 'elector' : action,
          body,
        )
        const isRepeat = action === 'announce' && phase === 'over'
        assert.equal(status, actions.includes(action) || isRepeat ? 200 : 409, `${action}: ${text}`)
      }
    })
})
