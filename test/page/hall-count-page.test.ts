import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, picture, servePages, visit } from '../support/browser.ts'
import { mainButton } from '../support/desk-page.ts'
import { assertInSight, laptop, smallPhone } from '../support/in-sight.ts'
import { stageAssembly } from '../support/member-page.ts'
import { ask } from '../support/assembly.ts'
import { currentRuntime } from '../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('the count in the hall, at the desk', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('a chair is told when somebody else has to confirm, and when the list has grown', async (t) => {
    const { meeting, chair, chairs } = await stageAssembly(t, served, 4, { countedByTwo: true })
    const onPaper = (index: number) => ({ type: 'checkin', user: meeting.user(index), way: 'paper' })
    const usher = await meeting.join(1, { protocols: ['plenum.v1'] })
    await chairs({ type: 'appoint', user: meeting.user(1), role: 'usher' }, onPaper(2), { type: 'open' })
    await chairs({ type: 'newpoll', kind: 'motion', question: 'Shall the fee rise?', minutes: 30 })
    const { data } = await chair.next('papercount')
    await chairs({ type: 'papercount', poll: data.poll, votes: [{ member: meeting.user(2), answer: 0 }] })
    const desk = await visit(t, served.browser, served.plenum, meeting, 0, { viewport: laptop })
    const see = async (name: string, text: RegExp): Promise<void> => {
      await desk.getByText(text).waitFor()
      await desk.setViewportSize(smallPhone)
      await picture(desk, `hall-${name}-phone`)
      await desk.setViewportSize(laptop)
      await picture(desk, `hall-${name}`)
      await assertInSight(desk.getByText(text))
      assert.equal(await mainButton(desk, 'Confirm the count in the hall').count(), 0)
    }
    await see('two-counters', /^The rules want somebody else/)
    assert.equal(await ask(usher, onPaper(3)), 'done')
    await see('count-again', /^More people vote in the hall now/)
  })
})
