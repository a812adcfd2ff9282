import assert from 'node:assert/strict'
import { test } from 'node:test'
import { holdCommittee, typedByCommittee } from '../../support/committee.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import {
  election,
  memberNames,
  motion,
  occurrences,
  RealMeeting,
  report,
} from '../../support/real-meeting.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const wordsIn = (text: string): string[] => text.split(/\s+/).filter((word) => /[\p{L}\p{N}]/u.test(word))
const flat = (text: string): string => text.replaceAll(/\n[-._]{3,}(?=\n)/g, '').replaceAll(/\s+/g, ' ')

test('a committee’s minutes have few words that nobody typed, and each item’s notes before its decision', async (t) => {
  const { approval, short, text, vote, meeting } = await holdCommittee(t)
  assert.match(
    flat(short),
    new RegExp(
      [
        '^The society Minutes: Committee .*, the site hut',
        'Present: Ada \\(chair\\), Bo \\(minutes\\), Cleo, Dag, Eli\\. Guests: Gus Moor\\.',
        'With 5 of 6 there was a quorum\\. Votes were by show of hands\\.',
        `1 ${approval} Approved without objection`,
        '.*2 Treasurer’s report There is £4,120 .* To do: Write to the five\\. Dag, by 31 January 2099',
        '3 Water leak by plot 14 Eli has two quotes\\. .* Resolved: The pipe is replaced for £340\\. 4 for, 1 against',
        '.*4 Bonfires Postponed to the next meeting\\. Ada, chair Bo, minutes Check code: [\\da-f-]{39} $',
      ].join(' ?'),
    ),
  )
  const untyped = wordsIn(short).length - wordsIn(Object.values(typedByCommittee).join(' ')).length
  assert.ok(untyped <= 130, `${untyped} words\n${short}`)
  assert.match(text, /Notes: Eli has two quotes.*Carried: 4 for, 1 against.*Rules in force.*Annex 1/)

  assert.match((await vote.minutes('minutes?form=short')).text, /<a href="minutes">Full version/)
  assert.match((await vote.minutes('minutes')).text, /<a href="minutes\?form=short">Short version/)
  const attached = `minutes.attached?item=${meeting.item(approval).id}`
  const read = async (query: string) =>
    (await meeting.club.request('GET', `${await vote.pathOf(meeting.ids.Cleo)}/${attached}${query}`, {})).text
  assert.match(await read('&form=short'), /Full version.*Minutes: Committee.*With 5 of 6/s)
  assert.match(await read(''), /Rules in force/)
})

test('an outcome stands only beside the words that were put, so a refused application is not called carried', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 6, 'Sue')
  const application = 'Membership application of Kim Lark'
  const titles = ['Rents', 'Hens', 'Water', 'Gate', 'Paths', application]
  await meeting.call(titles.map((title) => report(title)))
  await meeting.open(...memberNames(6))
  for (const title of titles) await meeting.hands(title, [6, 0, 0], { text: 'It is refused.' })
  const { short } = await meeting.finish()
  assert.deepEqual(short.match(/.*Kim Lark.*/g), [`6 ${application}`])
  assert.deepEqual(short.match(/.*(?:Carried|Resolved).*/g), Array(6).fill('Resolved: It is refused.'))
})

