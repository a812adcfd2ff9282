import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { launchChromium, noChromium } from '../support/browser.ts'
import { assertInSight, button, laptop, press } from '../support/in-sight.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { see, tick } from '../support/organise-vote.ts'
import { radio, scrollAndPress } from '../support/preparing.ts'
import { currentRuntime } from '../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

test('an answer on paper can be corrected, but not by a request that was held up', { skip }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const [ada = 0, bo = 0] = await club.addMembers(
    ['Ada Müller', 'Bo Ek', 'Eva Lund'].map((name) => ({ name })),
  )
  const vote = await makeLongVote(club, { chair: ada })
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, `vote/${vote.id}/paper`, { viewport: laptop })
  const stored = async (): Promise<number> => (await vote.as(bo, 'json')).json.answers[0].choice
  async function send(): Promise<number> {
    const [answer] = await Promise.all([
      page.waitForResponse(/vote\.paper$/),
      press(button(page, 'Enter the answer')),
    ])
    return answer.status()
  }
  async function enter(answer: string): Promise<number> {
    await tick(page, 'Who has answered on paper', 'Bo Ek')
    await scrollAndPress(radio(page, answer))
    return await send()
  }

  const [first] = await Promise.all([page.waitForRequest(/vote\.paper$/), enter('Yes')])
  const paper = first.postDataJSON()
  assert.deepEqual([await enter('No'), await stored()], [200, 1])
  // A copy of the first request arrives only now.
  assert.deepEqual([(await vote.as(ada, 'paper', paper)).json.code, await stored()], ['overtaken', 1])

  // The chair enters another answer while the organiser's is on its way.
  await page.route(
    /vote\.paper$/,
    async (route) => {
      await vote.as(ada, 'paper', { ...paper, answers: [{ item: 1, choice: 2 }] })
      await route.continue()
    },
    { times: 1 },
  )
  assert.deepEqual([await enter('Yes'), await stored()], [409, 2])
  await assertInSight(page.getByRole('alert').getByText(/^Meanwhile another answer/))
  await see(page, 'overtaken')
  assert.deepEqual([await send(), await stored()], [200, 0])

  // Officers are not told when a member voted online.
  await vote.cast(ada, 0)
  assert.deepEqual(
    (await vote.desk()).voters.map(({ onPaper }) => onPaper.length),
    [0, 1, 0],
  )
})
