import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { noChromium, picture, servePages, visit } from '../../../support/browser.ts'
import { mainButton } from '../../../support/desk-page.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../../support/in-sight.ts'
import { assertFits, said, stageAssembly, v1 } from '../../../support/member-page.ts'
import { ask } from '../../../support/assembly.ts'
import { checkerOf, draw, secretMotion, secretPollOf } from '../../../support/secret-vote.ts'
import { until } from '../../../support/until.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

suite('votes between links, paper and the door', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('a ballot paper outlives the link with which it was drawn', async (t) => {
    const { meeting, chair, chairs, enter } = await stageAssembly(t, served, 5)
    await chairs({ type: 'open' })
    const scripts = [chair, ...(await Promise.all([2, 3, 4].map((index) => meeting.join(index, v1))))]
    const member = await enter(1)
    await chairs(secretMotion)
    const checker = await checkerOf(meeting.id, await secretPollOf(chair))
    for (const [n, script] of scripts.entries())
      await draw(script, checker, meeting.user(n === 0 ? 0 : n + 1))
    await said(member, 'Your ballot paper is ready').waitFor()
    const key = `new${meeting.key(1).slice(3)}`
    await served.sql`update membership_membermeetingkey set key = ${key} where meeting_id = ${meeting.id} and member_id = ${meeting.user(1)}`
    await member.goto(served.plenum.url(`/meeting/${meeting.id}/${key}`))
    // The box may have opened by itself meanwhile.
    assert.match(await ask(chair, { type: 'openurn' }), /^(done|The urn is open)$/)
    await press(member.getByRole('radio', { name: 'No' }))
    await press(button(member, 'Vote No'))
    await assertFits(member, 'secret-new-link', said(member, 'Your ballot is in the box'))
  })

  test('a chair is told when somebody else has to confirm, and when the list has grown', async (t) => {
    const { meeting, chair, chairs } = await stageAssembly(t, served, 4, { countedByTwo: true })
    const onPaper = (index: number) => ({ type: 'checkin', user: meeting.user(index), way: 'paper' })
    const usher = await meeting.join(1, v1)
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
    await see('two-counters', /^The rules require somebody else/)
    assert.equal(await ask(usher, onPaper(3)), 'done')
    await see('count-again', /^The number of voters in the hall has changed/)

    // Whoever leaves on purpose is checked out.
    assert.equal(await ask(usher, { type: 'checkin', user: meeting.user(1), way: 'device' }), 'done')
    await usher.close(1000)
    await until('the stay has ended', async () => {
      const ended = await served.sql`
        select from plenum.check_in where meeting_id = ${meeting.id} and member_id = ${meeting.user(1)} and went is not null`
      return ended.length === 1
    })
  })
})
