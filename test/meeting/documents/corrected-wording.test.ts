// Ada takes the minutes, and corrects decisions in favour of her own side. Each test says what a member and a bank then see.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { toldOf } from '../../support/assembly.ts'
import { decisionsOf } from '../../support/decisions.ts'
import { fetch } from '../../support/fetch.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { motion, RealMeeting, report } from '../../support/real-meeting.ts'
import { verifyBoth } from '../../support/verifiers.ts'

const { club, members, mails } = await openMailingClub(['-rate', '0'])
const [Ada, Bo, Cy] = members

/** Holds a meeting round a table with one decision. */
async function hold(item, { question = item.title, tally = [2, 1, 0], isInvited = false } = {}) {
  const meeting = new RealMeeting(club, { Ada, Bo, Cy })
  await meeting.call([item], {}, { table: { items: [] } })
  const { id } = meeting
  if (isInvited) await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  await mails()
  await meeting.open('Ada', 'Bo', 'Cy')
  await meeting.hands(item.title, tally, { purpose: 'motion', question })
  const { facts } = await meeting.finish()
  const path = `/meeting/${id}/${(await club.keys(id)).get(Ada)}/minutes`
  const read = async (page) => (await club.request('GET', path + page, {})).text.replace(/\s+/g, ' ')
  const post = (page, form = {}) =>
    club.request(
      'POST',
      path + page,
      { origin: club.origin },
      Buffer.from(new URLSearchParams(form).toString()),
    )
  return {
    meeting,
    facts,
    path,
    read,
    post,
    short: () => read('.txt?form=short'),
    extract: async () => JSON.parse(await read('.extract.json?item=1')).extract.text.replace(/\s+/g, ' '),
    listed: async () => JSON.stringify((await decisionsOf(club)).filter((one) => one.meeting === id)),
    published: async () => JSON.stringify((await club.ok('GET', `/meetings/${id}/published`)).result),
    async send() {
      await post('.mails')
      return await mails()
    },
    async reword(words) {
      const [, seen] = /name="seen" value="(\w+)"/.exec(await read('.write')) ?? []
      return await post('.write', { seen, [`wording-${facts.polls[0].id}`]: words })
    },
  }
}

test('a sum that is raised before the sending is marked everywhere, and proofs have the old one', async () => {
  const held = await hold(motion('Ada gets £300', ''))
  assert.equal((await held.reword('=Ada gets <b>£900')).status, 303)
  const word = await fetch(`${club.origin}${held.path}.docx?form=short`)
  const forMembers = {
    preview: await (await fetch(`${club.origin}${held.path}.send`)).text(),
    page: await held.read('?form=short'),
    word: strFromU8(unzipSync(new Uint8Array(await word.arrayBuffer()))['word/document.xml']),
    table: await held.read('.questions.csv'),
    list: await held.listed(),
    mail: await held.send(),
  }
  for (const [name, told] of Object.entries(forMembers)) {
    assert.match(told, /£900.*Wording corrected by Ada on \d/s, name)
    assert.doesNotMatch(told, /£300/, name)
  }
  assert.doesNotMatch(forMembers.preview + forMembers.page + forMembers.word, /<b>£/)
  assert.match(forMembers.table, /'=Ada gets/)
  assert.match(await held.published(), /£900.*Wording corrected on \d/)
  assert.doesNotMatch(await held.published(), /by Ada|£300/)
  for (const proof of [await held.extract(), await held.read('.txt')])
    assert.match(proof, /£900.*Wording corrected by Ada.*Earlier wording: “Ada gets £300”/)

  const file = (await club.request('GET', `${held.path}.json`, {})).text
  const minutes = JSON.parse(file)
  assert.deepEqual([minutes.format, minutes.facts], ['plenum-minutes-8', held.facts])
  const { status, texts } = await verifyBoth(minutes, { digest: minutes.notes[0].replaces })
  assert.equal(status, 0)
  for (const said of texts)
    assert.match(
      said,
      /Restated by "Ada".*wording \d+ "Ada gets £300" is .*£900.*words of a decision were restated/s,
    )
  assert.equal((await verifyBoth({ ...minutes, format: 'plenum-minutes-7' })).status, 1)
})

test('a decision that is reversed after the sending has the old words in every outlet', async () => {
  const held = await hold(report('Hut'), { question: 'The hut is sold.', isInvited: true })
  await held.send()
  await held.reword('The hut is not sold.')
  for (const outlet of ['short', 'extract', 'listed', 'published', 'send'])
    assert.match(
      await held[outlet](),
      /is not sold.*Wording corrected.*Earlier wording: “The hut is sold.”/,
      outlet,
    )
})

test('words that were mailed stay on record, though they are put back and the meeting is finished anew', async () => {
  const held = await hold(motion('Bank', 'Ada signs alone.'))
  await held.reword('Ada signs with Bo.')
  assert.doesNotMatch(await held.send(), /alone/)
  await held.reword('Ada signs alone.')
  await held.meeting.give({ type: 'open' })
  await toldOf(held.meeting.desk, 'assembly')
  assert.equal((await held.meeting.finish()).facts.version, 2)
  for (const told of [await held.short(), await held.extract()])
    assert.match(told, /Resolved: Ada signs alone.*corrected by Ada.*Earlier wording: “Ada signs with Bo.”/)
})

test('a lost motion stays lost in any words, and an approval fixes them', async () => {
  const held = await hold(motion('Hens', 'Hens are allowed.'), { tally: [1, 2, 0] })
  await held.reword('Hens are banned.')
  await held.post('', { kind: 'approval' })
  assert.equal((await held.reword('Bees are banned.')).status, 409)
  assert.match(await held.short(), /Rejected: Hens are banned\. 1 for, 2 against.*Wording corrected by Ada/)
  assert.match(await held.extract(), /Rejected: Hens are banned.*Earlier wording: “Hens are allowed.”/)
})

test('a motion from the invitation is refused, and the form keeps what was typed', async () => {
  const held = await hold(motion('Fee', 'The fee is £40.'), { isInvited: true })
  const before = [await held.short(), await held.extract()]
  const { status, text } = await held.reword('The fee is £10.')
  assert.equal(status, 422)
  assert.match(text, /role="alert">Not saved[^<]*in the invitation.*>The fee is £10.<\/textarea>/s)
  assert.deepEqual([await held.short(), await held.extract()], before)
})
