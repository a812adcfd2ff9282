import assert from 'node:assert/strict'
import { test } from 'node:test'
import { enroll } from '../../support/assembly.ts'
import { noChromium, openPage, picture, servePages, visit } from '../../support/browser.ts'
import { chooseMajority, askAll, castAll, goOn, mainButton, v1 } from '../../support/desk-page.ts'
import { suiteInEachFont } from '../../support/fonts.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'
import { assertFits, said } from '../../support/member-page.ts'
import { chooseIn, lookAt, radio, scrollAndPress, startFromPreset, typeIn } from '../../support/preparing.ts'
import { currentRuntime } from '../../support/server.ts'
import { verifiedMinutes } from '../../support/verified.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** Their shares add up to 1,000. The first chairs, and the last stays away. */
const owners = [
  ['Marit Holm', '55'],
  ['Anna and Jonas Weber', '62,5'],
  ['Ivan Petrov', '50'],
  ['José Núñez', '48.25'],
  ['Lena Brandt', '51,75'],
  ['Omar Haddad', '60'],
  ['Petra Vogel', '45'],
  ['Sven Berg', '57,5'],
  ['Hausbau GmbH', '310'],
  ['Ute Krause', '120'],
  ['Yusuf Demir', '70'],
  ['Zoë Lang', '70'],
] as const

