// The acts and figures are those of the meeting of SFU's Computing Science Student Society on 8 November 2002. Words and names are made up.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  election,
  memberNames,
  motion,
  RealMeeting,
  report,
  wasDeclared,
} from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'
import { until } from '../../support/until.ts'

const party = (sum: string) => `Up to ${sum} is spent on a party.`

test('a student society elects without figures, and takes two friendly amendments', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 40, 'Sue')
  const office = 'Vice-president'
  await meeting.call([
    report('Reports'),
    election(office),
    motion('Party', party('$2,000')),
    report('Lockers'),
    report('Shirts'),
  ])
  await meeting.open(...memberNames(14))
  await meeting.take('Reports', 'A vice-president has resigned.')
  await meeting.nominate(office, 'Bo', { proposer: 'Cleo', seconder: 'Dag' })
  await meeting.nominate(office, 'Eli', { proposer: 'Fay', seconder: 'Gus' })
  for (const name of ['Ada', 'Fay']) await meeting.nominate(office, name, { accept: false })
  await meeting.declare(
    office,
    { result: 'elected', winners: [1] },
    { kind: 'election', answers: ['Bo', 'Eli'], election: { method: 'single', seats: 1 } },
  )
  await meeting.give({ type: 'minute', item: null, text: 'After a recess, some stayed away.' })
  await meeting.on('Party', 'item', { mover: 'Eli', seconder: 'Bo' })
  await meeting.amendAmicably('Party', 'Cleo', 'Less', party('$1,500'))
  await meeting.amendAmicably('Party', 'Gus', 'A little more', party('$1,700'))
  await meeting.declare('Party', { result: 'carried' })
  for (const title of ['Lockers', 'Shirts']) await meeting.take(title, 'This was discussed.')
  await meeting.add(motion('Adjournment', 'The meeting ends.'))
  await meeting.declare('Adjournment', { result: 'carried' })

  const { text, decisions } = await meeting.finish()
  assert.match(
    text,
    /Bo, proposed by Cleo, seconded by Dag.*Eli, proposed by Fay, seconded by Gus.*Ada, declined.*Fay, declined/,
  )
  assert.deepEqual(decisions.slice(0, 2), [
    `${office} | elected | Elected: Eli. ${wasDeclared}`,
    `Party | carried | ${party('$1,700')} | Carried. ${wasDeclared}`,
  ])
  assert.match(
    text,
    /Item 2: Vice-president Nominated.*After a recess.*Item 3: Party Moved by: Eli Seconded by: Bo/,
  )
  assert.match(
    text,
    /Moved by: Cleo .*\[added: 1,500\].*Accepted by the mover.*Moved by: Gus .*\[added: 1,700\].*Accepted by the mover/,
  )
  assert.doesNotMatch(text, /acclamation|objection|withdrawn|voted|Vote [23]|\d+ (for,|against)|Put by Sue/i)
})

test('the text as announced is not the one that an accepted amendment has made', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 5, 'Sue')
  await meeting.call([motion('Party', party('$2,000'))])
  await meeting.open(...memberNames(5))
  await meeting.amendAmicably('Party', 'Cleo', 'Less', party('$1,500'))
  await until('the amended text', () => meeting.item('Party').text === party('$1,500'))
  await meeting.on('Party', 'amend', { original: party('$1,500'), text: party('$1,700'), title: 'More' })
  await meeting.hands('More', [4, 1, 0])
  await meeting.on('Party', 'item', { text: party('$1,700') })
  await meeting.hands('Party', [5, 0, 0])

  const { short, text } = await meeting.finish()
  assert.match(text, /As moved: Up to \$2,000.*As decided: Up to \$1,700/)
  assert.doesNotMatch(short + text, /announced/)
})
