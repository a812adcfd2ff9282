// An honest officer's slips leave no note that would mislead.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { give } from '../../support/officers.ts'
import { openSociety } from '../../support/society.ts'

const { ids, call } = await openSociety()

test('ending a proxy is told if the member had given it, and not if its officer had mistyped it', async () => {
  const { meeting, phones, open, finish } = await call({ online: ['Lu'] })
  await give(phones.Lu, { type: 'mandate', holder: ids.Bo })
  await phones.Lu.close(1000)
  for (const principal of [ids.Kit, ids.Lu])
    for (const holder of [ids.Ada, null]) await meeting.give({ type: 'mandate', principal, holder })
  await open('Ada', 'Bo', 'Cy')
  await meeting.hands('Lights', [2, 1, 0])
  const { short } = await finish()
  assert.match(short, /Olga ended the proxy of Lu\./)
  assert.doesNotMatch(short, /Kit/)
})

test('changing one’s last entry quotes no reason, since none was asked for', async () => {
  const { meeting, open, finish } = await call()
  await open('Ada', 'Bo', 'Cy')
  await meeting.hands('Lights', [2, 1, 0])
  await meeting.on('Lights', 'annul', { reason: 'Entered by mistake', isSlip: true })
  const { short, boxes } = await finish()
  assert.doesNotMatch(short, /gave this reason/)
  assert.match(boxes.join(), /was annulled.*This was done by Olga/)
})
