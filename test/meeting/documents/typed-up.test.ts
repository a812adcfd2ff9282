import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules, toldOf } from '../../support/assembly.ts'
import { decisionsOf } from '../../support/decisions.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { motion, RealMeeting, report } from '../../support/real-meeting.ts'
import { until } from '../../support/until.ts'

const { club, members, mails, smtp } = await openMailingClub(['-rate', '0'])
const [Ada, Bo, Cy] = members
const typeUp = { type: 'open', isTypedUp: true }
const flat = (text) => text.replace(/\s+/g, ' ')

async function call(when, items = [], minutesOf = null) {
  const meeting = new RealMeeting(club, { Ada, Bo, Cy })
  await meeting.call(items, {}, { title: 'Committee', when, zone: 'UTC', place: 'The hut' })
  if (minutesOf) {
    await club.ok('POST', `/meetings/${meeting.id}/approval`, { minutesOf: minutesOf.id })
    await toldOf(meeting.desk, 'agenda', (agenda) => agenda.items.some(({ approves }) => approves))
  }
  return meeting
}

async function typedUp(when, items = [], minutesOf = null) {
  const meeting = await call(when, items, minutesOf)
  await meeting.arrive('Ada', 'Bo', 'Cy')
  await meeting.give(typeUp)
  await toldOf(meeting.desk, 'assembly', ({ forecast }) => !forecast)
  return meeting
}

async function asChair({ id }, page, form: Record<string, string> | null = null) {
  const path = `/meeting/${id}/${(await club.keys(id)).get(Ada)}/${page}`
  const { status, text } = form
    ? await club.request(
        'POST',
        path,
        { origin: club.origin },
        Buffer.from(new URLSearchParams(form).toString()),
      )
    : await club.request('GET', path, {})
  return { status, text: flat(text) }
}

async function edit(meeting, text) {
  const [, seen] = /name="seen" value="(\w+)"/.exec((await asChair(meeting, 'minutes.write')).text)
  assert.equal((await asChair(meeting, 'minutes.write', { seen, 'item-1': text })).status, 303)
}

test('nothing from a device is dated back, and a program that opens a past meeting holds it today', async () => {
  assert.match(await ask((await call('2099-01-01T19:30')).desk, typeUp), /whose day has passed/)
  const meeting = await typedUp('2020-01-09T19:30')
  const question = { type: 'newpoll', kind: 'motion', question: 'Hens?', minutes: 5 }
  assert.match(await ask(meeting.desk, question), /cannot have votes from devices/)
  await meeting.give({ type: 'unopen' })
  await club.join(meeting.id, Bo)
  assert.match(await ask(meeting.desk, typeUp), /Bo is connected/)
  await meeting.open()
  const { facts, short } = await meeting.finish()
  assert.equal(facts.typedUp, undefined)
  assert.doesNotMatch(short, /2020|Entered on/)
})

test('a meeting with a vote in advance cannot be moved back and typed up', async () => {
  const { id, desk, vote } = await prepareMeeting(club, {
    chair: Ada,
    rules: { majorities: houseRules.majorities },
  })
  assert.equal((await vote.as(Bo, 'answers', { answers: [{ item: 1, choice: 0 }] })).status, 200)
  await club.db.sql`update membership_meeting set dateandtime = '2020-01-02' where id = ${id}`
  await toldOf(desk, 'details', ({ isPast }) => isPast)
  assert.match(await ask(desk, typeUp), /or votes in advance/)
  await mails()
})

test('every outlet has the meeting’s own day and the day of entry, and the minutes no time of the typing', async () => {
  const meeting = await typedUp('2020-01-16T19:30', [
    motion('Hens', 'Hens are allowed.'),
    motion('Bees', 'Bees too.'),
  ])
  await meeting.hands('Hens', [3, 0, 0])
  await meeting.give({ type: 'minute', text: 'A recess.' })
  await meeting.leave('Cy')
  await meeting.hands('Bees', [2, 0, 0])
  const { short, text, extract, vote } = await meeting.finish()
  const { result } = await club.ok('GET', `/meetings/${meeting.id}/published`)
  await club.ok('PUT', `/meetings/${meeting.id}/published`, { code: result.code })
  await asChair(meeting, 'minutes.mails', {})
  const [mail] = (await mails()).split('\n')
  const outlets = {
    ...{ short, text, mail },
    extract: await extract('Hens'),
    list: (await club.call('GET', '/decisions?search=Hens')).text,
    result: JSON.stringify(result),
    page: (await club.request('GET', `/result/${meeting.id}`, {})).text,
  }
  for (const [name, told] of Object.entries(outlets)) {
    assert.match(flat(told), /16 January 2020|2020-01-16/, name)
    assert.match(flat(told), /Entered on \d+ \w+ \d{4} by Olga/, name)
  }
  assert.equal(mail.match(/Entered on/g).length, 1)
  assert.deepEqual(new Set(`${short} ${text}`.match(/\d\d:\d\d/g)), new Set(['19:30']))
  const word = await club.request('GET', `${vote.officers}/minutes.docx`, {})
  assert.match(word.headers.get('content-disposition'), /2020-01-16/)
})

