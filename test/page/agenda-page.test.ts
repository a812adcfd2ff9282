import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { ask, enroll, houseRules, toldOf } from '../support/assembly.ts'
import { assertAccessible, noChromium, phone, picture, servePages, visit } from '../support/browser.ts'
import { putBallotAside } from '../support/in-sight.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { currentRuntime } from '../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('the agenda in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  test('a chair pastes an invitation, sees its items first, and replaces them by those of a second one', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1])
    const client = await meeting.join(0, { protocols: ['plenum.v1'] })
    assert.equal(await ask(client, { type: 'rules', rules: houseRules }), 'done')
    await client.close()
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByText('Add an item', { exact: true }).click()
    const field = chair.getByLabel('Title', { exact: true }).last()
    await field.fill('1. Fees\n2. Trip\n\nOr:\n\n1. Party\n2. Boat')
    await chair.getByText('It is not clear where the agenda begins: “1. Fees”, “1. Party”.').waitFor()
    assert.ok(await chair.getByRole('button', { name: 'Add to the agenda' }).isDisabled())

    await field.fill(
      'Dear all,\n\nAgenda\n1. Welcome\n2. Reports\n   a. Board\n   b. Auditors\n3. Fees\n\nYours, Ann',
    )
    const preview = chair.getByRole('list', { name: '3 items were found.' })
    await preview.waitFor()
    assert.deepEqual(await preview.getByRole('listitem').allTextContents(), [
      'Welcome',
      'Reportsa. Board\nb. Auditors',
      'Fees',
    ])
    await assertAccessible(chair, 'the preview of an import')
    await chair.getByRole('button', { name: 'Add to the agenda' }).click()
    await chair.getByRole('button', { name: 'Move “Fees” up' }).waitFor()

    await field.fill('TOP 1 Welcome\nTOP 2 Reports\n a) Board\nTOP 4 Trip')
    await chair.getByLabel('Instead of the present agenda').check()
    await chair.getByText('(4 in the invitation)').waitFor()
    await chair.setViewportSize({ width: 360, height: 660 })
    await chair.getByRole('button', { name: 'Replace the agenda' }).scrollIntoViewIfNeeded()
    await picture(chair, 'agenda-import-phone')
    await chair.setViewportSize({ width: 1280, height: 720 })
    await chair.getByRole('button', { name: 'Replace the agenda' }).scrollIntoViewIfNeeded()
    await picture(chair, 'agenda-import')
    await chair.getByRole('button', { name: 'Replace the agenda' }).click()
    const dialog = chair.getByRole('dialog', { name: 'Replace the agenda?' })
    await dialog.waitFor()
    assert.deepEqual(await dialog.getByRole('listitem').allTextContents(), ['Fees'])
    await picture(chair, 'agenda-import-ask')
    await dialog.getByRole('button', { name: 'Replace the agenda' }).click()
    await chair.getByRole('button', { name: 'Move “Trip” up' }).waitFor()
    assert.equal(await chair.getByRole('button', { name: 'Move “Fees” up' }).count(), 0)
  })

  test('a chair plans items and puts motions, a secretary takes notes on a phone, a member reads and proposes', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 4, {
      name: 'Annual General Meeting 2026',
      allowrejoin: true,
    })
    await enroll(sql, meeting, [0, 1, 2, 3])
    const client = await meeting.join(0, { protocols: ['plenum.v1'] })
    assert.equal(await ask(client, { type: 'rules', rules: houseRules }), 'done')
    await client.close()
    const chair = await visit(t, browser, plenum, meeting, 0)
    const secretary = await visit(t, browser, plenum, meeting, 1, { viewport: phone, hasTouch: true })
    const member = await visit(t, browser, plenum, meeting, 2, { locale: 'de-DE' })

    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    // Polls prepared in this browser are offered for upload once.
    await chair.getByLabel('Question', { exact: true }).fill('Shall the fee be 15?')
    await chair.getByRole('button', { name: 'Keep for later' }).click()
    await chair.getByRole('button', { name: 'Put them on the agenda' }).click()
    await chair.getByRole('button', { name: 'Put them on the agenda' }).waitFor({ state: 'detached' })
    await chair.getByText('Add an item', { exact: true }).click()
    await chair.getByLabel('Title', { exact: true }).last().fill('Accounts of 2025\nBudget')
    await chair.getByRole('button', { name: 'Add to the agenda' }).click()
    await chair.getByRole('button', { name: 'Move “Accounts of 2025” up' }).click()
    const offices = chair.getByRole('region', { name: 'Offices' })
    await offices.getByLabel('Member').selectOption(meeting.name(1))
    await chair.getByRole('button', { name: 'Appoint' }).click()
    await chair.getByRole('button', { name: `${meeting.name(1)} is no longer: Secretary` }).waitFor()

    await member.getByText('Danach: 1 Accounts of 2025').click()
    await member.getByText('2 Shall the fee be 15?').waitFor()
    await member.getByText('Einen Punkt vorschlagen').click()
    await member.getByLabel('Titel').fill('Sommerfest')
    await member.locator('#proposal-text').fill('Siehe https://example.org/fest.')
    await member.getByRole('button', { name: 'Vorschlagen', exact: true }).click()
    await chair.getByRole('button', { name: 'Take it up' }).click()
    await member.getByText('4 Sommerfest').waitFor()
    await member.getByRole('link', { name: /example\.org\/fest/ }).waitFor()
    await picture(member, 'agenda-member')

    await chair.getByRole('button', { name: 'Open the meeting …' }).click()
    await chair.getByRole('dialog').getByRole('button', { name: 'Open the meeting', exact: true }).click()
    await chair.getByRole('button', { name: 'Begin “Accounts of 2025”' }).click()
    await member.getByText('Jetzt: 1 Accounts of 2025').waitFor()
    await secretary.getByRole('tab', { name: /^Present/ }).click()
    await secretary.getByLabel('Notes for the minutes').first().fill('The treasurer reported.')
    await secretary.getByText('Saved', { exact: true }).waitFor()
    await picture(secretary, 'agenda-secretary')
    await assertAccessible(secretary, 'the notes of a secretary')
    const [item] = await sql<{ notes: string }[]>`
      select notes from plenum.item where meeting_id = ${meeting.id} and title = 'Accounts of 2025'`
    assert.equal(item?.notes, 'The treasurer reported.')

    const [draft] = await Promise.all([
      secretary.context().waitForEvent('page'),
      secretary.getByRole('link', { name: 'Draft minutes' }).click(),
    ])
    await draft.getByText('Draft: the meeting is not over.').first().waitFor()
    await draft.getByText('The treasurer reported.').waitFor()

    // This part uses only the keyboard.
    await chair.getByRole('button', { name: 'Begin “Shall the fee be 15?”' }).press('Enter')
    await chair.getByRole('button', { name: 'Put it to the vote: “Shall the fee be 15?”' }).press('Enter')
    await chair.getByRole('dialog').getByRole('button', { name: 'Start', disabled: false }).press('Enter')
    await picture(chair, 'agenda-desk')
    await chair.getByRole('button', { name: /^End and count/ }).waitFor()
    await putBallotAside(chair)
    await chair.getByRole('log').getByText('Item 1 is closed').waitFor()
    const looks = (title: string) =>
      chair.getByRole('button', { name: `Begin “${title}”` }).getAttribute('class')
    assert.deepEqual([(await looks('Accounts of 2025')) ?? '', await looks('Budget')], ['', 'main'])
    await picture(chair, 'agenda-desk')
    await assertAccessible(chair, 'the agenda at the desk')
    await assertAccessible(member, 'the agenda for members')
  })

  test("choosing a preset at the desk keeps the association's details for the minutes", async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { allowrejoin: true })
    const admin = await meeting.join(0, { protocols: ['plenum.v1'] })
    const member = await meeting.join(1, { protocols: ['plenum.v1'] })
    const rules = {
      ...houseRules,
      association: 'Friends',
      participation: 'Online',
      elections: { method: 'limited', order: 'name', showAll: false },
    }
    assert.equal(await ask(admin, { type: 'rules', rules }), 'done')
    await admin.close()
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByRole('button', { name: 'Change the rules' }).click()
    await chair.getByRole('radio', { name: /German/ }).check()
    await chair.getByRole('button', { name: 'Use these rules …' }).click()
    await chair.getByRole('button', { name: 'Use them', disabled: false }).click()
    const { data } = await member.next('assembly', ({ data }) => data.rules.preset === 'de')
    assert.deepEqual([data.rules.association, data.rules.participation], ['Friends', 'Online'])
    assert.deepEqual(data.rules.elections, { method: 'each', order: 'name', showAll: false })
  })

  test('the desk explains how to order amendments once a motion has several', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 2, { allowrejoin: true })
    const admin = await meeting.join(0, { protocols: ['plenum.v1'] })
    const client = await meeting.join(1, { protocols: ['plenum.v1'] })
    assert.equal(await ask(admin, { type: 'rules', rules: houseRules }), 'done')
    assert.equal(await ask(admin, { type: 'appoint', user: meeting.user(1), role: 'secretary' }), 'done')
    await admin.close()
    assert.equal(await ask(client, { type: 'item', kind: 'motion', title: 'Fee' }), 'done')
    const { items } = await toldOf(client, 'agenda', ({ items }) => items.length === 1)
    const chair = await visit(t, browser, plenum, meeting, 0)
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    for (const [hints, title] of ['15 euros', '30 euros'].entries()) {
      assert.equal(
        await ask(client, { type: 'item', kind: 'amendment', parent: items[0]?.id, title }),
        'done',
      )
      await chair.getByRole('button', { name: `Begin “${title}”` }).waitFor()
      assert.equal(await chair.getByText('most far-reaching first').count(), hints)
    }
    await picture(chair, 'agenda-amendments')
  })
})
