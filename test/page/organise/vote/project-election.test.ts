// Each kind of act is done once on its page, and otherwise by requests.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Page } from 'playwright-core'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { withOwnKey } from '../../../support/copied-addresses.ts'
import { Electorate } from '../../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import {
  assertMinutes,
  field,
  link,
  pick,
  refresh,
  see,
  unfold,
  voteOn,
  write,
} from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'
import { openGithub } from '../../../support/providers.ts'
import { enterVote, signIn, Surfer } from '../../../support/sign-in.ts'
import { reach } from '../../../support/vote-page.ts'

const accounts = ['ada', 'bo', ...Array.from({ length: 298 }, (_, n) => `dev-${n}`)]
const candidates = ['Pia Lund', 'Quin Roy', 'Rae Silva', 'Sam Toth']

async function signInAs(page: Page, login: string, label = 'Sign in with GitHub'): Promise<void> {
  await press(link(page, label))
  await field(page, 'User name').fill(login)
  await button(page, 'Go on').click()
  await page.waitForURL(/^http:..127/)
}

test(
  'a project of 300 accounts elects its committee in secret, without a mail server',
  { skip: noChromium },
  async (t) => {
    const github = await openGithub(t)
    const club = await openAssociation(t, github.flags)
    await club.ok('PUT', '/association', {
      name: 'The Kite project',
      language: 'en',
      zone: 'UTC',
      organiser: 'ada',
    })
    const browser = await launchChromium()
    t.after(() => browser.close())
    const visit = { otherHost: new URL(github.url).host, mayComplain: /status of 40[13]/, timezoneId: 'UTC' }

    const desk = await club.visit(t, browser, 'members', { ...visit, viewport: laptop })
    await write(field(desk, 'Or paste rows from a spreadsheet'), ['GitHub', ...accounts].join('\n'))
    await press(button(desk, 'Read these rows'))
    await button(desk, 'Import 300 members').waitFor()
    await see(desk, 'project-1-import')
    await press(button(desk, 'Import 300 members'))
    await desk.getByText('Imported: 300 new').waitFor()

    // The organiser enters her own account, and comes back with it.
    await desk.goto(`${club.origin}/organise#settings`)
    await scrollAndPress(button(desk, 'Account'))
    const dialog = desk.getByRole('dialog')
    await write(field(dialog, 'Account at GitHub'), '@ada')
    await press(button(dialog, 'Save'))
    await desk.getByText('· ada ·').waitFor()
    await see(desk, 'project-2-organisers')
    await scrollAndPress(button(desk, 'Menu'))
    await press(button(desk, 'Sign out'))
    await link(desk, 'Sign in with GitHub').waitFor()
    await see(desk, 'project-3-signed-out')
    await signInAs(desk, 'ada')

    await press(link(desk, 'New…'))
    await press(link(desk, 'An election'))
    await write(field(desk, 'What is the election for?'), 'Steering committee')
    await unfold(desk, 'question')
    await write(field(desk, 'Names, one per line'), candidates.join('\n'))
    await pick(desk.locator('[id$=-seats]'), '2 seats')
    await pick(field(desk, 'How a ballot is marked'), 'Ranked: votes move to the next choice (Scottish STV)')
    await scrollAndPress(button(desk, 'Preview the invitation'))
    const vote = await voteOn(club, desk)
    await button(desk, 'Start without e-mail').waitFor()
    await see(desk, 'project-4-draft')
    await press(button(desk, 'Start without e-mail'))
    await vote.reaches('open')
    await refresh(desk)
    await desk
      .getByText(/0 of 300/)
      .first()
      .waitFor()
    await see(desk, 'project-5-open')

    // A contributor first tries the account of his employer.
    const voter = await openPage(t, browser, club.plenum, '/', { ...visit, viewport: smallPhone })
    await see(voter, 'project-6-front')
    await signInAs(voter, 'bo-at-work')
    await assertInSight(voter.getByText('No member was found for the account bo-at-work'))
    await see(voter, 'project-7-refused')
    await signInAs(voter, 'Bo', 'Use another account')
    await see(voter, 'project-8-home')
    const home = voter.url()
    assert.match(home, /list=handle-/)
    await press(voter.locator('button.main'))
    for (const name of ['Sam Toth', 'Rae Silva']) await reach(voter.getByRole('checkbox', { name }))
    await press(button(voter, /^Review/))
    await press(button(voter, 'Send my vote'))
    await voter.getByText('Your vote is stored').waitFor()
    const keyed = [await withOwnKey(voter, home), await withOwnKey(voter, `${voter.url()}.json`)]
    assert.equal(club.origin + (await link(voter, 'Your member page').getAttribute('href')), home)
    await see(voter, 'project-8-stored')
    await press(button(voter, 'Sign out'))
    await voter.getByText('You have signed out').waitFor()
    await see(voter, 'project-8-out')
    const kept = (await voter.context().cookies()).map(({ name }) => name)
    assert.doesNotMatch(kept.join(), /handle-/)
    for (const address of keyed) assert.equal((await new Surfer(club).ask(address)).status, 404)

    // He gives up his name, and a stranger tries it. The organiser finds both accounts in his record.
    github.users.set('bo-lind', github.users.get('Bo'))
    await signInAs(voter, 'bo-lind')
    await scrollAndPress(voter.getByText('Your account: bo-lind'))
    await see(voter, 'project-8-account')
    await signIn(club, 'bo')
    const votePage = desk.url()
    await desk.goto(`${club.origin}/organise`)
    const need = desk.getByRole('listitem').filter({ hasText: 'A member may be unable to sign in' })
    await need.waitFor()
    await see(desk, 'project-8-need')
    await press(need.locator('a.button'))
    await scrollAndPress(desk.getByRole('button', { name: /\bbo\b/ }))
    await desk.getByText('Signs in as bo-lind.').waitFor()
    await see(desk, 'project-8-record')
    await press(button(desk, 'This is settled'))
    await desk.getByText('was turned away').waitFor({ state: 'detached' })
    await press(button(desk, 'Disconnect the account'))
    await press(button(dialog, 'Disconnect the account'))
    await desk.getByText('Signs in as').waitFor({ state: 'detached' })
    await desk.goto(votePage)

    // The quota is 5, which Pia has. Rae passes Quin's 4 only with both of Sam's ballots, of which one is Bo's.
    const people = new Electorate(vote)
    const [{ answers }] = (await vote.desk()).questions
    for (const [n, order] of 'P P P P P Q Q Q Q R R R SR'.split(' ').entries()) {
      const path = await enterVote(club, await signIn(club, `dev-${n}`), vote.id)
      vote.keys.set(n, path.split('/').at(-1))
      await people.cast(
        n,
        answers.map(([initial]) => order.indexOf(initial) + 1),
      )
    }
    await vote.end()
    await refresh(desk)
    await assertMinutes(desk, 'Open the minutes', `by signing in at ${github.url}: 14.`)
    const minutes = (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' ')
    assert.doesNotMatch(minutes, /no invitation|not reached|never got/i)

    await scrollAndPress(link(desk, 'Public result'))
    await press(button(desk, 'Publish'))
    await desk.getByText(`/result/${vote.id}`).waitFor()
    await voter.goto(`${club.origin}/result/${vote.id}`)
    await see(voter, 'project-9-result')
    await assertInSight(
      voter.getByText('14 of 300 voted'),
      voter.getByText('Pia Lund ✓'),
      voter.getByText('Rae Silva ✓'),
    )
  },
)
