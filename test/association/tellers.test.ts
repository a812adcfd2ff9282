import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { makeElection, tellersOf } from '../support/election.ts'
import { openMailServer, trustingMail } from '../support/mail-server.ts'
import { until } from '../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
await club.ok('PUT', '/mail', smtp.settings)
const [ada, ben, cem, dora, eva] = await club.addMembers(
  ['Ada', 'Ben', 'Cem', 'Dora', 'Eva'].map((name) => ({ name, email: `${name}@example.org` })),
)

/** Waits until nothing is left to send, and takes the mails that have come. */
async function arrived() {
  const waiting = () => sql`select from plenum.post where due_at is not null`
  await until('no mail waits', async () => (await waiting()).length === 0, 30_000)
  return smtp.received.splice(0)
}

const readersOf = (mails, words: RegExp): string[] =>
  mails.flatMap(({ subject, text }) => (words.test(text) ? /\((\w+)\)$/.exec(subject)![1] : [])).sort()

test('all tellers are told of a new code and of a change of tellers, the former teller too', async () => {
  const people = await makeElection(club, { chair: ada, keys: tellersOf([ben, cem, dora]) })
  const { vote } = people
  const plan = async (keys) => await vote.desk('plan', { ...(await vote.desk()).plan, keys })
  await people.step(ben, cem)
  assert.deepEqual((await plan(tellersOf([ben, cem, dora]))).incidents, [])

  const anew = await people.nextStep(cem, true)
  for (let time = 0; time < 2; time++) assert.equal((await people.asTeller(cem, anew)).status, 200)
  assert.deepEqual(readersOf(await arrived(), /code was made with the link of Cem/), ['Ben', 'Cem', 'Dora'])
  await plan(tellersOf([ben, cem, eva]))
  assert.deepEqual(readersOf(await arrived(), /Now they are Ben, Cem,? and Eva/), [
    'Ben',
    'Cem',
    'Dora',
    'Eva',
  ])
  // Another threshold voids all codes, and so does a plan without tellers.
  await plan(tellersOf([ben, cem, eva], 1))
  assert.deepEqual(readersOf(await arrived(), /it takes 1 of them/), ['Ben', 'Cem', 'Eva'])
  await plan({ holders: 'server' })
  assert.deepEqual(readersOf(await arrived(), /Now there are none/), ['Ben', 'Cem', 'Eva'])
  await vote.begin()
  await vote.end()
  assert.match((await vote.minutes('minutes.txt')).text, /link\s+of\s+Cem[^]*there\s+are\s+none/)
})
