import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { askAll, castAll, goOn } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { connect } from '../../support/meeting-client.ts'
import { assertFits, said, tab, v1 } from '../../support/member-page.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { lookAt } from '../../support/preparing.ts'

suite('an association’s meeting of 600, with no flag about crowds', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-maxperaddress', '0'])
  const names = ['Marit Holm', 'Zoë van den Berg', 'José Núñez', 'Ivan Petrov']
  const ids = await club.addMembers(
    Array.from({ length: 601 }, (_, n) => ({ name: names[n] ?? `Rower ${n}` })),
  )
  const browser = await launchChromium()
  after(() => browser.close())

  test('is a crowd, in which members speak, find a person, give a proxy, vote and check the code', async (t) => {
    const id = await club.schedule(ids[0])
    const keys = await club.keys(id)
    const pathOf = (n: number) => `/meeting/${id}/${keys.get(ids[n])}`
    const join = async (n: number) => {
      const member = await connect(club.plenum, `/ws${pathOf(n)}/0?history=newest&crowd=brief`, v1)
      t.after(() => member.ws.terminate())
      await member.next('messages')
      return member
    }
    const joinAll = (from: number, to: number) =>
      Promise.all(Array.from({ length: to - from }, (_, n) => join(from + n)))
    const opener = await join(0)
    const motion = { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 50.' }
    await askAll(
      opener,
      { type: 'rules', rules: secretRules },
      motion,
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const desk = await openPage(t, browser, club.plenum, pathOf(0), { viewport: laptop })
    await desk.locator('.desk-page').waitFor()
    const page = await openPage(t, browser, club.plenum, pathOf(1), { viewport: smallPhone })
    for (const one of [desk, page]) one.setDefaultTimeout(30_000)
    await button(page, 'Raise hand').waitFor()
    const others = await joinAll(2, 500)
    assert.ok(others.every(({ frames }) => frames.every(({ type }) => type !== 'here')))
    others.push(...(await joinAll(500, 600)))
    const [jose] = others
    await jose.next('here', ({ data }) => data.count === 600)

    assert.equal(await ask(jose, { type: 'raise' }), 'done')
    await button(desk, 'Call José Núñez').waitFor()
    await press(button(page, 'Raise hand'))
    await press(button(desk, 'Call José Núñez'))
    await assertFits(page, 'crowd-floor', said(page, 'José Núñez is speaking'), said(page, 'You are next'))
    await desk
      .getByText(/600 of 601/)
      .first()
      .waitFor()
    await lookAt(desk, 'crowd-desk')
    await press(button(page, 'Lower hand'))
    assert.equal(await ask(jose, { type: 'endspeech' }), 'done')

    await press(tab(page, /^People/))
    await assertFits(page, 'crowd-people', said(page, /600 of 601 present/))
    await page.getByRole('searchbox').fill('petrov')
    await said(page, 'Ivan Petrov').waitFor()
    await said(page, 'Ivan Petrov').scrollIntoViewIfNeeded()
    await lookAt(page, 'crowd-found')
    await page.setViewportSize(smallPhone)
    await button(page, 'Appoint a proxy').scrollIntoViewIfNeeded()
    await press(button(page, 'Appoint a proxy'))
    await page.getByRole('searchbox').fill('rower 321')
    await press(page.getByRole('radio', { name: 'Rower 321' }))
    await assertFits(page, 'crowd-proxy', button(page, 'Give it to Rower 321'))
    await press(button(page, 'Give it to Rower 321'))
    await assertInSight(said(page, 'Rower 321 votes for you when you are not here.'))

    await goOn(desk, 'Put to the vote', 'Start the vote')
    await press(page.getByRole('radio', { name: 'Yes' }))
    await press(button(page, /^(Cast|Vote)/))
    await castAll(others, /Fee|fee/, Array(others.length).fill(0))
    await desk
      .getByText(/599 of 600/)
      .first()
      .waitFor()
    await lookAt(desk, 'crowd-desk-voting')
    await assertFits(page, 'crowd-voted', said(page, /599 of 600/))

    await askAll(await join(0), { type: 'endpoll' }, { type: 'finish' })
    await press(page.getByText('Check code', { exact: true }))
    await assertFits(page, 'crowd-end', said(page, 'Resolved'), said(page, /^✓ Checked/))
  })
})
