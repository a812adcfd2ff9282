import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'

const club = await openAssociation({ after }, ['-rate', '0'], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/mail', smtp.settings)
const [ada, bo, cy] = await club.addMembers(
  ['Ada', 'Bo', 'Cy'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` })),
)

test('somebody whose election is annulled after the meeting had ended is told, and only then', async () => {
  const id = await club.schedule(ada)
  const desk = await club.join(id, ada)
  async function give(...commands: object[]): Promise<void> {
    for (const command of commands) assert.equal(await ask(desk, command), 'done', JSON.stringify(command))
  }
  async function elect(question: string, vote: number[]): Promise<void> {
    const election = { method: 'single', seats: 1 }
    await give(
      { type: 'newpoll', kind: 'election', item: 1, question, answers: ['Bo', 'Cy'], election, minutes: 5 },
      { type: 'vote', question, vote },
    )
    await desk.next('pollend')
  }
  await give(
    { type: 'item', kind: 'election', title: 'Treasurer' },
    ...[bo, cy].map((user) => ({ type: 'stand', item: 1, user })),
    { type: 'open' },
    { type: 'goto', item: 1 },
  )
  await elect('First try', [1, 0])
  await give({ type: 'annul', item: 1, reason: 'A slip' })
  await elect('Treasurer', [0, 1])
  await give({ type: 'finish' }, { type: 'open' }, { type: 'annul', item: 1, reason: 'Too few came' })
  const told = () => smtp.received.filter(({ text }) => text.includes('annulled'))
  await until('the mail has come', () => told().length > 0, 30_000)
  assert.deepEqual(
    told().map(({ to }) => to),
    [['cy@example.org']],
  )
  assert.match(told()[0].text.replace(/\s+/g, ' '), /Ada .* election of Cy in “Treasurer”.*Too few came/)

  await give({ type: 'finish' })
  const summary = async () =>
    (await club.call('GET', `/meetings/${id}/published`)).json?.result?.summary ?? ''
  const voided = /2 votes were annulled or cancelled, and not repeated/
  await until('the public would learn of both', async () => voided.test(await summary()), 30_000)
})
