import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { changeTerms, askAll, goOn, pollOf } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { assertFits, said } from '../../support/member-page.ts'
import { secretMotion, secretRules } from '../../support/secret-vote.ts'
import { currentRuntime } from '../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

// The organiser and the chair sit at the server, where a browser needs no https. Members come by a name in the hall.
suite('where members have no https', { skip }, async () => {
  const club = await openAssociation({ after })
  const listen = `hall.test:${new URL(club.origin).port}`
  const hall = { listen, url: (path: string) => `http://${listen}${path}` }
  await club.plenum.kill()
  await club.start(['-publicurl', hall.url('')], [hall.url('')])
  const [ada = 0, bo = 0, ...others] = await club.addMembers(
    ['Ada Müller', 'Bo Ek', 'Eva Lund', 'Jan Novák', 'Zoë Berg'].map((name) => ({ name })),
  )
  const browser = await launchChromium({ switches: ['--host-resolver-rules=MAP hall.test 127.0.0.1'] })
  after(() => browser.close())

  async function prepare() {
    const id = await club.schedule(ada)
    const chair = await club.join(id, ada)
    await askAll(
      chair,
      { type: 'rules', rules: secretRules },
      { type: 'item', kind: 'motion', title: 'Sale' },
    )
    for (const one of others) await club.join(id, one)
    const keys = await club.keys(id)
    return { id, chair, pathOf: (member: number) => `/meeting/${id}/${keys.get(member)}` }
  }

  test('the organiser is warned at the invitations, and the chair before the meeting and before the vote', async (t) => {
    const { id, pathOf } = await prepare()
    await club.ok('PUT', '/association', {
      name: 'Rowing Club',
      language: 'en',
      zone: 'Europe/Berlin',
      organiser: 'Kim Berg',
    })
    const office = await club.visit(t, browser, `meeting/${id}/invitations`, { viewport: laptop })
    await assertInSight(office.getByText(`Links begin with ${hall.url('')}, without https`))
    await picture(office, 'http-invitations')

    const desk = await openPage(t, browser, club.plenum, pathOf(ada), { viewport: laptop })
    const warning = desk.getByText(`Members reach the meeting at ${hall.url('')}, without https`)
    await assertInSight(warning)
    await picture(desk, 'http-checklist')
    const member = await club.join(id, bo)
    await press(button(desk, 'Skip the rest'))
    await goOn(desk, 'Next: the opening', 'Open the meeting')
    await press(button(desk, 'Open it today'))
    await goOn(desk, /Sale$/, 'Put to the vote')
    await desk.getByText('Check before you start').waitFor()
    assert.equal(await warning.count(), 0)
    await changeTerms(desk)
    await press(desk.getByRole('radio', { name: /^Secret/ }))
    await assertInSight(warning)
    await picture(desk, 'http-review')
    await press(button(desk, 'All on secret ballot papers'))
    await warning.waitFor({ state: 'detached' })
    await goOn(desk, /^Start/)
    assert.equal((await pollOf(member, /Sale/))['manner'], 'paper')
  })

  test("a member's page says that a secret ballot needs https, and alarms only about a wrong key", async (t) => {
    const { chair, pathOf } = await prepare()
    const page = await openPage(t, browser, hall, pathOf(bo), {
      viewport: smallPhone,
      mayComplain: /Cross-Origin-Opener-Policy header has been ignored/,
    })
    await page.locator('.member').waitFor()
    await askAll(chair, { type: 'open' }, secretMotion)
    await assertFits(page, 'http', said(page, /^Secret ballots need an address with https/))
    assert.equal(await page.getByText('another key').count(), 0)

    const faulty = await openPage(t, browser, club.plenum, pathOf(bo), {
      beforehand: async (next) => {
        await next.addInitScript(`crypto.subtle.importKey = () => Promise.reject(new Error())`)
      },
    })
    await said(faulty, /^This page could not ask for a ballot paper/).waitFor()
    // Every key has another hash here than the transcript names.
    const misled = await openPage(t, browser, club.plenum, pathOf(bo), {
      beforehand: async (next) => {
        await next.addInitScript(`crypto.subtle.digest = async () => new ArrayBuffer(32)`)
      },
    })
    await said(misled, /^This page was given a different key/).waitFor()
  })
})
