import { suite, test } from 'node:test'
import { noChromium, servePages, visit } from '../support/browser.ts'
import { goOn } from '../support/desk-page.ts'
import { assertInSight, button, laptop, press } from '../support/in-sight.ts'
import { said, stageAssembly } from '../support/member-page.ts'
import { radio } from '../support/preparing.ts'
import { currentRuntime } from '../support/server.ts'

// `npm test` runs this file, so it has to stay short. The whole meeting is in assembly-evening.test.ts.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('a short vote in the browser', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('the chair puts a motion, a member votes on a phone, and both see the result', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 2)
    const text = 'The annual fee rises to 120 euros.'
    await chairs({ type: 'item', kind: 'motion', title: 'Annual fee', text })
    await chairs({ type: 'open' }, { type: 'goto', item: 1 })
    const member = await enter(1)
    const desk = await visit(t, served.browser, served.plenum, meeting, 0, { viewport: laptop })

    await goOn(desk, 'Put to the vote', 'Start the vote')
    await press(radio(member, 'Yes'))
    await assertInSight(said(member, text))
    await press(button(member, 'Vote Yes'))
    await assertInSight(said(member, 'Your vote is cast'), said(member, '1 of 2 have voted'))

    // The chair abstains, so the member's vote decides.
    await press(radio(desk, 'Abstain'))
    await press(button(desk, 'Vote Abstain'))
    await assertInSight(said(member, /^Resolved$/), desk.locator('.desk-stage').getByText(/^Resolved$/))
  })
})
