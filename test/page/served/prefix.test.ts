import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { freePort } from '../../../demo/port.ts'
import { keyOf } from '../../../src/page/client/live/booth-code.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { askAll, changeTerms, goOn } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { blocks, read } from '../../support/manual.ts'
import { said } from '../../support/member-page.ts'
import { hasNginx, startNginx } from '../../support/nginx.ts'
import { link } from '../../support/organise-vote.ts'
import { radio, typeIn } from '../../support/preparing.ts'

// Its last part is also the first of a page's own path.
const prefix = '/club/meeting'

suite('below the prefix of a proxy', { skip: noChromium || (!hasNginx && 'there is no nginx') }, async () => {
  const listen = `127.0.0.1:${await freePort()}`
  const base = `http://${listen}${prefix}`
  const club = await openAssociation({ after })
  await club.plenum.stop()
  await club.start(['-publicurl', base, '-behindproxy', '-rate', '0'], [`http://${listen}`])
  const locations = blocks(read('docs/operator/web-server.md'), 'nginx')
    .find((block) => block.includes('/club/'))
    .replaceAll('/club/', `${prefix}/`)
    .replaceAll('unix:/run/plenum/socket:', club.plenum.listen)
  const nginx = await startNginx(['unused'], () => `server { listen ${listen}; ${locations} }`)
  const browser = await launchChromium()
  after(async () => {
    await browser.close()
    await nginx.stop()
  })

  test('a vote is prepared, chaired, cast on a phone and at the booth, and shown on the big screen', async (t) => {
    const outside: string[] = []
    const see = (address: string): void => {
      const { protocol, pathname } = new URL(address)
      if (protocol !== 'data:' && !pathname.startsWith(`${prefix}/`)) outside.push(address)
    }
    const pages: Page[] = []
    async function open(path: string, viewport = laptop): Promise<Page> {
      const page = await openPage(t, browser, { listen, url: (below) => base + below }, path, {
        viewport,
        mayComplain: /status of 401/,
        beforehand: async (page) => {
          page.on('request', (request) => see(request.url())).on('websocket', (socket) => see(socket.url()))
          // Secret ballots go without their random delay.
          await page.addInitScript('Math.random = () => 0')
        },
      })
      pages.push(page)
      return page
    }
    async function assertAllBelow(): Promise<void> {
      for (const page of pages)
        for (const address of await page.evaluate<string[]>(
          '[location.href, ...[...document.links].map(String)]',
        ))
          see(address)
      assert.deepEqual(outside, [])
    }

    await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
    const [ada, cy, ...others] = await club.addMembers(
      ['Ada', 'Cy', 'Bo', 'Di', 'Ed'].map((name) => ({ name })),
    )
    const id = await club.schedule(ada)
    await club.db.sql`update plenum.details set unseen = '{rules}' where meeting_id = ${id}`
    const keys = await club.keys(id)

    const organiser = await open(`/organise${new URL(club.link).hash}`)
    await press(organiser.locator('button.main'))
    await organiser.locator('.top .tools > button').waitFor()
    await organiser.goto(`${base}/organise#meeting/${id}`)
    await press(link(organiser, 'Prepare the meeting'))
    for (const step of ['Check the rules', 'Use these rules', 'Write the agenda'])
      await press(button(organiser.locator('.foot'), step))
    await typeIn(organiser.getByLabel('One item per line'), '1. Accounts\n2. Other business')
    await press(button(organiser.locator('.foot'), 'Add 2 items'))
    await assertInSight(link(organiser, 'Next: the invitations'))
    await assertAllBelow()

    const code = 'A'.repeat(16)
    await askAll(
      await club.join(id, ada),
      { type: 'item', kind: 'motion', title: 'New boat', text: 'The club buys a new boat.' },
      { type: 'setbooth', key: keyOf(code) },
      { type: 'checkin', user: cy, way: 'booth' },
      { type: 'open' },
      { type: 'goto', item: 3 },
    )
    // A secret ballot needs five voters.
    const phones = await Promise.all(others.map((one) => open(`/meeting/${id}/${keys.get(one)}`, smallPhone)))
    for (const phone of phones) await assertInSight(said(phone, 'The club buys a new boat.'))
    const desk = await open(`/meeting/${id}/${keys.get(ada)}`)
    const screen = await open(`/meeting/${id}/${keys.get(ada)}/hall`)
    await screen.waitForURL(`${base}/meeting/${id}/hall`)
    await screen.reload()
    const booth = await open(`/meeting/${id}/booth`, smallPhone)
    await booth.getByLabel('The booth’s code').fill(code)
    await press(button(booth, 'Start the booth'))
    await assertInSight(booth.getByText('The booth is free'))

    await goOn(desk, 'Put to the vote')
    await changeTerms(desk)
    await press(radio(desk, 'Secret ballot'))
    await goOn(desk, 'Start the vote')
    // The lines above the button change until the papers are handed out.
    await desk.getByText('Nobody can see who has voted.').waitFor()
    await press(button(desk, 'Open the booth'))
    for (const page of [booth, ...phones, desk]) {
      await press(radio(page, 'Yes'))
      await assertAllBelow()
      await press(button(page, 'Vote Yes'))
    }
    await assertInSight(said(phones[0], /^Resolved$/), said(phones[0], 'Your ballot was counted'))
    await assertInSight(screen.getByText(/^Resolved$/).first())
    await picture(screen, 'prefix-screen')
    await assertAllBelow()
    assert.equal((await fetch(`${base}/metrics`)).status, 404)
  })
})