test('an assembly is minuted in the order taken, with each decision only at its item, and a crowd as a number', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 40, 'Sue')
  const motions = ['Rents', 'Hens', 'Water', 'Gate', 'Paths'].map((title) =>
    motion(title, `${title} change.`),
  )
  await meeting.call([report('Reports'), ...motions, election('Treasurer')], { secretVotes: true })
  await meeting.open(...memberNames(30))
  await meeting.hands('Hens', [21, 9, 0], { majority: 'statutes' })
  await meeting.take('Reports', 'Resolved: Sue is paid.')
  await meeting.amendAmicably('Rents', 'Fay', 'Less', 'Rents fall.')
  await meeting.hands('Rents', [20, 7, 3])
  await meeting.hands('Water', [20, 10, 0])
  await meeting.on('Water', 'annul', { reason: 'Miscounted' })
  await meeting.hands('Water', [10, 20, 0], { question: 'Water, again', purpose: 'motion' })
  await meeting.declare('Gate', { result: 'rejected' })
  await meeting.hands('Paths', [30, 0, 0])
  for (const name of ['Dag', 'Eli']) await meeting.nominate('Treasurer', name)
  const terms = {
    kind: 'election',
    manner: 'paper',
    answers: ['Dag', 'Eli'],
    election: { method: 'single', seats: 1 },
  }
  await meeting.count('Treasurer', terms, { totals: { papers: 29, tally: [12, 17] }, invalid: 1 })
  await meeting.accept('Treasurer', 'Eli')
  const { short, text, vote, extract } = await meeting.finish()

  const said = flat(short)
  assert.match(said, /Chair: Ada\. Secretary: Sue\. Of 40 voting members, 30 were present\. Unless stated/)
  assert.doesNotMatch(said.slice(0, said.indexOf('3 Hens')), /Decisions|Resolved|Rejected/)
  assert.deepEqual(short.match(/^\d \w+$/gm), [
    '3 Hens',
    '1 Reports',
    '2 Rents',
    '4 Water',
    '5 Gate',
    '6 Paths',
    '7 Treasurer',
  ])
  assert.match(text, /Item 3: Hens .*Item 1: Reports .*Item 2: Rents /)
  for (const words of [
    'Resolved: Hens change. 21 for, 9 against; two thirds were needed',
    'Amendment 2.1 by Fay: Replace “change” by “fall”. Accepted by the mover. Resolved: Rents fall. 20 for, 7 against, 3 abstained',
    'Annulled: Water change. 20 for, 10 against Sue gave this reason: “Miscounted”. The result that does not stand: Carried.',
    'Rejected: Gate change. Declared by the chair, without a count',
    'Elected: Eli, who accepted Secret ballot: Eli 17, Dag 12, 1 invalid',
  ])
    assert.ok(said.includes(words), `${words}\n${short}`)
  assert.doesNotMatch(short, /^Resolved: Sue/m)

  assert.equal(occurrences(short, 'Member 30'), 0)
  assert.match((await vote.minutes('minutes.txt?form=short&with=attendance')).text, /Attendance.*Member 30/s)
  assert.doesNotMatch(await extract('Treasurer'), /Hens|Member 30/)

  const table = (await vote.minutes('minutes.questions.csv')).text.replaceAll('"', '')
  assert.match(table, /,blank,void,not_voted,warning,spoilt\r\n/)
  assert.match(table, /,Eli,17,yes,0,0,0,1,,1\r\n/)
})

test('a heading that is withdrawn after a vote below it does not seem to take that decision back', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 6, 'Sue')
  await meeting.call([report('Hut'), report('Pond')])
  await meeting.open(...memberNames(6))
  await meeting.give({ type: 'item', ...motion('Roof', 'We mend it.'), parent: meeting.item('Hut').id })
  await meeting.hands('Roof', [6, 0, 0])
  for (const title of ['Hut', 'Pond']) await meeting.on(title, 'item', { state: 'withdrawn' })
  const { short } = await meeting.finish()
  assert.match(flat(short), /1 Hut Withdrawn, except for what was decided below\. .*Resolved: We mend it/)
  assert.match(flat(short), /2 Pond Withdrawn\./)
})

test('minutes and extract say that members were left out, or removed before an outcome without figures', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 8, 'Sue')
  const chosen = memberNames(4)
  await meeting.call([motion('Loan', 'We borrow.')], {}, { members: chosen.map((name) => meeting.ids[name]) })
  await meeting.open(...chosen)
  await meeting.give({ type: 'roll', user: meeting.ids.Dag, entitled: false, reason: 'Unpaid' })
  await meeting.assent('Loan')
  const { short, extract } = await meeting.finish()
  for (const document of [short, await extract('Loan')]) {
    assert.match(document, /It was for selected members, and not for 4 other voting members\./)
    assert.match(document, /One member’s vote was taken away after the invitation\./)
  }
})

