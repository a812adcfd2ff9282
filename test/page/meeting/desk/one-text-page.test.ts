// Motions that a program could not compose from parts, held as one text at the desk.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { launchChromium, noChromium, openPage } from '../../../support/browser.ts'
import { chooseMajority, castAll, confirm, goOn, mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { LongVote } from '../../../support/long-vote.ts'
import { give } from '../../../support/officers.ts'
import { lookAt, radio, scrollAndPress } from '../../../support/preparing.ts'
import { occurrences, motion, report, subItems } from '../../../support/real-meeting.ts'
import { declare, pressEach, pressRare } from '../../../support/secretary-pages.ts'
import { flat, openSociety } from '../../../support/society.ts'

const agree = (chair) => press(button(chair, 'Agree without a vote'))

async function amend(chair, text: string): Promise<void> {
  await scrollAndPress(button(chair, 'Add an amendment'))
  await chair.getByLabel('Change the motion’s text').fill(text)
  await goOn(chair, 'Add the amendment', /^Next: amendment/)
  await mainButton(chair, 'Vote on the amendment').waitFor()
  await agree(chair)
  await goOn(chair, 'Back to the motion')
  await press(button(chair, /^Confirm(?! and)/))
  await mainButton(chair, 'Put to the vote').waitFor()
}

async function goToMotion(chair, title: string): Promise<void> {
  await goOn(chair, new RegExp(`^Next: ${title}`))
  await mainButton(chair, 'Put to the vote').waitFor()
}

async function divide(chair, ...texts: string[]): Promise<void> {
  await pressRare(chair, 'Divide the motion')
  for (const [n, text] of texts.entries())
    await chair.getByLabel(`Motion ${n + 1}`, { exact: true }).fill(text)
}

suite('a motion is one text', { skip: noChromium }, async () => {
  const { club, ids, call, mails } = await openSociety()
  const browser = await launchChromium()
  after(() => browser.close())

  async function deskOf(t, meeting: number) {
    const key = (await club.keys(meeting)).get(ids.Ada)
    return await openPage(t, browser, club.plenum, `/meeting/${meeting}/${key}`, { viewport: laptop })
  }

  async function hold(t, items: object[]) {
    const { meeting, phones, open, finish } = await call({ items, online: ['Bo', 'Cy', 'Di', 'Ed', 'Flo'] })
    await open()
    const chair = await deskOf(t, meeting.id)
    async function count(question: RegExp, votes: number[]): Promise<void> {
      await goOn(chair, 'Start the vote')
      await castAll(Object.values(phones), question, votes)
      await goOn(chair, 'End and count')
      await confirm(chair, 'End and count')
    }
    /** Exactly these words are resolved in the minutes, the mail and the extract of all items, and nothing gets a box. */
    async function assertResolved(...resolved: string[]) {
      await mainButton(chair, /^Next: /).waitFor()
      const { vote, short, boxes } = await finish()
      await mails()
      await club.ok('POST', `/meetings/${meeting.id}/invitations/mails`, { whom: 'toReport' })
      const [mail] = (await mails()).split('\n')
      const extractOf = async (...titles: string[]) => {
        const query = titles.map((title) => `item=${meeting.item(title).id}`).join('&')
        return flat((await vote.minutes(`minutes.extract.json?${query}`)).json.extract.text)
      }
      const extract = await extractOf(...items.filter(({ level }) => !level).map(({ title }) => title))
      for (const text of [short, mail, extract]) {
        const found = text.split(/Resolved:? /).slice(1)
        assert.deepEqual(
          found.map((words, n) => words.slice(0, resolved[n]?.length)),
          resolved,
          text,
        )
      }
      assert.deepEqual(boxes, [])
      return { short, mail, extractOf }
    }
    return { meeting, chair, count, assertResolved }
  }

  test('a substitute, a struck part and an amended title resolve only their own words', async (t) => {
    const amended = [
      'No pond is built this year.',
      'We buy a mower for 900.',
      'Adults pay 60, and families 90.',
    ]
    const { chair, count, assertResolved } = await hold(t, [
      motion('Pond', 'We build a pond, and borrow 20,000.'),
      motion('Machines', 'We buy a mower for 900 and a trailer for 600.'),
      motion('Fees', 'Adults pay 60, juniors 30, and families 90.'),
      report('Charges'),
      ...subItems(...['The rent is 50', 'Water is 10', 'A key is 5'].map((title) => motion(title, ''))),
    ])
    for (const [n, text] of amended.entries()) {
      await goToMotion(chair, ['Pond', 'Machines', 'Fees'][n])
      await amend(chair, text)
      await agree(chair)
    }
    await goOn(chair, 'Next: Charges')
    await goToMotion(chair, 'The rent is 50')
    await amend(chair, 'The rent is 45')
    await scrollAndPress(button(chair, /^4 Charges/))
    await goOn(chair, 'Begin: Charges')
    await pressRare(chair, 'Take sub-items together')
    await count(/several/, [0, 0, 0, 0, 1])
    await goToMotion(chair, 'The rent is 45')
    await agree(chair)
    const { mail } = await assertResolved(...amended, '4.2 Water is 10', 'The rent is 45')
    assert.doesNotMatch(mail, /borrow|trailer|juniors|is 50/)
  })

  test('a divided motion gives complete motions on its terms, and each says where it came from', async (t) => {
    const whole = 'If the council pays its grant, we build a shed and borrow 20,000.'
    const [shed, loan] = ['build a shed', 'borrow 20,000'].map(
      (act) => `If the council pays its grant, we ${act}.`,
    )
    const draft = { question: '', majority: 'statutes' }
    const { meeting, chair, count, assertResolved } = await hold(t, [motion('Shed', whole, { draft })])
    await goToMotion(chair, 'Shed')
    await divide(chair, 'A slip.', 'Another slip.')
    await goOn(chair, 'Divide the motion')
    await pressRare(chair, 'Take the division back')
    await confirm(chair, 'Take the division back')
    await divide(chair, shed, loan)
    await lookAt(chair, 'one-text-divide')
    await goOn(chair, 'Divide the motion')
    await mainButton(chair, /^Next: .*build a shed/).waitFor()
    await lookAt(chair, 'one-text-divided')
    await goOn(chair, /^Next: .*build a shed/, 'Put to the vote')
    await count(/shed/, [0, 0, 0, 0, 1])
    await goOn(chair, /^Next: .*borrow/, 'Put to the vote')
    await count(/borrow/, [0, 0, 0, 1, 1])
    const { short, mail, extractOf } = await assertResolved(shed)
    for (const text of [short, await extractOf(shed)]) {
      assert.deepEqual([occurrences(text, whole), occurrences(text, shed)], [1, 1], text)
      assert.match(text, /divided from motion 1/)
    }
    assert.equal(occurrences(mail, `The motion “${whole}” was divided`), 1, mail)
    assert.doesNotMatch(mail, /Not announced/)

    const copy = await club.schedule(ids.Ada, { copyOf: meeting.id })
    const copied = await club.db.sql`select text, separately from plenum.item where meeting_id = ${copy}`
    assert.deepEqual([...copied], [{ text: whole, separately: null }])
  })

  test('a motion of one line is put beside its counter-motion, and a further decision has its own majority', async (t) => {
    const [rule, books] = ['Rule 9 is deleted.', 'New handbooks are printed for 200.']
    const { chair, count, assertResolved } = await hold(t, [
      motion('The rent is 60', ''),
      motion('Dress', rule, { draft: { question: '', majority: 'statutes' } }),
    ])
    await goToMotion(chair, 'The rent is 60')
    await pressRare(chair, 'Add a sub-item')
    assert.equal(await radio(chair, 'Clause').count(), 0)
    await chair.getByLabel('Title').fill('The rent stays at 50')
    await press(radio(chair, 'Counter-motion'))
    await press(button(chair, 'Save the item'))
    await pressRare(chair, 'Choose among the sub-items')
    await count(/which proposal/, [0, 0, 0, 1, 1])
    await goToMotion(chair, 'Dress')
    await agree(chair)
    await mainButton(chair, /^Next: the end/).waitFor()
    await pressRare(chair, 'Add a sub-item')
    await chair.getByLabel('Title').fill('Handbooks')
    await chair.getByLabel('Wording of the motion').fill(books)
    assert.equal(await chair.getByLabel('Majority').inputValue(), 'statutes')
    await chair.getByLabel('Majority').selectOption('ordinary')
    await lookAt(chair, 'one-text-further')
    await press(button(chair, 'Save the item'))
    await goOn(chair, 'Next: Handbooks', 'Put to the vote')
    await count(/Handbooks/, [0, 0, 0, 1, 1])
    await assertResolved('The rent is 60', rule, books)
  })

  test('the chair corrects what stored clauses leave, and the next meeting rewrites them', async (t) => {
    const [whole, mower] = ['We buy a mower for 900 and a trailer for 600.', 'We buy a mower for 900.']
    const items = [motion('Machines', whole), ...subItems(motion('Trailer', '', { relation: 'clause' }))]
    const { meeting, chair, count, assertResolved } = await hold(t, items)
    await goOn(chair, 'Next: Machines')
    await goToMotion(chair, 'Trailer')
    await declare(chair, ['Rejected'])
    await goOn(chair, 'Back to the motion', 'Put the whole motion')
    await chair.getByLabel('Words that are resolved').fill(mower)
    await count(/Machines/, [0, 0, 0, 0, 1])
    const { short, mail } = await assertResolved(mower)
    for (const text of [short, mail])
      assert.match(text, /Ada settled the wording before the vote. “.*trailer.*” became/)

    const copy = await club.schedule(ids.Ada, { copyOf: meeting.id })
    const next = await deskOf(t, copy)
    await next.getByText('Press its title to rewrite it: 1 Machines').first().waitFor()
    await lookAt(next, 'one-text-copied')
    await scrollAndPress(button(next, '1 Machines').first())
    await scrollAndPress(next.getByRole('checkbox', { name: 'Rewrite it as one text' }))
    assert.equal(await next.getByLabel('Wording of the motion').inputValue(), `${whole}\nTrailer`)
    await lookAt(next, 'one-text-rewrite')
    await next.getByLabel('Wording of the motion').fill(mower)
    await scrollAndPress(mainButton(next, 'Save the item'))
    await next.getByLabel('Wording of the motion').waitFor({ state: 'detached' })
    assert.deepEqual(
      [...(await club.db.sql`select text from plenum.item where meeting_id = ${copy}`)],
      [{ text: mower }],
    )
  })

  test('the desk asks about the club rules at a part, a counter-motion and a choice, and threatens no box', async (t) => {
    const rival = (title: string) => subItems(motion(title, '', { relation: 'rival' }))
    const { chair, count, assertResolved } = await hold(t, [
      motion('Dogs and guests', 'Rule 12 is changed to allow dogs and guests.'),
      motion('Term', 'Rule 5 is changed so that officers serve three years.'),
      ...rival('Officers serve two years'),
      motion('Dress', 'Rule 9 is struck.'),
      ...rival('Grey is allowed'),
    ])
    async function missTwoThirds(question: RegExp): Promise<void> {
      await press(mainButton(chair, 'Choose the majority'))
      await assertInSight(chair.getByText('Which majority does it need?'))
      await chooseMajority(chair, 'club rules')
      assert.equal(await chair.getByText(/a box in the minutes/).count(), 0)
      await count(question, [0, 0, 0, 1, 1])
    }
    await goToMotion(chair, 'Dogs and guests')
    await divide(chair, 'Dogs are allowed.', 'Guests are allowed.')
    await goOn(chair, 'Divide the motion')
    for (const [title, question] of [
      ['Dogs are allowed', /Dogs/],
      ['Guests are allowed', /Guests/],
      ['Term', /Term/],
      ['Officers serve two years', /two years/],
    ]) {
      await goToMotion(chair, title)
      await goOn(chair, 'Put to the vote')
      await missTwoThirds(question)
    }
    await goToMotion(chair, 'Dress')
    await pressRare(chair, 'Choose among the sub-items')
    await missTwoThirds(/Dress/)
    await goOn(chair, /^Yes or no on/)
    await count(/^Dress$/, [0, 0, 0, 1, 1])
    await assertResolved()
  })

  test('a member’s motion on the club rules is accepted at one press, and gets no guessed majority', async (t) => {
    const { meeting, phones } = await call({ items: [report('Reports')], online: ['Bo'] })
    await give(phones.Bo, { type: 'motion', title: 'Dress', text: 'Rule 9 is struck.' })
    const chair = await deskOf(t, meeting.id)
    await scrollAndPress(button(chair, 'Accept “Dress”'))
    await lookAt(chair, 'one-text-accept')
    assert.doesNotMatch(await chair.getByRole('row', { name: /Dress/ }).innerText(), /half|thirds/)
  })

  test('a motion whose text is typed later gets its majority in the item’s form', async (t) => {
    const { meeting } = await call({ items: [motion('Dress', '')], online: [] })
    const chair = await deskOf(t, meeting.id)
    await scrollAndPress(button(chair, '1 Dress'))
    await chair.locator('.of-item textarea').first().fill('Rule 9 is struck.')
    await lookAt(chair, 'one-text-typed')
    await chair.getByLabel('Majority').selectOption('statutes')
    await scrollAndPress(button(chair, 'Save the item'))
    await chair.getByRole('row', { name: /Dress.*two thirds/ }).waitFor()
  })

  test('new words and a new sub-item can be given a majority too', async (t) => {
    const draft = { question: '', majority: 'ordinary', inherits: true }
    const { meeting } = await call({
      items: [motion('Print', 'We print the rules.', { draft }), report('Motions')],
    })
    const chair = await deskOf(t, meeting.id)
    async function save(): Promise<void> {
      await chair.getByLabel('Wording of the motion').fill('Rule 9 is struck.')
      await chair.getByLabel('Majority').selectOption('statutes')
      await lookAt(chair, 'one-text-sub-item-majority')
      await scrollAndPress(button(chair, 'Save the item'))
    }
    await scrollAndPress(button(chair, '1 Print'))
    await save()
    await chair.getByRole('row', { name: /Print.*two thirds/ }).waitFor()
    await scrollAndPress(button(chair, '2 Motions'))
    await scrollAndPress(button(chair, 'Add a sub-item'))
    await chair.getByLabel('Title', { exact: true }).fill('Dress')
    await scrollAndPress(radio(chair, 'Motion'))
    await save()
    await button(chair, 'Add a sub-item').waitFor()
    await scrollAndPress(button(chair, 'Cancel'))
    await chair.getByRole('row', { name: /Dress.*two thirds/ }).waitFor()
  })

  test('words in an item’s form stay in sight when another officer opens the meeting', async (t) => {
    const { meeting, open } = await call()
    const chair = await deskOf(t, meeting.id)
    await scrollAndPress(button(chair, '1 Lights'))
    await chair.getByLabel('Wording of the motion').fill('Lanterns are bought.')
    await open('Bo')
    const words = chair.getByRole('region', { name: 'Not saved' }).getByLabel('Item: 1 Lights')
    await assertInSight(words)
    assert.equal(await words.inputValue(), 'Lanterns are bought.')
    await lookAt(chair, 'one-text-rescued')
  })

  test('the table offers no change of a count that includes votes in advance', async (t) => {
    const advance = {
      days: 0,
      quorum: true,
      replacedBy: 'attending',
      byHolder: true,
      amended: 'yesLapses',
      otherNames: 'stand',
    }
    const { meeting, open } = await call({ rules: { advance }, plan: { when: '2098-02-01T19:00' } })
    const { path } = await club.ok('POST', `/meetings/${meeting.id}/pass`)
    await new LongVote(club, meeting.id, path).cast(ids.Flo, 1)
    const chair = await deskOf(t, meeting.id)
    await open('Ada', 'Bo', 'Cy')
    await mainButton(chair, /^Next: /).waitFor()
    await pressEach(chair, 'More', 'Round a table')
    await chooseMajority(chair)
    await scrollAndPress(button(chair, 'All 3 in favour'))
    await chair.getByText('Resolved 3–1').waitFor()
    await chair.getByLabel('A further decision').or(button(chair, 'A further decision')).waitFor()
    assert.equal(await button(chair, 'Change').count(), 0)
  })

  test('a title follows its edited wording, and a counter-motion outlasts its withdrawn motion', async (t) => {
    const { chair, assertResolved } = await hold(t, [
      motion('The rent is 60 from May', 'The rent is 60\nfrom May'),
      ...subItems(motion('A lower rent', 'The rent is 55.', { relation: 'rival' })),
    ])
    await goToMotion(chair, 'The rent is 60 from May')
    await pressRare(chair, 'Edit the item')
    await chair.locator('textarea').first().fill('The rent is 65\nfrom May')
    assert.equal(await chair.getByLabel('Title', { exact: true }).inputValue(), 'The rent is 65 from May')
    await pressEach(chair, 'Save the item')
    await pressRare(chair, 'Withdraw')
    await confirm(chair, 'Withdraw')
    await chair.getByRole('heading', { name: 'A lower rent' }).waitFor()
    await agree(chair)
    await assertResolved('The rent is 55.')
  })

  test('a rejected one-line motion names neither its counter-motion nor a further decision', async (t) => {
    const { chair, count, assertResolved } = await hold(t, [
      motion('The rent is 60', ''),
      ...subItems(
        motion('The rent stays at 50.', '', { relation: 'rival' }),
        motion('If costs rise: We meet again', '', { relation: 'independent' }),
      ),
    ])
    await goToMotion(chair, 'The rent is 60')
    await goOn(chair, 'Put to the vote')
    await count(/60/, [0, 0, 1, 1, 1])
    await goToMotion(chair, 'The rent stays at 50')
    await agree(chair)
    await goToMotion(chair, 'If costs rise')
    await agree(chair)
    const { mail } = await assertResolved('', '')
    assert.equal(occurrences(mail, 'The rent is 60'), 1)
    assert.match(mail, /Resolved: The rent stays at 50\..*Resolved: If costs rise: We meet again/)
  })

  test('members read a background, which is never resolved, and the desk asks about the club rules', async (t) => {
    const [text, background] = ['Rule 9 is struck.', 'Nobody wears <b>white</b>.']
    const { meeting, chair, assertResolved } = await hold(t, [motion('Dress', text, { background })])
    const path = `/meeting/${meeting.id}/${(await club.keys(meeting.id)).get(ids.Gus)}`
    const phone = await openPage(t, browser, club.plenum, path, { viewport: smallPhone })
    await goToMotion(chair, 'Dress')
    await assertInSight(phone.getByText(background))
    await goOn(chair, 'Put to the vote')
    await lookAt(chair, 'one-text-doubt')
    await chooseMajority(chair, 'club rules')
    await chair
      .locator('.desk-review section')
      .getByText(/two thirds/)
      .waitFor()
    await chooseMajority(chair)
    await goOn(chair, 'Start the vote')
    await press(phone.locator('.background:not([open]) > summary'))
    await assertInSight(phone.getByText(background))
    await lookAt(phone, 'one-text-background')
    await press(radio(phone, 'Yes'))
    await press(button(phone, 'Vote Yes'))
    await chair
      .getByText(/^1 of /)
      .first()
      .waitFor()
    await goOn(chair, 'End and count')
    await confirm(chair, 'End and count')
    const { short, mail, extractOf } = await assertResolved(text)
    for (const outlet of [short, mail, await extractOf('Dress')]) assert.doesNotMatch(outlet, /Nobody wears/)
  })
})
