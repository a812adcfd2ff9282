import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, laptop } from '../../../support/in-sight.ts'
import { election, makeLongVote } from '../../../support/long-vote.ts'
import { see, tick } from '../../../support/organise-vote.ts'
import { radio, scrollAndPress } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { verifyBoth } from '../../../support/verifiers.ts'
import { assertAtTop } from '../../../support/vote-page.ts'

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
      scrollAndPress(button(page, 'Enter the answer')),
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

test('a spoilt Borda paper is entered as void, and its member is told', { skip }, async (t) => {
  const club = await openAssociation(t, ['-rate', '0'])
  const [ada, bo] = await club.addMembers(['Ada Müller', 'Bo Ek'].map((name) => ({ name })))
  const vote = await makeLongVote(club, {
    chair: ada,
    questions: [election('Chair', ['Ann', 'Ben', 'Cy'], 'borda')],
  })
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await club.visit(t, browser, `vote/${vote.id}/paper`, { viewport: laptop })
  await tick(page, 'Who has answered on paper', 'Bo Ek')
  await scrollAndPress(button(page, 'The ballot is void'))
  await page.getByText('This is entered as void').waitFor()
  await assertAtTop(page, 'paper-void')
  const [answer] = await Promise.all([
    page.waitForResponse(/vote\.paper$/),
    scrollAndPress(button(page, 'Enter the answer')),
  ])
  const paper = answer.request().postDataJSON()
  await vote.desk('paper', paper)
  const marked = { ...paper, answers: [{ item: 1, choice: [1, 2, 3] }] }
  assert.equal((await vote.as(ada, 'paper', marked)).json.code, 'invalid')
  assert.match((await vote.as(bo, 'json')).text, /paperVoid/)
  await vote.cast(ada, [3, 2, 1])
  const { results, incidents } = await vote.end()
  assert.deepEqual(results[0].outcome.election.ranked.points.map(Number), [1, 2, 3])
  assert.deepEqual(
    incidents.map(({ type }) => type),
    ['paper', 'paperVoid'],
  )
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
})
