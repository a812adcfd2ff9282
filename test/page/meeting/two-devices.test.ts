import { suite, test } from 'node:test'
import { noChromium, servePages, visit } from '../../support/browser.ts'
import { assertInSight, button, press } from '../../support/in-sight.ts'
import { createMeetingFixture } from '../../support/meeting-fixture.ts'

suite('a member with two devices', { skip: noChromium }, async () => {
  const { sql, plenum, browser } = await servePages(() => [])

  test('the one that was opened last stays in the meeting', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 3, { allowrejoin: true })
    const [chair, line] = [await meeting.join(0), { isDown: false, cut: () => {} }]
    const laptop = await visit(t, browser, plenum, meeting, 1, {
      beforehand: (page) =>
        page.routeWebSocket(/\/ws\//, (socket) => {
          if (line.isDown) return void socket.close({ code: 4000 })
          // The server does not hear of the cut.
          socket.connectToServer()
          socket.onClose(() => {})
          line.cut = () => void socket.close({ code: 4000 })
        }),
    })
    const hears = async (page, message: string): Promise<void> => {
      chair.send({ type: 'message', message })
      await page.getByText(message).first().waitFor()
    }
    const elsewhere = 'You are in this meeting in another window'
    await hears(laptop, 'First')
    line.cut()
    await hears(laptop, 'Second')

    line.isDown = true
    line.cut()
    const phone = await visit(t, browser, plenum, meeting, 1)
    await hears(phone, 'Third')
    line.isDown = false
    await assertInSight(laptop.getByRole('heading', { name: elsewhere }))
    await hears(phone, 'Fourth')

    await press(button(laptop, 'Use this window instead'))
    await assertInSight(phone.getByRole('heading', { name: elsewhere }))
    await hears(laptop, 'Fifth')
  })
})
