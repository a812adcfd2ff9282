import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { prepareMeeting, roof } from '../../support/advance.ts'
import { ask } from '../../support/assembly.ts'
import { motion } from '../../support/real-meeting.ts'
import { flat, openSociety } from '../../support/society.ts'

suite('a motion’s background', async () => {
  const { club, ids, call, mails } = await openSociety()
  const backgrounds = async (meeting: number) =>
    (await club.db.sql`select background from plenum.item where meeting_id = ${meeting} order by id`).flatMap(
      Object.values,
    )

  test('it is in the invitation and the copy, and only the full minutes have it, with its change', async () => {
    const items = [motion('Lights', 'Floodlights are bought.', { background: 'It is <dark>.' })]
    const { meeting, open, hold, finish } = await call({ items, online: ['Bo', 'Cy', 'Di'] })
    await club.ok('POST', `/meetings/${meeting.id}/invitations/mails`, { whom: 'toInvite' })
    assert.match(await mails(), /1\. Lights Floodlights are bought\. Background: It is <dark>\./)
    await meeting.on('Lights', 'item', { background: 'It is gloomy.' })
    await open()
    await hold('yy')
    assert.match(await ask(meeting.desk, { type: 'item', item: 1, background: '' }), /has been voted on/)
    const { vote, short, boxes } = await finish()
    assert.doesNotMatch(short, /dark|gloomy|background/i)
    assert.deepEqual(boxes, [])
    assert.match(
      flat((await vote.minutes('minutes.txt?form=full')).text),
      /Background\W+It is gloomy\. The background was changed after the invitation\. Background in the invitation\W+It is <dark>\./,
    )
    assert.deepEqual(await backgrounds(await club.schedule(ids.Ada, { copyOf: meeting.id })), [
      'It is gloomy.',
    ])
  })

  test('it is shown with a vote in advance, which freezes it', async () => {
    const { id, desk, give, vote } = await prepareMeeting(club, {
      chair: ids.Ada,
      items: [{ ...roof, background: 'It leaks.' }],
    })
    assert.equal((await vote.as(ids.Bo, 'json')).json.questions[0].background, 'It leaks.')
    await vote.cast(ids.Bo, 0)
    for (const change of [
      { type: 'item', item: 1, background: '' },
      { type: 'items', replace: true, items: [{ ...roof, background: 'It is ugly.' }] },
    ])
      assert.match(await ask(desk, { ...change, advanceKnown: true }), /its background cannot be changed/)
    await give({ type: 'item', item: 1, mover: 'Cy' })
    await give({ type: 'items', replace: true, items: [roof] })
    assert.deepEqual(await backgrounds(id), ['It leaks.'])
  })

  test('a present wording is reported and frozen in the same way, and changes no version', async () => {
    const items = [motion('Lights', 'Lights go out at ten.')]
    const { meeting, open, hold, finish } = await call({ items, online: ['Bo', 'Cy', 'Di'] })
    await meeting.on('Lights', 'item', { presentWording: 'Lights go out at nine.' })
    await club.ok('POST', `/meetings/${meeting.id}/invitations/mails`, { whom: 'toInvite' })
    assert.match(
      await mails(),
      /Changes to the present wording: Lights go out at \[removed: nine\]\[added: ten\]/,
    )
    await meeting.on('Lights', 'item', { presentWording: 'Lights go out at eight.' })
    await open()
    await hold('yy')
    assert.match(await ask(meeting.desk, { type: 'item', item: 1, presentWording: '' }), /has been voted on/)
    const { vote } = await finish()
    assert.match(
      flat((await vote.minutes('minutes.txt?form=full')).text),
      /The present wording was changed after the invitation\. Present wording in the invitation\W+Lights go out at nine/,
    )

    const early = await prepareMeeting(club, { chair: ids.Ada, items: [roof] })
    const asked = async () => (await early.vote.as(ids.Bo, 'json')).json.questions[0]
    const before = await asked()
    await early.give({ type: 'item', item: 1, presentWording: 'The roof stays.' })
    assert.deepEqual(await asked(), { ...before, presentWording: 'The roof stays.' })
    await early.vote.cast(ids.Bo, 0)
    const change = { type: 'item', item: 1, presentWording: '', advanceKnown: true }
    assert.match(await ask(early.desk, change), /cannot be changed/)
  })

  test('it has the limit of a text, and counts towards those of proposals and of the agenda', async () => {
    const { meeting, phones } = await call({ items: [], online: ['Bo', 'Cy'] })
    const long = { title: 'Lights', background: 'x'.repeat(30_000) }
    assert.match(
      await ask(meeting.desk, { type: 'item', ...long, background: 'x'.repeat(40_001) }),
      /40,?000/,
    )
    for (const name of ['Bo', 'Bo', 'Cy', 'Cy'])
      assert.equal(await ask(phones[name], { type: 'motion', ...long }), 'done')
    assert.match(await ask(phones.Bo, { type: 'motion', ...long }), /proposals/)
    await meeting.give(...Array.from({ length: 5 }, () => ({ type: 'item', ...long })))
    assert.match(await ask(meeting.desk, { type: 'item', ...long }), /300,?000/)
  })
})