test('each version is sent once, with the reader’s own tasks', async () => {
  const meeting = await typedUp('2020-02-06T19:30', [report('Rents')])
  const send = async () => (await asChair(meeting, 'minutes.mails', {})).status
  const isOnHome = async () =>
    (await club.ok('GET', '/needs')).some(
      (need) => need.kind === 'unsentMinutes' && need.meeting === meeting.id,
    )
  await meeting.take('Rents')
  await meeting.give({ type: 'task', title: 'Write to the five', user: Bo, due: '2020-02-29' })
  assert.equal(await send(), 409)
  await meeting.finish()
  for (const notes of ['Five are unpaid.', 'Four are unpaid.']) {
    await edit(meeting, notes)
    assert.equal(await isOnHome(), true)
    assert.deepEqual(await Promise.all([send(), send()]), [303, 303])
    const sent = (await mails()).split('\n')
    assert.equal(sent.length, 5)
    assert.equal(sent[0].includes('changed since you last got them'), notes.startsWith('Four'))
    const withTask = sent.filter((mail) => mail.includes('Write to the five'))
    assert.match(
      withTask.join('\n'),
      /^bo@.*6 February 2020.*For you to do Rents: Write to the five.*29 February 2020.*$/,
    )
    await send()
    assert.equal(await mails(), '')
    assert.equal(await isOnHome(), false)
  }
})

test('the approving meeting learns what was changed since the sending, and both minutes have its correction', async () => {
  const march = await typedUp('2020-03-05T19:30', [report('Accounts')])
  const { vote } = await march.finish()
  await edit(march, 'We have £4,120.')
  await asChair(march, 'minutes.mails', {})
  await mails()
  await edit(march, 'We have £120.')
  await asChair(march, 'minutes.mails', {})
  await mails()
  const april = await typedUp('2020-04-02T19:30', [motion('Hens', 'Hens are allowed.')], march)
  const title = 'Minutes of 5 March 2020'
  const change = /Notes, Accounts: Ada changed “We have £4,120.” to “We have £120.”/
  assert.match((await asChair(april, `minutes.attached?item=${april.item(title).id}`)).text, change)
  const terms = { purpose: 'motion', correction: 'We have £4,210.' }
  await assert.rejects(april.hands('Hens', [3, 0, 0], terms), /correction/)
  await april.hands(title, [3, 0, 0], terms)
  const { short, text, facts } = await april.finish()
  for (const form of [flat(short), text]) assert.match(form, change)
  assert.match(flat(short), /Approved with a correction: We have £4,210/)
  assert.equal(facts.incidents, undefined)
  assert.match(
    (await signedMinutes(vote)).text,
    /Approved at “Committee” on Thursday, 2 April 2020.*2 April 2020, 19:30, Committee: We have £4,210/,
  )
})

test('minutes go out only with an invitation that follows their attaching', async () => {
  const [held, next] = [await typedUp('2020-04-09T19:30', [report('Fees')]), await call('2099-01-01T19:30')]
  const invite = async (whom) => {
    await club.ok('POST', `/meetings/${next.id}/invitations/mails`, { whom })
    await mails()
  }
  await held.take('Fees', 'Arrears. Fay owes 900.')
  await held.finish()
  await invite('toInvite')
  await club.ok('POST', `/meetings/${next.id}/approval`, { minutesOf: held.id })
  await edit(held, 'Arrears.')
  await invite('toUpdate')
  assert.equal((await asChair(next, 'minutes.changes')).text, '{}')
  await edit(held, 'None.')
  assert.match((await asChair(next, 'minutes.changes')).text, /changed “Arrears.” to “None.”/)
})

