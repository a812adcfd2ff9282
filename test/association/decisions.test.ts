import assert from 'node:assert/strict'
import { test } from 'node:test'
import { decide, decisionsOf, holdMeeting, homeOf } from '../support/decisions.ts'
import { election, makeLongVote, motion } from '../support/long-vote.ts'
import { until } from '../support/until.ts'
import { sharedAssociation } from '../support/shared-association.ts'

const club = await sharedAssociation()
const [ada, bo, cy] = await club.addMembers([
  { name: 'Ada', email: 'ada@example.org' },
  { name: 'Bo' },
  { name: 'Cy' },
])
const subjects = async (search: string) => (await decisionsOf(club, { search })).map(({ subject }) => subject)

const [fees, cafe, formula] = ['Raise the fees', 'Sell the CAFÉ in Große Straße', '=SUM(A1);@x "<b>"']
const spring = await decide(
  club,
  {
    chair: ada,
    meeting: { title: 'Spring' },
    questions: [
      { ...motion(fees), text: 'Our policy is £1,450 a year. Ταμείο' },
      motion(cafe),
      election('Treasurer', ['Søren', 'Zoë']),
      motion(formula),
    ],
  },
  [
    [ada, 0, 0, [1, 0], 0],
    [bo, 0, 1, [1, 0], 0],
    [cy, 1, 1, [0, 1], 0],
  ],
)

test('each decision has its outcome, the reason and the body, in the language of the reader', async () => {
  await makeLongVote(club, { chair: ada, questions: [motion('Still open')] })
  const all = await decisionsOf(club)
  assert.deepEqual(
    all.map(({ outcome }) => outcome),
    ['Carried 2–1', 'Not carried 1–2', 'Elected', 'Carried 3–0'],
  )
  assert.match(all[1].result, /2 of the 3/)
  assert.match(all[2].result, /Søren/)
  assert.deepEqual([all[0].body, all[0].meeting], ['All members', spring.id])
  assert.match((await decisionsOf(club, { language: 'de' }))[1].result, /^Abgelehnt/)
  assert.deepEqual(await club.ok('GET', '/decisions?from=1&limit=2'), {
    decisions: all.slice(1, 3),
    hasMore: true,
  })
})

test('a search ignores case, accents and the form of a word, and takes no operators', async () => {
  for (const search of [
    'fee',
    'the FEES',
    'raising',
    'policies',
    '1450',
    '£1,450',
    'ταμειο',
    "fee:* & !(' \\\0",
  ])
    assert.deepEqual(await subjects(search), [fees], search)
  for (const search of ['cafe', 'Cafés', 'grosse strasse'])
    assert.deepEqual(await subjects(search), [cafe], search)
  assert.deepEqual(await subjects('soren'), ['Treasurer'])
  for (const search of ['fee | cafe', '%', 'still open']) assert.deepEqual(await subjects(search), [], search)
  for (const [field, value] of Object.entries({
    search: 'x'.repeat(101),
    from: -1,
    limit: 101,
    language: 'xx',
  })) {
    const { status, json } = await club.call('GET', `/decisions?${field}=${value}`)
    assert.deepEqual([status, json.values], [400, { field }])
  }
})

test('the CSV has what a search finds, and no formula', async () => {
  const { text } = await club.call('GET', '/decisions.csv?search=sum')
  assert.equal(text.trim().split('\r\n').length, 2)
  assert.ok(text.includes(`"Spring","'=SUM(A1);'@x ""<b>""","","Carried 3–0"`), text)
})

test('a later correction is pointed out', async () => {
  const headers = { 'content-type': 'application/x-www-form-urlencoded' }
  await club.request(
    'POST',
    `${await spring.pathOf(ada)}/minutes`,
    headers,
    Buffer.from('kind=correction&text=Typo'),
  )
  assert.match((await decisionsOf(club))[0].result, /A correction was added/)
  assert.ok((await decisionsOf(club)).filter(({ isCorrected }) => isCorrected).length > 1)
  const { text } = await club.request('GET', await homeOf(club, ada), {})
  assert.equal(text.match(/A correction was added/g).length, 1)
})

