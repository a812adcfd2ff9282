// What else programs did with 0.7.0: a motion's background, a corrected wording, and a meeting's group by its id.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { Club, inDays } from './client.js'

export function run(machine) {
  const club = new Club(machine)
  before(() => club.open())
  after(() => club.close())

  async function agreeTo(meeting, item) {
    const chair = await meeting.join('Ada')
    await chair.give({ type: 'items', items: [{ kind: 'motion', ...item }] })
    const { data } = await chair.sees('agenda', ({ items }) => items?.length > 0)
    await chair.give({ type: 'open' })
    await chair.sees('assembly', ({ forecast }) => !forecast)
    const poll = { type: 'newpoll', kind: 'motion', purpose: 'motion', item: 1, minutes: 5, anyway: true }
    await chair.give({ ...poll, question: item.title, manner: 'declared', declared: { result: 'carried' } })
    await chair.sees('pollend')
    await chair.give({ type: 'finish' })
    return { shown: data.items[0], ...(await meeting.minutes()) }
  }

  test('a background is shown with its motion, and is not resolved', async () => {
    const meeting = await club.schedule('Annual meeting', 0)
    const item = { title: 'Jetty', text: 'We build a jetty.', background: 'The old one has sunk.' }
    const { shown, facts } = await agreeTo(meeting, item)
    assert.equal(shown.background, item.background)
    assert.equal(facts.polls[0].decision.text, item.text)
    assert.doesNotMatch(await meeting.get('Ben', 'minutes.txt?form=short'), /has sunk/)
  })

  test('a group’s meeting names it by id, and the words that were typed at its table can be corrected', async () => {
    const { members } = await club.api('GET', '/members')
    const group = await club.api('POST', '/groups', { name: 'Committee', members: members.map(({ id }) => id) })
    const chairs = [members.find(({ name }) => name === 'Ada').id]
    const plan = { title: 'Committee', when: inDays(0), zone: 'UTC', place: '', call: '', members: null }
    const { id } = await club.api('POST', '/meetings', { ...plan, chairs, group: group.id, table: { items: [] } })
    assert.equal((await club.api('GET', '/meetings')).find((one) => one.id === id).group, group.id)

    // The client makes its meetings by the command, which knows no table.
    const meeting = Object.assign(await club.schedule('Unused', 7), { id: String(id) })
    await meeting.readLinks()
    const { facts } = await agreeTo(meeting, { title: 'A mower for 1800' })
    const [, seen] = /name="seen" value="(\w+)"/.exec(await meeting.get('Ada', 'minutes.write'))
    const saved = await fetch(`${club.origin}${meeting.paths.Ada}/minutes.write`, {
      method: 'POST',
      redirect: 'manual',
      headers: { origin: club.origin, connection: 'close' },
      body: new URLSearchParams({ seen, [`wording-${facts.polls[0].id}`]: 'A mower for 1300' }),
    })
    assert.equal(saved.status, 303)
    assert.deepEqual((await meeting.minutes()).facts, facts)
    const { extract } = await meeting.get('Ada', 'minutes.extract.json?item=1')
    for (const sum of [/for 1300/, /for 1800/]) assert.match(extract.text, sum)
  })

  test('a meeting is called off with a word to those who were invited', async () => {
    const { id } = await club.schedule('Regatta', 14)
    await club.api('DELETE', `/meetings/${id}?tell=invited`)
    assert.ok((await club.api('GET', '/meetings')).every((one) => one.id !== Number(id)))
  })
}
