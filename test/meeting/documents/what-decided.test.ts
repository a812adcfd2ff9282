// What the minutes, the list and an extract say has decided a matter.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../support/assembly.ts'
import { give } from '../../support/officers.ts'
import { election, memberNames, motion, RealMeeting } from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const flat = (text: string): string => text.replaceAll(/\n[-._]{3,}(?=\n)/g, '').replaceAll(/\s+/g, ' ')
const lastPoll = ({ desk }: RealMeeting): number =>
  desk.frames.findLast(({ type }) => type === 'pollend').data.id

async function shortIn({ club }: RealMeeting, { officers }, language: string): Promise<string> {
  const path = `${officers}/minutes.txt?form=short`
  return (await club.request('GET', path, { 'accept-language': language })).text
}

async function openMeeting(size: number, items: object[], rules = {}): Promise<RealMeeting> {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), size, 'Sue')
  await meeting.call(items, rules)
  await meeting.open(...memberNames(size))
  return meeting
}

test('a chosen simple majority is named whenever that for the statutes would have failed', async () => {
  const statutes = { ...houseRules.majorities.statutes, need: [3, 4] }
  const items = [motion('Terms', 'Terms last three years.'), motion('Fees', 'Fees are due in May.')]
  const meeting = await openMeeting(10, items, { majorities: { ...houseRules.majorities, statutes } })
  const chosen = { purpose: 'motion', majority: 'ordinary', isMajorityChosen: true }
  await meeting.hands('Terms', [7, 3, 0], { ...chosen, text: items[0].text })
  await meeting.hands('Fees', [8, 2, 0], { ...chosen, text: items[1].text })
  const { short } = await meeting.finish()
  assert.match(short, /7 for, 3 against; a simple majority was needed\n/)
  assert.match(short, /8 for, 2 against\n/)
})

test('leaving a prepared majority gives a box if only its quorum was lacking', async () => {
  const statutes = { ...houseRules.majorities.statutes, quorum: { persons: 7 } }
  const item = motion('Terms', 'Terms last three years.', { draft: { question: '', majority: 'statutes' } })
  const meeting = await openMeeting(6, [item], { majorities: { ...houseRules.majorities, statutes } })
  const chosen = { purpose: 'motion', majority: 'ordinary', isMajorityChosen: true }
  await meeting.hands('Terms', [6, 0, 0], { ...chosen, text: item.text })
  assert.match(flat((await meeting.finish()).short), /The majority or other terms differ from what was sent/)
})

test('words other than its title head a motion only if they were carried', async () => {
  const titles = ['To pay 300 for oars', 'To pay 500 for sails']
  const meeting = await openMeeting(6, [motion(titles[0], ''), motion(titles[1], '')])
  await meeting.hands(titles[0], [5, 1, 0], { purpose: 'motion', text: 'To pay 350 for oars' })
  await meeting.hands(titles[1], [1, 5, 0], { purpose: 'motion', text: 'To pay 550 for sails' })
  const { short } = await meeting.finish()
  assert.deepEqual(short.match(/^\d+ .*for (?:oars|sails).*/gm), [
    '1 To pay 350 for oars (on the agenda: To pay 300 for oars)',
    '2 To pay 500 for sails',
  ])
})

test('after a carried amendment the chair’s question heads the decision, and quotes the title', async () => {
  const [title, question] = ['Subscription increase to £60', 'Subscription increase to £55']
  const items = [motion(title, 'That members pay £60 a year.'), motion('Roof', 'That the roof be mended.')]
  const meeting = await openMeeting(6, items)
  await meeting.amendAmicably(title, 'Bo', '£55', 'That members pay £55 a year.')
  await meeting.on(title, 'item', { text: 'That members pay £55 a year.' })
  await meeting.hands(title, [5, 1, 0], { purpose: 'motion', question, text: 'That members pay £55 a year.' })
  await meeting.hands('Roof', [5, 1, 0], { purpose: 'motion', question: 'Mend it?', text: items[1].text })
  const { short, decisions, extract } = await meeting.finish()
  const heading = `${question} (on the agenda: ${title})`
  for (const text of [short, await extract(title)]) {
    assert.ok(flat(text).includes(`1 ${heading}`), text)
    assert.equal(flat(text).split(question).length, 2)
  }
  assert.deepEqual(
    decisions.map((row) => row.split(' | ')[0]),
    [heading, 'Roof: Mend it?'],
  )
})

