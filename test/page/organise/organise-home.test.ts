import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, picture } from '../../support/browser.ts'
import { decide } from '../../support/decisions.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { moveTime } from '../../support/move-time.ts'
import { addressOf, link, see } from '../../support/organise-vote.ts'
import { scrollAndPress } from '../../support/preparing.ts'
import { until } from '../../support/until.ts'

test(
  'the first page has what needs the organiser, what is under way, and what was decided',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t, [], trustingMail)
    const [smtp, { sql }] = [await openMailServer(t), club.db]
    await club.ok('PUT', '/association', {
      name: 'History Society',
      language: 'en',
      zone: 'UTC',
      email: 'sue@example.org',
    })
    const members = await club.addMembers(
      ['Ada Müller', 'Ben Okafor', 'Cem Yılmaz'].map((name) => ({ name, email: addressOf(name) })),
    )
    const [chair, ben] = members
    await club.addMembers([{ name: 'Dora Holm' }, { name: 'Eve Lind' }])
    await decide(
      club,
      { chair, questions: [motion('Raise the annual fee to £25'), motion('Sell the projector')] },
      [[ben, 0, 1]],
    )
    await club.ok('PUT', '/board', { members })
    const roof = await makeLongVote(club, {
      chair,
      meeting: { title: 'Repair the roof for £1,450', group: 1 },
    })
    await roof.cast(ben, 0)
    const people = await makeElection(club, {
      chair,

      meeting: { title: 'Board election', members },
      keys: tellersOf(members),
    })
    await people.step(chair, ben)
    const annual = await club.schedule(chair, { zone: 'UTC' })
    await ask(await club.join(annual, ben), { type: 'propose', title: 'Open the archive on Sundays' })
    await club.ok('PUT', '/mail', smtp.settings)
    for (const id of [roof.id, people.vote.id, annual])
      await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite', insists: true })
    await smtp.has(9)
    await moveTime(sql, people.vote.id)`update plenum.election set round_due = now()`
    const browser = await launchChromium()
    const page = await club.visit(t, browser, '', { viewport: laptop, timezoneId: 'UTC' })

    for (const locale of ['de', 'fr', 'es', 'sv']) {
      const other = await club.visit(t, browser, '', { viewport: smallPhone, timezoneId: 'UTC', locale })
      await assertInSight(other.locator('.needs button').first(), other.locator('[href="#kinds"]'))
      await picture(other, `organise-home-${locale}`, true)
    }
    t.after(() => browser.close())
    await press(button(page, 'Download a backup'))
    await page.getByText('only on this server').waitFor({ state: 'detached' })
    await see(page, 'home')
    const texts = [
      'Cem Yılmaz has not done step 1 of 3',
      'Open the archive',
      '1 of 3 voted',
      '3 of 5 invited',
      'Raise the annual fee',
    ]
    await assertInSight(...texts.map((text) => page.getByText(text)))
    await press(button(page, 'Remind'))
    await assertInSight(page.getByText('They were e-mailed within the last hour'))
    await until(
      'the reminder comes',
      () => smtp.received.some(({ to, text }) => to[0] === addressOf('Cem') && /teller/.test(text)),
      30_000,
    )

    for (const [label, found] of [
      ['Replace', page.getByRole('group', { name: 'The tellers' })],
      ['Print 2 letters', link(page, 'Print cards')],
      ['Meetings', link(page, 'Circular resolution')],
      ['Decisions', page.getByRole('searchbox')],
      ['Review', button(page, 'More')],
    ] as const) {
      await scrollAndPress(link(page, 'Home'))
      await press(link(page, label))
      await found.waitFor()
    }
    await see(page, 'home-motion')
    assert.equal(await link(page, 'Next: the invitations').count(), 0)
  },
)
