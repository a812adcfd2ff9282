// Honest tellers with an old tab, a second device or a restored server are told the way out.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { hideWeights } from '../../support/forged-setup.ts'
import { button, press, smallPhone } from '../../support/in-sight.ts'
import { motion } from '../../support/long-vote.ts'
import { backUp, restore } from '../../support/restore.ts'
import { until } from '../../support/until.ts'
import { assertAtTop, reach } from '../../support/vote-page.ts'

test("a teller's slips", { skip: noChromium }, async (t) => {
  const flags = ['-rate', '0']
  const club = await openAssociation(t, flags)
  const [ada, ben, cem, dora] = await club.addMembers(
    ['Ada', 'Ben', 'Cem', 'Dora'].map((name) => ({ name, weight: '2.5' })),
  )
  const tellers = [ben, cem, dora]
  const plan = { chair: ada, keys: tellersOf(tellers), signs: true }
  const majority = { by: 'shares', base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
  const people = await makeElection(club, { ...plan, questions: [motion('Buy a boat?', { majority })] })
  const { vote } = people
  await people.step(...tellers, ...tellers, ...tellers)
  const browser = await launchChromium()
  t.after(() => browser.close())
  const open = (path) =>
    openPage(t, browser, club.plenum, path, { viewport: smallPhone, mayComplain: /status of 503/ })
  const laptop = await open(`${await vote.pathOf(ben)}/teller`)
  const shows = (name, words, page = laptop) => assertAtTop(page, name, page.getByText(words).first())
  async function visit(action?: string, whose = people) {
    await laptop.goto(`${club.origin}${await whose.vote.pathOf(ben)}/teller`)
    if (!action) return
    await laptop.getByLabel('Your code').fill(whose.codes.get(ben))
    await press(button(laptop, action))
  }
  async function goBackTo(backup: string) {
    await laptop.goto('about:blank')
    await restore(club, backup, { flags, args: ['-real'] })
  }
  const correct = async (text) => await vote.desk('plan', { ...(await vote.desk()).plan, text })
  const refusals = async () =>
    (await club.ok('GET', '/needs')).flatMap(({ kind, values }) =>
      kind === 'tellerRefused' ? values.cause : [],
    )
  const unopened = await backUp(club)

  await t.test('an old tab signs nothing, and a refusal is on Home until the next step', async () => {
    await visit('Do my step')
    await shows('teller-shares', '10 shares in all, from 2.5 to 2.5')
    await correct('A red one')
    await reach(button(laptop, 'Sign the set-up'))
    await shows('teller-outdated', 'out of date, so nothing was signed')
    await visit('Do my step')
    await reach(button(laptop, 'Something is wrong'))
    await laptop.getByText('You have signed nothing').waitFor()
    assert.deepEqual(await refusals(), ['declined'])
    const report = async (member, cause) =>
      (await club.request('POST', `${await vote.pathOf(member)}/teller.refusal`, {}, { cause })).json.code
    assert.deepEqual(
      [await report(ada, 'fault'), await report(ben, 'bored'), await report(ben, 'declined')],
      ['notTeller', 'invalid', undefined],
    )
    assert.equal((await vote.desk()).incidents.filter(({ type }) => type === 'tellerRefused').length, 1)
    await visit('Do my step')
    await reach(button(laptop, 'Sign the set-up'))
    await laptop.getByText('compare it with each').waitFor()
    assert.deepEqual(await refusals(), [])
  })

  await t.test('a set-up after a restore is explained', async () => {
    await goBackTo(unopened)
    await correct('A blue one')
    await visit('Do my step')
    await shows('teller-setup-restored', 'Everybody then votes again')
    await laptop.goto('about:blank')
  })
  await people.takeTurns(...tellers)
  await vote.reaches('open')

  await t.test("a member's device keeps its tracking code when the link is replaced", async () => {
    const phone = await open(`${await vote.pathOf(ada)}/vote`)
    await reach(phone.getByRole('radio', { name: 'No' }))
    await press(button(phone, /^Review/))
    await phone.locator('code.setup').waitFor()
    await press(button(phone, 'Send my vote'))
    await phone.getByText('Your tracking code', { exact: true }).waitFor()
    await phone.goto('about:blank')
    const former = await vote.pathOf(ada)
    await club.ok('POST', `/meetings/${vote.id}/invitations/replace`, { member: ada })
    vote.keys.clear()
    assert.notEqual(await vote.pathOf(ada), former)
    await people.cast(ada, 0)
    await phone.goto(`${club.origin}${await vote.pathOf(ada)}/vote`)
    await phone.getByText('this device sent does not count').waitFor()
    await phone.close()
  })
  const running = await backUp(club)
  async function close() {
    await vote.timeUp()
    await vote.reaches('interrupted')
    await vote.desk('count', { reason: 'Nothing was lost' })
    await people.reaches('decrypting')
  }

  await t.test('a device that signed an earlier set-up shows both codes, and counts', async () => {
    await close()
    await visit('Check the ballots')
    await shows('teller-two-codes', /This device signed the set-up .* but the vote has/)
    await reach(laptop.getByRole('checkbox', { name: /no count on any device/ }))
    await reach(button(laptop, /^Sign and count/))
    await laptop.getByText('Your step is done').waitFor()
  })

  await t.test(
    'a vote that is open again is reported at once, and the same ballots need no vow',
    async () => {
      await goBackTo(running)
      await visit()
      await shows('teller-reopened', 'If even one ballot differs')
      await until('Home has the refusal', async () => (await refusals()).includes('reopened'))
      const home = await club.visit(t, browser, '', { viewport: smallPhone })
      await home.getByText('Ben had already signed a count').waitFor()
      await assertAtTop(home, 'teller-refusal-home')
      await home.close()
      await close()
      await laptop.route(/election\.bel/, (route) => route.fulfill({ status: 503 }))
      await visit('Check the ballots')
      await shows('teller-failed', 'Try again on this device')
      await laptop.unrouteAll()
      await visit('Check the ballots')
      await shows('teller-same', 'exactly these ballots before')
      await reach(button(laptop, /^Sign and count/))
      await laptop.getByText('Your step is done').waitFor()
      assert.deepEqual(await refusals(), [])
    },
  )

  await t.test('a vote that begins anew after a count takes a new code', async () => {
    await goBackTo(unopened)
    await visit()
    await shows('teller-anew', 'you need a new code')
    await press(button(laptop, 'Make a new code'))
    const code = await laptop.locator('.code').innerText()
    await press(button(laptop, 'I have kept my code'))
    await laptop.getByLabel('Your code').fill(code)
    await press(button(laptop, 'Confirm my code'))
    await laptop.getByText('Your step is done').waitFor()
    assert.deepEqual(await refusals(), [])
  })

  await t.test('hidden weights stop the page, which tells the organiser', async () => {
    const cheated = await makeElection(club, plan)
    await cheated.takeTurns(...tellers)
    await cheated.vote.reaches('open')
    await hideWeights(cheated, { [ada]: 2n, [ben]: 0n })
    await cheated.cast(ada, 0)
    await cheated.vote.timeUp()
    await cheated.reaches('decrypting')
    await visit('Check the ballots', cheated)
    await shows('teller-weights', 'weights of the votes do not fit')
    assert.deepEqual(await refusals(), ['fault'])
  })
})

test(
  'a set-up code that was replaced stands beside the valid one, and alarms nobody',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const [ada, ...tellers] = await club.addMembers(['Ada', 'Ben', 'Cem', 'Dora'].map((name) => ({ name })))
    const people = await makeElection(club, { chair: ada, keys: tellersOf(tellers), signs: true })
    const { vote } = people
    await people.step(...tellers, ...tellers, ...tellers, tellers[0])
    await vote.desk('plan', { ...(await vote.desk()).plan, text: 'A red one' })
    await people.takeTurns(...tellers)
    await vote.reaches('open')
    const { code } = (await vote.desk()).incidents.find(({ type }) => type === 'newSetup')
    const browser = await launchChromium()
    t.after(() => browser.close())
    const phone = await openPage(t, browser, club.plenum, `${await vote.pathOf(ada)}/vote`, {
      viewport: smallPhone,
    })
    await reach(phone.getByRole('radio', { name: 'No' }))
    assert.equal(await phone.getByText(code).count(), 0)
    await press(button(phone, /^Review/))
    await assertAtTop(phone, 'teller-replaced-code', phone.getByText(`It replaces ${code}.`))
  },
)
