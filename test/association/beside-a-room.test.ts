// Each act of an organiser is played beside a meeting's room, which must then know what a newly loaded one would.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { organiserTable } from '../../src/association/api/table.ts'
import { openAssociation } from '../support/association.ts'
import { makeLongVote } from '../support/long-vote.ts'
import { openMailServer, trustingMail } from '../support/mail-server.ts'
import { openAsClerk } from '../support/officers.ts'
import { organisersActs } from '../support/organisers-acts.ts'
import { changeMember } from '../support/organisers.ts'
import { Random, seed } from '../support/random.ts'
import { election, motion, RealMeeting, report } from '../support/real-meeting.ts'
import { assertRoomIsFresh, showRooms } from '../support/room-view.ts'

const flags = ['-rate', '0']

/** Plans a meeting that has taken up a task of Dag's. Cleo, Dag and Eli have further parts in it. */
async function planMeeting(club) {
  const meeting = await RealMeeting.foundIn(club, 10, 'Olga')
  const { ids } = meeting
  const members = [ids.Bo, ids.Cleo, ids.Dag]
  const { id: group } = await club.ok('POST', '/groups', { name: 'Owners', members })
  await meeting.call([report('Rents'), motion('Pond', 'We dig a pond.')])
  await meeting.open('Ada', 'Bo')
  await meeting.give({ type: 'task', title: 'Write to the five', user: ids.Dag })
  await meeting.on('Pond', 'keepopen', { user: ids.Cleo })
  await meeting.finish()
  const earlier = meeting.id

  const draft = { question: '', class: { name: 'Owners', group, members } }
  await meeting.call([motion('Roof', 'We mend it.', { draft }), election('Treasurer')])
  await meeting.on('Roof', 'item', { mover: 'Cleo', seconder: 'Dag' })
  for (const user of [ids.Cleo, ids.Dag]) await meeting.on('Treasurer', 'nominate', { user })
  await club.ok('POST', `/meetings/${meeting.id}/open-items`, { matters: [`${earlier}.3`] })
  await meeting.desk.next('agenda', ({ data }) => data.items.some(({ isTask }) => isTask))
  return { meeting, earlier, group }
}

const leaves = { entitled: false, isVoteless: false }

/** The acts that differ at a meeting from those at a vote, or that have several steps. `check` follows each step. */
function actsAtMeeting({ meeting: { club, id, ids }, earlier }, check, isOpen: boolean) {
  const path = `/meetings/${id}`
  // An open meeting refuses most changes.
  const call = (...request) => (isOpen ? club.call(...request) : club.ok(...request))
  return {
    async 'PUT /members/:member'() {
      for (const member of [ids.Cleo, ids.Eli])
        for (const change of [
          { name: `Renamed ${member}` },
          { weight: '3' },
          { entitled: false, isVoteless: true },
          { entitled: true, isVoteless: false },
        ]) {
          await changeMember(club, member, change)
          await check()
        }
    },
    async 'DELETE /members/:member'() {
      for (const member of [ids.Dag, ids.Cleo, ids.Eli]) {
        await changeMember(club, member, leaves)
        await check()
        await call('DELETE', `/members/${member}`)
        await check()
      }
    },
    async 'POST /twins/:member/:twin'() {
      const kim = { name: 'Kim', email: 'kim@example.org' }
      const [member, twin] = await club.addMembers([kim, kim])
      await check()
      await call('POST', `/twins/${member}/${twin}`)
    },
    async 'DELETE /groups/:group'() {
      const group = await club.ok('POST', '/groups', { name: 'Unused', members: [ids.Bo] })
      await check()
      await call('DELETE', `/groups/${group.id}`)
    },
    async 'PUT /meetings/:meeting'() {
      for (const change of [
        { place: 'The hut' },
        { chairs: [ids.Bo] },
        { title: 'Extra', when: '2099-04-01T18:00' },
        { members: Object.values(ids).slice(0, -1) },
        { members: null },
      ]) {
        const plan = await club.ok('GET', path)
        await call('PUT', path, { ...plan, chairs: plan.chairs.map((one) => one.id), ...change })
        await check()
      }
    },
    'POST /meetings/:meeting/approval': () => call('POST', `${path}/approval`, { minutesOf: earlier }),
    'POST /meetings/:meeting/open-items': () =>
      call('POST', `${path}/open-items`, { matters: [`${earlier}.2`] }),
    async 'DELETE /meetings/:meeting/guests/:member'() {
      const [guest] = await club.db.sql`select member_id from plenum.invited_guest`
      await call('DELETE', `${path}/guests/${guest?.member_id}`)
    },
    'DELETE /meetings/:meeting': () => call('DELETE', `/meetings/${earlier}`),
  }
}

