// What pages and mails tell people before they have to ask.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { houseRules } from '../../support/assembly.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { confirm } from '../../support/desk-page.ts'
import { homeOf } from '../../support/decisions.ts'
import { assertInSight, button, laptop, press } from '../../support/in-sight.ts'
import { election, makeLongVote } from '../../support/long-vote.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { give, openAsClerk } from '../../support/officers.ts'
import { field, link, write } from '../../support/organise-vote.ts'
import { lookAt, pressInMore, scrollAndPress } from '../../support/preparing.ts'
import { pressEach, unfoldItem } from '../../support/secretary-pages.ts'
import { until } from '../../support/until.ts'

suite('what people are told next', { skip: noChromium }, async () => {
  const { club, members, mails, smtp } = await openMailingClub(['-rate', '0'])
  const [ada, bo, cy, di, ed] = members
  const browser = await launchChromium()
  after(() => browser.close())

  test('a decided vote is told and mailed once, but not to those who may not know its totals', async (t) => {
    const terms = { ...longPresets.board.terms, showsTotals: true }
    const plans = {
      Hidden: { terms: { ...terms, showsTotals: false } },
      Standing: { terms, questions: [election('Chair', ['Olga', 'Pia'], 'single')] },
      Pontoon: { terms },
    }
    for (const [title, plan] of Object.entries(plans)) {
      const vote = await makeLongVote(club, { chair: ada, meeting: { title }, ...plan })
      for (const member of [ada, bo, cy]) await vote.cast(member, plan.questions ? [1, 0] : 0)
    }
    const page = await club.visit(t, browser, 'home', { viewport: laptop })
    await assertInSight(page.getByRole('heading', { name: 'Home' }), page.getByText('can be counted now'))
    await lookAt(page, 'told-countable')
    await club.db.sql`update plenum.written_vote set cast_at = cast_at - interval '2 minutes'`
    await until('the mail', () => smtp.received.some(({ subject }) => subject.includes('can be counted')))
    const told = (await mails()).split('\n').filter((mail) => mail.includes('can be counted'))
    assert.equal(told.length, 1)
    assert.match(told[0], /^olga@.*“Pontoon” can be counted now/)
    assert.doesNotMatch(told[0], /Resolved|Carried|Yes/)
  })

  test('a proxy and apologies get a receipt, the reminder knows of them, and a cancellation is mailed', async (t) => {
    const id = await club.schedule(ada)
    const { desk } = await openAsClerk(club, id)
    await give(desk, { type: 'rules', rules: houseRules })
    await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
    await smtp.has(5)
    const [uid] = /UID:\w+/.exec(smtp.received[0].calendar)
    await give(desk, { type: 'mandate', principal: bo, holder: cy, note: 'Letter' })
    await club.ok('PUT', `/meetings/${id}/apologies`, { member: di, isSent: true })
    await mails()

    await club.db.sql`update plenum.invitation set sent_at = sent_at - interval '2 days'`
    await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toRemind' })
    const reminders = await mails()
    assert.match(reminders, /^bo@.*Cy is your proxy\..*Change your proxy/m)
    assert.match(reminders, /^di@.*You have sent your apologies\..*I can come after all/m)
    assert.doesNotMatch(reminders, /^(bo|di)@.*Send apologies|^bo@.*Appoint a proxy/m)

    const phone = await openPage(t, browser, club.plenum, `/meeting/${id}/${(await club.keys(id)).get(bo)}`)
    await assertInSight(
      phone.getByRole('heading', { name: 'Your proxy is recorded' }),
      phone.getByText('Cy votes for you'),
    )
    await lookAt(phone, 'told-proxy')
    await phone.goto(club.origin + (await homeOf(club, ed)))
    await scrollAndPress(button(phone, 'Send apologies'))
    await phone.getByText('You have sent your apologies.').waitFor()
    assert.doesNotMatch(phone.url(), /apologise/)

    const page = await club.visit(t, browser, `meeting/${id}`, { viewport: laptop })
    await pressInMore(button(page, 'Call the meeting off'))
    await lookAt(page, 'told-cancel')
    await confirm(page, 'Erase permanently')
    const cancellations = () => smtp.received.filter(({ subject }) => subject.startsWith('Cancelled: '))
    await until('all five are told', () => cancellations().length === 5)
    assert.match(
      cancellations()[0].calendar,
      new RegExp(`METHOD:CANCEL.*${uid}\\s+SEQUENCE:1\\s.*STATUS:CANCELLED`, 's'),
    )
  })

  for (const box of ['ticked', 'unticked'])
    test(`calling off does not erase a meeting that was held meanwhile, with the box ${box}`, async (t) => {
      const id = await club.schedule(ada)
      await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
      await mails()
      const page = await club.visit(t, browser, `meeting/${id}`, {
        viewport: laptop,
        mayComplain: /status of 409/,
      })
      await pressInMore(button(page, 'Call the meeting off'))
      await page
        .getByRole('dialog')
        .getByRole('checkbox')
        .setChecked(box === 'ticked')
      await give(await club.join(id, ada), { type: 'open' }, { type: 'finish' })
      const answer = page.waitForResponse((response) => response.request().method() === 'DELETE')
      await confirm(page, 'Erase permanently')
      assert.equal((await answer).status(), 409)
      await assertInSight(page.getByText('Nothing was changed'))
      await lookAt(page, 'told-held-meanwhile')
      await club.ok('DELETE', `/meetings/${id}?tell=invited`)
    })

  test('the question about a planned meeting goes once the page hears that it was held', async (t) => {
    const id = await club.schedule(ada)
    const page = await club.visit(t, browser, `meeting/${id}`, { viewport: laptop })
    await pressInMore(button(page, /^Erase/))
    await page.getByRole('dialog').waitFor()
    await give(await club.join(id, ada), { type: 'open' }, { type: 'finish' })
    await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')))
    await page.getByRole('dialog').waitFor({ state: 'hidden' })
    await club.ok('DELETE', `/meetings/${id}`)
  })

  test('a renamed committee keeps its rules, and a form that is left its draft', async (t) => {
    await club.ok('PUT', '/board', { members })
    const [{ id: group }] = await club.ok('GET', '/groups')
    const id = await club.schedule(ada, {
      group,
      table: { items: ['Apologies', 'Roof'], quorum: 5, castingVote: true },
    })
    await give((await openAsClerk(club, id)).desk, { type: 'open' })
    await club.ok('PUT', `/groups/${group}`, { name: 'Management committee', members })
    const page = await club.visit(t, browser, `table/${group}`, { viewport: laptop })
    assert.equal(await field(page, 'Members needed for a quorum').inputValue(), '5')
    assert.ok(await page.getByLabel('casting vote').isChecked())
    await write(page.getByLabel('Agenda, one item'), 'Pond')
    await press(link(page, 'Meetings'))
    await page.getByRole('heading', { name: 'Meetings' }).waitFor()
    await page.goBack()
    assert.equal(await page.getByLabel('Agenda, one item').inputValue(), 'Pond')

    const table = await openPage(
      t,
      browser,
      club.plenum,
      `/meeting/${id}/${(await club.keys(id)).get(ada)}`,
      { viewport: laptop },
    )
    await unfoldItem(table, 'Roof')
    await pressEach(table, 'Add a task')
    await write(field(table, 'Task'), 'Get a quote')
    await write(field(table, 'Who looks after it'), 'Bo')
    await button(table.getByRole('group'), 'Bo').waitFor()
    await pressEach(table, 'Save')
    await table.getByLabel('Done: Get a quote').waitFor()
    const [first, , task] = await club.db
      .sql`select state, follow_up from plenum.item where meeting_id = ${id} order by id`
    assert.deepEqual([first.state, task.follow_up.user], ['done', bo])
  })

  test('a decided vote needs no letter, and planned meetings come before it', async (t) => {
    const [offline] = await club.addMembers([{ name: 'Ivo' }])
    const meeting = { title: 'Oars', members: [ada, bo, offline] }
    const vote = await makeLongVote(club, {
      chair: ada,
      meeting,
      terms: { ...longPresets.board.terms, showsTotals: true },
    })
    await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite' })
    await mails()
    const needs = async () =>
      (await club.ok('GET', '/needs')).flatMap((one) => (one.meeting === vote.id ? one.kind : []))
    assert.deepEqual(await needs(), ['letters'])
    for (const member of [ada, bo]) await vote.cast(member, 0)
    assert.deepEqual(await needs(), ['countable'])
    await vote.end()

    await club.schedule(ada, { title: 'Overdue', when: '2020-03-14T19:00' })
    const page = await club.visit(t, browser, 'meetings', { viewport: laptop })
    await page.getByRole('link', { name: 'Overdue' }).waitFor()
    assert.match(await page.locator('.entries').innerText(), /Overdue.*Oars/s)
  })
})
