// The acts and figures are those of Stratum 0's general meeting of 15 December 2012. Words and names are made up.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../support/assembly.ts'
import {
  assertDecided,
  election,
  memberNames,
  motion,
  RealMeeting,
  report,
  subItems,
} from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const rules = {
  quorum: { at: 'opening', need: [23, 100], atLeast: true, represented: false },
  mandates: { ...houseRules.mandates, allowed: false },
  majorities: {
    ordinary: { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' },
    statutes: { base: 'cast', need: [3, 4], atLeast: true, tie: 'fails' },
  },
  secretVotes: true,
  signatures: ['secretary'],
}
const agenda = [
  election('Chair'),
  election('Minute taker'),
  report('Reports'),
  motion('Discharge', 'The board is discharged.'),
  election('Returning officer'),
  motion('Method', 'Ballots are by approval, and a winner needs more than half.'),
  ...['President', 'Vice-president', 'Treasurer', 'Further seats'].map((title) => election(title)),
  report('Statutes'),
  ...subItems(...[1, 2, 3, 4].map((n) => motion(`Change ${n}`, `Rule ${n} is changed.`))),
  report('Fees'),
  ...subItems(motion('Reduced fee', 'The reduced fee stays.'), motion('Full fee', 'The full fee rises.')),
  report('Direct debit'),
  motion('Working groups', 'Two working groups are formed.'),
  report('New rooms'),
  motion('Last minutes', 'The last minutes are approved.'),
]

async function elect(meeting: RealMeeting, title: string, marks: object, { papers, seats = 1, invalid = 0 }) {
  const answers = Object.keys(marks)
  for (const name of answers) await meeting.nominate(title, name)
  const terms = {
    kind: 'election',
    manner: 'paper',
    majority: 'ordinary',
    office: 'signer',
    answers,
    election: { method: 'approval', seats },
  }
  return await meeting.count(title, terms, {
    totals: { papers: papers - invalid, tally: Object.values(marks) },
    invalid,
  })
}

async function electBoard(meeting: RealMeeting) {
  const { ids } = meeting
  await elect(meeting, 'President', { Ada: 23, Bo: 15 }, { papers: 25 })
  await meeting.accept('President', 'Ada')

  await meeting.leave('Dag')
  await meeting.add(
    motion('Marked papers', 'Eli may hand in the papers of Dag.', {
      mover: 'Fay',
      before: meeting.item('Vice-president').id,
    }),
  )
  await meeting.hands('Marked papers', [11, 7, 5])
  await meeting.give({
    type: 'mandate',
    principal: ids.Dag,
    holder: ids.Eli,
    waiver: 'The meeting allowed it',
  })

  assert.ok(
    (await elect(meeting, 'Vice-president', { Bo: 20, Gus: 20, Hana: 5 }, { papers: 25, invalid: 1 })).tied,
  )
  await meeting.on('Vice-president', 'stand', { user: ids.Gus, accept: false })
  await meeting.accept('Vice-president', 'Bo')
  await elect(meeting, 'Treasurer', { Ivo: 23, Jo: 5 }, { papers: 23 })
  await meeting.accept('Treasurer', 'Ivo')
  await meeting.give({ type: 'minute', text: 'Ivo answered by telephone.' })
  const others = memberNames(18).slice(10)
  const marks = [21, 20, 18, 16, 13, 9, 9, 8].map((votes, n) => [others[n], votes])
  await elect(meeting, 'Further seats', Object.fromEntries(marks), { papers: 24, seats: 3 })
  await meeting.accept('Further seats', ...others.slice(0, 3))
  await meeting.give({ type: 'mandate', principal: ids.Dag, holder: null })
}

test('a club elects its board on paper, and changes its statutes by hands', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 59, 'Bo')
  meeting.ids.Kim = (await meeting.club.addMembers([{ name: 'Kim', entitled: false, isVoteless: true }]))[0]
  await meeting.call(agenda, rules)
  await meeting.open('Kim', ...memberNames(24).filter((name) => name !== 'Ivo'))
  for (const [title, name, office] of [
    ['Chair', 'Ada', 'chair'],
    ['Minute taker', 'Bo', 'secretary'],
  ]) {
    await meeting.assent(title, { bloc: [name], office })
    await meeting.accept(title, name)
  }
  await meeting.take('Reports')
  await meeting.arrive('Member 25', 'Member 26')
  await meeting.hands('Discharge', [19, 0, 5])
  await meeting.declare('Returning officer', { result: 'carried' }, { bloc: ['Cleo'], office: 'teller' })
  await meeting.accept('Returning officer', 'Cleo')
  await meeting.assent('Method')
  await electBoard(meeting)

  const statutes = { majority: 'statutes' }
  await meeting.leave('Member 26')
  await meeting.hands('Change 1', [22, 0, 1], statutes)
  await meeting.leave('Member 25')
  await meeting.hands('Change 2', [17, 0, 5], statutes)
  await meeting.hands('Change 3', [0, 15, 6], statutes)
  await meeting.give({ type: 'minute', text: 'Ada ruled that it cannot be reworded without notice.' })
  await meeting.hands('Change 4', [5, 11, 6], statutes)
  await meeting.hands('Reduced fee', [22, 0, 0])
  await meeting.hands('Full fee', [5, 13, 3])
  await meeting.take('Direct debit')
  await meeting.give({ type: 'minute', text: 'A straw poll found little interest.' })
  await meeting.declare('Working groups', { result: 'carried' })
  await meeting.give({ type: 'task', title: 'Look after the first group', user: meeting.ids.Hana })
  await meeting.on('New rooms', 'keepopen')
  await meeting.hands('Last minutes', [17, 0, 4])

  const { facts, text, decisions } = await meeting.finish()
  assertDecided(
    decisions,
    'Discharge | carried | The board is discharged. | Carried: 19 for, 0 against, 5 abstentions.',
    'President | elected | Elected: Ada. The election was accepted',
    'Marked papers | carried | Eli may hand in the papers of Dag. | Carried: 11 for, 7 against, 5 abstentions.',
    'Vice-president | elected | Elected: Bo. Gus withdrew after a tie.',
    'Treasurer | elected | Elected: Ivo.',
    'Further seats | elected | Elected: Member 11, Member 12, and Member 13.',
    'Statutes: Change 1 | carried | Rule 1 is changed. | Carried: 22 for, 0 against, 1 abstention.',
    'Statutes: Change 2 | carried | Rule 2 is changed. | Carried: 17 for, 0 against, 5 abstentions.',
    'Statutes: Change 3 | rejected | Rule 3 is changed. | Rejected: 0 for, 15 against, 6 abstentions.',
    'Statutes: Change 4 | rejected | Rule 4 is changed. | Rejected: 5 for, 11 against, 6 abstentions.',
    'Fees: Reduced fee | carried | The reduced fee stays. | Carried: 22 for, 0 against.',
    'Fees: Full fee | rejected | The full fee rises. | Rejected: 5 for, 13 against, 3 abstentions.',
    'New rooms | postponed',
    'Last minutes | carried | The last minutes are approved. | Carried: 17 for, 0 against, 4 abstentions.',
  )
  assert.match(text, /Teller: Cleo/)
  assert.deepEqual(text.match(/\w+ \w+ Not announced/g), ['Marked papers Not announced'])
  assert.equal(facts.polls.filter(({ item }) => item === meeting.item('Vice-president').id).length, 1)
  assert.match(text, /24 present and 1 represented.*Dag yes until [\d:]+ \([^)]*\) Eli/)
  assert.match(
    text,
    /Item 11\.3: Change 3 As moved.*Ada ruled.*Item 11\.4.*straw poll.*To do: Look after the first group\. Hana/,
  )
  assert.deepEqual([text.match(/_ Secretary, Bo/g).length, text.match(/_ Signatory, /g).length], [1, 6])
})