for (const isOpen of [false, true])
  test(`a room follows each act of an organiser ${isOpen ? 'after' : 'before'} the opening`, async (t) => {
    const club = await openAssociation(t, flags, trustingMail)
    await showRooms(t, club, flags)
    const planned = await planMeeting(club)
    const { meeting, group } = planned
    const { id, ids } = meeting
    await club.join(id, ids.Cleo)
    await meeting.arrive('Ada', 'Dag')
    await meeting.give(
      { type: 'mandate', principal: ids.Eli, holder: ids.Cleo },
      { type: 'appoint', user: ids.Cleo, role: 'secretary' },
    )
    if (isOpen) await meeting.open()
    let played = 'the preparation'
    const check = () => assertRoomIsFresh(club, id, played)
    await check()

    const acts = { ...organisersActs, ...actsAtMeeting(planned, check, isOpen) }
    const { settings: mail } = await openMailServer(t)
    // At a meeting she cannot vote with a link that she has seen.
    const vote = { id, at: () => undefined }
    const scene = {
      club,
      vote,
      group,
      mail,
      victim: ids.Bo,
      outsider: ids.Jo,
      random: new Random(seed),
      change: { weight: '2' },
    }
    const params = { meeting: id, member: ids.Bo, twin: ids.Jo, group }
    for (const { method, path } of organiserTable.filter((route) => route.method !== 'GET' || route.log)) {
      played = `${method} ${path}`
      const act = acts[played]
      if (act) await act(scene)
      else
        await club.call(
          method,
          path.replace(/:(\w+)/g, (_, name) => params[name]),
        )
      await check()
    }

    if (isOpen) return
    // This is the only act at a vote's desk that changes a meeting.
    played = 'POST vote.report'
    const reported = await makeLongVote(club, { chair: ids.Ada })
    await reported.end()
    await reported.desk('report', { meeting: id, title: 'Result' })
    await check()
  })

for (const [when, poll] of [
  ['after', '0.2'],
  ['before', '3600'],
])
  test(`an erased member stays out of the minutes if the desk goes on ${when} the next poll`, async (t) => {
    const club = await openAssociation(t, flags)
    const { meeting } = await planMeeting(club)
    await meeting.give({ type: 'appoint', user: meeting.ids.Dag, role: 'teller' })
    await club.plenum.kill()
    await club.start([...flags, '-poll', poll])
    meeting.desk = (await openAsClerk(club, meeting.id)).desk
    await changeMember(club, meeting.ids.Dag, leaves)
    await club.ok('DELETE', `/members/${meeting.ids.Dag}`)
    if (when === 'after')
      await meeting.desk.next('agenda', ({ data }) => data.items.some(({ seconder }) => seconder === ''))
    await meeting.add(report('Welcome', { before: 1 }))
    await meeting.open('Ada', 'Bo')
    const late = await club.join(meeting.id, meeting.ids.Ada)
    assert.deepEqual((await late.next('offices')).data, [])
    const { facts } = await meeting.finish()
    const task = facts.items.find(({ isTask }) => isTask)
    const roof = facts.items.find(({ title }) => title === 'Roof')
    assert.deepEqual([task.followUp.owner, roof.mover, roof.seconder], [undefined, 'Cleo', undefined])
  })
