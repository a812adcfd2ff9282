import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { houseRules } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { makeLongVote } from '../../support/long-vote.ts'
import { finishedMinutes, give } from '../../support/officers.ts'
import { noPdfText, sheetsOf } from '../../support/sheets.ts'

suite('a print has no key', { skip: noChromium || noPdfText }, async () => {
  const club = await openAssociation({ after })
  const [ada, bo] = await club.addMembers([{ name: 'Ada' }, { name: 'Bo' }])
  const browser = await launchChromium()
  after(() => browser.close())
  const open = (t, path: string) => openPage(t, browser, club.plenum, path, { mayComplain: /status of 4/ })

  async function openMeeting() {
    const id = await club.schedule(ada)
    const chair = await club.join(id, ada)
    await give(chair, { type: 'rules', rules: houseRules }, { type: 'item', title: 'Roof' }, { type: 'open' })
    return { id, chair, keys: await club.keys(id) }
  }

  test('whichever page is printed with the browser’s headers and footers', async (t) => {
    const [running, over] = [await openMeeting(), await openMeeting()]
    await finishedMinutes(club, over.id, over.chair)
    const vote = await makeLongVote(club, { chair: ada })
    const own = ({ id, keys }, member = bo): string => `${id}/${keys.get(member)}`
    const voter = own({ id: vote.id, keys: await club.keys(vote.id) })
    const printed: string[] = []
    for (const path of [
      `/join/${own(running)}`,
      `/join/${own(running)}/proxy`,
      `/meeting/${own(running)}`,
      `/meeting/${own(running, ada)}`,
      `/meeting/${own(running)}/record`,
      `/meeting/${own(running)}/no-such-page`,
      `/meeting/${own(over)}/minutes`,
      `/meeting/${own(over)}/minutes?form=short`,
      `/meeting/${own(over)}/minutes.choose`,
      `/meeting/${own(over)}/check`,
      `/meeting/${own(over, ada)}/minutes.write`,
      `/join/${voter}`,
      `/meeting/${voter}/vote`,
    ]) {
      // A browser without cookies stays at the key.
      const page = await open(t, `${path}${path.includes('?') ? '&' : '?'}probed`)
      await page.locator('h1, h2').first().waitFor()
      const paper = sheetsOf(await page.pdf({ displayHeaderFooter: true })).join(' ')
      assert.notEqual(paper, '', path)
      const key = path.split('/')[3]
      if (paper.includes(key.slice(0, 8))) printed.push(path.replace(key, 'KEY'))
      await page.close()
    }
    assert.deepEqual(printed, [])
  })
})
