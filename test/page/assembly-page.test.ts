import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { ask as order, enroll, houseRules } from '../support/assembly.ts'
import { clickAndConfirm, noChromium, picture, servePages, visit } from '../support/browser.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { checkerOf, draw, secretPollOf, secretRules, stampOf } from '../support/secret-vote.ts'
import { currentRuntime } from '../support/server.ts'
import { openSitePage } from '../support/site-page.ts'
import { until } from '../support/until.ts'

// These are individual steps of an assembly; assembly-evening.test.ts runs a whole one.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('an assembly in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  test('a chair chooses a preset for a second call with secret votes, and a motion is carried', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2)
    await enroll(sql, meeting, [0, 1])
    await sql`update membership_meeting set dateandtime = '2026-03-04 12:00Z' where id = ${meeting.id}`
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByRole('button', { name: /^Decide by rules/ }).click()
    await chair.getByLabel('This is a second call').check()
    await chair.getByLabel('Day of the first call').fill('2026-03-01')
    const warning = chair
      .getByRole('alert')
      .getByText('Days since the first call: 3. The rules ask for 7 to 30')
    await warning.scrollIntoViewIfNeeded()
    await picture(chair, 'assembly-second-call')
    await clickAndConfirm(chair, 'Use these rules …', 'Use them')
    await chair.getByRole('button', { name: 'Change the rules' }).click()
    const modes = chair.getByLabel('Who sees the votes').locator('option')
    assert.deepEqual(await modes.allInnerTexts(), ['Everybody, at once', 'Everybody, after the end'])
    await chair.getByLabel('Allow secret votes').check()
    await clickAndConfirm(chair, 'Use these rules …', 'Use them')
    await modes.getByText('Nobody').waitFor({ state: 'attached' })
    await warning.waitFor()

    await clickAndConfirm(chair, 'Open the meeting …', 'Open the meeting')
    await chair.getByText('Open – on the record').waitFor()
    await chair.getByLabel('Question', { exact: true }).fill('Shall the accounts be approved?')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    await chair.getByRole('radio', { name: /^Yes/ }).check()
    await chair.getByRole('button', { name: 'Vote “Yes”' }).click()
    await chair
      .locator('.verdict')
      .getByText(/^Carried: 1 of 1 /)
      .waitFor()
  })

  test('in a large association the chair can find absent members by name', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 120)
    await enroll(
      sql,
      meeting,
      meeting.members.map((_, index) => index),
    )
    const desk = await meeting.join(0, { protocols: ['plenum.v1'] })
    assert.equal(await order(desk, { type: 'rules', rules: houseRules }), 'done')
    await desk.close()
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByText('Record a proxy on paper').click()
    const [principal, holder] = [meeting.name(119), meeting.name(118)]
    for (const [label, name] of [
      ['Who is represented', principal],
      ['Who votes for them', holder],
    ] as const) {
      await chair.getByLabel(`${label}: Search by name`).fill(name.toUpperCase())
      await chair.getByLabel(label, { exact: true }).selectOption(name)
    }
    await chair.getByRole('button', { name: 'Record the proxy' }).click()
    await chair.getByText(`${holder} votes for ${principal}`).waitFor()
  })

  test('on the site’s own page a member can vote in named and hidden votes, and is told where to vote secretly', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 7, { admins: 2, allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6])
    const scripted = [0, 3, 4, 5, 6]
    const [chair, ...others] = await Promise.all(
      scripted.map((index) => meeting.join(index, { protocols: ['plenum.v1'] })),
    )
    assert.ok(chair)
    const command = async (given: object): Promise<void> => assert.equal(await order(chair, given), 'done')
    await command({ type: 'rules', rules: secretRules })
    await command({ type: 'open' })
    const admin = await openSitePage(t, browser, plenum, meeting, 1, true)
    const member = await openSitePage(t, browser, plenum, meeting, 2)
    const motion = { type: 'newpoll', kind: 'motion', minutes: 5 }

    await command({ ...motion, mode: 'named', question: 'Shall the accounts be approved?' })
    await member.getByRole('button', { name: 'Yes' }).click()
    await admin.locator('#people .voted', { hasText: meeting.name(2) }).waitFor()
    await admin.getByText(new RegExp(`${meeting.name(2)} voted .*Yes`)).waitFor()
    await command({ type: 'endpoll' })

    await member.locator('#poll').waitFor({ state: 'hidden' })
    await command({ ...motion, mode: 'hidden', question: 'Shall the fee be doubled?' })
    await member.getByRole('button', { name: 'No' }).click()
    await until('the vote is counted', () =>
      admin.evaluate<boolean>('document.querySelector("meter").value === 1'),
    )
    assert.equal(await admin.getByText(`${meeting.name(2)} voted`).count(), 1)
    await command({ type: 'endpoll' })
    await admin.getByText(`Votes for No: ${meeting.name(2)}`).waitFor()

    await member.locator('#poll').waitFor({ state: 'hidden' })
    const question = 'Shall the board be discharged?'
    await command({ ...motion, mode: 'secret', question })
    for (const page of [member, admin]) {
      await page.getByRole('button', { name: 'Where do I vote?' }).click()
      await page
        .getByText('This is a secret ballot: open this meeting on the page of Plenum to vote')
        .waitFor()
    }
    const checker = await checkerOf(meeting.id, await secretPollOf(chair, question))
    const papers = await Promise.all(
      [chair, ...others].map((voter, n) => draw(voter, checker, meeting.user(scripted[n] ?? 0))),
    )
    await command({ type: 'openurn' })
    await Promise.all(papers.map(async (write) => stampOf(plenum, checker.vote.poll, await write(0))))
    for (const page of [member, admin]) {
      await page.getByText(/Carried: 5 of 5 /).waitFor()
      await page.locator('#poll').waitFor({ state: 'hidden' })
    }
  })
})
