import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { withBase } from '../../../../src/hub/base-stamps.ts'
import { ask } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium, openPage, picture } from '../../../support/browser.ts'
import { askAll, confirm } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { until } from '../../../support/until.ts'
import { election, inHours, makeLongVote, motion } from '../../../support/long-vote.ts'
import { field as labelled, unfold, write as fillIn } from '../../../support/organise-vote.ts'
import { scrollAndPress } from '../../../support/preparing.ts'

suite('two people edit one text', { skip: noChromium }, async () => {
  const club = await openAssociation({ after })
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC' })
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  const browser = await launchChromium()
  after(() => browser.close())

  test('notes keep both, also if two saves cross', async (t) => {
    const id = await club.schedule(ada, { chairs: [ada, bo] })
    const other = await club.join(id, bo)
    await askAll(other, { type: 'item', title: 'Roof' }, { type: 'open' }, { type: 'goto', item: 1 })
    const write = (notes: string) => askAll(other, { type: 'item', item: 1, notes })
    const stored = (notes: string) =>
      until(notes, async () => (await club.db.sql`select from plenum.item where notes = ${notes}`).count > 0)
    let crossing: string | null = null
    const chair = await openPage(
      t,
      browser,
      club.plenum,
      `/meeting/${id}/${(await club.keys(id)).get(ada)}`,
      {
        viewport: laptop,
        beforehand: (page) =>
          page.routeWebSocket(/ws/, (socket) => {
            const server = socket.connectToServer()
            socket.onMessage(async (frame) => {
              if (crossing && frame.includes('"notes"')) {
                await write(crossing)
                crossing = null
              }
              server.send(frame)
            })
          }),
      },
    )
    await press(chair.getByText('Notes for the minutes', { exact: true }))
    const field = chair.locator('#desk-notes')
    await field.fill('Roof leaks. ')
    await stored('Roof leaks.')
    await write('Roof leaks.\nThree quotes.')
    await until('the chair sees it', async () => (await field.inputValue()).includes('quotes'))
    crossing = 'Roof leaks.\nThree quotes.\nAsk Cy.'
    await chair.keyboard.type('Urgent.')
    await stored('Roof leaks. Urgent.\nThree quotes.\nAsk Cy.')
    await chair.getByText('Saved ·').waitFor()
    assert.equal(await chair.getByText('Not saved').count(), 0)
  })

  test('a save over an unseen text is refused, unless it names no base', async () => {
    const id = await club.schedule(ada)
    const desk = await club.join(id, ada)
    await askAll(desk, { type: 'item', title: 'Roof' })
    for (const [command, field] of [
      ...['title', 'text', 'mover', 'seconder', 'notes'].map(
        (one) => [{ type: 'item', item: 1 }, one] as const,
      ),
      [{ type: 'details' }, 'place'] as const,
    ]) {
      const save = (seen: string) =>
        ask(desk, { ...command, ...withBase({ [field]: 'Mine' }, { [field]: seen }) })
      await askAll(desk, { ...command, [field]: 'Theirs' })
      assert.match(await save(''), /Somebody else has changed/, field)
      assert.equal(await save('Theirs'), 'done')
    }
    for (const [path, theirs, mine] of [
      ['/legal', { privacy: 'Theirs', imprint: '' }, { privacy: 'Mine' }],
      [
        `/meetings/${id}/invitations/wording`,
        { opening: 'Theirs', closing: '', signature: '' },
        { opening: 'Mine' },
      ],
    ] as const) {
      await club.ok('PUT', path, theirs)
      assert.equal(
        (await club.call('PUT', path, withBase({ ...theirs, ...mine }, {}))).json.error,
        'textChanged',
      )
      await club.ok('PUT', path, withBase({ ...theirs, ...mine }, theirs))
    }
  })

  test('a vote’s form keeps the text, voters, chair and end that another has set', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, phase: 'draft' })
    const page = await club.visit(t, browser, `vote/${vote.id}/change`, { viewport: laptop })
    await page.getByLabel('What is proposed?').fill('Buy two boats?')
    const stored = async () => (await vote.desk('desk')).plan
    await vote.desk('plan', { ...(await stored()), text: 'Their reasons' })
    const path = `/meetings/${vote.id}`
    const { title, when, zone } = await club.ok('GET', path)
    const theirs = { chairs: [bo], members: [bo], until: inHours(100) }
    await club.ok('PUT', path, { title, when, zone, place: '', call: '', ...theirs })
    await press(page.locator('button[type=submit].main'))
    await until('it is saved', async () => (await stored()).questions[0].draft.question === 'Buy two boats?')
    assert.equal((await stored()).text, 'Their reasons')
    const saved = await club.ok('GET', path)
    assert.deepEqual(
      { chairs: saved.chairs.map(({ id }) => id), members: saved.members, until: saved.until },
      theirs,
    )
  })

  const submit = (page) => press(page.locator('button[type=submit].main'))

  /** Lets another's change in just before the page's request. */
  async function changeBefore(page, isSaving, changeFirst) {
    let isDue = true
    await page.route('**/*', async (route) => {
      if (isDue && isSaving(route.request())) {
        isDue = false
        await changeFirst()
      }
      await route.continue()
    })
  }

  /** A vote's plan is saved whole, so the page has to save again. */
  async function saveBeside(page, isSaving, changeFirst, save = () => submit(page)) {
    await changeBefore(page, isSaving, changeFirst)
    await save()
    const refusal = page.getByText('Not saved: somebody else has just changed')
    await assertInSight(refusal)
    await picture(page, `two-editors-refused-${page.viewportSize().width}`)
    await save()
  }

  test('a vote’s form keeps a majority that another saves in the same moment', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, phase: 'draft' })
    const page = await club.visit(t, browser, `vote/${vote.id}/change`, {
      viewport: laptop,
      mayComplain: /409/,
    })
    await page.getByLabel('What is proposed?').waitFor()
    const stored = async () => (await vote.desk('desk')).plan
    const plan = await stored()
    const questions = plan.questions.map((one) => ({ ...one, draft: { ...one.draft, majority: 'statutes' } }))
    await saveBeside(
      page,
      (request) => request.url().endsWith('/vote.plan'),
      () => vote.desk('plan', { ...plan, questions }),
    )
    await page.waitForURL(({ hash }) => !hash.endsWith('/change'))
    assert.equal((await stored()).questions[0].draft.majority, 'statutes')
  })

  test('an earlier end, which a vote’s form stores last, keeps a chair that another sets meanwhile', async (t) => {
    const vote = await makeLongVote(club, { chair: ada, phase: 'draft' })
    const path = `/meetings/${vote.id}`
    const page = await club.visit(t, browser, `vote/${vote.id}/change`, {
      viewport: smallPhone,
      mayComplain: /409/,
    })
    const earlier = inHours(100)
    await unfold(page, 'voters')
    await fillIn(labelled(page, 'Voting ends'), earlier)
    await changeBefore(
      page,
      (request) => request.method() === 'PUT' && request.postDataJSON().until === earlier,
      async () => club.ok('PUT', path, { ...(await club.ok('GET', path)), chairs: [bo] }),
    )
    await submit(page)
    await page.waitForURL(({ hash }) => !hash.endsWith('/change'))
    const saved = await club.ok('GET', path)
    assert.deepEqual([saved.until, saved.chairs.map(({ id }) => id)], [earlier, [bo]])
  })

  test('an organiser’s nomination keeps a text that another saves in the same moment', async (t) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      meeting: { when: inHours(72) },
      questions: [{ ...election('Treasurer'), nominees: [] }],
      plan: { nominationsUntil: `${inHours(5)}:00Z` },
    })
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: laptop, mayComplain: /409/ })
    const stored = async () => (await vote.desk('desk')).plan
    await saveBeside(
      page,
      (request) => request.url().endsWith('/vote.plan'),
      async () => vote.desk('plan', { ...(await stored()), text: 'Their reasons' }),
      async () => {
        await fillIn(labelled(page, 'Nominate somebody'), 'Bo')
        await scrollAndPress(button(page, /^Bo$/))
      },
    )
    await page.getByText('awaiting reply').waitFor()
    const { text, questions } = await stored()
    assert.deepEqual([text, questions[0].nominees.map(({ member }) => member)], ['Their reasons', [bo]])
  })

  const named = (...names: string[]) => names.map((name) => ({ member: null, name }))
  async function nominating(...names: string[]) {
    const vote = await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      meeting: { when: inHours(72) },
      questions: [{ ...election('Treasurer'), nominees: named(...names) }],
      plan: { nominationsUntil: `${inHours(5)}:00Z` },
    })
    const setNominees = async (...others: string[]) => {
      const { plan } = await vote.desk('desk')
      await vote.desk('plan', { ...plan, questions: [{ ...plan.questions[0], nominees: named(...others) }] })
    }
    const nominees = async () =>
      (await vote.desk('desk')).plan.questions[0].nominees.map(({ name }) => name).toSorted()
    return { id: vote.id, setNominees, nominees }
  }

  test('an organiser’s nomination keeps nominees that the page does not show yet', async (t) => {
    const vote = await nominating('Kept', 'Gone')
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: laptop })
    await fillIn(labelled(page, 'Nominate somebody'), 'Bo')
    await page.waitForResponse(/vote\.desk/)
    await vote.setNominees('Kept', 'Theirs')
    await scrollAndPress(button(page, /^Bo$/))
    await page.getByText('awaiting reply').waitFor()
    assert.deepEqual(await vote.nominees(), ['Bo', 'Kept', 'Theirs'])
  })

  test('a vote’s form changes only the nominees that were changed in it, also from a draft', async (t) => {
    const vote = await nominating('Kept', 'Gone', 'Removed')
    const page = await club.visit(t, browser, `vote/${vote.id}/change`, { viewport: laptop })
    await scrollAndPress(page.locator('.nominees li', { hasText: 'Removed' }).getByRole('button'))
    await fillIn(labelled(page, 'Nominate somebody'), 'Bo')
    await scrollAndPress(button(page, /^Bo$/))
    await vote.setNominees('Kept', 'Removed', 'Theirs')
    await page.reload()
    await press(page.locator('button[type=submit].main'))
    await page.waitForURL(({ hash }) => !hash.endsWith('/change'))
    assert.deepEqual(await vote.nominees(), ['Bo', 'Kept', 'Theirs'])
  })

  test('a vote’s form is not refused for its own change of the voters of a barred group', async (t) => {
    const { id: group } = await club.ok('POST', '/groups', { name: 'Racing', members: [ada, bo] })
    const { id: voters } = await club.ok('POST', '/groups', { name: 'Touring', members: [ada] })
    const questions = [motion('A boat?', { barredGroup: { group, name: 'Racing', members: [] } })]
    const vote = await makeLongVote(club, { chair: ada, phase: 'draft', questions })
    const page = await club.visit(t, browser, `vote/${vote.id}/change`, { viewport: laptop })
    await page.getByLabel('What is proposed?').fill('Two boats?')
    await scrollAndPress(page.locator('[data-term=voters] > summary'))
    await page.locator('[data-term=voters] select').first().selectOption(String(voters))
    await press(page.locator('button[type=submit].main'))
    await page.waitForURL(({ hash }) => !hash.endsWith('/change'))
    const { question, barred } = (await vote.desk('desk')).plan.questions[0].draft
    assert.deepEqual([question, barred], ['Two boats?', [ada]])
  })

  test('a meeting’s form keeps a place and a chair that another saves in the same moment', async (t) => {
    const id = await club.schedule(ada)
    const path = `/meetings/${id}`
    const page = await club.visit(t, browser, `meeting/${id}/change`, {
      viewport: laptop,
      mayComplain: /409/,
    })
    await page.getByLabel('Title').fill('My title')
    await changeBefore(
      page,
      (request) => request.method() === 'PUT',
      async () =>
        club.ok('PUT', path, { ...(await club.ok('GET', path)), place: 'Their hall', chairs: [bo] }),
    )
    await submit(page)
    await page.waitForURL(({ hash }) => !hash.endsWith('/change'))
    const { title, place, chairs } = await club.ok('GET', path)
    assert.deepEqual([title, place, chairs.map((one) => one.id)], ['My title', 'Their hall', [bo]])
  })

  test('a form keeps the field that another has changed, and shows their text before it replaces one', async (t) => {
    const id = await club.schedule(ada)
    const path = `/meetings/${id}`
    const page = await club.visit(t, browser, `meeting/${id}/change`, { viewport: smallPhone })
    await page.getByLabel('Title').fill('My title')
    const { when, zone } = await club.ok('GET', path)
    await club.ok('PUT', path, {
      title: 'Their title',
      place: 'Their hall',
      when,
      zone,
      call: '',
      chairs: [ada],
      members: null,
    })
    await scrollAndPress(button(page, 'Save'))
    assert.equal(await page.getByRole('dialog').getByRole('textbox').inputValue(), 'Their title')
    await picture(page, 'two-editors')
    await confirm(page, 'Back to my form')
    assert.equal((await club.ok('GET', path)).title, 'Their title')
    await scrollAndPress(button(page, 'Save'))
    await confirm(page, 'Replace it')
    await until('it is saved', async () => (await club.ok('GET', path)).title === 'My title')
    assert.equal((await club.ok('GET', path)).place, 'Their hall')
  })
})