test('an approval is not dated before the meeting that it approves', async () => {
  const later = await typedUp('2020-04-23T19:30')
  await later.finish()
  const earlier = await typedUp('2020-04-16T19:30', [], later)
  await earlier.hands('Minutes of 23 April 2020', [3, 0, 0], { purpose: 'motion', correction: 'Di came.' })
  await earlier.finish()
  const { text } = await asChair(later, 'minutes.txt?form=short')
  assert.match(text, /Di came.*Approved at/)
  assert.doesNotMatch(text, /16 April 2020/)
})

test('an amended approval is a correction too', async () => {
  const may = await typedUp('2020-05-07T19:30', [motion('Hens', 'Hens are allowed.')])
  await may.hands('Hens', [3, 0, 0])
  const { vote } = await may.finish()
  const june = await typedUp('2020-06-04T19:30', [], may)
  const title = 'Minutes of 7 May 2020'
  await june.amendAmicably(title, 'Bo', 'Add Di', 'They are approved, with Di as present.')
  await june.hands(title, [3, 0, 0], { purpose: 'motion' })
  await june.finish()
  assert.match((await signedMinutes(vote)).text, /Committee: They are approved, with Di as present/)
  await asChair(may, 'minutes.mails', {})
  assert.match(await mails(), /Hens are allowed.*A correction was added/)
})

test('a slip stays in the short minutes if it is reversed, left open, not the last entry, or another’s', async () => {
  const titles = ['Mended', 'Reversed', 'Open', 'Late', 'Other']
  const meeting = await typedUp(
    '2020-07-02T19:30',
    titles.map((title) => motion(title, `${title} words.`)),
  )
  const enter = (title, tally = [3, 0, 0], question = title) =>
    meeting.hands(title, tally, { purpose: 'motion', question })
  const slip = (title) => ({
    type: 'annul',
    item: meeting.item(title).id,
    reason: `Slip-${title}`,
    isSlip: true,
  })
  await enter('Late')
  for (const [title, tally] of Object.entries({ Mended: [2, 1, 0], Reversed: [1, 2, 0], Open: null })) {
    await enter(title)
    await meeting.give(slip(title))
    if (tally) await enter(title, tally)
  }
  await meeting.give(slip('Late'))
  await enter('Late', [2, 1, 0], 'Late, again')
  await enter('Other')
  assert.equal(await ask(await club.join(meeting.id, Ada), slip('Other')), 'done')
  await enter('Other')
  const { short, text, facts } = await meeting.finish()
  const toldIn = (minutes) => titles.filter((title) => minutes.includes(`Slip-${title}`))
  assert.deepEqual(toldIn(text), titles)
  assert.deepEqual(toldIn(short), titles.slice(1))

  // A correction of an entry that was replaced goes with its item, and with no other.
  for (const title of ['Mended', 'Reversed']) {
    const { id: poll } = facts.polls.find(({ question }) => question === title)
    await asChair(meeting, 'minutes', { kind: 'correction', poll, text: 'From March.' })
  }
  assert.equal((await asChair(meeting, 'minutes.txt?form=short')).text.match(/From March/g).length, 2)
  const marked = (await decisionsOf(club)).filter((one) => one.meeting === meeting.id && one.isCorrected)
  assert.deepEqual(
    marked.map(({ subject }) => subject),
    ['Mended', 'Reversed'],
  )
  for (const { decision } of marked) assert.match(decision.remarks.join(' '), /From March/)
})

test('only the typist’s own entry is mistyped, and neither in a live meeting nor after the finish', async () => {
  const titles = ['Own', 'Other', 'Reopened']
  const items = titles.map((title) => motion(title, `${title} words.`))
  const mistyped = (title) => ({
    type: 'annul',
    item: titles.indexOf(title) + 1,
    reason: `Slip-${title}`,
    isMistyped: true,
  })
  const toldIn = (minutes) => titles.filter((title) => minutes.includes(`Slip-${title}`))
  const meeting = await typedUp('2020-07-09T19:30', items)
  for (const title of titles) await meeting.hands(title, [3, 0, 0], { purpose: 'motion' })
  await meeting.give(mistyped('Own'))
  assert.equal(await ask(await club.join(meeting.id, Ada), mistyped('Other')), 'done')
  assert.deepEqual(toldIn((await meeting.finish()).text), ['Own', 'Other'])
  await meeting.give({ type: 'open' }, mistyped('Reopened'))
  assert.deepEqual(toldIn((await meeting.finish()).short), ['Other', 'Reopened'])

  const live = await call('2020-07-16T19:30', items)
  await live.open('Ada', 'Bo', 'Cy')
  await live.hands('Own', [3, 0, 0], { purpose: 'motion' })
  await live.give(mistyped('Own'))
  assert.deepEqual(toldIn((await live.finish()).short), ['Own'])
})

