import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openMailingClub } from '../../support/mailing-club.ts'
import { until } from '../../support/until.ts'

const { club, smtp, mails } = await openMailingClub()
const lou = async () => (await club.ok('GET', '/organisers')).find(({ name }) => name === 'Lou')
const need = async () => (await club.ok('GET', '/needs')).find(({ kind }) => kind === 'organiserRefused')

test("a new organiser's refused link is reported until the address is corrected", async () => {
  smtp.refusals.set('luo@example.org', 550)
  await club.ok('POST', '/organisers', { name: 'Lou', email: 'luo@example.org', mailsLink: true })
  await until('the refusal is listed', async () => (await lou()).mailRefusal !== null, 30_000)
  assert.equal((await need()).values.name, 'Lou')

  const { id } = await lou()
  await club.ok('PUT', `/organisers/${id}/address`, { email: 'lou@example.org' })
  await club.ok('POST', `/organisers/${id}/mail`)
  assert.match(await mails(), /^lou@example.org: .*\/organise#/m)
  assert.deepEqual([(await lou()).mailRefusal, await need()], [null, undefined])
})
