import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, enroll } from '../../support/assembly.ts'
import { startSigning } from '../../support/decided-meeting.ts'
import { askAll, v1 } from '../../support/desk-page.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { secretPollOf, secretRules } from '../../support/secret-vote.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const election = { kind: 'election', answers: ['Ann', 'Ben', 'Cy'], election: { method: 'single', seats: 1 } }

test('door and minutes tell namesakes apart and go by surnames; abstentions and invalid papers are called so', async (t) => {
  const { sql, plenum } = await startSigning(t)
  const meeting = await createMeetingFixture(sql, plenum, 8)
  await enroll(sql, meeting, [...Array(8).keys()])
  const [chair] = await Promise.all([0, 1, 2, 3, 4].map((index) => meeting.join(index, v1)))
  const checkIn = (index: number, way: string) => ({ type: 'checkin', user: meeting.user(index), way })
  const put = async (question: string, terms: object): Promise<number> => {
    await askAll(chair, { type: 'newpoll', kind: 'motion', question, minutes: 5, ...terms })
    return (await secretPollOf(chair, question)).id
  }
  const count = (poll: number, entry: object) =>
    askAll(chair, { type: 'papercount', poll, ...entry }, { type: 'confirmcount', poll, version: 1 })
  for (const [index, name] of Object.entries({ 5: 'Zora Adler', 6: 'Anna Zeller', 7: 'Anna Zeller' }))
    await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(Number(index))}`
  await sql`insert into plenum.member (member_id, number) values (${meeting.user(6)}, 'M-17')`
  await askAll(chair, { type: 'rules', rules: secretRules }, { type: 'open' })
  await chair.next('assembly', ({ data }) => data !== null && !data.forecast)
  await askAll(chair, ...[5, 6, 7].map((index) => checkIn(index, 'paper')), { type: 'door' })
  const { people, namesakes } = (await chair.next('door')).data
  assert.deepEqual([people[0].name, people.at(-1).name], ['Zora Adler', 'Anna Zeller'])
  assert.deepEqual(namesakes, [
    { id: meeting.user(6), number: 'M-17' },
    { id: meeting.user(7), number: `#${meeting.user(7)}` },
  ])
  await sql`
    insert into plenum.invitation (key_id, meeting_id, member_id, code)
    select id, meeting_id, member_id, '01ABCDEFGH10' from membership_membermeetingkey where key = ${meeting.key(7)}`
  await askAll(chair, { type: 'door', search: 'olab-cdef-ghIo' })
  assert.equal((await chair.next('door', ({ data }) => data.count === 1)).data.people[0].id, meeting.user(7))

  const open = await put('Chair', election)
  const votes = [6, 7].map((index) => ({ member: meeting.user(index), answer: [7 - index, 0, 0] }))
  assert.equal(await ask(chair, { type: 'papercount', poll: open, votes, invalid: 1 }), 'Invalid votes')
  await count(open, { votes })
  await askAll(chair, { type: 'endpoll' })
  await count(await put('Auditor', { ...election, manner: 'hands' }), {
    totals: { papers: 7, tally: [5, 0, 0], blank: 2 },
  })
  const majority = { base: 'cast', need: [1, 2], atLeast: false, tie: 'fails' }
  const secret = await put('Fee?', { manner: 'paper', majority })
  const totals = { papers: 5, tally: [3, 2, 0] }
  assert.match(await ask(chair, { type: 'papercount', poll: secret, totals, invalid: 4 }), /\b9\b.*\b8\b/)
  await count(secret, { totals, invalid: 3 })
  assert.equal(
    (await chair.next('pollend', ({ data }) => data.id === secret)).data.outcome.carried,
    true,
    'invalid papers are no votes',
  )
  await askAll(chair, { type: 'finish' })

  const minutes = `/meeting/${meeting.id}/${meeting.key(0)}/minutes`
  const text = (await plenum.get(`${minutes}.txt`)).body
  for (const part of [
    /Zora Adler +yes[^]+Anna Zeller \(M-17\) +yes.*\n +Anna Zeller \(#\d+\) +yes/,
    /For Ann: Anna Zeller \(M-17\)/,
    /Abstentions: Anna Zeller \(#\d+\)/,
    /2 abstentions\./,
    /3 more papers were invalid/,
  ])
    assert.match(text, part)
  assert.doesNotMatch(text, /blank/i)
  const { status, texts } = await verifyBoth(JSON.parse((await plenum.get(`${minutes}.json`)).body))
  assert.equal(status, 0, texts.join('\n'))
})
