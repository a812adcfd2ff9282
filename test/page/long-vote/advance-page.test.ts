import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { council, prepareMeeting, printedVersion, roof } from '../../support/advance.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../support/browser.ts'
import { askAll, changeTerms, chooseMajority, goOn, pollOf } from '../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { link, tick, write } from '../../support/organise-vote.ts'
import { startFromPreset, scrollAndPress } from '../../support/preparing.ts'
import { currentRuntime } from '../../support/server.ts'
import { questionOn, reach } from '../../support/vote-page.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

/** Fails unless these are in sight at once on a laptop, and can be scrolled to on a small phone. */
async function see(page, name, ...controls) {
  const before = page.viewportSize()
  for (const [size, viewport] of Object.entries({ phone: smallPhone, laptop })) {
    await page.setViewportSize(viewport)
    for (const control of controls) {
      await control.evaluate((element) => element.scrollIntoView({ block: 'center' }))
      await assertInSight(control)
    }
    await picture(page, `advance-${name}-${size}`)
  }
  await page.setViewportSize(before)
}

suite('votes before a meeting', { skip }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', {
    name: 'Weir House',
    language: 'en',
    zone: 'Europe/Paris',
    organiser: 'Olga',
  })
  const names = ['Ada Müller', 'Ben Okafor', 'Cem Yılmaz', 'Dora Holm', 'Eva Lund', 'Finn Berg']
  const [ada, ben, cem, dora, eva, finn] = await club.addMembers(
    names.map((name, n) => ({ name, weight: String(100 + 10 * n) })),
  )
  const browser = await launchChromium()
  after(() => browser.close())

  test('a ballot in advance shows old and new, and the invitation then says that it is stored', async (t) => {
    const presentWording = 'The board calls the meeting 14 days before it.'
    const items = [
      { title: 'Notice', kind: 'motion', text: presentWording.replace('14', '21'), presentWording },
    ]
    const { vote } = await prepareMeeting(club, { chair: ada, items })
    const path = await vote.pathOf(ben)
    const page = await openPage(t, browser, club.plenum, `${path}/vote`, { viewport: smallPhone })
    await see(
      page,
      'old-and-new',
      page.locator('del', { hasText: '14' }),
      page.locator('ins', { hasText: '21' }),
    )
    await vote.cast(ben, 0)
    await page.goto(club.origin + path.replace('meeting', 'join'))
    await see(page, 'invitation-voted', page.getByText('You have voted'))
  })

  test('votes from a link and from a form join those online and on paper in one result', async (t) => {
    const rules = { formsTo: 'syndic@example.org', building: '1 rue du Barrage, Lyon' }
    const items = [roof, { ...roof, title: 'Lift', text: 'A lift is built.' }, council]
    const { id, vote, give } = await prepareMeeting(club, {
      chair: ada,
      items,
      rules,
      meeting: { place: 'The hall' },
    })
    const open = async (path, viewport) => await openPage(t, browser, club.plenum, path, { viewport })

    const phone = await open((await vote.pathOf(dora)).replace('/meeting/', '/join/'), smallPhone)
    await see(phone, 'link', button(phone, 'Vote in advance'))
    await reach(link(phone, 'Print the form instead'))
    await phone.getByText('1 rue du Barrage').waitFor()
    await phone.setViewportSize(laptop)
    await picture(phone, 'advance-form', true)
    await phone.setViewportSize(smallPhone)
    await phone.goBack()
    await reach(button(phone, 'Vote in advance'))
    for (const title of ['Roof', 'Lift'])
      await reach(questionOn(phone, title).getByRole('radio', { name: 'Yes' }))
    await phone.getByText('An answer is cancelled if you are there for the vote.').waitFor()
    assert.doesNotMatch(await questionOn(phone, 'Roof').innerText(), /needs/i)
    await picture(phone, 'advance-questions', true)
    await press(button(phone, /^Review/))
    await press(button(phone, 'Send my vote'))
    await phone.getByText('Your vote is stored').waitFor()
    await vote.cast(finn, 1, 1)

    const office = await club.visit(t, browser, `meeting/${id}`, { viewport: laptop })
    await press(link(office, 'Votes in advance'))
    await tick(office, 'Who has answered on paper', 'Eva Lund')
    await reach(office.getByRole('group', { name: '1. Roof' }).getByRole('radio', { name: 'Yes' }))
    await scrollAndPress(button(office, 'Enter the answer'))
    await see(office, 'office', office.getByText('3 of 6 have voted'))

    const member = await open(await vote.pathOf(ben), smallPhone)
    await see(member, 'lobby', link(member, 'Vote in advance'))
    await give({ type: 'open' })
    await give({ type: 'checkin', user: cem, way: 'paper' })
    const desk = await open(await vote.pathOf(ada), laptop)
    const screen = await open(`${await vote.pathOf(ada)}/hall`, laptop)
    await see(desk, 'arrival', desk.getByText('3 members have voted in advance.'))
    // They count under any majority that the chair states.
    await goOn(desk, /Roof/, /^Put/)
    await chooseMajority(desk, /article 25/i)
    await goOn(desk, 'Start the vote')
    await reach(member.getByRole('radio', { name: 'No' }))
    await press(button(member, 'Vote No'))
    await see(
      desk,
      'voting',
      desk.getByText('3 votes in advance stay closed until the end.'),
      desk.getByText('Yes 0 · No 1 · Abstain 0'),
    )
    const teller = await club.join(id, ada)
    const { id: poll } = await pollOf(teller, /Roof/)
    await askAll(
      teller,
      { type: 'papercount', poll, votes: [{ member: cem, answer: 0 }] },
      { type: 'confirmcount', poll, version: 1 },
      { type: 'endpoll', poll },
    )
    await teller.close()
    await desk.reload()
    for (const [name, page] of Object.entries({ desk, member, screen })) {
      const yes = page.locator('.tallies li').first()
      await see(page, `result-${name}`, yes.getByText('In advance: 2'))
      assert.match(await yes.innerText(), /In advance: 2\D+270.*Online: 0.*By hand: 1\D+120/s)
    }

    await goOn(desk, /Lift/, /^Put/)
    await changeTerms(desk)
    await scrollAndPress(desk.getByText('Other answers, or another kind of question'))
    await desk.getByLabel('Kind of question').selectOption('choice')
    await write(desk.getByLabel('Answers, one per line'), 'Inside\nOutside')
    await desk.getByLabel('Majority').selectOption({ index: 1 })
    await goOn(desk, 'Start the vote')
    await see(
      desk,
      'warning',
      desk.getByText('2 votes in advance would be left out'),
      desk.getByText(/box in the minutes will say: “2 votes in advance were dropped/),
      button(desk, 'Start anyway'),
    )
    await press(button(desk, 'Start anyway'))
    await desk.locator('.desk-voting').waitFor()
    await phone.reload()
    await see(phone, 'left-out', phone.getByText('were left out of vote 2'))
    await office.reload()
    await see(office, 'left-out-office', office.getByText('were left out of vote 2').first())
    assert.equal(await button(office, 'Enter the answer').count(), 0)

    const minutes = await open(`${await vote.pathOf(ada)}/minutes`, laptop)
    await see(minutes, 'minutes', minutes.getByRole('columnheader', { name: 'In advance' }))
    await picture(minutes, 'advance-minutes', true)
    assert.equal(eva, (await vote.minutes()).json.facts.advanceVoters.find(({ receivedOn }) => receivedOn).id)
  })

  test('the chair allows them in the rules, and the form then follows the rules', async (t) => {
    const { vote, desk: first } = await prepareMeeting(club, {
      chair: ada,
      rules: { preset: null, source: '', advance: undefined },
    })
    await first.close()
    const desk = await openPage(t, browser, club.plenum, await vote.pathOf(ada), { viewport: laptop })
    await press(desk.locator('#step-rules'))
    await reach(desk.locator('.prepare-rules > details > summary'))
    await reach(desk.getByLabel('Members may vote before the meeting'))
    await desk.getByLabel('If a motion is amended').selectOption('stand')
    await see(desk, 'rules', desk.getByLabel('A vote in advance is cancelled'))
    await scrollAndPress(button(desk, 'Use these rules'))
    await desk.getByLabel('If a motion is amended').waitFor({ state: 'detached' })
    await vote.cast(cem, 0)
    await press(desk.locator('#step-rules'))
    await reach(desk.getByRole('radio', { name: 'British society' }))
    await desk.getByText('One member has voted in advance. Under these rules').waitFor()
    await desk.goto(club.plenum.url(`${(await vote.pathOf(ben)).replace('/meeting/', '/join/')}/form`))
    await desk.getByText('your answer still counts').waitFor()
    await picture(desk, 'advance-form-usual', true)
  })

  test('desk and office ask before a change, the member is told, and an old form is entered as it is', async (t) => {
    const { id, vote, desk: first } = await prepareMeeting(club, { chair: ada, items: [roof] })
    await first.close()
    await club.ok('POST', `/meetings/${id}/papers?name=offer.pdf&item=1`, Buffer.from('%PDF-1.4'))
    for (const member of [ben, cem]) await vote.cast(member, 0)
    const version = await printedVersion(vote, eva)
    const office = await club.visit(t, browser, `meeting/${id}/papers`, { viewport: laptop })
    await office.getByRole('combobox', { name: /offer.pdf/ }).selectOption('')
    await see(office, 'ask-office', office.getByText('2 votes in advance are affected.'))
    await press(button(office, 'Go ahead'))
    await press(link(office, 'Votes in advance'))
    await press(office.locator('summary', { hasText: /minutes|incident|happened/i }))
    await tick(office, 'Who has answered on paper', 'Eva Lund')
    await office.getByLabel('Version printed on the form').selectOption(version)
    await see(
      office,
      'old-form',
      office.getByRole('listitem').getByText('The papers were changed.'),
      office.getByText('Enter it as it is.'),
    )
    await reach(office.getByRole('radio', { name: 'Yes' }))
    await scrollAndPress(button(office, 'Enter the answer'))
    await office.getByText('3 of 6 have voted').waitFor()

    const desk = await openPage(t, browser, club.plenum, await vote.pathOf(ada), { viewport: laptop })
    await press(desk.locator('#step-rules'))
    await startFromPreset(desk, 'British society')
    for (const answer of ['Back', 'Go ahead']) {
      await scrollAndPress(button(desk, 'Use these rules'))
      await see(
        desk,
        'ask-desk',
        desk.getByText('3 votes in advance are affected, and 3 would no longer count.'),
        desk.getByText(/box in the minutes will say: “3 votes in advance were dropped/),
      )
      await press(button(desk.getByRole('dialog'), answer))
    }
    await button(desk, 'Use these rules').waitFor({ state: 'detached' })
    const phone = await openPage(t, browser, club.plenum, `${await vote.pathOf(ben)}/vote`, {
      viewport: smallPhone,
    })
    await see(phone, 'lapsed', phone.getByText('The rules no longer allow votes in advance.'))
  })

  test('the desk asks first even if every answer stands', async (t) => {
    const { vote, desk: first } = await prepareMeeting(club, {
      chair: ada,
      items: [roof],
      advance: { amended: 'stand' },
    })
    await first.close()
    await vote.cast(ben, 0)
    const desk = await openPage(t, browser, club.plenum, await vote.pathOf(ada), { viewport: laptop })
    await press(button(desk, '1 Roof'))
    await desk.keyboard.insertText('Soon. ')
    await press(button(desk, 'Save the item'))
    await desk.getByRole('dialog').getByText('One vote in advance is affected.').waitFor()
    assert.deepEqual((await vote.as(ben, 'json')).json.notices, [])
  })
})
