import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { ask } from '../../../support/assembly.ts'
import { openAssociation } from '../../../support/association.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { assertInSight, button, laptop, press } from '../../../support/in-sight.ts'
import { lookAt, radio, typeIn } from '../../../support/preparing.ts'
import { currentRuntime } from '../../../support/server.ts'
import { verifyBoth } from '../../../support/verifiers.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const offer = 'State that it was duly convened'

suite('the statement that a meeting was duly convened', { skip }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  const { sql } = club.db
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'Europe/Berlin' })
  const [ada, bo, cy] = await club.addMembers(['Ada Müller', 'Bo Ek', 'Cy Dahl'].map((name) => ({ name })))
  const browser = await launchChromium()
  after(() => browser.close())

  async function begin(t, plan: object = {}) {
    const id = await club.schedule(ada, { chairs: [ada, cy], ...plan })
    const keys = await club.keys(id)
    const pathOf = (member: number) => `/meeting/${id}/${keys.get(member)}`
    // A second chair is on a socket.
    const chair = await club.join(id, cy)
    return {
      ...{ id, chair, pathOf },
      read: async (name: string) => (await club.plenum.get(`${pathOf(bo)}/${name}`)).body,
      /** Opens the meeting, and goes to the chair's desk. */
      open: async () => {
        assert.equal(await ask(chair, { type: 'open' }), 'done')
        const context = await browser.newContext({ locale: 'en-GB', viewport: laptop })
        t.after(() => context.close())
        const desk = await context.newPage()
        await desk.goto(club.plenum.url(pathOf(ada)))
        await button(desk, offer).waitFor()
        return desk
      },
    }
  }

  test('the chair sees who was invited when and how, and the minutes have it', async (t) => {
    const { id, chair, pathOf, read, open } = await begin(t, { place: 'Boathouse' })
    await sql`update plenum.assembly set rules = rules || '{"noticeDays": 14}' where meeting_id = ${id}`
    for (const member of [ada, bo])
      await club.ok('GET', `/meetings/${id}/invitations/print?form=letters&member=${member}`)
    await sql`update plenum.delivery set sent_at = '2099-02-20 12:00Z' where meeting_id = ${id}`
    assert.equal(await ask(chair, { type: 'details', register: 'Ulm, VR 1234' }), 'done')
    assert.equal(await ask(chair, { type: 'convened', held: 'hall' }), 'Meeting is not open')
    assert.equal((await club.plenum.get(`${pathOf(bo)}/convening.json`)).status, 403)
    const desk = await open()
    assert.equal(await ask(await club.join(id, bo), { type: 'convened', held: 'hall' }), 'Permission denied')
    assert.doesNotMatch(await read('minutes.txt'), /convened|Invitation|Held/)

    await lookAt(desk, 'convened-offer')
    await press(button(desk, offer))
    await desk.getByText('20 February 2099: by letter to 2 members.').waitFor()
    await assertInSight(desk.getByText('so by 28 February 2099'), desk.getByText('for 1 member: Cy Dahl.'))
    await press(radio(desk, 'Both'))
    await lookAt(desk, 'convened')
    await press(button(desk, 'It was duly convened').last())
    await chair.line('Ada Müller states that the meeting was duly convened')
    await desk.getByText('20 February 2099').waitFor({ state: 'detached' })
    assert.equal(await button(desk, offer).count(), 0)

    // The minutes keep what was known at the statement.
    await sql`delete from plenum.delivery where meeting_id = ${id}`
    assert.equal(await ask(chair, { type: 'finish' }), 'done')
    const file = await read('minutes.json')
    assert.equal((await verifyBoth(JSON.parse(file))).status, 0)
    const text = await read('minutes.txt')
    for (const line of [
      'Register: Ulm, VR 1234',
      'Held: In a hall and online',
      'Invitation: 20 February 2099: by letter to 2 members. Notice period: 14 days. For 1 member no invitation is recorded.',
      'Convening: Ada Müller stated as the chair that the meeting was duly convened.',
    ])
      assert.ok(text.includes(`\n${line}\n`), `${line}\n${text}`)
    assert.doesNotMatch(JSON.stringify(JSON.parse(file).facts.convened), /Cy Dahl/)
  })

  test('where Plenum has invited nobody, the chair says when and how', async (t) => {
    const { chair, read, open } = await begin(t)
    const desk = await open()
    assert.equal(await ask(chair, { type: 'convened', held: 'pub' }), 'Invalid held')
    assert.equal(
      await ask(chair, { type: 'convened', held: 'hall', invitedOn: '2026-02-30' }),
      'Invalid invitedOn',
    )
    await press(button(desk, offer))
    await desk.getByText('Plenum has sent no invitations').waitFor()
    await desk.getByLabel('Date of the invitation').fill('2026-02-01')
    await typeIn(desk.getByLabel('How, such as'), 'in the <club> paper')
    await press(radio(desk, 'Online'))
    await lookAt(desk, 'convened-by-hand')
    await press(button(desk, 'It was duly convened').last())
    await chair.line('Ada Müller states that the meeting was duly convened')
    const text = await read('minutes.txt')
    assert.match(text, /^Invitation: 1 February 2026, in the <club> paper \(as the chair said\)\.$/m)
    assert.match(text, /^Register: Ulm, VR 1234$/m, 'it is taken from the meeting before')
  })

  test('the last step warns that no invitation is on record, until the chair says how members were invited', async (t) => {
    const { chair, read, open } = await begin(t, { place: 'Boathouse' })
    assert.equal(await ask(chair, { type: 'item', kind: 'other', title: 'Roof' }), 'done')
    const [{ item }] = await sql`select id::int item from plenum.item where title = 'Roof'`
    const desk = await open()
    assert.equal(await ask(chair, { type: 'keepopen', item, status: 'open' }), 'done')
    const warning = desk.getByText('Plenum has not invited the members.')
    await assertInSight(warning)
    await lookAt(desk, 'convened-at-end')
    await press(button(desk, 'How were members invited?'))
    await desk.getByLabel('Date of the invitation').fill('2026-02-01')
    await typeIn(desk.getByLabel('How, such as'), 'by post')
    await press(button(desk, 'It was duly convened').last())
    await desk.getByLabel('How, such as').waitFor({ state: 'detached' })
    await warning.waitFor({ state: 'detached' })
    assert.match(await read('minutes.txt'), /by post.*Postponed to the next meeting/s)
  })
})
