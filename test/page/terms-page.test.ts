import assert from 'node:assert/strict'
import { suite, test, type TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { presets } from '../../src/meeting/assembly/presets.ts'
import { ask, enroll } from '../support/assembly.ts'
import {
  assertAccessible,
  clickAndConfirm,
  noChromium,
  openPage,
  picture,
  servePages,
  visit,
} from '../support/browser.ts'
import { assertInSight, isInSight, laptop, press, putBallotAside, smallPhone } from '../support/in-sight.ts'
import type { Member } from '../support/meeting-client.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { checkerOf, makePaper, secretPollOf, secretRules } from '../support/secret-vote.ts'
import { currentRuntime } from '../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')
const v1 = { protocols: ['plenum.v1'] }
const names = ['Ada Lovelace', 'Ben Adler', 'Cy Young', 'Dan Brown', 'Eve Curie']

const button = (page: Page | Locator, name: string | RegExp): Locator =>
  page.getByRole('button', { name, disabled: false })

async function askAll(member: Member, ...commands: object[]): Promise<void> {
  for (const command of commands) assert.equal(await ask(member, command), 'done', JSON.stringify(command))
}

/** The poll with this question, as a member was sent it. */
const pollOf = async (member: Member, question: string): Promise<Record<string, unknown>> => ({
  ...(await member.next('poll', ({ data }) => data?.question === question)).data,
})

