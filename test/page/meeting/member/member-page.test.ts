import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { announced } from '../../../support/announcements.ts'
import { ask, houseRules } from '../../../support/assembly.ts'
import { assertAccessible, noChromium, picture, servePages } from '../../../support/browser.ts'
import { withHandle } from '../../../support/copied-addresses.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { KeyboardUser } from '../../../support/keyboard.ts'
import { assertFits, assertNarrow, said, stageAssembly, tab, v1 } from '../../../support/member-page.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const text = 'The annual fee rises from 96 to 120 euros from 1 January. Juniors go on paying half.'
const fee = { type: 'item', kind: 'motion', title: 'Annual fee', text, mover: 'the board' }
const question = 'Shall the annual fee be raised?'
const motion = { type: 'newpoll', kind: 'motion', question, minutes: 5 }

suite('a member’s page of an assembly', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('proxies that do not count towards the quorum are not among those present', async (t) => {
    const quorum = { at: 'vote', persons: 3, represented: false }
    const { chairs, enter, proxy } = await stageAssembly(t, served, 5, { quorum })
    await chairs(proxy(3, 1), proxy(4, 1))
    const page = await enter(1)
    await assertFits(page, 'in-person', said(page, '2 of 5 present (plus 2 by proxy)'))
  })

  test('a holder of proxies follows a motion from the first screen to the minutes', async (t) => {
    const { meeting, chair, chairs, enter, proxy } = await stageAssembly(t, served, 5, {
      quorum: houseRules.quorum,
    })
    const call = 'https://video.example.org/agm'
    await chairs(fee, { type: 'item', title: 'Other business' }, proxy(3, 1), proxy(4, 1))
    await served.sql`update membership_meeting set dateandtime = '2026-03-14 18:30Z' where id = ${meeting.id}`
    await chairs({ type: 'details', place: 'The boathouse', call })
    const page = await enter(1, {
      timezoneId: 'Europe/Berlin',
      permissions: ['clipboard-read', 'clipboard-write'],
    })
    const link = page.getByRole('link', { name: 'Join the video call' })
    await assertFits(
      page,
      'before',
      page.getByRole('banner').getByText('+ 2 proxies'),
      said(page, 'You are in, as Zoë van den Berg'),
      said(page, 'You also vote for Siobhán O’Brien and Ivan Petrov.'),
      said(page, '4 of 5 present (2 by proxy)'),
      said(page, /^Begins Sat,? 14 Mar.*19:30/),
      said(page, 'The boathouse'),
      said(page, '2 Other business'),
      link,
    )
    assert.equal(await link.getAttribute('href'), call)
    await assertAccessible(page, 'before the opening')

    await chairs({ type: 'open' }, { type: 'goto', item: 1 })
    await assertFits(page, 'item', said(page, 'Item 1 of 2'), said(page, text), button(page, 'Raise hand'))
    await assertAccessible(page, 'an item')

    await chairs({ ...motion, item: 1, purpose: 'motion' })
    const answers = ['Yes', 'No', 'Abstain'].map((name) => page.getByRole('radio', { name }))
    await press(page.getByRole('radio', { name: 'Yes' }))
    await assertFits(
      page,
      'proxies',
      said(page, question),
      said(page, text),
      ...answers,
      button(page, 'Cast 3 votes: Yes'),
    )
    await assertAccessible(page, 'a ballot')
    await assertNarrow(page, 'proxies')
    assert.equal(await page.locator('.cast-tick').count(), 0)
    await press(button(page, 'Cast 3 votes: Yes'))
    await assertFits(page, 'voted', said(page, 'Your 3 votes are cast'), said(page, '3 of 4 have voted'))
    await assertAccessible(page, 'a cast vote')

    await press(button(page, 'Change my votes'))
    await press(button(page, 'Vote differently'))
    await press(button(page, 'Next: for Siobhán O’Brien'))
    await press(page.getByRole('radio', { name: 'No' }))
    await assertFits(page, 'differently', said(page, 'For Siobhán O’Brien · 2 of 3'), ...answers)
    await press(button(page, 'Next: for Ivan Petrov'))
    await press(page.getByRole('radio', { name: 'Abstain' }))
    await press(button(page, 'Review'))
    await assertFits(
      page,
      'review',
      page.getByRole('listitem').filter({ hasText: /For Ivan Petrov\s*Abstain/ }),
    )
    // Without animation frames the page hears of no acknowledgement, and must not take the earlier votes for the new ones.
    await page.evaluate(
      '{ window.own = requestAnimationFrame; window.held = []; requestAnimationFrame = (draw) => held.push(draw); 0 }',
    )
    await press(button(page, 'Cast 3 votes'))
    await button(page, 'Change my votes').waitFor()
    assert.equal(await said(page, 'Your 3 votes are cast').count(), 0)
    await page.evaluate(
      '{ requestAnimationFrame = own; for (const draw of held) requestAnimationFrame(draw); 0 }',
    )
    await said(page, 'Your 3 votes are cast').waitFor()
    await chairs({ type: 'vote', question, vote: 0 })

    await assertFits(
      page,
      'result',
      said(page, /^Resolved$/),
      said(page, 'It needed 2 of the 3 yes and no votes.'),
    )
    assert.deepEqual(await page.locator('.tallies li').allTextContents(), ['Yes  2', 'No  1', 'Abstain  1'])
    await announced(page, /Resolved\. Yes 2\. No 1\. Abstain 1\./)
    await assertAccessible(page, 'a result')

    // A new item clears the result, and the agenda keeps it.

    await chairs({ type: 'goto', item: 2 })
    await page.getByRole('heading', { name: 'Other business' }).waitFor()
    assert.equal(await said(page, 'Resolved').count(), 0)
    await press(tab(page, 'Agenda'))
    await press(said(page, '1 Annual fee'))
    await assertFits(page, 'agenda', said(page, 'Resolved'), said(page, text))
    await assertAccessible(page, 'the agenda')
    await press(tab(page, 'People'))
    await assertFits(page, 'people', said(page, 'A quorum needs 3.'))
    await assertAccessible(page, 'the people')
    chair.say('Thank you all')
    await press(tab(page, 'Chat 1'))
    await assertInSight(page.getByRole('log').getByText('Thank you all'), page.getByLabel('Your message'))
    await picture(page, 'member-talk-phone')
    await assertAccessible(page, 'the talk')

    await press(tab(page, 'Now'))
    await chairs({ type: 'finish' })
    const minutes = page.getByRole('link', { name: 'Read the minutes' })
    await picture(page, 'member-end-folded')
    await press(page.getByText('Check code', { exact: true }))
    await assertFits(page, 'end', said(page, 'Resolved'), said(page, /^✓ Checked/), minutes)
    await assertAccessible(page, 'the closing screen')
    const code = await page.locator('.check-code code').innerText()
    await press(button(page, 'Copy'))
    await said(page, /^Copied/).waitFor()
    assert.equal(await page.evaluate('navigator.clipboard.readText()'), code)
    assert.ok((await meeting.texts()).some((line) => line.includes(code)))
    const base = withHandle(`/meeting/${meeting.id}/${meeting.key(1)}`)
    assert.equal(await minutes.getAttribute('href'), `${base}/minutes?form=short`)
    assert.equal(
      await page.getByRole('link', { name: 'Check the minutes' }).getAttribute('href'),
      `${base}/check#code=${code}`,
    )
    const talk = await page.locator('.log .line').allTextContents()
    assert.equal(talk.filter((line) => line.includes(question)).length, 0)
    assert.doesNotMatch(talk.join('\n'), /KEY|[\da-f]{4}-[\da-f]{4}|voted/)

    // A finished meeting lets nobody in again.
    await press(tab(page, 'People'))
    await press(button(page, 'Leave the meeting'))
    await press(page.getByRole('dialog').getByRole('button', { name: 'Leave', disabled: false }))
    await chair.line(`Member ${meeting.name(1)} left the meeting`)
    await page.reload()
    await press(page.locator('.afterwards').getByText('Check code', { exact: true }))
    await assertInSight(page.locator('.afterwards').getByText(code), minutes)
    await picture(page, 'member-afterwards-phone')
  })

  test('a vote comes to the front over a form, a dialog and the talk, and what was typed is kept', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 3)
    const long = `${text} `.repeat(40).trim()
    await chairs({ ...fee, text: long }, { type: 'open' }, { type: 'goto', item: 1 })
    const page = await enter(1)
    const interrupt = async (asked: string): Promise<void> => {
      await chairs({ ...motion, question: asked, item: 1, purpose: 'motion' })
      await press(page.getByRole('radio', { name: 'No' }))
      await assertInSight(
        said(page, asked),
        page.getByRole('radio', { name: 'Abstain' }),
        button(page, 'Vote No'),
      )
    }
    await press(tab(page, 'Agenda'))
    await press(button(page, 'Propose an item'))
    await page.getByLabel('Title').fill('A new boat')
    await assertFits(page, 'propose', button(page, 'Propose it'))
    await interrupt(question)
    await assertFits(
      page,
      'long-text',
      button(page, 'Read the whole text'),
      page.getByRole('radio', { name: 'Abstain' }),
    )
    // The mark stays while the member looks elsewhere.
    await press(tab(page, 'Chat'))
    await page.getByLabel('Your message').fill('I wanted to say')
    await picture(page, 'member-talk-vote-phone')
    await press(button(page, 'Back to the vote'))
    await assertInSight(button(page, 'Vote No'))
    await chairs({ type: 'abortpoll' })
    await assertFits(page, 'stopped', said(page, 'No result'))

    await press(tab(page, 'People'))
    await press(button(page, 'Leave the meeting'))
    await page.getByRole('dialog').waitFor()
    await interrupt('Shall it be raised after all?')
    await press(button(page, 'Vote No'))
    await assertFits(page, 'voted-alone', said(page, 'Your vote is cast'), button(page, 'Change my vote'))
    await press(tab(page, 'Chat'))
    assert.equal(await page.getByLabel('Your message').inputValue(), 'I wanted to say')
    await press(tab(page, 'Agenda'))
    await press(button(page, 'Propose an item'))
    await press(button(page, 'Propose it'))
    await assertInSight(page.getByRole('listitem').filter({ hasText: 'A new boat proposed' }))
  })

  test('an amendment is moved by editing the text, and everybody sees what it changes', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 3)
    await chairs(fee, { type: 'open' }, { type: 'goto', item: 1 })
    const page = await enter(1)
    await press(button(page, 'Move an amendment'))
    await page.getByLabel(/^Edit the text/).fill(text.replace('120', '110'))
    const marks = [
      page.locator('.stage del:visible', { hasText: '120' }),
      page.locator('.stage ins:visible', { hasText: '110' }),
    ]
    await assertFits(page, 'amend', ...marks, button(page, 'Move it'))
    await assertAccessible(page, 'an amendment being written')
    await press(button(page, 'Move it'))
    await press(said(page, 'Annual fee: 120 → 110'))
    await assertFits(page, 'amendment-moved', ...marks, said(page, 'Moved by Zoë van den Berg'))
    await chairs(
      { type: 'goto', item: 2 },
      { ...motion, question: 'Is the amendment adopted?', item: 2, purpose: 'amendment' },
    )
    await assertFits(page, 'amendment-vote', said(page, 'Is the amendment adopted?'), ...marks)

    // A change at the end of a long text is on the ballot too.
    const original = `${'The club has rowed on this lake for a hundred years. '.repeat(9)}${text}`
    await chairs(
      { type: 'abortpoll' },
      { ...fee, text: original },
      { type: 'amend', item: 3, original, text: original.replace('120', '110') },
      { type: 'goto', item: 4 },
      { ...motion, question: 'And this one?', item: 4, purpose: 'amendment' },
    )
    await assertFits(
      page,
      'amendment-late',
      said(page, 'And this one?'),
      ...marks,
      page.getByRole('radio', { name: 'Abstain' }),
    )
  })

  test('a barred member is told why, and what becomes of their proxies', async (t) => {
    const { meeting, chairs, enter, proxy } = await stageAssembly(t, served, 5)
    await chairs(proxy(3, 1), proxy(4, 1), { type: 'open' })
    const page = await enter(1)
    await chairs({ ...motion, question: 'Is the board discharged?', barred: [meeting.user(1)] })
    await assertFits(
      page,
      'barred',
      said(page, 'You have an interest in this question. Nor can you cast your 2 proxies.'),
    )
    assert.equal(await page.getByRole('radio').count(), 0)
    await chairs({ type: 'abortpoll' }, { ...motion, barred: [meeting.user(3)] })
    await press(page.getByRole('radio', { name: 'Yes' }))
    await assertInSight(said(page, 'You do not vote for Siobhán O’Brien'), button(page, 'Cast 2 votes: Yes'))
  })

  test('a member gives a proxy and takes it back, and a refusal leaves the form open', async (t) => {
    const { meeting, chairs, enter, proxy } = await stageAssembly(t, served, 5)
    await chairs(proxy(3, 0), proxy(4, 0))
    await meeting.join(2, v1)
    const page = await enter(1)
    await press(button(page, 'Appoint a proxy'))
    await press(page.getByRole('radio', { name: 'Marit Holm' }))
    await press(button(page, 'Give it to Marit Holm'))
    await assertFits(
      page,
      'give-proxy',
      said(page, 'That was not done.'),
      page.getByRole('radio', { name: 'José Núñez' }),
    )
    await assertAccessible(page, 'giving a proxy')
    await press(page.getByRole('radio', { name: 'José Núñez' }))
    await press(button(page, 'Give it to José Núñez'))
    await assertInSight(said(page, 'José Núñez votes for you when you are not here.'))
    assert.equal(await said(page, 'That was not done.').count(), 0)
    await press(button(page, 'Take it back'))
    await assertInSight(button(page, 'Appoint a proxy'))
  })

  test('a latecomer waits at the door, and the page enters by itself', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 2, { latecomersVote: false })
    await chairs({ type: 'open' })
    const page = await enter(1)
    await assertInSight(page.getByRole('heading', { name: 'The chair has been told' }))
    await picture(page, 'member-door-phone')
    await chairs({ type: 'admit', user: meeting.user(1) })
    await assertFits(page, 'open', page.getByRole('heading', { name: 'The meeting is open' }))
  })

  test('the keyboard reaches the ballot past the talk, and the usual answers are in the reader’s language', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 3)
    await chairs({ type: 'open' })
    const other = await meeting.join(2, v1)
    const page = await enter(1, { viewport: laptop, locale: 'de-DE', colorScheme: 'dark' })
    assert.equal(await ask(other, { type: 'message', message: 'See https://example.org/fee' }), 'done')
    const message = page.locator('#message')
    await message.pressSequentially('Ich')
    await chairs(motion)
    await page.locator('.step-title:focus').waitFor()
    await message.focus()
    await page.keyboard.press('Shift+Tab')
    await page.keyboard.press('Enter')
    await page.locator('[type=radio]:focus').waitFor()
    assert.deepEqual(await page.locator('.pick').allTextContents(), ['Ja', 'Nein', 'Enthaltung'])
    const user = new KeyboardUser(page)
    await user.choose('Enthaltung')
    await picture(page, 'member-german-dark')
    await user.use('button', /Enthaltung/)
    await user.isTold('Ihre Stimme ist abgegeben')
    await page.locator('#message:focus').waitFor()
    assert.equal(await message.inputValue(), 'Ich')
    await assertFits(page, 'german', button(page, 'Stimme ändern'), tab(page, 'Teilnehmer'))
    await assertNarrow(page, 'german')
  })

  test('a vote that is cast without a connection has no tick until it is stored', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 2)
    await chairs({ type: 'open' })
    const page = await enter(1)
    await chairs({ type: 'newpoll', question: 'Tea or coffee?', answers: ['Tea', 'Coffee'], minutes: 5 })
    await press(page.getByRole('radio', { name: 'Tea' }))
    await page.context().setOffline(true)
    await page.locator('.trouble').waitFor()
    await press(button(page, 'Vote Tea'))
    await assertFits(page, 'offline', said(page, 'Your vote will be sent when the connection is back.'))
    assert.equal(await page.locator('.cast-tick').count(), 0)
    await page.context().setOffline(false)
    await assertInSight(said(page, 'Your vote is cast'))
  })
})