test('a vote that was called off says so, and German is found inside its long words', async () => {
  await club.ok('PUT', '/association', { name: 'Verein', language: 'de', zone: 'UTC' })
  const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'Die Jahresbeiträge' } })
  await vote.cast(ada, 0)
  await vote.desk('calloff', { reason: 'A typo' })
  await vote.reaches('over')
  assert.deepEqual(
    (await decisionsOf(club, { search: 'Beitrag' })).map(({ outcome }) => outcome),
    ['Called off'],
  )
})

test('minutes that were tampered with give no decision, and erased ones leave nothing', async () => {
  const { sql } = club.db
  await sql`update plenum.minutes set facts = replace(facts, 'Raise', 'Lower'), is_listed = false where meeting_id = ${spring.id}`
  assert.deepEqual(
    (await decisionsOf(club, { search: 'spring' })).map(({ verdict }) => verdict),
    ['invalid'],
  )
  await club.ok('PUT', `/meetings/${spring.id}/shared`, { isShared: true })
  await club.ok('DELETE', `/meetings/${spring.id}`)
  assert.deepEqual(
    (await decisionsOf(club, { search: 'spring' })).map(({ verdict }) => verdict),
    ['erased'],
  )
  assert.equal((await sql`select from plenum.decision where meeting_id = ${spring.id}`).length, 0)
})

test('a motion is listed as amended, once, and not while its meeting is open again', async () => {
  const { give } = await holdMeeting(club, ada)
  const wordings = async () => (await decisionsOf(club, { search: 'annual' })).map(({ wording }) => wording)
  assert.deepEqual(await wordings(), ['Adults pay twenty pounds from 1 April.'])
  assert.deepEqual(await subjects('thirty'), [])
  await give({ type: 'open' })
  assert.deepEqual(await wordings(), [])
  await give({ type: 'finish' })
  await until(
    'the new minutes are listed',
    async () => (await club.db.sql`select from plenum.decision where version = 2`).length > 0,
  )
  assert.equal((await wordings()).length, 1)
})

test('a held result is listed once it is announced, and a winner who declines after that is replaced', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    terms: { holdDays: 7 },
    questions: [election('Captain', ['Pia', 'Quin'], 'schulze')],
  })
  await vote.cast(ada, [1, 2])
  await vote.timeUp()
  await vote.reaches('counted')
  assert.deepEqual(await subjects('captain'), [])
  await vote.desk('announce', {})
  await vote.reaches('over')
  const result = async () => (await decisionsOf(club, { search: 'captain' }))[0].result
  assert.match(await result(), /^Elected: Pia\./)
  await vote.desk('passover', { item: 1, name: 'Pia', reason: 'By letter', cause: 'declined' })
  assert.match(await result(), /^Elected: Quin\./)
})

test('a declared outcome is marked, has no figures in the list or in public, and is erased with its demand', async () => {
  const { id, give } = await holdMeeting(club, ada)
  await give({ type: 'open' })
  await give({ type: 'newpoll', kind: 'motion', question: 'Buy a boat', declared: { result: 'rejected' } })
  const [{ poll }] = await club.db.sql`select id poll from plenum.poll where declared is not null`
  await give({ type: 'demandcount', poll })
  await give({ type: 'finish' })
  await until('it is listed', async () => (await subjects('boat')).length > 0)
  assert.equal((await decisionsOf(club, { search: 'boat' }))[0].outcome, 'Not carried (declared)')
  const { bars, remarks } = (await club.ok('GET', `/meetings/${id}/published`)).result.questions.at(-1)
  assert.deepEqual(
    [bars, remarks],
    [
      [],
      [
        'Declared by the chair, without a count.',
        'A count was demanded.',
        'A side question, on no item of the agenda.',
        'No invitation to this meeting is on record.',
        'The meeting was opened again after it had ended.',
      ],
    ],
  )
  await club.ok('DELETE', `/meetings/${id}`)
  assert.equal((await club.db.sql`select from plenum.count_demand`).length, 0)
})
