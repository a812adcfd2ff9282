import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { decide, holdMeeting, homeOf } from '../../../support/decisions.ts'
import { makeElection, tellersOf } from '../../../support/election.ts'
import { election, inHours, makeLongVote, motion } from '../../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'

const club = await openAssociation({ after }, [], trustingMail)
const { sql } = club.db
const [ada, bo, cy, di] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di'].map((name) => ({ name, email: `${name}@example.org` })),
)
await club.ok('PUT', '/groups/1', { members: [ada, bo] })
const rules = Array.from({ length: 11 }, (_, n) => motion(`Rule ${n + 1}`))
const [general, board] = await Promise.all([
  decide(club, { chair: ada, questions: [motion('Lower the <i>fees</i>'), ...rules] }, [[ada, 0]]),
  decide(club, { chair: ada, meeting: { group: 1 }, questions: [motion('Waive a fee')] }, [[ada, 0]]),
])
const [bos, cys, dis] = await Promise.all([bo, cy, di].map((member) => homeOf(club, member)))

const get = (path: string) => club.request('GET', path, { accept: 'text/html' })
const post = (path: string, body: string, headers = {}) =>
  club.request('POST', path, headers, Buffer.from(body))
const minutesFrom = async (home: string, id: number | string) =>
  (await get(`${home}&minutes=${id}`)).headers.get('location')?.slice(1)
const share = (isShared: boolean) => club.ok('PUT', `/meetings/${board.id}/shared`, { isShared })

test('the front page names the association, and mails a home while nothing is open, without ending a link', async () => {
  await club.ok('PUT', '/association', { name: 'Rowers <i>', language: 'en', zone: 'UTC' })
  assert.match((await get('/')).text, /<h1 dir="auto">Rowers &#60;i/)
  assert.doesNotMatch((await get('/')).text, /<form/)
  assert.equal((await club.request('GET', '/', {})).text, 'Plenum\n')
  const smtp = await openMailServer({ after })
  await club.ok('PUT', '/mail', smtp.settings)
  assert.match((await get('/')).text, /action="join\?lost"/)
  await post('/join?lost', 'address=cy@example.org')
  const [{ text }] = await smtp.has(1)
  for (const path of [/\/join\?list=\S+/.exec(text)![0], cys, `${await general.pathOf(cy)}/minutes`])
    assert.match((await get(path)).text, /Lower the/)
})

test('a member finds only what they were invited to, and its minutes', async () => {
  assert.match((await get(`${bos}&search=fee`)).text, /Waive a <b>fee<\/b>.*>Board</s)
  assert.equal(await minutesFrom(bos, board.id), `${await board.pathOf(bo)}/minutes`)
  assert.equal(
    await minutesFrom(bos, `${board.id}&form=short`),
    `${await board.pathOf(bo)}/minutes?form=short`,
  )
  const { text } = await get(`${cys}&search=fee`)
  assert.match(text, /Lower the/)
  assert.doesNotMatch(text, /Waive|Rule|<i>/)
  for (const id of [board.id, 'x', '9'.repeat(20)])
    assert.equal((await get(`${cys}&minutes=${id}`)).status, 404)
  assert.equal((await post(cys, `meeting=${board.id}`)).headers.get('location'), null)
  assert.equal(await minutesFrom(`/join?list=${general.keys.get(bo)}`, board.id), undefined)
})

test('the list has pages, and a search stays text and has a limit', async () => {
  assert.match((await get(cys)).text, /Rule 9<.*from=10#past/s)
  assert.deepEqual((await get(`${cys}&from=10`)).text.match(/Rule \d+/g), ['Rule 10', 'Rule 11'])
  assert.doesNotMatch((await get(`${cys}&search=%22%3E%3Ci%3E`)).text, /<i>/)
  const { status, text } = await get(`${cys}&search=${'x'.repeat(101)}`)
  assert.deepEqual([status, text.includes('at most 100 characters')], [400, true])
})

test('shared minutes can be read by every member, until that is taken back; their pass opens nothing else', async () => {
  await share(true)
  assert.match((await get(`${cys}&search=fee`)).text, /Waive/)
  const path = (await minutesFrom(cys, board.id))!
  assert.match((await get(path)).text, /Waive a fee/)
  for (const other of [
    path.replace(/minutes$/, 'vote.json'),
    path.replace(`/${board.id}/`, `/${general.id}/`),
  ])
    assert.equal((await get(other)).status, 404)
  assert.equal((await post(path, 'kind=approval')).status, 404)
  await sql`update plenum.minutes_pass set expires_at = now()`
  assert.equal((await get(path)).status, 404)
  const again = (await minutesFrom(cys, board.id))!
  await share(false)
  assert.equal((await get(again)).status, 404)
  assert.doesNotMatch((await get(`${cys}&search=fee`)).text, /Waive/)
})

test('the home of somebody who has left has no past', async () => {
  await share(true)
  await sql`update plenum.member set left_on = '2020-01-01' where member_id = ${di}`
  assert.doesNotMatch((await get(dis)).text, /Waive|Lower/)
  for (const { id } of [board, general]) assert.equal(await minutesFrom(dis, id), undefined)
})

test('no other site and no link to minutes gets the key of an open vote, which cannot be shared either', async () => {
  const { id } = await makeLongVote(club, { chair: ada })
  for (const headers of [
    { origin: 'https://example.org' },
    { origin: 'null', 'sec-fetch-site': 'same-site' },
  ]) {
    assert.equal((await post(bos, `meeting=${id}`, headers)).status, 403)
    assert.equal((await post('/join?lost', 'address=bo@example.org', headers)).status, 403)
  }
  assert.equal(await minutesFrom(bos, id), undefined)
  assert.equal((await club.call('PUT', `/meetings/${id}/shared`, { isShared: true })).status, 409)
})

test('an old invitation leads to the minutes', async () => {
  const path = await general.pathOf(cy)
  const { headers } = await post(`${path.replace('meeting', 'join')}?to=minutes`, '')
  assert.equal(headers.get('location'), `../..${path}/minutes`)
  const short = await post(`${path.replace('meeting', 'join')}?to=minutes&form=short`, '')
  assert.equal(short.headers.get('location'), `../..${path}/minutes?form=short`)
  assert.deepEqual((await get(`${path}/documents.json`)).json, { hasMinutes: true })
  assert.equal((await get(`/meeting/${board.id}/${general.keys.get(cy)}/documents.json`)).status, 404)
})

test('a nominee and a teller are shown their turn', async () => {
  const questions = [{ ...election('Captain'), nominees: [{ member: bo, name: 'Bo' }] }]
  await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    questions,
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  const people = await makeElection(club, { chair: ada, keys: tellersOf([ada, bo, cy]) })
  await people.step(cy)
  for (const task of [/your nomination/, /as a teller/]) {
    assert.match((await get(bos)).text, task)
    assert.doesNotMatch((await get(cys)).text, task)
  }
  const { headers } = await post(`${bos}&to=teller`, `meeting=${people.vote.id}`)
  assert.equal(headers.get('location'), `.${await people.vote.pathOf(bo)}/teller`)
})

test('a meeting that was held without inviting anybody is only on the homes of those who were there', async () => {
  const { id } = await holdMeeting(club, cy)
  assert.match((await get(cys)).text, /Raise the annual fees/)
  assert.doesNotMatch((await get(bos)).text, /Raise the annual fees/)
  assert.equal(await minutesFrom(bos, id), undefined)
  await club.ok('PUT', `/meetings/${id}/shared`, { isShared: true })
  assert.match((await get(bos)).text, /Raise the annual fees/)
})