suite('questions and their ballots in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  /** A meeting of eight in which the chair has given these commands. */
  async function prepared(...commands: object[]) {
    const meeting = await createMeetingFixture(sql, plenum, 8, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7])
    const opener = await meeting.join(0, v1)
    await askAll(opener, ...commands)
    return { meeting, opener }
  }

  /** The same with the chair at the desk, and five members who have no page. */
  async function atDesk(t: TestContext, ...commands: object[]) {
    const { meeting, opener } = await prepared(...commands)
    await opener.close()
    const members = await Promise.all([1, 2, 3, 4, 5].map((index) => meeting.join(index, v1)))
    const chair = await visit(t, browser, plenum, meeting, 0, { viewport: laptop })
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    const [member] = members
    assert.ok(member)
    return { meeting, members, member, chair }
  }

  test('every answer and the button are in sight, on a phone and a laptop, whatever was open', async (t) => {
    const { meeting, opener: chair } = await prepared({ type: 'rules', rules: secretRules }, { type: 'open' })
    for (const principal of [6, 7])
      await askAll(chair, {
        type: 'mandate',
        principal: meeting.user(principal),
        holder: meeting.user(3),
        note: '',
      })
    const phone = await visit(t, browser, plenum, meeting, 1, { viewport: smallPhone })
    const wide = await visit(t, browser, plenum, meeting, 2, { viewport: laptop })
    const holder = await visit(t, browser, plenum, meeting, 3, { viewport: smallPhone })
    const other = await meeting.join(4, v1)
    await press(phone.locator('.agenda > summary'))
    await press(button(wide, 'Leave'))
    await press(holder.getByRole('tab', { name: /^Present/ }))

    const put = async (question: string, terms: object): Promise<void> => {
      await askAll(chair, { type: 'newpoll', question, minutes: 5, ...terms })
      if (!('mode' in terms)) return
      for (const [member, index] of [
        [chair, 0],
        [other, 4],
      ] as const) {
        const poll = await secretPollOf(member, question)
        const { blinded } = await makePaper(await checkerOf(meeting.id, poll))
        await askAll(member, { type: 'paper', poll: poll.id, for: meeting.user(index), blinded })
      }
      await secretPollOf(chair, question, (poll) => 'papers' in poll && poll.papers === 7)
      await askAll(chair, { type: 'openurn' })
    }
    const board = (method: string) => ({ kind: 'election', answers: names, election: { method, seats: 3 } })
    for (const [name, terms, inputs] of [
      ['open', { kind: 'motion' }, 3],
      ['secret', { kind: 'motion', mode: 'secret' }, 4],
      ['limited', { ...board('limited'), mode: 'secret' }, 6],
      ['each', board('each'), 15],
    ] as const) {
      await put(`Does the meeting agree with the proposal (${name})?`, terms)
      for (const [device, page, votes] of [
        ['phone', phone, 1],
        ['laptop', wide, 1],
        ['holder', holder, 3],
      ] as const) {
        const all = page.locator('.ballot input')
        await all.nth(inputs * votes - 1).waitFor()
        await picture(page, `ballot-${name}-${device}`)
        // Three papers of an election cannot fit: the page says that there is more, and leads there.
        if (votes === 1 || terms.kind === 'motion') await assertInSight(...(await all.all()))
        else
          for (const input of await all.all())
            while (!(await isInSight(input))) await press(button(page, 'The ballot goes on below'))
        await press(all.last())
        await assertInSight(page.getByRole('timer'), button(page, /^(Vote|Cast|Review your vote)/))
      }
      if (name === 'open') {
        await press(button(holder.getByRole('group', { name: 'The same for all' }), 'Yes'))
        await assertAccessible(holder, 'a ballot that has the whole screen')
        await press(button(holder, 'Cast 3 votes'))
        await assertInSight(holder.getByRole('tab', { name: /^Present/ }))
        await putBallotAside(wide)
        await assertInSight(wide.locator('#message'))
      }
      await askAll(chair, { type: 'abortpoll' })
    }
  })

  test('a motion on the agenda has all terms, its repeat keeps them, and the next item clears its result', async (t) => {
    const { meeting, member, chair } = await atDesk(
      t,
      { type: 'rules', rules: { ...presets.de, secretVotes: true } },
      { type: 'item', title: 'New statutes', kind: 'motion' },
      { type: 'item', title: 'The fee', kind: 'motion' },
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const item = chair.locator('.agenda-desk > li').first()
    await item.getByLabel('What it needs').selectOption('statutes')
    await item.getByLabel('Who sees the votes').selectOption('secret')
    await item.getByText('Who may not vote on it').click()
    await item.getByLabel('Member').selectOption(meeting.name(5))
    await item.getByLabel('Time to vote').selectOption('10')
    await picture(chair, 'terms-item')
    await button(item, /^Put it to the vote/).click()
    const review = chair.getByRole('dialog', { name: 'Put this to the vote?' })
    await assertInSight(
      ...[/at least three quarters/, 'Secret vote.', `May not vote: ${meeting.name(5)}.`].map((text) =>
        review.getByText(text),
      ),
    )
    await picture(chair, 'terms-review')
    await assertAccessible(chair, 'the review of a question')
    await press(button(review, 'Start'))
    const termsOf = ({ majority, mode, barred, item }: Record<string, unknown>) => ({
      majority,
      mode,
      barred,
      item,
    })
    const terms = {
      majority: presets.de.majorities['statutes'],
      mode: 'secret',
      barred: [meeting.user(5)],
      item: 1,
    }
    const first = await pollOf(member, 'New statutes')
    assert.deepEqual(termsOf(first), terms)

    await clickAndConfirm(chair, /^Abort/, 'Abort the poll')
    // As on another device, which did not start the question.
    await chair.evaluate('localStorage.clear()')
    await chair.reload()
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await button(chair, 'Prepare the question once more').click()
    const form = chair.locator('.poll-form')
    await button(form, 'Cancel').waitFor()
    assert.equal(await form.getByLabel('Minutes').inputValue(), '10')
    assert.match(await form.getByLabel('What it needs').inputValue(), /^(statutes|dissolution)$/)
    await form.getByLabel('Question', { exact: true }).fill('New statutes, again')
    await form.getByLabel('Question', { exact: true }).press('Enter')
    await button(chair.locator('.prepared'), /^Start/).click()
    const second = await pollOf(member, 'New statutes, again')
    assert.deepEqual([termsOf(second), second['repeats']], [terms, first['id']])

    await clickAndConfirm(chair, /^Abort/, 'Abort the poll')
    const hall = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(0)}/hall`)
    const results = [chair, hall].map((page) => page.getByRole('heading', { name: 'New statutes, again' }))
    for (const result of results) await result.waitFor()
    await button(chair, 'Begin “The fee”').click()
    for (const result of results) await result.waitFor({ state: 'detached' })

    await form.getByLabel('Question', { exact: true }).fill('Is the fee 30?')
    await button(form, 'Start').click()
    assert.equal((await pollOf(member, 'Is the fee 30?'))['item'], 2)
  })

  test('the review tells of a silent nominee and a stricter quorum, and lets members reject a sole candidate', async (t) => {
    const strict = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails', quorum: { persons: 7 } }
    const { member, chair } = await atDesk(
      t,
      { type: 'rules', rules: { ...presets.sv, majorities: { ...presets.sv.majorities, strict } } },
      { type: 'item', title: 'Treasurer', kind: 'election' },
      { type: 'stand', item: 1, name: 'Ada Lovelace' },
      { type: 'nominate', item: 1, name: 'Ben Adler' },
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    await chair.setViewportSize(smallPhone)
    await chair.locator('.agenda-desk').getByLabel('What it needs').selectOption('strict')
    await button(chair, /^Put it to the vote/).click()
    const review = chair.getByRole('dialog', { name: 'Start without a quorum?' })
    await assertInSight(
      review.getByText(/^6 are here or represented, 7 are needed/),
      button(review, 'Has accepted: Ben Adler'),
    )
    await picture(chair, 'terms-review-phone')
    await button(review, 'Start all the same').click()
    const { answers, election } = await pollOf(member, 'Treasurer')
    assert.deepEqual([answers, election], [['Ada Lovelace'], { method: 'each', seats: 1 }])
    await assertInSight(chair.getByRole('radio', { name: 'No' }))
  })

  test('own rules keep what was typed, borrow no source, and take a fraction and a number as their quorum', async (t) => {
    const quorum = { at: 'opening', need: [5, 13], atLeast: true, represented: true }
    const { member, chair } = await atDesk(t, { type: 'rules', rules: { ...presets.pgeu, quorum } })
    await button(chair, 'Change the rules').click()
    await chair.getByLabel('Quorum, as a number of members').fill('7')
    await chair.getByRole('radio', { name: /^Germany/ }).check()
    await chair.getByRole('radio', { name: 'Our own' }).check()
    await chair.getByText('At least 7 of the members must be here').waitFor()
    await chair.getByLabel('Quorum: this many members').scrollIntoViewIfNeeded()
    await picture(chair, 'terms-own-rules')
    await clickAndConfirm(chair, 'Use these rules …', 'Use them')
    const { data } = await member.next('assembly', ({ data }) => data?.needed === 7)
    assert.deepEqual(data?.rules, {
      ...presets.pgeu,
      preset: null,
      source: '',
      quorum: { ...quorum, persons: 7 },
    })
  })
})
