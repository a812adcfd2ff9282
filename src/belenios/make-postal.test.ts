import assert from 'node:assert/strict'
import { test } from 'node:test'
import { curve } from './curve.ts'
import { checkBallot } from './make-count.ts'
import { makePostalBallot } from './make-postal.ts'
import { electionText } from './make-setup.ts'

const answers = ['Pia', 'Quin']
const election = electionText(
  {
    group: curve.name,
    uuid: '123456789ABCDE',
    name: 'Board',
    description: '',
    questions: [
      { type: 'summed', question: 'Chair', answers, blank: true, min: 1, max: 1 },
      { type: 'ranked', question: 'Warden', answers },
    ],
  },
  curve.generator.power(7n),
)
const paper = (credential: string, chair: number[] | null) => ({ credential, choices: [chair, [1, 2]] })
const [flo, gus] = [paper('flo', [1, 0]), paper('gus', null)]
const ballotOf = (papers, place = 0, key = '7') =>
  makePostalBallot({ group: curve.name, election, papers }, place, key)

// If this code changes, `purpose` has to change too.
test('the same papers always give the same valid ballot', async () => {
  const { ballot, tracker } = await ballotOf([flo, gus])
  assert.equal(checkBallot(election, ballot).tracker, tracker)
  assert.equal(tracker, 'TCdPNapYOAQ4xOH1QsinZGEW3eLXZNc1U9nI7mQ10lc')
})

test('no random number is used twice: in a ballot, in a count, in another count, or with another key', async () => {
  const ballots = [
    await ballotOf([flo, gus]),
    await ballotOf([flo, gus], 1),
    await ballotOf([flo, paper('gus', [0, 1])]),
    await ballotOf([flo, paper('hal', null)]),
    await ballotOf([flo, gus], 0, '8'),
  ]
  const drawn = ballots.flatMap(({ ballot }) => ballot.match(/"(alpha|challenge|response)":"\w+"/g))
  assert.equal(new Set(drawn).size, drawn.length)
})
