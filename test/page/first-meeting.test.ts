import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import type { Locator, Page } from 'playwright-core'
import { launchChromium, noChromium, openPage, picture } from '../support/browser.ts'
import { dataFolder } from '../support/data-folder.ts'
import { confirm, goOn, mainButton } from '../support/desk-page.ts'
import { button, laptop, press, smallPhone } from '../support/in-sight.ts'
import { account, openMailServer, trustingMail } from '../support/mail-server.ts'
import { currentRuntime } from '../support/server.ts'
import { until } from '../support/until.ts'
import { verifyBoth } from '../support/verifiers.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

test(
  'a club gets from an empty folder to signed minutes, with one command and a browser',
  { skip },
  async (t) => {
    const smtp = await openMailServer(t)
    const plenum = await (await dataFolder(t)).start([], { env: trustingMail })
    const browser = await launchChromium()
    const open = (link: string, viewport): Promise<Page> => {
      const { pathname, hash, origin } = new URL(link)
      assert.equal(`${origin}/`, plenum.url())
      return openPage(t, browser, plenum, pathname + hash, { viewport, timezoneId: 'Europe/Berlin' })
    }
    const printed = () => plenum.stdout.find((line) => line.includes('/organise#'))
    await until('the link is printed', () => printed() !== undefined)
    const page = await open(printed()?.trim() ?? '', laptop).finally(() => t.after(() => browser.close()))

    const effort = { clicks: 0, fields: 0 }
    const click = (control: Locator): Promise<void> => {
      effort.clicks++
      return press(control)
    }
    const fill = async (on: Page, label: string, text: string): Promise<void> => {
      effort.fields++
      await on.getByLabel(label).fill(text)
    }
    const link = (name: string) => page.getByRole('link', { name }).first()

    await click(button(page, 'Sign in'))
    await fill(page, 'Name of the association', 'Riverside Rowing Club')
    await fill(page, 'Your own name', 'Grete Weiß')
    await click(button(page, 'Next: members'))
    const [chooser] = await Promise.all([
      page.waitForEvent('filechooser'),
      click(button(page, 'Choose a file')),
    ])
    await chooser.setFiles(fileURLToPath(new URL('../files/members/club.xlsx', import.meta.url)))
    await click(button(page, 'Import 7 members'))
    await page.getByRole('button', { name: 'Zoë van den Berg' }).waitFor()
    await click(link('Next: the meeting'))
    await fill(page, 'Title', 'Annual general meeting')
    await fill(page, 'Date and time', '2099-03-14T19:00')
    await fill(page, 'Search by name', 'Lind')
    await click(page.getByRole('checkbox', { name: 'Åsa Lindström' }))
    await click(button(page, 'Create the meeting'))

    const [desk] = await Promise.all([
      page.context().waitForEvent('page'),
      click(link('Open the desk as Åsa Lindström')),
    ])
    await click(button(desk, 'Check the rules'))
    await click(desk.getByRole('radio', { name: 'Germany', exact: true }))
    await click(button(desk, 'Use these rules'))
    await click(button(desk, 'Write the agenda').last())
    await fill(desk, 'One item a line', '1. Report of the board\n2. Motion: a new roof for the boathouse')
    await click(button(desk, 'Add 2 items'))
    await desk.getByText('2 items').first().waitFor()
    await desk.close()
    // Tabs without a screen are never hidden, so the page is not told that it is in view again.
    await page.evaluate('document.dispatchEvent(new Event("visibilitychange"))')
    await click(link('Next: the invitations'))

    await button(page, 'Set up e-mail').scrollIntoViewIfNeeded()
    await click(button(page, 'Set up e-mail'))
    await fill(page, 'Your e-mail address', account.sender)
    await fill(page, 'Its password', account.password)
    await fill(page, 'Outgoing server', `127.0.0.1:${smtp.settings.port}`)
    await click(button(page, 'Save and send a test to me'))
    await click(button(page, 'Send 6 invitations'))
    await click(page.getByLabel('Send although the links work only on this computer'))
    await click(button(page, 'Send now'))
    await smtp.has(2)
    await page.getByText(/mails are waiting/).waitFor()
    await picture(page, 'first-meeting-sending')
    const mails = await smtp.has(7)
    await page.getByText('6 invitations are sent.', { exact: true }).waitFor()
    t.diagnostic(`up to "invitations sent": ${effort.clicks} clicks and ${effort.fields} fields`)
    assert.ok(effort.clicks <= 25 && effort.fields <= 9)

    const enter = async (name: string, viewport): Promise<Page> => {
      const mail = mails.find(({ subject }) => subject.includes(name)) ?? assert.fail(name)
      assert.match(mail.text, /Agenda\n1\. Report of the board\n2\. .*roof/)
      const own = await open(mail.link, viewport)
      await press(button(own, 'Go to the meeting'))
      return own
    }
    const chair = await enter('Åsa Lindström', laptop)
    await press(button(chair, 'Skip the rest'))
    await goOn(chair, 'Next: the opening', 'Open the meeting')
    await confirm(chair, 'Open it today')
    const [jurgen, grete] = [await enter('Jürgen Weiß', smallPhone), await enter('Grete Weiß', smallPhone)]
    await chair.getByText('3 of 7 here').waitFor()
    await goOn(chair, /^Next: 1 /, /^Next: 2 /)
    await mainButton(chair, /^Next: 2 /).waitFor({ state: 'detached' })
    await press(button(chair, 'Put to the vote'))
    await goOn(chair, 'Start the vote')
    for (const [voter, answer] of [
      [jurgen, 'Yes'],
      [grete, 'No'],
      [chair, 'Yes'],
    ] as const) {
      await press(voter.getByRole('radio', { name: answer }))
      await press(button(voter, `Vote ${answer}`))
    }
    await goOn(chair, 'Next: the end of the meeting', 'Finish the meeting')
    await chair.locator('.desk-stage code').waitFor()

    await page.reload()
    await page.getByText('3 of 7 have used their link.').waitFor()
    await press(link('Overview'))
    const [minutes] = await Promise.all([
      page.context().waitForEvent('page'),
      press(link('Open the minutes')),
    ])
    await minutes.getByText(/^Signed by the server with the key/).waitFor()
    await picture(minutes, 'first-meeting-minutes')
    const file = await (await minutes.request.get(`${minutes.url()}.json`)).json()
    const { details, entitled, polls } = file.facts
    assert.deepEqual(
      [details.association, entitled, file.facts.links.map(({ action }) => action)],
      ['Riverside Rowing Club', 7, ['shown', 'mailServer', 'mailed']],
    )
    assert.deepEqual(
      polls[0].votes.map(({ name, answer }) => [name, answer]),
      [
        ['Åsa Lindström', 0],
        ['Jürgen Weiß', 0],
        ['Grete Weiß', 1],
      ],
    )
    assert.equal((await verifyBoth(file, { key: file.signature.key })).status, 0)

    await page.setViewportSize(smallPhone)
    await press(link('Meetings'))
    await page.getByText('There are new minutes.').waitFor()
    await picture(page, 'first-meeting-copy-due')
    await Promise.all([page.waitForEvent('download'), press(button(page, 'Download a backup'))])
    await page.getByText('There are new minutes.').waitFor({ state: 'detached' })
  },
)
