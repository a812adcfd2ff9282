// The acts and figures are those of Fronteers' general meeting of 24 November 2010. Words and names are made up.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  assertDecided,
  election,
  memberNames,
  motion,
  RealMeeting,
  report,
  subItems,
  wasDeclared,
} from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const committees = [1, 2, 3, 4, 5, 6, 7].map((n) => `Committee ${n}`)
const request = 'The board brings better reasons next year.'
const agenda = [
  report('Committees'),
  ...subItems(...committees.map((title) => report(title))),
  motion('Trade mark', 'About 1,400 euros are spent on a trade mark.'),
  motion('Statutes', 'Rule 4 is changed.'),
  motion('Mission', 'The mission is widened.'),
  motion('Travel', '200 euros are set aside for travel.'),
  election('Audit committee'),
  election('Board'),
  report('Other business'),
]

async function hold(refuseBudget: (meeting: RealMeeting) => Promise<void>) {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 320, 'Sue')
  await meeting.call(agenda)
  await meeting.open(...memberNames(20))
  for (const title of committees) await meeting.take(title, 'It reported.')
  await meeting.give({
    type: 'minute',
    text: 'In a straw poll more were against certificates than for them.',
  })
  await meeting.declare('Trade mark', { result: 'carried' })
  await meeting.declare('Statutes', { result: 'carried', words: 'unanimously' }, { majority: 'statutes' })
  await meeting.declare('Mission', { result: 'carried', words: 'unanimously' })
  await meeting.on('Travel', 'item', { mover: 'Ada' })
  await refuseBudget(meeting)
  await meeting.declare('Audit committee', { result: 'carried' }, { bloc: ['Bo', 'Cleo'] })
  await meeting.hands('Board', [17, 0, 1], { bloc: ['Dag'] })
  await meeting.take('Other business')
  await meeting.give(
    { type: 'task', title: 'New banners', user: meeting.ids.Eli },
    { type: 'task', title: 'Unpaid invoices', user: meeting.ids.Fay },
  )
  const minutes = await meeting.finish()
  const extract = await minutes.extract('Travel')
  assert.match(minutes.text, /As moved\W+200 euros/)
  assert.match(extract, /Rejected\W+200 euros/)
  for (const document of [minutes.text, extract])
    assert.doesNotMatch(document, /(Resolved|decided)\W+200 euros/)
  assert.deepEqual(
    minutes.decisions.filter((one) => one.includes('200 euros')).map((one) => one.split(' | ')[1]),
    ['rejected'],
  )
  return minutes
}

test('a request that is adopted after a counted rejection does not resolve the budget', async () => {
  const { decisions } = await hold(async (meeting) => {
    await meeting.hands('Travel', [6, 14, 0])
    await meeting.assent('Travel', { question: request, purpose: 'side' })
  })
  assertDecided(decisions, `Travel: ${request} | carried`)
})

test('a professional association agrees without figures, and turns a budget down', async () => {
  const { text, decisions } = await hold(async (meeting) => {
    await meeting.declare('Travel', { result: 'rejected' })
    await meeting.give({ type: 'task', title: request, owner: 'The board' })
  })
  assert.match(text, /Item 1\.7: Committee 7.*In a straw poll more were against/)
  assertDecided(
    decisions,
    `Trade mark | carried | About 1,400 euros are spent on a trade mark. | Carried. ${wasDeclared}`,
    'Statutes | carried',
    'Mission | carried',
    'Audit committee | elected | Elected: Bo and Cleo.',
  )
  assert.equal(decisions.length, 6)
  for (const one of decisions.slice(1, 3)) assert.match(one, /unanimously/)
  assert.match(decisions[5], /^Board \| elected .*Dag, with 17 for, 0 against and 1 abstention/)
  assert.match(text, /To do: New banners\. Eli To do: Unpaid invoices\. Fay/)
})
