import assert from 'node:assert/strict'
import { test } from 'node:test'
import { digestText } from '../../../../src/meeting/parts/ballot/texts.ts'
import { ask, enroll, houseRules, toldOf } from '../../../support/assembly.ts'
import { assertAccessible, launchChromium, noChromium, picture } from '../../../support/browser.ts'
import { startSigning } from '../../../support/decided-meeting.ts'
import { assertInSight, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { minutesOf } from '../../../support/minutes-sample.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

test(
  'minutes in Chromium: everyone can read and print them, and the chair can correct them',
  { skip },
  async (t) => {
    const { sql, plenum } = await startSigning(t, '-timezone', 'Europe/Berlin')
    const meeting = await createMeetingFixture(sql, plenum, 2, { state: 3, name: 'General assembly' })
    const { facts, text, signature } = minutesOf()
    for (const [at, line] of [
      [facts.opened, 'This meeting is now open'],
      [facts.finished, 'This meeting is now finished'],
    ])
      await sql`
      insert into membership_meetingmessagelog (t, message, meeting_id)
      values (${at ?? ''}::text::timestamptz, ${line ?? ''}, ${meeting.id})`
    await sql`
      insert into plenum.assembly (meeting_id, rules, changed_by)
      values (${meeting.id}, ${JSON.stringify(houseRules)}::text::jsonb, 0)`
    await sql`
    insert into plenum.minutes (meeting_id, version, line_id, facts, key, signature)
    values (${meeting.id}, 1, 1, ${text}, ${signature?.key ?? null}, ${signature?.signature ?? null})`
    const browser = await launchChromium()
    t.after(() => browser.close())
    const open = async (index: number, options = {}) => {
      const page = await (await browser.newContext(options)).newPage()
      await page.goto(plenum.url(`/meeting/${meeting.id}/${meeting.key(index)}/minutes`))
      return page
    }

    const member = await open(1, { viewport: smallPhone, locale: 'sv-SE' })
    assert.equal(await member.locator('form').count(), 0)
    await assertAccessible(member, 'minutes on a phone')
    assert.equal(
      await member.evaluate('document.documentElement.scrollWidth <= document.documentElement.clientWidth'),
      true,
    )
    await picture(member, 'minutes-phone')

    // The submitted form is accepted and shown at once.
    const chair = await open(0, { locale: 'en-GB', viewport: laptop })
    await chair.locator('.add').scrollIntoViewIfNeeded()
    await chair.getByRole('textbox').fill('Ben came at 18:50')
    await press(chair.getByRole('button', { name: 'Add a correction' }))
    await assertInSight(chair.getByText('Ben came at 18:50'))

    // An approval is asked about first, is shown as done, and counts once.
    const approve = chair.getByRole('button', { name: 'Yes, approve them' })
    assert.equal(await approve.count(), 0)
    await press(chair.getByText('Approve these minutes'))
    await picture(chair, 'minutes-approve')
    await press(approve)
    await assertInSight(chair.getByText('You have approved these minutes'))
    assert.equal(await chair.getByText('Approve these minutes').count(), 0)
    await fetch(plenum.url(`/meeting/${meeting.id}/${meeting.key(0)}/minutes`), {
      method: 'POST',
      body: new URLSearchParams({ kind: 'approval' }),
    })
    await chair.reload()
    assert.equal(await chair.getByText(`${meeting.name(0)} approved these minutes on`).count(), 1)
    await assertAccessible(chair, "the chair's minutes")
    await picture(chair, 'minutes-chair', true)
    await chair.emulateMedia({ media: 'print' })
    assert.equal(await chair.locator('form').first().isVisible(), false)
  },
)

test('the meeting page ends with the check code and the way to the minutes', { skip }, async (t) => {
  const { sql, plenum } = await startSigning(t)
  const browser = await launchChromium()
  t.after(() => browser.close())
  const evening = await createMeetingFixture(sql, plenum, 3)
  await enroll(sql, evening, [0, 1])
  const leader = await evening.join(0, { protocols: ['plenum.v1'] })
  const watcher = await (await browser.newContext({ locale: 'en-GB' })).newPage()
  await watcher.goto(plenum.url(`/meeting/${evening.id}/${evening.key(1)}`))
  await watcher.getByLabel('Your message').waitFor()
  for (const command of [{ type: 'rules', rules: houseRules }, { type: 'open' }, { type: 'finish' }])
    assert.equal(await ask(leader, command), 'done')
  const record = await evening.record()
  const end = record.find((line) => line.text === 'This meeting is now finished')?.id
  const { hash } = await toldOf(leader, 'seal', ({ line }) => line === end)
  await watcher.getByText('Check code', { exact: true }).click()
  await watcher.locator('.check-code').getByText(digestText(hash)).waitFor()
  await watcher.getByText('✓ Checked').waitFor()
  await picture(watcher, 'minutes-digest')
  await watcher.setViewportSize({ width: 360, height: 660 })
  await picture(watcher, 'minutes-digest-phone')
  await watcher.getByRole('link', { name: 'Read the minutes' }).waitFor()

  // A member who arrives after the end can find the record.
  await watcher.goto(plenum.url(`/meeting/${evening.id}/${evening.key(2)}`))
  const transcript = await watcher.getByRole('link', { name: 'Transcript' }).getAttribute('href')
  await picture(watcher, 'late')
  await watcher.goto(new URL(transcript ?? '', watcher.url()).href)
  await watcher.getByText('This meeting is now finished').waitFor()
})