test('a tie announces no vacancy once a run-off has settled it, even at its second try', async () => {
  const meeting = await openMeeting(6, [election('Mates')])
  const terms = {
    kind: 'election',
    answers: ['Bo', 'Cleo', 'Dag'],
    election: { method: 'limited', seats: 2 },
  }
  await meeting.count('Mates', { ...terms, manner: 'hands' }, { totals: { papers: 6, tally: [6, 3, 3] } })
  const runOff = { ...terms, answers: ['Cleo', 'Dag'], election: { method: 'limited', seats: 1 } }
  await meeting.put(
    'Mates',
    { ...runOff, question: 'Run-off', manner: 'hands', repeats: lastPoll(meeting) },
    (poll) => meeting.give({ type: 'abortpoll', poll }),
  )
  await meeting.hands('Mates', [4, 2], { ...runOff, question: 'The run-off', repeats: lastPoll(meeting) })
  const { short, decisions, extract, vote } = await meeting.finish()
  for (const text of [short, decisions.join(), await extract('Mates')]) {
    assert.match(flat(text), /Elected: Bo.*Cleo and Dag are tied for the last seat\..*Elected: Cleo/)
    assert.doesNotMatch(text, /is empty/)
  }
  const spanish = await shortIn(meeting, vote, 'es')
  assert.match(flat(spanish), /empatan por el último puesto\./)
})

test('a proxy that was used before its giver was checked in is not denied at that vote', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 5, 'Sue')
  const { club, ids } = meeting
  await meeting.call([motion('Oars', 'We buy oars.'), motion('Sails', 'We buy sails.')])
  await meeting.give({ type: 'mandate', principal: ids.Eli, holder: ids.Bo })
  const pages = await Promise.all(['Bo', 'Cleo', 'Dag'].map((name) => club.join(meeting.id, ids[name])))
  await meeting.open()
  await meeting.put('Oars', {}, async (poll) => {
    const vote = (answer: number, more = {}) => ({
      type: 'vote',
      poll,
      question: 'Oars',
      vote: answer,
      ...more,
    })
    await give(pages[0], vote(0), vote(0, { for: ids.Eli }))
    await meeting.arrive('Eli')
    await give(pages[1], vote(0))
    await give(pages[2], vote(1))
  })
  await meeting.hands('Sails', [2, 1, 1])
  const { facts } = await meeting.finish()
  assert.deepEqual(
    facts.acts.filter(({ kind }) => kind === 'movedFromProxy').map(({ name, polls }) => [name, polls]),
    [['Eli', [facts.polls[1].id]]],
  )
})

test('a motion without words of its own is adopted in each language’s usual term', async () => {
  const meeting = await openMeeting(6, [motion('Discharge', ''), motion('Oars', 'We buy oars.')])
  await meeting.hands('Discharge', [6, 0, 0], { purpose: 'motion' })
  await meeting.hands('Oars', [6, 0, 0], { purpose: 'motion', text: 'We buy oars.' })
  const { vote } = await meeting.finish()
  for (const [language, bare, worded] of [
    ['en', 'Resolved', 'Resolved'],
    ['de', 'Angenommen', 'Beschlossen'],
    ['sv', 'Bifölls', 'Beslutades'],
    ['es', 'Se aprueba', 'Se acuerda'],
  ]) {
    const text = await shortIn(meeting, vote, language)
    assert.match(text, new RegExp(`\\n${bare}\\n[^]*\\n${worded}: We buy oars\\.`))
  }
})
