import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, toldOf } from '../../support/assembly.ts'
import { paragraphOf, programme } from '../../support/programme.ts'
import { memberNames, motion, occurrences, RealMeeting } from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const meeting = await RealMeeting.foundIn(await sharedAssociation(), 6, 'Sue')
const { club } = meeting
const [won, lost] = [
  [5, 1, 0],
  [1, 5, 0],
]

function amend(title: string, from: string, to: string, more = {}): Promise<void> {
  const original = meeting.item('Programme').text
  return meeting.on('Programme', 'amend', {
    title,
    original,
    text: original.replace(from, to),
    mover: 'Bo',
    ...more,
  })
}

const put = (title: string, tally: number[]) => meeting.hands(title, tally, { purpose: 'amendment' })
const confirm = (from: string, to: string) =>
  meeting.on('Programme', 'item', { text: meeting.item('Programme').text.replace(from, to) })

async function invitation(): Promise<string> {
  const { link } = await club.ok('POST', `/meetings/${meeting.id}/invitations/link`, {
    member: meeting.ids.Bo,
  })
  return (await club.request('GET', new URL(link).pathname, {})).text
}

test('a motion of 30,000 characters with 60 amendments is printed once, and decided', async () => {
  const text = programme(60, 5)
  assert.ok(text.length > 30_000)
  await meeting.call([motion('Programme', text)])
  for (let n = 60; n > 0; n--) await amend(`A${n}`, `${1000 + n}`, `${2000 + n}`)
  assert.deepEqual([meeting.item('A1').label, meeting.item('A60').label], ['1.60', '1.1'])
  const book = await invitation()
  assert.match(book, /1\.54 Paragraph 7 · Bo.*?<del>1007<\/del><ins>2007<\/ins>.*1\.53 Paragraph 8/s)
  assert.equal(occurrences(book, 'Branch 7.4 '), 1)

  await meeting.open(...memberNames(6))
  for (let n = 1; n <= 60; n++) {
    await put(`A${n}`, n % 20 === 0 ? won : lost)
    if (n % 20 === 0) await confirm(`${1000 + n}`, `${2000 + n}`)
  }
  await meeting.hands('Programme', won, { purpose: 'motion' })
  assert.ok(
    meeting.desk
      .lines()
      .some(({ message }) => message.includes('"¶ 7 The federation pays for [1007 → 2007] maps')),
  )
  const { short, text: full, facts } = await meeting.finish()
  assert.equal(facts.items.find(({ title }) => title === 'A7').text, text.replace('1007', '2007'))
  assert.deepEqual(
    [short, full].map((one) => occurrences(one, 'Branch 7.4 ')),
    [1, 3],
  )
  assert.match(short, /Paragraph 7: Replace “1007” by “2007”.*Resolved: .*1019.*2020.*2040.*2060/s)
})

test('a competitor of a carried amendment is worded anew or falls, and an annulment restores it', async () => {
  const text = programme(5)
  await meeting.call([motion('Programme', text)])
  await amend('More', '1003', '4500', { background: 'Prices have risen.' })
  await amend('Some', '1003', '3500')
  await amend('None', ' 1003 courses a year', ' no courses')
  await amend('Other', '1005', '1')
  assert.match(
    await invitation(),
    /Reason: Prices have risen.*1\.2 Paragraph 3 · Bo · same paragraph as 1\.1 and 1\.3/s,
  )
  await meeting.open(...memberNames(6))
  const fall = (title: string) => ask(meeting.desk, { type: 'fall', item: meeting.item(title).id })
  const reword = () => {
    const original = meeting.item('Programme').text
    return meeting.on('Some', 'reword', { original, text: original.replace('4500', '3500') })
  }
  assert.match(await fall('None'), /still in the motion/)

  await put('More', won)
  await confirm('1003', '4500')
  assert.match(await fall('Other'), /still in the motion/)
  await meeting.on('None', 'fall')
  await reword()
  await meeting.on('More', 'annul', { reason: 'Miscounted' })
  assert.deepEqual([meeting.item('None').state, meeting.item('Some').original], ['planned', text])

  await meeting.hands('More', won, { purpose: 'amendment', question: 'More, again' })
  await confirm('1003', '4500')
  await meeting.on('None', 'fall')
  await reword()
  await put('Some', won)
  await confirm('4500', '3500')
  await put('Other', lost)
  await meeting.hands('Programme', won, { purpose: 'motion' })
  const { short, text: full } = await meeting.finish()
  assert.match(
    short,
    /Replace “4500” by “3500”\.\s+As moved: Paragraph 3: Replace “1003” by “3500”\.\s+The chair worded it/,
  )
  for (const minutes of [short, full]) {
    assert.match(minutes, /The chair let it fall without a vote, since its paragraph had changed/)
    assert.doesNotMatch(minutes, /Withdrawn|wording differs|Not announced/)
  }
})

test('a recommendation stands beside its motion, and a question about it says which answer adopts the motion', async () => {
  await meeting.call([motion('Dogs', 'Dogs may come.')])
  await meeting.on('Dogs', 'item', {
    recommends: 'reject',
    recommendedBy: 'the committee',
    recommendedFor: 'They chase sheep.',
  })
  const sentence = /Recommendation of the committee: reject the motion\. They chase sheep\./
  assert.match(await invitation(), sentence)
  await meeting.open(...memberNames(6))
  await meeting.hands('Dogs', won, { purpose: 'motion', question: 'Do you follow the advice?' })
  await meeting.desk.line('Question 1: item 1 is adopted by the answer "Yes"')
  const { short, text } = await meeting.finish()
  for (const minutes of [short, text]) assert.match(minutes, sentence)
})

