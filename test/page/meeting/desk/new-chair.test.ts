import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { ask, houseRules } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { lookAt } from '../../../support/preparing.ts'

suite('what a new chair meets', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  const browser = await launchChromium()
  after(() => browser.close())
  const [ada, bo] = await club.addMembers([
    { name: 'Ada' },
    { name: 'Bo', street: '12 Weir Road', town: 'Henley' },
    { name: 'Cy Child', born: '2090-01-01' },
    { name: 'Pia Passive', entitled: false, isVoteless: true },
  ])
  const id = await club.schedule(ada, { place: 'The boathouse' })
  const keys = await club.keys(id)
  const chair = await club.join(id, ada)
  const give = async (command) => assert.equal(await ask(chair, command), 'done')
  await give({ type: 'rules', rules: { ...houseRules, quorum: null, votingAge: 16 } })

  test('the page opens at the first meeting until letters are printed, though the chair has used their link before', async (t) => {
    const page = await club.visit(t, browser, '', { viewport: laptop })
    await page.getByRole('link', { name: 'Invitations', exact: true }).waitFor()
    await page.goto(`${club.origin}/organise#meeting/${id}/invitations`)
    await page.getByText('no e-mail address').first().waitFor()
    const { text } = await club.call('GET', `/meetings/${id}/invitations/print?form=letters`)
    assert.match(text, /When: \w+,? 14 March 2099 at 19:00</)
    await page.goto(`${club.origin}/organise`)
    await page.locator('[aria-current]', { hasText: 'Home' }).waitFor()
  })

  test('the desk names the absent that it counts, and leads to the check-in', async (t) => {
    await club.db.sql`update plenum.link_log set done_at = '2099-03-01 23:30+00'`
    const page = await openPage(t, browser, club.plenum, `/meeting/${id}/${keys.get(ada)}`, {
      viewport: laptop,
      timezoneId: 'Europe/Berlin',
    })
    await page.locator('.desk-page').waitFor()
    await press(button(page, 'Skip the rest'))
    await press(button(page, 'Next: the opening'))
    await page.getByRole('heading', { name: 'Who is here' }).waitFor()
    await press(page.getByText('Who is absent?'))
    await assertInSight(page.locator('details').getByText('Bo', { exact: true }))
    await lookAt(page, 'new-chair-arrival')
    await press(button(page, 'Check-in at the door'))
    await assertInSight(button(page.getByRole('group', { name: 'Bo' }), 'No phone'))
    await lookAt(page, 'new-chair-check-in')
    await page.close()
  })

  test('after the opening the absent are those of the voting list, times are local, and the minutes state the quorum', async (t) => {
    const again = await club.join(id, ada)
    await ask(again, { type: 'open' })
    await ask(again, { type: 'absent' })
    const { people } = (await again.next('absent')).data
    assert.deepEqual(
      people.flatMap((one) => ('hasNoVote' in one ? [] : one.id)),
      [bo],
    )
    const path = `/meeting/${id}/${keys.get(ada)}`
    const page = await openPage(t, browser, club.plenum, `/meeting/${id}/${keys.get(bo)}`, {
      viewport: laptop,
    })
    await page.getByText('Agenda').first().waitFor()
    assert.match((await club.request('GET', `${path}/record`, {})).text, /2 Mar 2099, 00:30\)/)
    await ask(again, { type: 'finish' })
    await page.goto(`${club.origin}${path}/minutes`)
    await press(page.getByText('More', { exact: true }))
    await assertInSight(page.getByRole('link', { name: 'Word processor (.docx)' }))
    await page.getByText('The meeting has a quorum, however many attend.').first().waitFor()
    await lookAt(page, 'new-chair-minutes')
  })
})
