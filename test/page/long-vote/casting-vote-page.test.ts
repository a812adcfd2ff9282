import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { field, link, see, tick, voteOn, write, unfold } from '../../support/organise-vote.ts'
import { scrollAndPress } from '../../support/preparing.ts'
import { assertAtTop, lookAgain, reach } from '../../support/vote-page.ts'
import { chooseMajority } from '../../support/desk-page.ts'

test(
  'a chair who has only a casting vote is told what their answer does',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t)
    const [chair, ben, cem] = await club.addMembers(
      ['Ada Müller', 'Ben Okafor', 'Cem Yılmaz'].map((name) => ({ name })),
    )
    const browser = await launchChromium()
    t.after(() => browser.close())
    const visit = async (names) => {
      const vote = await makeLongVote(club, {
        chair,
        rules: { ...houseRules, castingVoteOnly: true },
        terms: { names },
      })
      const path = `${await vote.pathOf(chair)}/vote`
      return { vote, page: await openPage(t, browser, club.plenum, path, { viewport: smallPhone }) }
    }

    const { vote, page } = await visit('shown')
    const [notice, no] = [page.getByText('counts only in a tie'), page.getByRole('radio', { name: 'No' })]
    await assertAtTop(page, 'casting', notice, no)
    await reach(no)
    await press(button(page, /^Review/))
    await press(button(page, 'Send my vote'))
    await assertAtTop(page, 'casting-stored', button(page, /^Change/), notice)
    await vote.cast(ben, 0)
    await vote.cast(cem, 1)
    await vote.end()
    await lookAgain(page)
    await assertAtTop(page, 'casting-result', page.getByText('Ada Müller decided the tie as the chair.'))

    const { page: without } = await visit('totals')
    await assertAtTop(
      without,
      'casting-none',
      without.getByText('You have no vote here'),
      without.getByText('by the rules has no vote'),
    )
  },
)

test(
  'the organiser sets that rule for one vote, and sees whom it concerns',
  { skip: noChromium },
  async (t) => {
    const club = await openAssociation(t)
    await club.ok('PUT', '/association', {
      name: 'Rowing Club',
      language: 'en',
      zone: 'UTC',
      organiser: 'Olga',
    })
    await club.addMembers([{ name: 'Ada Müller' }, { name: 'Ben Okafor' }])
    const browser = await launchChromium()
    t.after(() => browser.close())
    const page = await club.visit(t, browser, 'meetings', { viewport: laptop })
    await press(link(page, 'New…'))
    await press(link(page, 'A members’ vote'))
    await unfold(page, 'terms')
    await write(field(page, 'What is proposed?'), 'Buy a boat?')
    await chooseMajority(page)
    await tick(page, 'In charge of the vote', 'Ada Müller')
    await scrollAndPress(page.getByText('Majorities in your club rules'))
    await scrollAndPress(page.getByText('The chair has no vote of their own'))
    await see(page, 'casting-rule')
    await scrollAndPress(button(page, 'Preview the invitation'))
    await assertInSight(page.getByText('Ada Müller is in the chair, and by the rules has no vote'))
    await see(page, 'casting-check')
    const { questions } = await (await voteOn(club, page)).desk()
    assert.equal(questions[0].majority.tie, 'chair')
  },
)
