import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import type { Page } from 'playwright-core'
import { presets } from '../../../../src/meeting/assembly/presets.ts'
import { usualRules } from '../../../../src/meeting/voting/usual-rules.ts'
import type { Rules } from '../../../../src/meeting/assembly/rules.ts'
import { ask, enroll, houseRules, toldOf } from '../../../support/assembly.ts'
import { noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import {
  chooseIn,
  lookAt,
  radio,
  scrollAndPress,
  startFromPreset,
  typeIn,
} from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const v1 = { protocols: ['plenum.v1'] }

async function more(page: Page, name: string): Promise<void> {
  await press(button(page, 'More'))
  if (name === 'Rules' || name === 'People') await press(page.getByText('Rules, people and documents'))
  await press(button(page, name).last())
}

suite('preparing an assembly in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  /** A chair at the desk, and a second chair on a socket. */
  async function begin(t: TestContext, rules: object | null, size = 13) {
    const meeting = await createMeetingFixture(sql, plenum, size, { admins: 2, allowrejoin: true })
    await enroll(sql, meeting, Array.from(meeting.members.keys()))
    await sql`update membership_meeting set dateandtime = '2026-03-04 12:00Z' where id = ${meeting.id}`
    const other = await meeting.join(1, v1)
    if (rules) assert.equal(await ask(other, { type: 'rules', rules }), 'done')
    const stored = async (): Promise<Rules | undefined> =>
      (await sql<{ rules: Rules }[]>`select rules from plenum.assembly where meeting_id = ${meeting.id}`)[0]
        ?.rules
    return {
      meeting,
      other,
      stored,
      chair: await visit(t, browser, plenum, meeting, 0, { viewport: laptop }),
    }
  }

  test('the first rules allow proxies if one from the site has come', async (t) => {
    const { meeting, chair } = await begin(t, null)
    await sql`
      update membership_membermeetingkey set proxyname = 'Pat', proxyaccesskey = 'x'
      where meeting_id = ${meeting.id} and member_id = ${meeting.user(2)}`
    await meeting.join(2)
    await chair.getByText(/Pat/).first().waitFor({ state: 'attached' })
    await press(chair.getByRole('tab', { name: 'Chair’s desk' }))
    await press(button(chair, 'Prepare a general meeting'))
    assert.ok(await chair.getByRole('group', { name: 'Proxies' }).getByLabel('Allowed').isChecked())
  })

  test('the main button leads a new chair from a meeting without rules to the opening', async (t) => {
    const { meeting, other, stored, chair } = await begin(t, null)
    await press(chair.getByRole('tab', { name: 'Chair’s desk' }))
    await chair.getByLabel('Question', { exact: true }).fill('Shall the fee be 15?')
    await scrollAndPress(button(chair, 'Keep for later'))
    await chair.reload()
    await button(chair, 'Prepare a general meeting').waitFor()
    await lookAt(chair, 'prepare-offer')
    await press(button(chair, 'Prepare a general meeting'))
    await chooseIn(chair, 'Quorum', 'Fraction')
    await press(chair.getByRole('group', { name: 'Proxies' }).getByLabel('Allowed'))
    await typeIn(chair.getByLabel('One member may hold'), '2')
    await lookAt(chair, 'prepare-rules')
    await scrollAndPress(button(chair, 'Use these rules'))
    await press(button(chair, 'Put on the agenda'))
    await button(chair, '1 Shall the fee be 15?').waitFor()
    const { quorum, mandates, secretVotes, source } = (await stored()) ?? houseRules
    assert.deepEqual(
      [quorum?.need, mandates.allowed, mandates.perHolder, secretVotes, source],
      [[1, 3], true, 2, true, ''],
    )

    await press(button(chair, 'Enter association and place'))
    await chair.keyboard.insertText('Rowing Club')
    await typeIn(chair.getByLabel('Link to the video call'), 'https://example.org/agm')
    await chair.getByLabel('Time zone').selectOption('Europe/Berlin')
    await lookAt(chair, 'prepare-details')
    await press(button(chair, 'Save the details'))
    assert.deepEqual(await toldOf(other, 'details'), {
      ...{ association: 'Rowing Club', kind: '', place: '' },
      ...{ timezone: 'Europe/Berlin', call: 'https://example.org/agm' },
    })

    await press(button(chair, 'Appoint the secretary'))
    await press(button(chair, meeting.name(3)))
    await toldOf(other, 'offices', ([one]) => one?.user === meeting.user(3) && one.role === 'secretary')
    await lookAt(chair, 'prepare-roles')
    await press(button(chair, 'Done'))
    await button(chair, 'Check the proxies').waitFor()
    await lookAt(chair, 'prepare-checklist')
    const ofTheEvening = [chair.getByLabel('Your message'), chair.getByText(/^No quorum: \d+ needed/).first()]
    for (const one of ofTheEvening) assert.equal(await one.isVisible(), false)
    for (const step of ['Check the proxies', 'Done', 'Next: the opening']) await press(button(chair, step))
    await button(chair, 'Open the meeting').waitFor()
    await lookAt(chair, 'prepare-ready')
    await assertInSight(...ofTheEvening)
  })

  test('the first view of the rules has at most twelve controls, with the usual rules and with any preset', async (t) => {
    const { other, chair } = await begin(t, usualRules)
    const controlsIn = (part: string): Promise<number> =>
      chair.locator(`${part} :is(input, select, textarea, button, summary, a):visible`).count()
    await press(button(chair, /^Rules/))
    await lookAt(chair, 'prepare-rules-usual')
    // With "Cancel", and one for the desk's main button.
    assert.equal((await controlsIn('.prepare')) + 1, 11)
    assert.doesNotMatch(
      await chair.locator('.prepare-section:visible').allInnerTexts().then(String),
      /PostgreSQL|Germany|shares|ranked/,
    )
    await press(chair.getByText(/^More rules/))
    assert.equal(await chair.getByLabel('Counted by').first().isVisible(), false)
    for (const [name, rules] of Object.entries(presets)) {
      await scrollAndPress(button(chair, 'Cancel'))
      assert.equal(await ask(other, { type: 'rules', rules }), 'done')
      await chair.reload()
      await press(button(chair, /^Rules/))
      await chair.getByText(/Left out/).waitFor()
      const controls = await controlsIn('.prepare-rules')
      assert.ok(controls <= 12, `${name}: ${controls}`)
    }
    await scrollAndPress(chair.getByText(/^More rules/))
    await scrollAndPress(button(chair, 'Add a majority'))
    await assertInSight(button(chair, 'Add'))
  })

  test('a ranked method that the rules use is not folded away', async (t) => {
    const { chair } = await begin(t, { ...usualRules, elections: { method: 'meek', order: 'name' } })
    await press(button(chair, /^Rules/))
    const method = chair.getByRole('combobox', { name: 'How a ballot is usually marked' })
    await method.scrollIntoViewIfNeeded()
    await assertInSight(method)
    await picture(chair, 'prepare-ranked')
  })

  test('a majority gets its base, and is removed, under "More rules"', async (t) => {
    const { stored, chair } = await begin(t, usualRules)
    await press(button(chair, /^Rules/))
    await press(chair.getByText(/^More rules/))
    await chooseIn(chair, 'Of what', 'of those here or represented')
    await scrollAndPress(chair.locator('summary', { hasText: 'Change to the club rules' }))
    await picture(chair, 'prepare-conditions')
    await scrollAndPress(button(chair, 'Remove “Change to the club rules”'))
    await scrollAndPress(button(chair, 'Use these rules'))
    await button(chair, 'Write the agenda').waitFor()
    assert.deepEqual((await stored())?.majorities, {
      ordinary: { ...usualRules.majorities.ordinary, base: 'present' },
    })
  })

  test('a look at a preset keeps what was typed and lends nothing, and Cancel changes nothing', async (t) => {
    const quorum = { at: 'opening', need: [5, 13], atLeast: true, represented: true }
    const { stored, chair } = await begin(t, { ...houseRules, quorum })
    await press(button(chair, /^Rules/))
    await chair.getByText('that is 5 of 13 members').waitFor()
    await press(chair.getByLabel('Allowed: you choose for each vote'))
    await scrollAndPress(button(chair, 'Use these rules'))
    await button(chair, 'Write the agenda').waitFor()
    assert.deepEqual(await stored(), { ...houseRules, quorum, secretVotes: true })

    await press(button(chair, /^Rules/))
    await chooseIn(chair, 'Quorum', 'Number')
    await typeIn(chair.getByLabel('Members', { exact: true }), '7')
    await press(button(chair, 'Add a majority'))
    await chair.keyboard.insertText('Sale of land')
    await chair.keyboard.press('Enter')
    await chair
      .getByRole('group', { name: 'Sale of land' })
      .getByLabel('Proportion needed')
      .selectOption('four fifths')
    await startFromPreset(chair, 'Germany')
    await chair.getByRole('group', { name: 'Change of purpose' }).first().waitFor()
    await picture(chair, 'prepare-preset')
    await scrollAndPress(radio(chair, 'Our own'))
    await scrollAndPress(button(chair, 'Use these rules'))
    await button(chair, /^Rules Quorum: 7 members/).waitFor()
    const own = {
      ...{ ...houseRules, secretVotes: true, quorum: { at: 'opening', persons: 7, represented: true } },
      majorities: {
        ...houseRules.majorities,
        'Sale of land': { base: 'decided', need: [4, 5], atLeast: true, tie: 'fails' },
      },
    }
    assert.deepEqual(await stored(), own)

    await press(button(chair, /^Rules/))
    await press(radio(chair, 'British society'))
    await assertInSight(chair.getByText('Quorum: 5% of the members, but at least 3 people'))
    await press(button(chair, 'Cancel'))
    await button(chair, /^Rules Quorum: 7 members/).waitFor()
    assert.deepEqual(await stored(), own)
  })

  test('a proxy against the rules is recorded with a reason, and a guest by name at the door', async (t) => {
    const { meeting, other, chair } = await begin(t, {
      ...houseRules,
      mandates: { ...houseRules.mandates, allowed: false },
    })
    assert.equal(await ask(other, { type: 'open' }), 'done')
    await more(chair, 'Proxies')
    await typeIn(chair.getByLabel('Who is represented'), meeting.name(5))
    await press(button(chair, meeting.name(5)))
    await typeIn(chair.getByLabel('Who votes for them'), meeting.name(1))
    await press(button(chair, meeting.name(1)).first())
    await typeIn(chair.getByLabel('Reason for this exception'), 'The meeting agreed')
    await lookAt(chair, 'prepare-exception')
    await press(button(chair, 'Record the proxy').last())
    await chair.getByText('Counts now').waitFor()
    await press(button(chair, 'Close'))
    await more(chair, 'Check-in at the door')
    await chair.locator('.hall-rows li').first().waitFor()
    await scrollAndPress(button(chair, 'Add a guest'))
    await chair.keyboard.type('Ida Penn\n')
    await button(chair, 'Ida Penn (guest)').waitFor()
    await lookAt(chair, 'prepare-guest')
  })

  test('among many members a proxy is recorded by name, and rules that make it void say so', async (t) => {
    const elections = { method: 'limited', order: 'name', showAll: false }
    const { meeting, stored, chair } = await begin(
      t,
      { ...houseRules, association: 'Friends', elections },
      150,
    )
    const [principal, holder] = [meeting.name(149), meeting.name(148)]
    await press(button(chair, /^Proxies/))
    await typeIn(chair.getByLabel('Who is represented'), principal.toUpperCase())
    await press(button(chair, principal))
    await typeIn(chair.getByLabel('Who votes for them'), holder)
    await press(button(chair, holder))
    await press(button(chair, 'Record the proxy').last())
    await chair.getByText('Counts once the holder is here').waitFor()
    await meeting.join(148, v1)
    await chair.getByText('Counts now').waitFor()
    await meeting.join(149, v1)
    await chair.getByText('Not in use: the member is here in person').waitFor()
    await lookAt(chair, 'prepare-proxies')
    await press(button(chair, 'Done'))

    await press(button(chair, /^Rules/))
    await startFromPreset(chair, 'Germany')
    await scrollAndPress(button(chair, 'Use these rules'))
    const dialog = chair.getByRole('dialog', { name: 'These rules make a proxy void' })
    await dialog.getByText(`${holder} votes for ${principal}`).waitFor()
    await press(button(dialog, 'Use these rules'))
    await press(button(chair, /^Proxies Not allowed/))
    await chair.getByText('Void: the rules do not allow it').waitFor()
    const rules = await stored()
    assert.deepEqual(
      [rules?.preset, rules?.association, rules?.elections],
      ['de', 'Friends', { ...elections, method: 'single' }],
    )
  })

  test('in German, too, the usual rules are set without scrolling', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 1)
    await enroll(sql, meeting, [0])
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop, locale: 'de-DE' })
    await press(button(chair, 'Mitgliederversammlung vorbereiten'))
    await press(radio(chair, 'Deutschland'))
    await press(chair.getByLabel('Zulässig: Sie wählen'))
    await lookAt(chair, 'prepare-rules-de')
    await scrollAndPress(button(chair, 'Diese Regeln verwenden'))
    await button(chair, 'Tagesordnung eingeben').waitFor()
    await lookAt(chair, 'prepare-checklist-de')
  })

  test('a reconvened meeting that is too early is warned of, and speaking is limited', async (t) => {
    const { stored, chair } = await begin(t, houseRules)
    await press(button(chair, /^Rules/))
    await startFromPreset(chair, 'PostgreSQL Europe')
    await scrollAndPress(chair.getByLabel('This is a reconvened meeting'))
    await chair.getByLabel('Date of the first meeting').fill('2026-03-01')
    const warning = chair
      .getByRole('alert')
      .getByText('Days since the first meeting: 3. The rules ask for 7 to 30')
    await warning.waitFor()
    await scrollAndPress(chair.getByLabel('Time limit per speech, in minutes'))
    await chair.keyboard.insertText('2')
    await picture(chair, 'prepare-more-rules', true)
    await lookAt(chair, 'prepare-reconvened')
    await scrollAndPress(button(chair, 'Use these rules'))
    await button(chair, 'Write the agenda').waitFor()
    await warning.waitFor()
    const rules = await stored()
    assert.deepEqual(
      [rules?.call, rules?.floor?.seconds.speak, rules?.preset, rules?.source],
      [2, 120, null, ''],
    )
  })

  test('during the meeting the rules are only read, the voting list is corrected, and somebody is removed', async (t) => {
    const { meeting, other, chair } = await begin(t, houseRules)
    const member = await meeting.join(2, v1)
    assert.equal(await ask(other, { type: 'open' }), 'done')
    await other.line('Members on the roll: 13')
    await more(chair, 'Rules')
    await chair.getByText('The rules were fixed').waitFor()
    assert.ok(await chair.getByLabel('One member may hold').isDisabled())
    await lookAt(chair, 'more-rules')

    await press(button(chair, 'Close'))
    await more(chair, 'Voting list')
    await chair.getByText('10 are not here').waitFor()
    await typeIn(chair.getByLabel('Member', { exact: true }), meeting.name(5))
    await press(button(chair, meeting.name(5)))
    await typeIn(chair.getByLabel('Reason, for the minutes'), 'has left the club')
    await press(radio(chair, 'May not vote'))
    await lookAt(chair, 'more-voting-list')
    await press(button(chair, 'Change the voting list'))
    await chair.getByText('12 may vote: 3 here, 0 represented, 9 absent.').waitFor()

    await press(button(chair, 'Close'))
    await more(chair, 'People')
    await lookAt(chair, 'more-people')
    await press(button(chair, `Remove ${meeting.name(2)} …`))
    await press(button(chair.getByRole('dialog'), `Remove ${meeting.name(2)}`))
    await member.next('disconnect')
    await press(button(chair, 'Close'))
    await more(chair, 'Agenda')
    await press(button(chair, 'Add items'))
    await chair.keyboard.insertText('Any other business')
    await lookAt(chair, 'more-add')
    await press(button(chair, 'Add one item'))
    await button(chair.getByRole('table', { name: 'Agenda' }), '1 Any other business').waitFor()
  })
})
