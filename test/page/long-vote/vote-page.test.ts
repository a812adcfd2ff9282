import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { oldestBrowsers } from '../../../build/browsers.js'
import { trackerOf } from '../../../src/belenios/hashes.ts'
import { prepareMeeting, roof } from '../../support/advance.ts'
import { openAssociation } from '../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { withHandle } from '../../support/copied-addresses.ts'
import { takingAway } from '../../support/compat.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { answersOf, election, makeLongVote, motion } from '../../support/long-vote.ts'
import { moveTime } from '../../support/move-time.ts'
import { currentRuntime } from '../../support/server.ts'
import { until } from '../../support/until.ts'
import { assertAtTop, lookAgain, questionOn, reach } from '../../support/vote-page.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const markup = '<img src=x onerror=alert(1)> & <b>bold</b>'
const names = ['Ada Müller', 'Bo Ek', 'Eva Lund']
const mayComplain = /status of 4|ERR_FAILED/

/** The tests' own recorder of announcements needs one newer method. */
const onOldPhone = {
  beforehand: (page) =>
    page.addInitScript(`{
      const { checkVisibility } = Element.prototype
      ${takingAway(oldestBrowsers)}
      Object.assign(Element.prototype, { checkVisibility })
    }`),
}

suite('a member’s page of a vote that lasts days', { skip }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  const [ada = 0, bo = 0, eva = 0] = await club.addMembers(names.map((name) => ({ name })))
  const association = { name: 'Rowing Club', language: 'en', zone: 'Europe/Berlin', organiser: 'Kim Berg' }
  await club.ok('PUT', '/association', association)
  const browser = await launchChromium()
  after(() => browser.close())
  const open = (t, path, options = {}) =>
    openPage(t, browser, club.plenum, path, { viewport: smallPhone, ...options })
  const storedFor = async (vote, member) =>
    (
      await club.db.sql`
      select choice from plenum.written_vote where meeting_id = ${vote.id} and member_id = ${member} order by item_id`
    ).map(({ choice }) => choice)

  test('a result has the note that the minutes have at it, in the reader’s language', async (t) => {
    const questions = [motion('Buy a boat?'), motion('Sell the trailer?')]
    const vote = await makeLongVote(club, { chair: ada, questions })
    await vote.cast(ada, 0, 0)
    await vote.cast(bo, 1, 0)
    const receivedOn = new Date().toISOString().slice(0, 10)
    await vote.desk('paper', { member: eva, receivedOn, answers: answersOf([0, 0]) })
    await vote.end()
    await until('the decisions are listed', async () => (await vote.desk()).actRemarks !== undefined)
    const phone = await open(t, await vote.pathOf(bo))
    const noteAt = (question: string) =>
      questionOn(phone, question).getByText(/entered the paper answer of Eva Lund/)
    await assertAtTop(phone, 'result-note', noteAt('Buy a boat?'))
    assert.equal(await noteAt('Sell the trailer?').count(), 0)
    const german = await open(t, await vote.pathOf(bo), { locale: 'de-DE', viewport: laptop })
    await assertAtTop(german, 'result-note-de', german.getByText(/Papierantwort von Eva Lund/))
  })

  test('on an old phone they answer, review and send, change it on another device, and read the result', async (t) => {
    const vote = await makeLongVote(club, {
      chair: ada,
      terms: { names: 'totals' },
      plan: { text: `The board asks for your vote on four matters. ${markup}` },
      questions: [
        { ...motion('Buy a boat?'), text: 'A used coxed four, for 9,000 euros.' },
        election('Auditors', names, 'limited', 2),
        election('Treasurer', names, 'scottish'),
        { item: null, text: '', draft: { kind: 'choice', question: markup, answers: ['May', 'June'] } },
      ],
    })
    await moveTime(club.db.sql, vote.id)`
      update plenum.long_vote set until = date_trunc('hour', now()) + interval '6 days 12 hours'
      where meeting_id = ${vote.id}`
    const path = await vote.pathOf(bo)
    const loaded: string[] = []
    // The meeting's address leads on to the vote. The phone's clock is a month ahead.
    const phone = await open(t, path, {
      timezoneId: 'Asia/Tokyo',
      clockError: 30 * 86_400_000,
      async beforehand(page) {
        await onOldPhone.beforehand(page)
        page.on('request', (request) => loaded.push(request.url()))
      },
    })
    const first = button(phone, 'Choose an answer', { disabled: true })
    await assertAtTop(
      phone,
      'questions',
      phone.getByText('6 days left'),
      phone.getByRole('radio').first(),
      first,
    )
    assert.equal(new URL(phone.url()).pathname, `${withHandle(path)}/vote`)
    const hour = (new Date((await vote.desk()).until).getUTCHours() + 9) % 24
    const time = hour === 0 ? '23:59' : `0?${hour}:00`
    assert.match(await phone.locator('.deadline').innerText(), new RegExp(`\\b${time} GMT\\+9`))
    await phone.getByText('Not secret, but the minutes').waitFor()
    assert.equal(await phone.getByText(markup).count(), 2)
    assert.equal(await phone.locator('main img').count(), 0)

    await press(phone.getByRole('radio', { name: 'Yes' }))
    for (const name of names) await reach(questionOn(phone, 'Auditors').getByRole('checkbox', { name }))
    await assertInSight(button(phone, 'One name too many'))
    await reach(questionOn(phone, 'Auditors').getByRole('checkbox', { name: 'Bo Ek' }))
    await reach(button(questionOn(phone, 'Treasurer'), 'Leave it blank'))
    await phone.reload()
    await assertInSight(phone.getByText('is not sent yet'))
    // Axe takes a link that is passing under the footer for too small.
    await phone.evaluate('scrollTo(0, document.body.scrollHeight)')
    await assertAccessible(phone, 'the questions')
    await press(button(phone, 'Review: 3 of 4 answered'))
    const send = button(phone, 'Send my vote')
    await assertAtTop(phone, 'review', phone.getByText('One question is not answered'), send)
    await questionOn(phone, 'Treasurer').getByText('You have ranked nobody').waitFor()
    await assertAccessible(phone, 'the review')
    assert.deepEqual(await storedFor(vote, bo), [])
    await press(send)
    await assertAtTop(phone, 'stored', phone.getByText('Your vote is stored'))
    assert.deepEqual(await storedFor(vote, bo), [0, [1, 0, 1], [0, 0, 0]])
    assert.deepEqual(await phone.evaluate('Object.keys(localStorage).filter((key) => /draft/.test(key))'), [])

    const other = await open(t, `${path}/vote`, { locale: 'de' })
    await assertAtTop(other, 'stored-de', other.getByText('Ihre Stimme ist gespeichert'))
    await questionOn(other, 'Auditors').getByText('zu Ihrem Schutz verborgen').waitFor()
    await press(button(other, 'Zurück zu den Fragen'))
    for (const name of ['Eva Lund', 'Ada Müller'])
      await reach(questionOn(other, 'Treasurer').getByRole('checkbox', { name }))
    await reach(other.getByRole('radio', { name: 'June' }))
    await assertAtTop(other, 'questions-de', button(other, 'Prüfen: 4 von 4 beantwortet'))
    await press(button(other, /^Prüfen/))
    await assertAtTop(other, 'review-de', button(other, 'Stimme senden'))
    await press(button(other, 'Stimme senden'))
    await assertInSight(button(other, 'Stimme ändern'))
    assert.deepEqual(await storedFor(vote, bo), [0, [1, 0, 1], [2, 0, 1], 1])

    // What is marked and never sent is not dropped in silence.
    await lookAgain(phone)
    await press(button(phone, 'Change my vote'))
    await press(phone.getByRole('radio', { name: 'No' }))
    await vote.cast(eva, 0, [1, 0, 1], [0, 0, 1], 1)
    await vote.end()
    await lookAgain(phone)
    const minutes = phone.getByRole('link', { name: 'Read the minutes' })
    await assertAtTop(phone, 'result', phone.getByText('was not sent'), phone.getByText('Resolved'), minutes)
    await questionOn(phone, 'Treasurer').locator('.seats').getByText('Eva Lund').waitFor()
    await assertAccessible(phone, 'the result')
    const blt = await phone.getByRole('link', { name: 'Save the ballots' }).getAttribute('href')
    assert.equal((await phone.request.get(club.origin + blt)).status(), 200)
    await lookAgain(other)
    await assertAtTop(other, 'result-de', other.getByText('Beschlossen'))
    assert.deepEqual(
      loaded.filter((address) => address.includes('/secret-')),
      [],
    )
    await press(minutes)
    await phone.waitForURL(
      ({ pathname, search }) => pathname + search === `${withHandle(path)}/minutes?form=short`,
    )
  })

  test('a request or its answer is lost: it says stored only when it is, and replaces no later vote', async (t) => {
    const vote = await makeLongVote(club, { chair: ada })
    const page = await open(t, `${await vote.pathOf(bo)}/vote`, { mayComplain })
    const send = async (answer): Promise<void> => {
      await press(page.getByRole('radio', { name: answer }))
      await press(button(page, /^Review/))
      await press(button(page, 'Send my vote'))
      await assertInSight(page.getByText('has not confirmed your vote yet'))
    }
    let network = 'down'
    let posts = 0
    let heldUp
    await page.getByRole('radio', { name: 'Yes' }).waitFor()
    await page.route(/vote\.(json|answers)$/, async (route) => {
      const isPost = route.request().method() === 'POST'
      if (network === 'up') {
        posts += Number(isPost)
        return await route.continue()
      }
      if (network === 'one way' && isPost) await route.fetch()
      if (isPost) heldUp ??= route.request().postDataJSON()
      await route.abort()
    })
    const mend = async (): Promise<void> => {
      network = 'up'
      await lookAgain(page)
      await assertInSight(page.getByText('Your vote is stored', { exact: true }))
    }

    await send('Yes')
    await assertAtTop(page, 'stuck', page.getByText('Keep this page open'))
    assert.deepEqual(await storedFor(vote, bo), [])
    await mend()
    assert.deepEqual([await storedFor(vote, bo), posts], [[0], 1])

    network = 'down'
    await press(button(page, 'Change my vote'))
    await send('No')
    await vote.cast(bo, 2)
    await mend()
    await assertInSight(page.getByText('Meanwhile something else was stored'), page.getByText('Abstain'))
    assert.deepEqual([await storedFor(vote, bo), posts], [[2], 1])
    // The very first request arrives only now.
    assert.equal((await vote.as(bo, 'answers', heldUp)).json.code, 'overtaken')

    // The vote arrives in time, and only its answer is lost. Sending it again would be refused as too late.
    network = 'one way'
    await press(button(page, 'Change my vote'))
    await send('No')
    await vote.end()
    network = 'up'
    await lookAgain(page)
    await page.getByText('Rejected').waitFor()
    assert.deepEqual([await storedFor(vote, bo), posts, await page.getByRole('alert').count()], [[1], 1, 0])
  })

  test('a member stands, accepts and withdraws, and voters read the statements on the ballot', async (t) => {
    const nominees = [{ member: bo, name: 'Bo Ek' }]
    const vote = await makeLongVote(club, {
      chair: ada,
      phase: 'waiting',
      terms: { isFinal: true },
      plan: { nominationsUntil: new Date(Date.now() + 5.5 * 3_600_000).toISOString() },
      questions: [{ ...election('Council', undefined), nominees }],
    })
    await vote.as(eva, 'candidacy', { item: 1, stands: true, statement: 'I have rowed for twenty years.' })
    const page = await open(t, `${await vote.pathOf(bo)}/vote`)
    await assertAtTop(
      page,
      'nominations',
      page.getByText('Call for nominations'),
      page.getByText('5 hours left'),
    )
    const statement = page.getByLabel('Your statement')
    await statement.fill('🚣'.repeat(10_001))
    await page.getByText('Too long: 10,001 of 10,000').waitFor()
    await button(page, 'I accept', { disabled: true }).waitFor()
    await statement.fill(markup)
    await page.reload()
    await reach(button(page, 'I accept'))
    await page.getByText('You are standing in this election').waitFor()
    await assertAccessible(page, 'the nominations')
    await reach(button(page, 'Withdraw'))
    await page.getByText('You are not standing in this election').waitFor()
    assert.equal((await vote.as(ada, 'json')).json.questions[0].nominees.length, 1)
    await reach(button(page, 'Stand for election'))
    await assertInSight(page.getByText('This is not a vote'))
    await press(button(page, 'Confirm'))
    await page.getByText('You are standing in this election').waitFor()

    await vote.begin()
    await lookAgain(page)
    await press(page.getByText('Read the statements of 2 candidates'))
    await assertAtTop(page, 'statements', page.getByText(markup), page.getByText('twenty years'))
    await reach(page.getByRole('checkbox', { name: 'Eva Lund' }))
    await press(button(page, /^Review/))
    await assertInSight(page.getByText('This is final'))
    await press(button(page, 'Send my vote'))
    await assertInSight(page.getByText('Your vote is stored'), page.getByText('Eva Lund'))
    await button(page, 'Copy my own link').waitFor()
    assert.deepEqual(await page.getByRole('button').allInnerTexts(), [
      'Withdraw',
      'Forget me on this device',
      'Copy my own link',
    ])
  })

  test('it says in words: a preview, a draft, a paper answer, a barred question, an interruption, a dead link', async (t) => {
    const questions = [motion('Buy a boat?'), motion('Discharge Bo?', { barred: [bo] })]
    const vote = await makeLongVote(club, { chair: ada, phase: 'draft', questions })
    const preview = await open(t, `${vote.officers}/vote`)
    await press(preview.getByRole('radio', { name: 'Yes' }).first())
    await press(button(preview, /^Review/))
    const unsendable = button(preview, 'Send my vote', { disabled: true })
    await assertAtTop(preview, 'preview', preview.getByText('Nothing is sent'), unsendable)

    const page = await open(t, `${await vote.pathOf(bo)}/vote`, { mayComplain })
    const shows = async (name, ...texts): Promise<void> => {
      await lookAgain(page)
      await assertAtTop(page, name, ...texts.map((text) => page.getByText(text)))
    }
    await shows('draft', 'still being prepared')
    await vote.desk('release', {})
    await vote.begin()
    const receivedOn = new Date(Date.now() - 86_400_000).toISOString().slice(0, 10)
    await vote.desk('paper', { member: bo, receivedOn, answers: answersOf([1]) })
    await shows('paper', 'You have voted on paper', 'Your answer on paper', 'no vote on this question')
    await club.db.sql`update plenum.long_vote set phase = 'interrupted' where meeting_id = ${vote.id}`
    await shows('interrupted', 'Voting is suspended')
    await club.db.sql`update membership_membermeetingkey set key = reverse(key) where meeting_id = ${vote.id}`
    await shows('dead', 'This link does not work')
    assert.equal(await page.getByRole('link', { name: 'Ask for my link' }).getAttribute('href'), '/join?lost')
  })

  test('before a meeting, a mark does not pass to a motion that was reworded meanwhile', async (t) => {
    const { vote, give } = await prepareMeeting(club, { chair: ada, items: [roof] })
    const page = await open(t, `${await vote.pathOf(bo)}/vote`, { mayComplain })
    await assertAtTop(page, 'advance', page.getByText('Vote before the meeting'))
    await reach(page.getByRole('radio', { name: 'Yes' }))
    await press(button(page, /^Review/))
    await give({ type: 'item', item: 1, text: 'The roof is replaced.' })
    await press(button(page, 'Send my vote'))
    await assertAtTop(page, 'advance-changed', page.getByText('changed since you marked it'))
    assert.deepEqual([await storedFor(vote, bo), await page.locator('input:checked').count()], [[], 0])

    // So it is with an answer that was stored, on any device.
    await vote.cast(bo, 0)
    await give({ type: 'item', item: 1, text: 'The roof is thatched.', advanceKnown: true })
    const other = await open(t, `${await vote.pathOf(bo)}/vote`)
    await assertAtTop(other, 'advance-outdated', other.getByText('changed since you marked it'))
    assert.equal(await other.locator('input:checked').count(), 0)
  })

  test('a secret ballot is encrypted in the browser, found by its code, and replaced from another device', async (t) => {
    const electorate = await makeElection(club, {
      chair: ada,
      keys: tellersOf([ada, bo, eva]),
      questions: [
        motion('Buy a boat?'),
        election('Auditors', names, 'each', 2),
        election('Treasurer', names, 'meek'),
      ],
    })
    const { vote } = electorate
    const path = `${await vote.pathOf(bo)}/vote`
    const phone = await open(t, path, onOldPhone)
    const turn = phone.getByRole('link', { name: 'it is your turn' })
    await assertAtTop(phone, 'secret-keys', phone.getByText('once the tellers have made their keys'), turn)
    for (let round = 0; round < 3; round++) await electorate.step(ada, bo, eva)
    await vote.reaches('open')

    const sent: string[] = []
    phone.on('request', (request) => {
      if (request.method() === 'POST') sent.push(request.postData() ?? '')
    })
    await lookAgain(phone)
    await press(phone.getByRole('radio', { name: 'No' }))
    await reach(questionOn(phone, 'Treasurer').getByRole('checkbox', { name: 'Ada Müller' }))
    await press(button(phone, /^Review/))
    await assertAtTop(phone, 'secret-review', phone.getByText('the server and 2 of these tellers'))
    await questionOn(phone, 'Auditors').getByText('counts as a blank ballot').waitFor()
    assert.equal(await phone.evaluate('localStorage.length + sessionStorage.length'), 0)
    // Each step of the bar that is drawn shows that the page had its turn.
    await phone.evaluate(`window.drawn = new Set()
      new MutationObserver(() => drawn.add(document.querySelector('.gauge > span')?.style.width))
        .observe(document.body, { subtree: true, attributes: true, childList: true })
      { let now = performance.now(); performance.now = () => (now += 100) }`)
    await press(button(phone, 'Send my vote'))
    await press(phone.getByText('Your tracking code', { exact: true }))
    const code = phone.locator('.tracking .answer code')
    await assertAtTop(phone, 'secret-stored', phone.getByText('Your vote is stored'), code)
    assert.ok((await phone.evaluate<number>('drawn.size')) > 10)
    const [{ ballot, ...rest }, ...more] = sent.map((body) => JSON.parse(body))
    assert.deepEqual(
      [await code.innerText(), rest, more],
      [trackerOf(ballot), { replaces: null, changedAt: null }, []],
    )
    // The device keeps only the code, and the start of its key, by which a replaced link finds it.
    const kept = await phone.evaluate<Record<string, string>>('({ ...localStorage, ...sessionStorage })')
    const stored = JSON.stringify(trackerOf(ballot))
    const key = Object.keys(kept).find((one) => kept[one] === stored)
    assert.deepEqual(Object.values(kept).toSorted(), [stored, `plenum:${key.split(':')[1]}:`])
    await electorate.cast(eva, 0, [1, 0, 0], [0, 0, 1])
    await press(button(phone, 'Find it in the list'))
    await assertInSight(phone.getByText('in the list of the 2 ballots that count'))
    await press(phone.getByText('Show all codes'))
    await assertAtTop(phone, 'secret-found', code)
    await assertAccessible(phone, 'the tracking code')

    const other = await open(t, path, { locale: 'de' })
    await press(other.locator('summary:has(+ .tracking)'))
    await assertAtTop(other, 'secret-stored-de', other.getByText(trackerOf(ballot)))
    await press(button(other, 'Neu abstimmen'))
    await assertAtTop(other, 'secret-again-de', other.getByText('lässt sich nicht anzeigen'))
    assert.equal(await other.locator('input:checked').count(), 0)
    await reach(other.getByRole('radio', { name: 'Ja' }))
    await reach(questionOn(other, 'Treasurer').getByRole('checkbox', { name: 'Eva Lund' }))
    await other.evaluate(`window.random = crypto.getRandomValues; crypto.getRandomValues = undefined`)
    for (const name of [/^Prüfen/, 'Stimme senden']) await press(button(other, name))
    await assertInSight(other.getByText('konnte Ihren Stimmzettel nicht verschlüsseln'))
    await other.evaluate(`void (crypto.getRandomValues = random)`)
    for (const name of [/^Prüfen/, 'Stimme senden']) await press(button(other, name))
    await other.getByText('Ihre Stimme ist gespeichert').waitFor()
    assert.notEqual(await other.locator('.tracking .answer code').textContent(), trackerOf(ballot))

    await vote.timeUp()
    await electorate.reaches('shuffling')
    await lookAgain(phone)
    await assertAtTop(phone, 'secret-counting', phone.getByText('is waiting for the tellers'))
    await electorate.step(ada, eva)
    await electorate.reaches('decrypting')
    await electorate.step(ada, eva)
    await vote.reaches('over')
    await lookAgain(phone)
    await assertAtTop(phone, 'secret-result', phone.getByText('Resolved'))
    assert.deepEqual(await questionOn(phone, 'Buy a boat?').locator('.tallies b').allInnerTexts(), [
      '2',
      '0',
      '0',
    ])
    await questionOn(phone, 'Treasurer').locator('.seats').getByText('Eva Lund').waitFor()
  })
})
