import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { ask, enroll } from '../support/assembly.ts'
import {
  assertAccessible,
  noChromium,
  openPage,
  phone,
  picture,
  servePages,
  setClock,
  visit,
} from '../support/browser.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { currentRuntime } from '../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const hour = 3_600_000

suite('the floor in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  test('raised hands, queue positions and speaking time are shown to members, at the desk and in the hall', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 8, {
      name: 'Annual General Meeting 2026',
      allowrejoin: true,
    })
    await enroll(sql, meeting, [0, 1, 2, 3, 4])
    const name = (index: number): string => meeting.name(index)
    const others = await Promise.all([3, 4].map((index) => meeting.join(index, { protocols: ['plenum.v1'] })))
    const stock = await meeting.join(5)
    const chair = await visit(t, browser, plenum, meeting, 0)
    // A phone's clock is wrong, and is corrected while somebody speaks.
    const ben = await visit(t, browser, plenum, meeting, 1, {
      viewport: phone,
      hasTouch: true,
      clockError: hour,
    })
    const keys = await visit(t, browser, plenum, meeting, 2, { colorScheme: 'dark', locale: 'de-DE' })
    const hall = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(0)}/hall`)

    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByRole('button', { name: /^Decide by rules/ }).click()
    await chair.getByRole('radio', { name: 'Our own' }).check()
    await chair.getByLabel(/^Minutes a speech may last/).fill('1')
    await chair.getByText('A speech lasts one minute at most.').waitFor()
    await chair.getByRole('button', { name: 'Use these rules …' }).click()
    await chair.getByRole('dialog').getByRole('button', { name: 'Use them', exact: true }).click()
    await chair.getByText('Add an item', { exact: true }).click()
    await chair.getByLabel('Title', { exact: true }).last().fill('Accounts of 2025')
    await chair.getByRole('button', { name: 'Add to the agenda' }).click()
    await chair.getByRole('button', { name: 'Open the meeting …' }).click()
    await chair.getByRole('dialog').getByRole('button', { name: 'Open the meeting', exact: true }).click()
    await chair.getByRole('button', { name: 'Begin “Accounts of 2025”' }).click()
    await hall.getByText('1 Accounts of 2025').waitFor()

    // Two members are waiting, and a third has asked for the floor in a message.
    for (const member of others) assert.equal(await ask(member, { type: 'raise' }), 'done')
    stock.say('Hand!')
    const floor = ben.getByRole('region', { name: 'Who speaks' })
    await floor.getByRole('button', { name: 'Raise hand' }).click()
    await floor.getByText('You are third', { exact: true }).first().waitFor()
    await picture(ben, 'floor-phone')
    const enlist = chair.getByRole('button', { name: `Put on the list: ${name(5)}` })
    await enlist.click()
    await enlist.waitFor({ state: 'detached' })
    await chair.getByRole('listitem').getByText(name(5)).waitFor()
    await picture(chair, 'floor-desk')
    await assertAccessible(chair, 'the desk with the list of speakers')

    // A keyboard user raises a point of order, which goes to the front of the list.
    const german = keys.getByRole('region', { name: 'Wer spricht' })
    await german.getByText('Mehr').focus()
    await keys.keyboard.press('Enter')
    await keys.keyboard.press('Tab')
    await keys.keyboard.type('die Abstimmung')
    await keys.keyboard.press('Tab')
    await keys.keyboard.press('Enter')
    assert.equal(await keys.evaluate<string>('document.activeElement.innerText'), 'Mehr')
    await german.getByText('Sie kommen als Nächstes dran').first().waitFor()
    await chair.getByRole('button', { name: `Call ${name(2)}` }).click()
    await german.getByText('Sie haben das Wort').first().waitFor()
    await picture(keys, 'floor-german-dark')
    await german.getByRole('button', { name: 'Ich bin fertig' }).click()

    await chair.getByRole('button', { name: `Call ${name(3)}` }).click()
    await floor.getByText(`${name(3)} has the floor`).waitFor()
    await floor.getByText('You are second', { exact: true }).first().waitFor()
    const seconds = async (): Promise<number> =>
      Number((await floor.getByRole('timer').innerText()).replace(/^(\d+):(\d\d).*$/s, '$1$2'))
    const before = await seconds()
    assert.ok(before <= 100 && before > 0, `${before}`)
    await setClock(ben, 0)
    await chair.getByRole('button', { name: 'Stop the clock' }).click()
    await floor.getByText('(paused)').waitFor()
    const after = await seconds()
    assert.ok(after > 0 && after <= before, 'whoever sets the clock changes nothing')
    await hall.getByRole('heading', { name: name(3) }).waitFor()
    await hall.getByText(`Then: ${name(4)}, ${name(1)}, ${name(5)}`).waitFor()
    await picture(hall, 'floor-hall')
    await assertAccessible(hall, 'the hall while somebody speaks')

    await chair.getByText('Show of hands').click()
    await chair.getByLabel('What you ask').fill('Shall we have a break?')
    await chair.getByRole('button', { name: 'Ask for hands' }).click()
    await floor.getByRole('button', { name: 'Yes' }).click()
    await hall.getByText('1 yes, 0 no').waitFor()
    await picture(ben, 'floor-hands-phone')
    await picture(hall, 'floor-hall-hands')
    await assertAccessible(ben, 'a show of hands on a phone')
  })
})
