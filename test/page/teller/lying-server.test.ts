import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { pathToFileURL } from 'node:url'
import { readArchive } from '../../../src/belenios/archive.ts'
import { compact, hexHash } from '../../../src/belenios/hashes.ts'
import { makeShuffle, makeTally, makeTrusteeKey } from '../../../src/belenios/make.ts'
import { newTellerCode } from '../../../src/belenios/teller-code.ts'
import { makeCertificate } from '../../../src/belenios/teller.ts'
import { type Content, joined, writeEvent } from '../../../src/belenios/write.ts'
import { placeOf } from '../../../src/page/client/teller/steps.ts'
import { openAssociation } from '../../support/association.ts'
import { assertAccessible, launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { makeElection, tellersOf } from '../../support/election.ts'
import { button, press, smallPhone } from '../../support/in-sight.ts'
import { election, motion } from '../../support/long-vote.ts'
import { LyingServer } from '../../support/lying-server.ts'
import { currentRuntime } from '../../support/server.ts'
import { assertAtTop, lookAgain, reach } from '../../support/vote-page.ts'

// The lies are those of docs/secrecy.md.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const says = (page, words) => page.getByText(words).first().waitFor()

const extended = (archive: Uint8Array, content: Content) =>
  joined([archive, writeEvent(0, readArchive(archive).events.at(-1)!, content).bytes])

/** A sound archive in which the vote has ended after these ballots. */
function tallied(archive: Uint8Array) {
  const ended = extended(archive, { type: 'EndBallots' })
  return extended(ended, makeTally(ended))
}

const withOwnKey = (text: string) =>
  JSON.stringify({
    ...JSON.parse(text),
    public_key: JSON.parse(makeTrusteeKey('Ed25519').trustee).public_key,
  })

const unsigned = (head) => Object.assign(head, { isSigned: false, setupCode: null })

test(
  'a ranked election with three tellers, one of them on the saved page, and a server that lies',
  { skip },
  async (t) => {
    const club = await openAssociation(t, ['-rate', '0'])
    const names = ['Ada Müller', 'Ben Ek', 'Cem Aydın', 'Dora Lund', 'Eva Holm']
    const [ada, ben, cem, dora, eva] = await club.addMembers(names.map((name) => ({ name })))
    const plan = {
      chair: ada,
      signs: true,
      keys: tellersOf([ben, cem, dora]),
      terms: { leastBallots: 2 },
      meeting: { title: 'Board election 2027' },
      questions: [motion('Buy a boat?'), election('Chair', ['Ann', 'Ed'], 'scottish')],
    }
    const people = await makeElection(club, plan)
    const { vote } = people
    await club.ok('POST', `/meetings/${vote.id}/papers?name=offer.pdf`, Buffer.from('%PDF-'))
    const mock = await new LyingServer().start(t, club.origin)
    const folder = mkdtempSync(join(tmpdir(), 'plenum-test-'))
    t.after(() => rmSync(folder, { recursive: true }))
    const browser = await launchChromium()
    after(() => browser.close())
    const open = async (member, page) =>
      await openPage(t, browser, mock, `${await vote.pathOf(member)}/${page}`, { viewport: smallPhone })
    async function save(name, path) {
      writeFileSync(join(folder, name), await people.download(path))
      return join(folder, name)
    }

    const [served, third] = [await open(ben, 'teller'), await open(dora, 'teller')]
    const saved = await browser.newPage({ locale: 'en-GB', viewport: smallPhone, reducedMotion: 'reduce' })
    const file = pathToFileURL(await save('teller.html', 'teller')).href
    const fetched = new Set()
    saved.on('request', (request) => fetched.add(request.url().split('/').at(-1)))
    const codes = new Map()
    async function enter(page, action) {
      await page.getByLabel('Your code').fill(codes.get(page))
      await press(button(page, action))
    }
    async function makeCode(page) {
      await press(button(page, 'Make my code'))
      codes.set(page, await page.locator('.code').innerText())
      await press(button(page, 'I have kept my code'))
      await enter(page, 'Confirm my code')
      await says(page, 'Your step is done')
    }
    /** Cem opens the saved page, and closes it afterwards. */
    async function visit(work) {
      await saved.goto(file)
      await saved.getByLabel('Your link').fill(mock.url(`${await vote.pathOf(cem)}/teller`))
      await press(button(saved, 'Continue'))
      await work()
      await saved.goto('about:blank')
    }
    /** No page may send anything while it is lied to. */
    async function lying(lies, work) {
      const { length } = mock.posted
      mock.lies = lies
      await work().finally(() => (mock.lies = {}))
      assert.deepEqual(mock.posted.slice(length), [])
    }
    const refuses = (lies, action, words) =>
      lying(lies, () => visit(() => enter(saved, action).then(() => says(saved, words))))
    let setupCode

    await t.test('an open page stops when it is told that nothing is signed', async () => {
      await saved.goto(file)
      await press(button(saved, 'Continue'))
      await assertAtTop(saved, 'teller-saved', saved.getByText('not a link to a vote'))
      await visit(() => makeCode(saved))
      await makeCode(served)
      const lie = (data) =>
        (unsigned(data).turn = data.index === 1 ? { step: 'polynomial', certs: [] } : data.turn)
      await lying({ 'teller.json': lie }, async () => {
        await lookAgain(served)
        await assertAtTop(
          served,
          'teller-unsigned',
          served.getByText('has to trust the server'),
          button(served, 'Do my step'),
        )
        assert.equal(await served.getByText('found a fault').count(), 0)
      })
      await makeCode(third)
    })

    await t.test("a teller notices that another key has their place, or the election's", async () => {
      const posing = (data) => (data.turn.certs[1] = makeCertificate(placeOf(data), newTellerCode()))
      await third.reload()
      await served.goto('about:blank')
      await says(third, 'Your step is done')
      const toCem = (lie) => ({ 'teller.json': (data) => data.index === 2 && lie(data) })
      await refuses(toCem(posing), 'Do my step', 'not the one that the tellers made')
      await visit(() => enter(saved, 'Do my step').then(() => says(saved, 'Your step is done')))
      await served.goto(mock.url(`${await vote.pathOf(ben)}/teller`))
      await enter(served, 'Do my step')
      await assertAtTop(served, 'teller-setup', served.getByText('Ann · Ed'))
      await says(served, /Ben Ek \(you\).* has 5 members.*Fewer than 2 ballots/)
      for (const words of ['Votes move to the next choice', 'offer.pdf']) await says(served, words)
      await assertAccessible(served, 'the set-up')
      setupCode = await served.locator('.setup code').innerText()
      await reach(button(served, 'Something is wrong'))
      await says(served, 'You have signed nothing')
      for (const [change, words] of [
        [withOwnKey, 'not the one that the tellers made'],
        [(text) => text.replace('"Ann","Ed"', '"Ed","Ann"'), 'does not match the tellers’ set-up'],
        [(text) => text.replace('election.proofs.json', 'nothing'), 'does not match the tellers’ set-up'],
      ] as const) {
        function lie({ turn }) {
          if (turn?.step !== 'setup') return
          turn.election = change(turn.election)
          turn.statement = JSON.stringify({
            ...JSON.parse(turn.statement),
            fingerprint: compact(hexHash(turn.election)),
          })
        }
        await lying({ 'teller.json': lie }, async () => {
          await served.reload()
          await enter(served, 'Do my step')
          await says(served, words)
        })
      }
    })

    await t.test('all three sign, and are shown the same code', async () => {
      async function sign(page) {
        assert.equal(await vote.phase(), 'waiting')
        await enter(page, 'Do my step')
        await reach(button(page, 'Sign the set-up'))
        await says(page, 'compare it with each')
        await says(page, setupCode)
      }
      await visit(() =>
        sign(saved).then(() => assertAtTop(saved, 'teller-signed', saved.getByText(setupCode))),
      )
      for (const page of [served, third]) {
        await page.reload()
        await sign(page)
        await page.goto('about:blank')
      }
      await vote.begin()
    })

    const voter = await open(eva, 'vote')
    async function review(page) {
      await reach(page.getByRole('radio', { name: 'Yes' }))
      await press(button(page, /^Review/))
    }

    await t.test(
      'a member gets no ballot with another key, other labels, or a signature missing',
      async () => {
        await review(voter)
        await assertAtTop(voter, 'signed-review', voter.getByText(setupCode))
        voter.on('dialog', (dialog) => void dialog.accept())
        for (const lies of [
          { 'vote.json': ({ secret }) => (secret.election = withOwnKey(secret.election)) },
          { 'vote.json': ({ questions }) => questions[1].answers.reverse() },
          { 'vote.json': (data) => (data.title = 'A trial') },
          { 'vote.json': ({ questions }) => (questions[0].label = 'Do you REJECT this') },
          { 'vote.json': ({ you }) => (you.barred = [2]) },
          { 'vote.json': ({ terms }) => (terms.leastBallots = 5) },
          { 'vote.json': ({ secret }) => (secret.threshold = 3) },
          { 'vote.json': ({ questions }) => (questions[0].majority.need = [2, 3]) },
          { 'vote.json': ({ secret }) => unsigned(secret) },
          { 'vote.signatures': ({ signatures: { setup } }) => (setup[1] = setup[0]) },
        ])
          await lying(lies, async () => {
            await voter.reload()
            await assertAtTop(voter, 'signed-wrong', voter.getByText('not the vote that the tellers signed'))
            assert.equal(await voter.getByRole('radio').count(), 0)
          })
        await lying({ 'vote.json': ({ secret }) => (secret.tellers[0].name = 'The notary') }, async () => {
          await voter.reload()
          await review(voter)
          await says(voter, setupCode)
          await says(voter, 'Ben Ek, Cem Aydın')
          assert.equal(await voter.getByText('The notary').count(), 0)
        })
        await lying({ 'vote.json': ({ secret }) => unsigned(secret) }, async () => {
          const fresh = await open(ada, 'vote')
          await review(fresh)
          await assertAtTop(fresh, 'signed-none', fresh.getByText('The tellers have not signed this vote'))
          await fresh.close()
        })
      },
    )

    await t.test('a teller is warned if half of the tellers are enough to count', async () => {
      const few = await makeElection(club, { ...plan, keys: tellersOf([ben, cem], 1) })
      await few.step(ben, cem, ben, cem)
      const page = await openPage(t, browser, mock, `${await few.vote.pathOf(ben)}/teller`, {
        viewport: smallPhone,
      })
      codes.set(page, few.codes.get(ben))
      await enter(page, 'Do my step')
      await assertAtTop(page, 'teller-minority', page.getByText('two groups of tellers'))
      await page.close()
    })

    await t.test('a server that poses as all tellers has another code', async () => {
      const posed = await makeElection(club, plan)
      for (let round = 0; round < 4; round++) await posed.step(ben, cem, dora)
      await posed.vote.begin()
      const { secret } = (await posed.vote.as(eva, 'json')).json
      const lies = {
        'vote.json': (data) => (data.secret = { ...secret, setupCode }),
        'vote.signatures': await posed.download('vote.signatures'),
      }
      await lying(lies, async () => {
        await voter.reload()
        await says(voter, `The set-up code was ${setupCode}`)
        await review(voter)
        await says(voter, secret.setupCode)
      })
    })

    await people.cast(ada, 0, [2, 1])
    const ofOne = tallied(await people.archive())
    await people.cast(ben, 1, [2, 1])
    const withoutEva = tallied(await people.archive())
    let tracker

    await t.test('a member is told that their ballot was dropped or replaced', async () => {
      await voter.reload()
      await review(voter)
      await says(voter, setupCode)
      await press(button(voter, 'Send my vote'))
      await press(voter.getByText('Your tracking code', { exact: true }))
      tracker = await voter.locator('.tracking .answer code').innerText()
      for (const cast of [null, { code: 'A'.repeat(43), at: new Date().toISOString() }])
        await lying({ 'vote.json': ({ secret }) => (secret.cast = cast) }, async () => {
          await voter.reload()
          await assertAtTop(voter, 'ballot-lost', voter.getByText('this device sent does not count'))
        })
      await voter.goto('about:blank')
    })

    await vote.timeUp()
    await people.reaches('shuffling')
    const unshuffled = await people.archive()

    await t.test(
      'a teller signs no tally of too few ballots, none that lacks a code, and no second one',
      async () => {
        await refuses({ 'election.bel': ofOne }, 'Check the ballots', 'too few ballots to keep them secret')
        const seek = () =>
          enter(saved, 'Check the ballots').then(() => saved.getByLabel('Tracking codes').fill(tracker))
        await lying({ 'election.bel': withoutEva }, () =>
          visit(async () => {
            await seek()
            await assertAtTop(saved, 'teller-missing', saved.getByText('Not among the ballots that count'))
            await button(saved, /^Sign and count/, { disabled: true }).waitFor()
          }),
        )
        await visit(async () => {
          await seek()
          await assertAtTop(
            saved,
            'teller-tally',
            saved.getByText('3 ballots, from a list of 5'),
            saved.getByText('That ballot counts'),
          )
          await assertAccessible(saved, 'the tally')
          await press(button(saved, /^Sign and count/))
          await says(saved, 'Your step is done')
        })
        const again = { 'teller.json': (data) => (data.turn = { step: 'tally' }), 'election.bel': withoutEva }
        await refuses(again, 'Check the ballots', 'already signed another count')
      },
    )

    await t.test('on a new device a teller is asked whether this is the first count', async () => {
      const fresh = await open(ben, 'teller')
      codes.set(fresh, codes.get(served))
      await enter(fresh, 'Check the ballots')
      await assertAtTop(fresh, 'teller-new-device', fresh.getByText('does not know what you signed'))
      await button(fresh, /^Sign and count/, { disabled: true }).waitFor()
      await press(fresh.getByRole('checkbox'))
      await press(button(fresh, /^Sign and count/))
      await says(fresh, 'You have nothing more to do')
      await fresh.close()
    })

    await t.test(
      'a teller decrypts nothing without the signatures of the tally and of the shuffles',
      async () => {
        let posed = unshuffled
        for (const owner of [2, 3]) posed = extended(posed, { ...(await makeShuffle(posed)), owner })
        const action = 'Check and unlock'
        await refuses(
          { 'election.bel': extended(posed, { type: 'EndShuffles' }) },
          action,
          'Too few tellers have shuffled',
        )
        await refuses(
          { 'election.proofs.json': ({ signatures }) => (signatures.tally[0] = null) },
          action,
          'lack the tellers’ signatures',
        )
        // This refusal needs nothing that the device has kept.
        await visit(() => saved.evaluate('localStorage.clear()'))
        await refuses({ 'teller.json': unsigned }, action, 'this vote began with them')
        await visit(() => enter(saved, action).then(() => vote.reaches('over')))
        assert.deepEqual(
          fetched,
          new Set([
            'teller.html',
            'teller.json',
            'teller.step',
            'teller.refusal',
            'election.bel',
            'election.proofs.json',
          ]),
        )
        const { results } = await vote.desk()
        assert.deepEqual([results[0].outcome.tally, results[1].outcome.election.elected], [[2, 1, 0], [1]])
      },
    )

    await t.test(
      'each member is told whether a ballot was counted, by the list that the tellers signed',
      async () => {
        await voter.goto(mock.url(`${await vote.pathOf(eva)}/vote`))
        await assertAtTop(
          voter,
          'counted',
          voter.getByText('Your ballot was counted'),
          voter.getByText('list that the tellers signed'),
        )
        assert.equal(await voter.locator('details[open]').count(), 0)
        await assertAccessible(voter, 'the result')
        await lying({ 'vote.codes': (list) => list.codes.push('A'.repeat(43)) }, async () => {
          await voter.reload()
          await says(voter, 'not the one that the tellers signed')
        })
        await says(await open(ada, 'vote'), 'If you did not vote, object')
        await says(await open(dora, 'vote'), 'No ballot was counted for you')
      },
    )

    await t.test('the check fails without the second proofs, served or saved', async () => {
      const check = await open(eva, 'check')
      await says(check, `whether their set-up code is ${setupCode}`)
      await lying(
        { 'election.proofs.json': ({ decryptions }) => (decryptions[0] = decryptions[1]) },
        async () => {
          await check.reload()
          await says(check, 'do not pass the check')
        },
      )
      await saved.goto(pathToFileURL(await save('check.html', 'check')).href)
      const choose = async (...files) =>
        await saved
          .locator('[type=file]')
          .setInputFiles(await Promise.all(files.map((name) => save(name, name))))
      await choose('minutes.json', 'election.bel')
      await assertAtTop(
        saved,
        'check-no-proofs',
        saved.locator('.verdict.bad', { hasText: 'election.proofs.json' }),
      )
      await choose('election.proofs.json')
      await saved.locator('.verdict.good').waitFor()
    })
  },
)