suiteInEachFont('flat owners in the browser', { skip }, async (font) => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'], font)

  test('a motion of twelve flat owners has its heads, and fails by shares', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 12, {
      name: 'Owners of Lindenstraße 12',
      allowrejoin: true,
    })
    for (const [index, [name]] of owners.entries())
      await sql`update membership_member set fullname = ${name} where user_id = ${meeting.user(index)}`
    await enroll(sql, meeting, [...owners.keys()])
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    await press(chair.getByRole('tab', { name: 'Chair’s desk' }))
    await press(button(chair, 'Prepare a general meeting'))
    await startFromPreset(chair, 'German flat owners')
    await assertInSight(chair.getByText(/WEG §§ 21.*Left out/))
    // Wherever else the form stands, the buttons may cover a part of a field.
    await chair.locator('.prepare-rules').evaluate((form) => form.scrollIntoView({ block: 'end' }))
    await lookAt(chair, 'shares-rules')
    await scrollAndPress(button(chair, 'Use these rules'))

    await goOn(chair, 'Enter the shares')
    for (const [name, shares] of owners) await typeIn(chair.getByLabel(name), shares)
    await typeIn(chair.getByLabel('Zoë Lang'), '-70')
    await goOn(chair, 'Save the shares')
    await assertInSight(chair.getByRole('alert').getByText(/^Nothing was saved.*Zoë Lang\.$/))
    await lookAt(chair, 'shares-typed')
    assert.equal((await sql`select from plenum.weight where meeting_id = ${meeting.id}`).length, 0)
    await typeIn(chair.getByLabel('Zoë Lang'), '70')
    await goOn(chair, 'Save the shares')
    await chair.getByText('1,000 in all').waitFor()
    await lookAt(chair, 'shares-checklist')
    await press(button(chair, /^Skip/))

    const others = await Promise.all([3, 4, 5, 6, 7, 8, 9, 10].map((index) => meeting.join(index, v1)))
    const giver = await meeting.join(2, v1)
    await askAll(giver, { type: 'delegate', holder: meeting.user(1) })
    await giver.close(1000)
    const webers = await visit(t, browser, plenum, meeting, 1, { viewport: smallPhone })
    const screen = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(0)}/hall`, {
      viewport: laptop,
    })
    await said(webers, 'Shares: 930 of 1,000.').waitFor()
    await screen.getByText('Shares: 930 of 1,000.').waitFor()
    await assertFits(webers, 'shares-before', said(webers, 'Shares: 930 of 1,000.'))
    await goOn(chair, 'Next: the opening')
    await lookAt(chair, 'shares-arrival')
    await goOn(chair, /^Open the meeting/)

    await goOn(chair, 'Ask another question')
    const question = 'Shall a lift be built at the cost of all?'
    await typeIn(chair.getByLabel('Question', { exact: true }), question)
    await chooseMajority(chair, 'Building work')
    await lookAt(chair, 'shares-review')
    await goOn(chair, /^Start/)

    await press(radio(webers, 'Yes'))
    await assertFits(
      webers,
      'shares-ballot',
      said(
        webers,
        /Needs more than two thirds of the yes and no votes\. It also needs at least half of all shares/,
      ),
      said(webers, 'Your shares: 112.5, 50 of them by proxy.'),
      radio(webers, 'Abstain'),
      button(webers, 'Cast 2 votes: Yes'),
    )
    await press(button(webers, 'Cast 2 votes: Yes'))
    await castAll(others, /lift/, [0, 0, 0, 0, 0, 1, 1, 2])
    await lookAt(chair, 'shares-voting')
    await press(radio(chair, 'Yes'))
    await press(button(chair, 'Vote Yes'))

    const heads = 'By heads: 8 of 10 for, at least 7 needed: met.'
    const shares = 'By shares: 430 of 1,000 for, at least 500 needed: not met.'
    const told = [heads, shares, '8 heads · shares: 430', '2 heads · shares: 430', '1 head · shares: 70']
    await assertFits(webers, 'shares-result', ...told.map((text) => said(webers, text)))
    for (const page of [chair, screen])
      await assertInSight(...told.map((text) => page.getByText(text, { exact: true })))
    await picture(screen, 'shares-screen')
    await lookAt(chair, 'shares-result')

    await goOn(chair, 'Next: the end of the meeting', 'Finish the meeting')
    await others[0]?.line('This meeting is now finished')
    const { text, path } = await verifiedMinutes(plenum, meeting)
    assert.ok(
      text.replaceAll(/\s+/g, ' ').includes(`Rejected: 8 for, 2 against, 1 abstention. ${heads} ${shares}`),
      text,
    )
    for (const row of [/Yes\W+8\W+430\n/, /No\W+2\W+430\n/, /Abstain\W+1\W+70\n/, /Could vote\W+11\W+930\n/])
      assert.match(text, row)
    assert.match(text, /Anna and Jonas Weber \[62\.5\], Ivan Petrov \[50\]/)
    await picture(await openPage(t, browser, plenum, path, { viewport: laptop }), 'shares-minutes', true)
    const check = await openPage(t, browser, plenum, path.replace(/minutes$/, 'check'))
    await check.getByText(shares).waitFor()
  })

  test('the rules form takes a quorum by shares and a second threshold', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2)
    await enroll(sql, meeting, [0, 1])
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    await press(chair.getByRole('tab', { name: 'Chair’s desk' }))
    await press(button(chair, 'Prepare a general meeting'))
    await chooseIn(chair, 'Quorum', 'Fraction')
    await scrollAndPress(chair.locator('.prepare-rules > details > summary'))
    await scrollAndPress(chair.getByText(/^Voting by shares/))
    const countedBy = chair.getByLabel('Counted by')
    for (const n of [0, 1]) await countedBy.nth(n).selectOption('shares')
    const second = chair.getByRole('group', { name: /^A second threshold/ }).first()
    await chooseIn(second, /^A second threshold/, 'Fraction')
    await second.getByLabel('Of what').selectOption('present')
    await lookAt(chair, 'shares-second')
    await scrollAndPress(button(chair, 'Use these rules'))
    await mainButton(chair, 'Enter the shares').waitFor()
    const [{ rules }] = await sql`select rules from plenum.assembly where meeting_id = ${meeting.id}`
    const { by, and } = rules.majorities.ordinary
    assert.deepEqual(
      [rules.quorum.by, by, and],
      ['shares', 'shares', { base: 'present', need: [1, 3], atLeast: true }],
    )
  })
})