test('what is typed in after the opening is not called unannounced, as Plenum sent no agenda', async () => {
  const meeting = await typedUp('2020-08-06T19:30', [motion('Hens', 'Hens are allowed.')])
  await meeting.hands('Hens', [3, 0, 0], { purpose: 'motion', text: 'Four hens are allowed.' })
  await meeting.add(motion('Bees', 'Bees too.'))
  await meeting.hands('Bees', [3, 0, 0], { purpose: 'motion' })
  const { short } = await meeting.finish()
  assert.match(flat(short), /Resolved: Four hens.*Resolved: Bees too/)
  assert.doesNotMatch(flat(short), /was sent|announced/)
})

test('an invited meeting that is moved into the past and typed up still marks what was added', async () => {
  const meeting = await call('2099-01-01T19:30', [report('Accounts')])
  await club.ok('POST', `/meetings/${meeting.id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  await club.db.sql`update membership_meeting set dateandtime = '2020-01-09T19:30Z' where id = ${meeting.id}`
  await meeting.arrive('Ada', 'Bo', 'Cy')
  await until('the desk knows the day', async () => (await ask(meeting.desk, typeUp)) === 'done')
  await meeting.add(motion('Hut', 'The hut is sold.'))
  await meeting.declare('Hut', { result: 'carried' })
  const { facts } = await meeting.finish()
  assert.deepEqual(
    facts.unannouncedItems.map(({ how }) => how),
    ['added'],
  )
})

test('a mail that was on its way during an edit does not count as the newest version', async () => {
  const meeting = await typedUp('2020-10-01T19:30', [report('Rents')])
  await meeting.finish()
  await mails()
  smtp.stallsAt = 1
  await asChair(meeting, 'minutes.mails', {})
  const [{ to }] = await smtp.has(1)
  await edit(meeting, 'Five are unpaid.')
  smtp.stallsAt = 0
  smtp.resume()
  await mails()
  await asChair(meeting, 'minutes.mails', {})
  assert.match(await mails(), new RegExp(`^${to[0]}.*changed since you last got them.*$`))
})

test('a correction that is sent again after another edit is stored once', async () => {
  const meeting = await typedUp('2020-11-05T19:30', [report('Rents')])
  await meeting.finish()
  const correct = () => asChair(meeting, 'minutes.write', { correction: 'Di came late.' })
  await correct()
  await edit(meeting, 'Five are unpaid.')
  assert.equal((await correct()).status, 303)
  assert.equal((await asChair(meeting, 'minutes.txt')).text.match(/Di came late/g).length, 1)
})

test('no comma follows the full stop of a title', async () => {
  const meeting = new RealMeeting(club, { Ada })
  await meeting.call([report('Rents')], {}, { title: 'On the rents.' })
  await meeting.open('Ada')
  await meeting.finish()
  assert.match((await asChair(meeting, 'minutes?form=short')).text, /Rowers, On the rents\. \d+ \w+ \d{4}/)
})

test('a declaration can follow only a mistyped count, also after a restart', async () => {
  const titles = ['Mistyped', 'Annulled']
  const meeting = await typedUp(
    '2020-07-23T19:30',
    titles.map((title) => motion(title, `${title} words.`)),
  )
  for (const title of titles) await meeting.hands(title, [3, 0, 0], { purpose: 'motion' })
  await meeting.give(
    { type: 'annul', item: 1, reason: 'Slip', isMistyped: true },
    { type: 'annul', item: 2, reason: 'Unfair' },
  )
  await club.plenum.stop()
  await club.start(['-rate', '0'])
  const chair = await club.join(meeting.id, Ada)
  const agreed = {
    type: 'newpoll',
    kind: 'motion',
    purpose: 'motion',
    minutes: 5,
    declared: { result: 'carried' },
  }
  assert.match(await ask(chair, { ...agreed, item: 2, question: 'Second' }), /only a count can decide/)
  assert.equal(await ask(chair, { ...agreed, item: 1, question: 'First' }), 'done')
})