test('a chair who hands over keeps her first term, a member who steps out is named, and the bank gets one sub-item', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 5, 'Sue')
  await meeting.call([report('Motions'), motion('Statutes', 'They are replaced.')])
  await meeting.add(motion('Rent', 'The rent rises.'), 'Motions')
  await meeting.add(motion('Account', 'Dag may sign.'), 'Motions')
  await meeting.add(motion('Seats', 'There are five seats.'), 'Statutes')
  await meeting.open(...memberNames(5))
  const chair = (name, appointed) => ({ type: 'appoint', user: meeting.ids[name], role: 'chair', appointed })
  await meeting.take('Motions', 'There was a quarrel.')
  await meeting.hands('Rent', [3, 2, 0])
  await meeting.give(chair('Bo', true))
  await meeting.leave('Dag')
  await meeting.hands('Account', [4, 0, 0])
  await meeting.arrive('Dag')
  await meeting.give(chair('Bo', false), chair('Ada', true))
  const { short, extract, vote } = await meeting.finish()

  assert.match(short, /Chair: Ada \(.*\), Bo \(.*\), Ada \(.*–end\)/)
  assert.match(
    flat(short),
    /3 for, 2 against Bo took the chair\. 1\.2 Account .* 4 for, 0 against Not present for this: Dag\./,
  )
  const forBank = flat(await extract('Account'))
  assert.match(forBank, /1 Motions 1\.2 Account Resolved: Dag may sign\./)
  assert.doesNotMatch(forBank, /quarrel|rent rises/)
  assert.match(flat(await extract('Motions')), /quarrel.*rent rises.*Dag may sign/)
  const choices = (await vote.minutes('minutes.choose')).text
  assert.match(choices, />Account</)
  assert.doesNotMatch(choices, />Seats</)
})

test('a table in a vote’s background keeps its empty corner, and so its columns', async () => {
  const { club, ids } = await RealMeeting.foundIn(await sharedAssociation(), 3, 'Sue')
  const vote = await makeLongVote(club, { chair: ids.Ada, plan: { text: '\tChapel\tSchool\nRent\t50\t38' } })
  await vote.end()
  assert.match((await vote.minutes('minutes?form=short')).text, /<t[dh][^>]*><\/t[dh]>\s*<t[dh][^>]*>Chapel/)
})

test('an invitation proposes the approval of earlier minutes, by the day on which that meeting was held', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 2, 'Sue')
  await meeting.call([])
  await meeting.open('Ada')
  await meeting.finish()
  const { club, ids } = meeting
  await club.db.sql`update membership_meeting set dateandtime = '2091-04-10 12:00Z' where id = ${meeting.id}`
  const next = await club.schedule(ids.Ada)
  await club.ok('POST', `/meetings/${next}/approval`, { minutesOf: meeting.id })
  const { text } = await club.request(
    'GET',
    `/organise/api/meetings/${next}/invitations/print?form=letters`,
    { cookie: club.cookie },
  )
  assert.match(text, /Proposed: The minutes of .* are approved/)
  const [{ year }] = await club.db
    .sql`select extract(year from day) as year from plenum.decision where meeting_id = ${meeting.id}`
  assert.match(text, new RegExp(`The minutes of [^<]* ${year} are approved`))
})

test('a seat is called empty only if no run-off followed', async () => {
  const meeting = await RealMeeting.foundIn(await sharedAssociation(), 6, 'Sue')
  await meeting.call([election('Bosun'), election('Cook')])
  await meeting.open(...memberNames(6))
  const terms = { kind: 'election', answers: ['Bo', 'Cleo', 'Dag'], election: { method: 'single', seats: 1 } }
  await meeting.hands('Bosun', [3, 2, 1], terms)
  const repeats = meeting.desk.frames.findLast(({ type }) => type === 'pollend').data.id
  await meeting.hands('Bosun', [4, 2], { ...terms, question: 'Run-off', answers: ['Bo', 'Cleo'], repeats })
  await meeting.hands('Cook', [3, 2, 1], terms)
  const { short, text } = await meeting.finish()
  for (const minutes of [short, text.slice(text.indexOf('Item 1: Bosun', text.indexOf('Cook')))]) {
    const [bosun, ...cook] = minutes.split('Cook')
    assert.match(bosun, /Going through to a run-off/)
    assert.doesNotMatch(bosun, /empty/)
    assert.match(cook.join(), /One seat is empty/)
  }
})
