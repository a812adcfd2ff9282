import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { htmlOf } from '../../../src/association/mail/body.ts'
import { shortened } from '../../../src/edge/text/shortened.ts'
import { election, makeLongVote, motion } from '../../support/long-vote.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const club = await sharedAssociation()
const [chair] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])

test('no field of a meeting, a vote or an organiser cuts what is pasted, except a search', () => {
  const files = readdirSync('src', { recursive: true, encoding: 'utf8' }).filter(
    (file) => /^(page|meeting|association).*\.tsx?$/.test(file) && !/sketch|\.test/.test(file),
  )
  assert.ok(files.length > 100)
  const cutting = files.filter((file) =>
    /maxlength[=:]/i.test(readFileSync(`src/${file}`, 'utf8').replace(/type="search".*?\/>/gs, '')),
  )
  assert.deepEqual(cutting, [])
})

test('a title that Plenum shortens never ends in a part of a number', () => {
  const sum = 'Pay £250,000 now'
  assert.deepEqual(
    [8, 9, 10, 13, 16].map((max) => shortened(sum, max)),
    ['Pay £…', 'Pay £…', 'Pay £…', 'Pay £250,000…', sum],
  )
})

test('whatever ends a line keeps two numbers apart', async () => {
  for (const end of ['\v', '\f', '\r', '\r\n', '\u0085']) {
    const text = `Lot 4${end}500 pounds`
    const questions = [{ ...motion(text), text }]
    const vote = await makeLongVote(club, { chair, phase: 'draft', meeting: { title: text }, questions })
    const {
      title,
      questions: [stored],
    } = await vote.desk()
    assert.deepEqual(
      [title, stored.question, stored.text],
      ['Lot 4 500 pounds', 'Lot 4 500 pounds', 'Lot 4\n500 pounds'],
    )
  }
})

test('a mail keeps the indentation of a clause, and links a web address', () => {
  const html = htmlOf(['1. Fees\n  a) see https://example.org/?a&b.'], '', 'en')
  assert.ok(
    html.includes(
      '<br>\u00a0\u00a0a) see <a href="https://example.org/?a&#38;b">https://example.org/?a&#38;b</a>.',
    ),
    html,
  )
})

test('a copy lasts as long as its original', async () => {
  for (const until of ['2038-05-03T20:00', '2038-05-04T20:00', '2038-05-10T20:00']) {
    const { id } = await makeLongVote(club, {
      chair,
      phase: 'draft',
      meeting: { when: '2038-05-03T08:00', until },
    })
    const copy = await club.ok('POST', `/meetings/${id}/copy`, {})
    assert.equal((await club.ok('GET', `/meetings/${copy.id}`)).until, until)
  }
})

test("the days to accept a nomination are those of the vote's time zone", async () => {
  const vote = await makeLongVote(club, {
    chair,
    phase: 'draft',
    meeting: { zone: 'Europe/Berlin', when: '2038-03-27T00:00', until: '2038-04-10T20:00' },
    terms: { acceptDays: 3 },
    questions: [{ ...election('Treasurer', []), nominees: [] }],
    plan: { nominationsUntil: '2038-03-26T23:00:00Z' },
  })
  assert.equal((await vote.desk()).opens, '2038-03-29T22:00:00.000Z')
  const { id } = await club.ok('POST', `/meetings/${vote.id}/copy`, {})
  const [copy] = await club.db.sql`
    select (m.dateandtime at time zone 'Europe/Berlin' - (l.nominations_until at time zone 'Europe/Berlin'))::text days
    from membership_meeting m join plenum.long_vote l on l.meeting_id = m.id where m.id = ${id}`
  assert.equal(copy.days, '3 days')
})
