import { test } from 'node:test'
import { houseRules } from '../support/assembly.ts'
import { openAssociation } from '../support/association.ts'
import { launchChromium, noChromium, openPage } from '../support/browser.ts'
import { button, press, smallPhone } from '../support/in-sight.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { assertAtTop, lookAgain, reach } from '../support/vote-page.ts'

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
    await assertAtTop(page, 'casting-result', page.getByText('Ada Müller decided the tie: No.'))

    const { page: without } = await visit('totals')
    await assertAtTop(
      without,
      'casting-none',
      without.getByText('You have no vote here'),
      without.getByText('by the rules has no vote'),
    )
  },
)
