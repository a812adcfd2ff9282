// Acts where one vote leads to another: rounds of an election, ties, and amendments beside votes in advance.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../../src/meeting/assembly/presets.ts'
import { LongVote } from '../../support/long-vote.ts'
import { election, motion } from '../../support/real-meeting.ts'
import { openSociety } from '../../support/society.ts'

const { club, ids, names, call } = await openSociety()
const three = ['Pia', 'Quin', 'Rae']
const among = (answers: string[], more = {}) => ({
  kind: 'election',
  answers,
  election: { method: 'single', seats: 1 },
  majority: 'ordinary',
  ...more,
})
const again = ({ desk }, question: string) => ({
  question,
  repeats: desk.frames.findLast(({ type }) => type === 'pollend').data.id,
})

test('an election gets a box if a repeat gives another winner or other finalists, but not for a withdrawal from the floor', async () => {
  const { meeting, open, finish } = await call({
    items: ['Auditor', 'Bosun', 'Captain'].map((title) => election(title)),
  })
  await open(...names.slice(0, 9))
  for (const name of ['Bo', 'Cy', 'Di']) await meeting.nominate('Auditor', name)
  await meeting.on('Auditor', 'stand', { user: ids.Di, accept: false })
  await meeting.hands('Auditor', [8, 1], among(['Bo', 'Cy']))

  await meeting.hands('Bosun', [5, 4, 0], among(three))
  await meeting.hands('Bosun', [4, 5, 0], among(three, again(meeting, 'Bosun?')))

  await meeting.hands('Captain', [4, 3, 2], among(three))
  await meeting.on('Captain', 'annul', { reason: 'Noise' })
  await meeting.hands('Captain', [4, 2, 3], among(three, { question: 'Captain?' }))
  await meeting.hands('Captain', [4, 5], among(['Pia', 'Rae'], again(meeting, 'Run-off')))
  const { boxes, short } = await finish()
  assert.match(boxes.join('\n'), /^This was put again.*\nA vote on this matter was annulled.*$/)
  assert.match(short, /Di, withdrew \(recorded by Olga\)/)
})

test('a stop at a tie that the chair could have decided agrees with its repeat', async () => {
  const { open, hold, finish } = await call({ online: names.slice(0, 4) })
  await open()
  await hold('yn', 'abortpoll')
  await hold('yyn')
  assert.deepEqual((await finish()).boxes, [])
})

test('votes in advance that lapse with an amendment are told by their number, and no act shows whose they were', async () => {
  const advance = { ...presets['fr-copro'].advance, form: undefined, amended: 'yesLapses' }
  const items = [
    motion('Lights', 'Floodlights are bought.', { draft: { kind: 'motion', question: 'Lights' } }),
  ]
  const { meeting, open, finish } = await call({ rules: { advance }, items })
  const vote = new LongVote(club, meeting.id, '')
  for (const [n, name] of ['Kit', 'Lu', 'Mo'].entries()) await vote.cast(ids[name], Number(n === 2))
  await open('Ada', 'Bo')
  await meeting.amendAmicably('Lights', 'Bo', 'Two', 'Two lamps are bought.')
  await meeting.on('Lights', 'item', { text: 'Two lamps are bought.', advanceKnown: true })
  await meeting.hands('Lights', [1, 1, 0], { advanceKnown: true })
  const { short, acts, boxes } = await finish()
  assert.match(
    short,
    /1 for, 2 against.*Three votes in advance were cast before.*Two votes in advance lapsed/,
  )
  const named = acts.filter(({ member }) => member).map(({ member: _member, name: _name, ...act }) => act)
  assert.deepEqual([named, boxes], [[named[0], named[0], named[0]], []])
})

test('a repeated election gets a box if it leaves the winner off the ballot', async () => {
  const { meeting, open, finish } = await call({ items: [election('Bosun')] })
  await open(...names.slice(0, 9))
  await meeting.hands('Bosun', [5, 4, 0], among(three))
  await meeting.hands('Bosun', [5, 4], among(['Quin', 'Rae'], again(meeting, 'Bosun?')))
  assert.match((await finish()).boxes.join('\n'), /^This was put again.*$/)
})

test('a stop at a tie that a lot would have decided agrees with no repeat', async () => {
  const majorities = { ordinary: { need: [1, 2], atLeast: false, base: 'decided', tie: 'lot' } }
  const { open, hold, finish } = await call({ online: names.slice(0, 4), rules: { majorities } })
  await open()
  await hold('yn', 'abortpoll')
  await hold('yyn')
  assert.match((await finish()).boxes.join(), /was stopped at 1 for, 1 against/)
})
