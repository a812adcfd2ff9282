import assert from 'node:assert/strict'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { readOwnedItems } from '../../../src/meeting/api.ts'
import { signedMinutes } from '../../support/advance.ts'
import { holdCommittee, typedByCommittee as typed } from '../../support/committee.ts'
import { decisionsOf } from '../../support/decisions.ts'
import { fetch } from '../../support/fetch.ts'
import { changeMember } from '../../support/organisers.ts'
import { verifyBoth } from '../../support/verifiers.ts'

test('what the secretary restates reaches each outlet, beside facts that stay sealed', async (t) => {
  const { meeting, vote, facts } = await holdCommittee(t)
  const { club, ids, id } = meeting
  const visit = await club.call('GET', `/meetings/${id}/visit?to=minutes.write`)
  const path = new URL(visit.headers.get('location')).pathname
  const post = (to, fields) =>
    club.request('POST', to, { origin: club.origin }, Buffer.from(new URLSearchParams(fields).toString()))
  const [, seen] = /name="seen" value="(\w+)"/.exec((await club.request('GET', path, {})).text)
  const [task, leak] = [typed.task, typed.leak].map((title) => meeting.item(title).id)
  const [approval, pipe] = facts.polls.map((poll) => poll.id)
  const latecomer = Object.values(ids).at(-1)
  const form = {
    seen,
    day: '2020-12-03',
    place: '"><b>hut',
    [`name-${ids.Cleo}`]: '=Clio',
    [`presence-${latecomer}`]: 'present',
    [`task-${task}`]: '',
    [`task-under${leak}`]: 'Book the plumber',
    [`owner-under${leak}`]: 'Eli',
    [`correction-${pipe}`]: 'The quote was £430.',
  }
  const refused = await post(path, { ...form, day: '2999-01-01' })
  assert.equal(refused.status, 422)
  assert.match(
    refused.text,
    /in the future.*value="2999-01-01".*value="&#34;&#62;&#60;b&#62;hut".*£430.*Book the plumber/s,
  )
  for (const _ of ['pressed', 'twice']) assert.equal((await post(path, form)).status, 303)

  const { file, text } = await signedMinutes(vote)
  assert.deepEqual([file.format, file.facts, file.notes.length], ['plenum-minutes-7', facts, 1])
  assert.match(text, /Changed after the meeting.*Place the site hut "><b>hut Bo.*Name, Cleo Cleo =Clio/)
  for (const said of (await verifyBoth(file)).texts)
    assert.match(said, /Restated by "Bo", and not proven: day is "2020-12-03"/)
  file.notes[0].restated[0].field = 'outcome'
  assert.equal((await verifyBoth(file)).status, 1)
  assert.doesNotMatch((await vote.minutes('minutes')).text, /<b>hut/)
  assert.match((await vote.minutes('minutes.csv')).text, /'=Clio/)
  const word = await fetch(`${club.origin}${vote.officers}/minutes.docx`)
  const files = unzipSync(new Uint8Array(await word.arrayBuffer()))
  assert.match(strFromU8(files['word/document.xml']), /&lt;b&gt;hut/)

  const listed = async () => (await decisionsOf(club)).filter((one) => one.meeting === id)
  assert.deepEqual(
    (await listed()).map(({ day, isCorrected }) => `${day} ${isCorrected}`),
    ['2020-12-03 false', '2020-12-03 true', '2020-12-03 false'],
  )
  const correct = (poll) =>
    post(path.replace('.write', ''), { kind: 'correction', text: 'Of 9 December.', poll })
  assert.deepEqual([(await correct(pipe + 1)).status, (await correct(approval)).status], [422, 303])
  assert.deepEqual(
    (await listed()).map(({ isCorrected }) => isCorrected),
    [true, true, false],
  )

  assert.deepEqual(await readOwnedItems(club.db.sql, ids.Dag), [])
  const [{ matter }] = await readOwnedItems(club.db.sql, ids.Eli)
  const next = await club.schedule(ids.Ada)
  await club.ok('POST', `/meetings/${next}/open-items`, { matters: [matter] })
  await club.ok('POST', `/meetings/${next}/approval`, { minutesOf: id })
  assert.match(
    JSON.stringify((await club.ok('GET', `/meetings/${next}`)).agenda),
    /3 December 2020.*Book the plumber/,
  )

  await changeMember(club, latecomer, { entitled: false })
  await club.ok('DELETE', `/members/${latecomer}`)
  assert.equal(
    (await signedMinutes(vote)).file.notes[0].restated.find((one) => one.field === 'presence').id,
    latecomer,
  )
  for (const one of [next, id]) await club.ok('DELETE', `/meetings/${one}`)
  assert.equal((await club.db.sql`select from plenum.minutes_note where meeting_id = ${id}`).count, 0)
})
