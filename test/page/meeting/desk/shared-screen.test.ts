import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { noChromium, openPage, picture, servePages, type Visit } from '../../../support/browser.ts'
import { askAll, atDesk, confirm, goOn, v1 } from '../../../support/desk-page.ts'
import { assertInSight, button, press } from '../../../support/in-sight.ts'
import type { Member } from '../../../support/meeting-client.ts'
import type { MeetingFixture } from '../../../support/meeting-fixture.ts'
import { lookAt } from '../../../support/preparing.ts'
import { checkerOf, draw, secretMotion, secretPollOf, secretRules } from '../../../support/secret-vote.ts'

const call = { type: 'details', call: 'https://video.example.org/agm' }
const opened = [{ type: 'rules', rules: secretRules }, { type: 'open' }]

suite('a desk on a shared screen', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const warning = (page: Page) => page.getByRole('dialog', { name: 'Stop sharing your screen' })
  const link = (page: Page, name: string) => page.getByRole('link', { name })

  async function drawAll(meeting: MeetingFixture, members: Member[]) {
    const poll = await secretPollOf(members[0], undefined, ({ tellers }) => tellers?.length !== 0)
    const checker = await checkerOf(meeting.id, poll)
    for (const [n, member] of members.entries()) await draw(member, checker, meeting.user(n + 1))
    return checker
  }

  /** Opens the desk of a meeting with a call. `assertNoKey` looks at the page, and at each address that it has had since. */
  async function share(t, commands: object[] = [], options: Visit = {}) {
    const desk = await atDesk(t, served, [...opened, call, ...commands], options)
    const { chair, meeting } = desk
    const shown: string[] = []
    chair.on('framenavigated', (frame) => shown.push(frame.url()))
    const assertNoKey = async (): Promise<void> => {
      const all = [...shown, chair.url(), await chair.locator('#page').innerHTML()]
      assert.deepEqual(
        all.filter((one) => one.includes(meeting.key(0))),
        [],
      )
    }
    return { ...desk, assertNoKey }
  }

  test('a reload, Back and a copy of the tab keep the desk and its draft, and never show the key', async (t) => {
    const { chair, assertNoKey } = await share(t)
    await press(chair.getByLabel('Your message'))
    await chair.keyboard.type('Can you all hear me')
    await chair.goBack()
    await confirm(chair, 'Cancel')
    await chair.reload()
    await assertInSight(chair.getByRole('heading', { name: 'The meeting is open' }))
    assert.equal(await chair.getByLabel('Your message').inputValue(), 'Can you all hear me')
    await chair.goto(served.plenum.url('/help'))
    await chair.goBack()
    await chair.locator('.desk-page').waitFor()
    await assertNoKey()
    const [copy] = await Promise.all([
      chair.waitForEvent('popup'),
      chair.evaluate('void open(location.href)'),
    ])
    await copy.locator('.desk-page').waitFor()
  })

  test('whoever types the address that they saw is told to open their link', async (t) => {
    const { chair } = await share(t)
    const other = await openPage(t, served.browser, served.plenum, new URL(chair.url()).pathname, {
      mayComplain: /status of 403/,
    })
    await assertInSight(other.getByRole('heading', { name: 'Open your own link' }))
    await lookAt(other, 'shared-no-key')
    await assertInSight(chair.getByRole('heading', { name: 'The meeting is open' }))
  })

  test('the opening screen offers the big screen, which opens without a warning or a key', async (t) => {
    const { chair, assertNoKey } = await share(t)
    await lookAt(chair, 'shared-opening')
    const pages: string[] = []
    chair.context().on('request', (request) => request.isNavigationRequest() && pages.push(request.url()))
    const [screen] = await Promise.all([
      chair.waitForEvent('popup'),
      press(link(chair, 'Share the big screen')),
    ])
    await screen.getByText(/^6 of \d+ present/).waitFor()
    assert.deepEqual(pages, [`${chair.url()}/hall`])
    await assertNoKey()
  })

  test('her secret ballot is folded, while her page draws its paper, keeps a teller’s key and opens the box', async (t) => {
    const { chair, meeting, members, member, assertNoKey } = await share(t, [
      {
        type: 'item',
        kind: 'motion',
        title: 'Roof',
        draft: { question: '', kind: 'motion', mode: 'secret', seal: 'tellers' },
      },
    ])
    const desk = await meeting.join(0, v1)
    await askAll(desk, { type: 'appoint', user: meeting.user(0), role: 'teller', appointed: true })
    await press(button(chair, 'Use this window instead'))
    await goOn(chair, /Roof/, 'Put to the vote', 'Start the vote')
    await assertInSight(chair.getByText('this browser keeps a key to the ballot box'))
    await drawAll(meeting, members)
    await assertInSight(button(chair, 'Show my ballot'))
    await chair.reload()
    await button(chair, 'Show my ballot').waitFor()
    await lookAt(chair, 'shared-folded')
    await press(button(chair, 'Show my ballot'))
    await warning(chair).waitFor()
    assert.equal(await chair.getByRole('radio').count(), 0)
    await confirm(chair, 'I am not sharing')
    await press(chair.getByRole('radio', { name: 'No' }))
    await lookAt(chair, 'shared-unfolded')
    await press(button(chair, 'Hide my ballot'))
    await button(chair, 'Vote No').waitFor({ state: 'detached' })
    await press(button(chair, 'Show my ballot'))
    await confirm(chair, 'I am not sharing')
    await press(button(chair, 'Vote No'))
    await assertInSight(chair.getByText('Your ballot is in the box'), button(chair, 'Show my ballot'))
    await picture(chair, 'shared-cast')
    assert.equal(await button(chair, 'Show its code').count(), 0)
    await goOn(chair, 'End and count')
    await press(chair.getByRole('dialog').getByRole('button', { disabled: false, name: /^End/ }))
    assert.deepEqual((await member.next('pollend', undefined, 30_000)).data.tally, [0, 1, 0])
    await link(chair, 'Check the ballots').waitFor()
    await assertNoKey()
    const [list] = await Promise.all([chair.waitForEvent('download'), link(chair, 'Save the list').click()])
    assert.equal(await list.failure(), null)
  })

  test('the fold hides no alarm', async (t) => {
    const { chair, meeting, members } = await share(t)
    const elsewhere = await meeting.join(0, v1)
    await askAll(elsewhere, secretMotion)
    await draw(elsewhere, await drawAll(meeting, members), meeting.user(0))
    await press(button(chair, 'Use this window instead'))
    await assertInSight(chair.getByText('A ballot paper was given out in your name'))
  })
})
