import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { overHalfOfAll } from '../../../src/meeting/long/presets.ts'
import { openAssociation } from '../../support/association.ts'
import { election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC' })
const [ada, bo, cy] = await club.addMembers([
  { name: 'Ada' },
  { name: 'Bo <i>', email: 'bo@example.org' },
  ...['Cy', 'Di', 'Ed', 'Flo', 'Gus'].map((name) => ({ name })),
])
await club.ok('PUT', '/mail', smtp.settings)
const make = (options = {}) => makeLongVote(club, { chair: ada, ...options })
const next = async () => (await smtp.has(1)).shift()!
const preview = ({ id }) => club.ok('GET', `/meetings/${id}/invitations/preview/mail?member=${bo}`)

test('both parts have the same words and links, and what users wrote stays text', async () => {
  const hostile = '</title><img src=x> "&amp;'
  const { id } = await make({
    meeting: { title: hostile },
    questions: [motion(`${hostile}?`)],
    plan: { text: `${hostile}\njavascript:x` },
  })
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  const { subject, text, html } = await next()
  assert.equal(subject.replace(/\d+ \w+/, 'DAY'), `Vote by DAY: ${hostile} (Bo <i>)`)
  const body = html.slice(html.indexOf('</head>'))
  assert.deepEqual(new Set(body.match(/(?<=<)\w+/g)), new Set(['body', 'div', 'h1', 'br', 'a']))
  assert.doesNotMatch(html, /<img|url\(/)
  const read = body
    .replace(/<a href="(.*?)".*?>(.*?)<\/a>/g, '$2 $1')
    .replace(/<.*?>/g, ' ')
    .replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code))
  assert.deepEqual(read.match(/\S+/g), text.match(/\S+/g))
})

test('an invitation says what each motion needs, as its draft did and as the count finds', async () => {
  const questions = [
    motion('Roof'),
    motion('Pay', { barred: [ada, cy] }),
    motion('Name', { majority: 'statutes' }),
  ]
  const terms = { majority: overHalfOfAll, turnout: { persons: 1 } }
  const vote = await make({ questions, terms, phase: 'draft', meeting: { when: inHours(0) } })
  const needs = async (one) =>
    (await preview(one)).text.match(/(?<=it needs ).*(?=\. The quorum is 1 vote\.)/g)
  const expected = ['4 of the 7 votes', '3 of the 5 votes', 'at least 2/3 of the yes and no votes']
  assert.deepEqual(await needs(vote), expected)
  await vote.desk('release', {})
  assert.deepEqual(await needs(vote), expected)
  await vote.cast(cy, 0, null, 0)
  await vote.end()
  assert.match((await next()).text, /1 for, 0 against\s+Needed: more than half of all members/)
  assert.match((await vote.minutes('minutes.txt')).text, /It needed 4 of the 7/)
  assert.deepEqual(await needs(await make({ terms, phase: 'waiting' })), [
    'more than 50% of all eligible votes',
  ])
})

test('a call for nominations says that it is one, also on paper', async () => {
  const questions = [{ ...election('Captain'), nominees: [] }]
  const vote = await make({ questions, plan: { nominationsUntil: `${inHours(23)}:00Z` }, phase: 'waiting' })
  const { subject, text } = await preview(vote)
  assert.match(subject, /^Call for nominations: /)
  assert.match(text, /Ada invites nominations.*Captain.*Go to the nominations.*Nominations until/s)
  assert.match(
    (await club.call('GET', `/meetings/${vote.id}/invitations/preview/letter`)).text,
    /<h2>Call for nominations/,
  )
})

test('a banned member is told only of an incident that concerns them, and gets no link', async () => {
  const vote = await make()
  await club.db
    .sql`insert into plenum.ban (meeting_id, member_id, banned_by) values (${vote.id}, ${bo}, ${ada})`
  await vote.desk('notice', { text: 'For all voters' })
  await vote.desk('elector', { member: bo, entitled: false, reason: 'Unpaid' })
  const { text, html } = await next()
  assert.match(text, /struck Bo <i> off the voting list.*Your link does not work/s)
  assert.doesNotMatch(text + html, /http/)
  await until(
    'no mail waits',
    async () => (await club.db.sql`select from plenum.post where due_at is not null`).length === 0,
  )
  assert.deepEqual(smtp.received, [])
})