test('an amendment has its number, its paragraph and its recommendation in every document', async () => {
  const text = programme(5)
  await meeting.call([motion('Programme', text)])
  await amend('Preamble', 'The federation', 'We walk.\nThe federation')
  await amend('Fewer', '1003', '3')
  await meeting.on('Fewer', 'item', { recommends: 'reject', recommendedBy: 'the committee' })
  const sentence = /Paragraph 3.*Recommendation of the committee: reject the amendment\./s
  assert.match(await invitation(), sentence)
  await meeting.open(...memberNames(6))
  await put('Preamble', won)
  await confirm('The federation', 'We walk.\nThe federation')
  await put('Fewer', lost)
  assert.ok(
    meeting.desk.lines().some(({ message }) => message.includes('"¶ 3 The federation pays for [1003')),
  )
  const { short, text: full } = await meeting.finish()
  for (const minutes of [short, full]) assert.match(minutes, sentence)
  assert.match(short, /Amendment 1\.2 by Bo: Paragraph 3/)
})

test('the chair changes the speaking time, and the rules stay', async () => {
  await meeting.call([], { floor: { mode: 'free', quietFirst: false, seconds: { speak: 180 } } })
  await meeting.open(...memberNames(6))
  await meeting.give(
    { type: 'speakingtime', seconds: 60 },
    { type: 'enqueue', name: 'A guest' },
    { type: 'call' },
  )
  await meeting.desk.line('The speaking time is 60 seconds from now on')
  const { speaker, seconds } = await toldOf(meeting.desk, 'floor', (floor) => floor.speaker)
  assert.deepEqual([seconds, speaker.left <= 60_000], [60, true])
  assert.equal((await meeting.finish()).facts.rules.floor.seconds.speak, 180)
})

test('a paragraph has one number in the transcript and both minutes, also after a rewording', async () => {
  const text = programme(8)
  await meeting.call([motion('Programme', text)])
  await amend('Strike', `${paragraphOf(2)}\n`, '')
  await amend('Add', paragraphOf(4), `${paragraphOf(4)}\nWe sing.`)
  await amend('More', '1007', '4500')
  await amend('Some', '1007', '3500')
  await meeting.open(...memberNames(6))
  for (const [title, from, to] of [
    ['Strike', `${paragraphOf(2)}\n`, ''],
    ['Add', paragraphOf(4), `${paragraphOf(4)}\nWe sing.`],
    ['More', '1007', '4500'],
  ]) {
    await put(title, won)
    await confirm(from, to)
  }
  const original = meeting.item('Programme').text
  await meeting.on('Some', 'reword', { original, text: original.replace('4500', '3500') })
  await put('Some', lost)
  await meeting.on('Programme', 'amend', {
    text: original.replace('sing', 'dance').replace('1008', '8'),
    mover: 'Cy',
  })
  const { title } = await toldOf(meeting.desk, 'agenda', ({ items }) => items[0]?.mover === 'Cy').then(
    ({ items }) => items[0],
  )
  await meeting.hands(title, lost, {
    purpose: 'amendment',
    question: 'Amendment “Paragraphs 4a and 8 · Cy”',
  })
  await meeting.hands('Programme', won, { purpose: 'motion' })
  const said = meeting.desk.lines().map(({ message }) => message)
  assert.match(said.join('\n'), /¶ 7 The federation pays for \[4500 → 3500\].*¶ 4a We \[sing → dance\]/s)

  const { short, text: full, facts } = await meeting.finish()
  assert.equal(facts.items[0].numbers, '1 3-4 4a 5-8')
  assert.match(short, /Paragraph 7: Replace “4500” by “3500”\.\s+As moved: Paragraph 7: Replace “1007”/)
  assert.match(short, /Resolved:\s+¶ 1\s.*¶ 3\s.*¶ 4a\sWe sing\.\s+¶ 5\s/s)
  assert.match(full, /As moved:\s+¶ 1\s.*¶ 2\s.*Amendment 1\.5: Paragraphs 4a and 8 · Cy/s)
  for (const minutes of [short, full])
    assert.doesNotMatch(minutes, /sing\. The federation.*→|Paragraph 6|wording differs/)
})

test('the motion book follows an edit of the motion', async () => {
  const text = programme(5)
  await meeting.call([motion('Programme', text)])
  await amend('Fewer', '1002', '2')
  await amend('More', '1004', '9000')
  await meeting.on('Programme', 'item', {
    text: `We walk.\n${text.replace('Branch 4.0 reports', 'Nobody reports')}`,
  })
  const [, book] = (await invitation()).split('1.1 ')
  assert.match(
    book,
    /^Paragraph 3 · Bo.*1\.2 Paragraph 5 · Bo.*Nobody reports.*has since been changed.*<ins>9000/s,
  )
  assert.doesNotMatch(book, /Branch 4\.0 reports/)
})

test('a change of the club rules shows old and new, and only the new is resolved', async () => {
  await meeting.call([motion('Rule 5', 'The board has seven members.')])
  await meeting.on('Rule 5', 'item', { presentWording: 'The board has five members.' })
  assert.match(await invitation(), /Changes to the present wording:.*<del>five<\/del><ins>seven<\/ins>/s)
  await meeting.open(...memberNames(6))
  await meeting.hands('Rule 5', won, { purpose: 'motion' })
  const { short, text: full, facts } = await meeting.finish()
  assert.equal(facts.polls[0].decision.text, 'The board has seven members.')
  for (const minutes of [short, full])
    assert.match(
      minutes,
      /Changes to the present wording: The board has \[removed: five\]\s*\[added: seven\]/,
    )
})
