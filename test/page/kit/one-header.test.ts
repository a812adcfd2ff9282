import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { assertInSight, settled, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { lookAt } from '../../support/preparing.ts'
import { until } from '../../support/until.ts'

test(
  'the invitation, the meeting, a vote and the minutes have one header',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t)
    await club.ok('PUT', '/association', {
      name: 'Nether Wold Allotment Society',
      language: 'en',
      zone: 'UTC',
    })
    const [chair, bo] = await club.addMembers([{ name: 'Ada Berg' }, { name: 'Kwame Osei' }])
    const vote = await makeLongVote(club, { chair, meeting: { title: 'Repair the gate' } })
    const id = await club.schedule(chair)
    const link = `${id}/${(await club.keys(id)).get(bo)}`
    const browser = await launchChromium()
    const headers: unknown[] = []
    const look = async (name: string, path: string, ready: string): Promise<void> => {
      const page = await openPage(t, browser, club.plenum, path, { viewport: smallPhone })
      await settled(page.locator(ready).first())
      const header = page.getByRole('banner')
      const association = header.getByText('Nether Wold Allotment Society')
      await assertInSight(header)
      assert.equal(await header.getByRole('link', { name: 'Help' }).count(), 0)
      const { x, y, height } = (await association.boundingBox()) ?? assert.fail(name)
      headers.push([await header.boundingBox(), x, y, height])
      await lookAt(page, `one-header-${name}`)
    }
    try {
      await look('invitation', `/join/${link}`, 'button.main')
      await look('meeting', `/meeting/${link}`, '.member')
      await look('vote', `${await vote.pathOf(bo)}/vote`, '.pick')
      const desk = await club.join(id, chair)
      for (const type of ['open', 'finish']) assert.equal(await ask(desk, { type }), 'done')
      await until('the minutes', async () => (await club.db.sql`select from plenum.minutes`).length > 0)
      await look('minutes', `/meeting/${link}/minutes?form=short`, '#print')
    } finally {
      t.after(() => browser.close())
    }
    for (const header of headers) assert.deepEqual(header, headers[0])
  },
)
