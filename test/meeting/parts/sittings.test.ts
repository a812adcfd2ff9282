import assert from 'node:assert/strict'
import { resolve } from 'node:path'
import { after, test } from 'node:test'
import { systemLine } from '../../../src/meeting/model/lines.ts'
import { signingFlags } from '../../releases/evening.ts'
import { prepareMeeting, signedMinutes } from '../../support/advance.ts'
import { ask, houseRules, toldOf } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { decisionsOf } from '../../support/decisions.ts'
import { connect } from '../../support/meeting-client.ts'
import { passNight } from '../../support/overnight.ts'
import { until } from '../../support/until.ts'
import { sealedAgain, signer, verifyBoth } from '../../support/verifiers.ts'

const flags = ['-rate', '0', ...(await signingFlags())]
const club = await openAssociation({ after }, flags)
await club.ok('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', organiser: 'Sue' })
const [ada, bo, cy, di, ed, flo] = await club.addMembers(
  ['Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Flo'].map((name) => ({ name, email: `${name}@example.org` })),
)

const [adjourn, resume] = [{ type: 'adjourn' }, { type: 'resume' }]
const inHall = (...members) => members.map((user) => ({ type: 'checkin', user, way: 'paper' }))
const titles = ['Roof', 'Boat', 'Oars']
const carry = (item: number) => ({
  ...{ type: 'newpoll', kind: 'motion', question: titles[item - 1], minutes: 5, item, purpose: 'motion' },
  declared: { result: 'carried' },
})
const dayText = (moment: string): string =>
  new Date(moment).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' })
const decide = (item: number) => [{ type: 'goto', item }, carry(item)]

/** Three of the six are a quorum, which lasts. On the first day four are there, and decide the first motion. */
async function openCongress() {
  const quorum = { ...houseRules.quorum, at: 'opening' }
  const {
    id,
    desk: first,
    vote,
  } = await prepareMeeting(club, {
    chair: ada,
    items: titles.map((title) => ({ kind: 'motion', title, text: `We buy the ${title}.` })),
    rules: { ...houseRules, quorum, advance: undefined },
  })
  const keys = await club.keys(id)
  const congress = {
    id,
    desk: first,
    async give(...commands): Promise<void> {
      for (const command of commands.flat())
        assert.equal(await ask(congress.desk, command), 'done', JSON.stringify(command))
    },
    async page(member: number, entry: string) {
      const path = `/ws/meeting/${id}/${keys.get(member)}/0?page=${entry}`
      const page = await connect(club.plenum, path, { protocols: ['plenum.v1'] })
      await page.next('messages')
      return page
    },
    async restart(meanwhile = async () => {}): Promise<void> {
      await club.plenum.kill()
      await meanwhile()
      await club.start(flags)
      congress.desk = await club.join(id, ada)
    },
    night: () => congress.restart(() => passNight(club.db.sql, id)),
    async finish() {
      await congress.give({ type: 'finish' })
      return await signedMinutes(vote)
    },
    async read(file: string): Promise<string> {
      const { text } = await club.request('GET', `/meeting/${id}/${keys.get(ada)}/minutes${file}`, {})
      return text.replace(/\\n|\s+/g, ' ')
    },
  }
  await congress.page(bo, 'opened')
  await congress.give(inHall(cy, di), { type: 'open' }, decide(1))
  await first.next('pollend')
  return congress
}

test('the second day has its own attendance, quorum and date', async () => {
  const congress = await openCongress()
  await congress.give(adjourn)
  await congress.night()
  assert.equal(await ask(congress.desk, carry(2)), 'The meeting is adjourned')
  await congress.give(inHall(ed), resume)
  await congress.restart()
  const page = await congress.page(bo, 'reconnected')
  await toldOf(page, 'sitting', ({ isAsked }) => isAsked === true)
  assert.match(await ask(congress.desk, carry(2)), /quorum/)
  assert.equal(await ask(page, { type: 'back' }), 'done')
  await congress.give(decide(2))
  const { file } = await congress.finish()

  const { adjournments, attendance, opened } = file.facts
  const [{ at, resumed }] = adjournments
  const [, second] = attendance.find(({ id }) => id === bo).stays
  assert.ok(second.came >= resumed)
  assert.deepEqual(
    attendance.filter(({ stays }) => stays.at(-1).went === at).map(({ name }) => name),
    ['Cy', 'Di'],
  )
  const sitting =
    /resumed at [\d:]+\. Highest attendance in this sitting: 3 present, of 6\. That was a quorum\./
  const order = new RegExp(
    `We buy the Roof.*adjourned on .* at [\\d:]+\\. .*day, .*${sitting.source}.*We buy the Boat`,
  )
  assert.match(await congress.read('.txt?form=short'), order)
  assert.match(await congress.read('.txt'), order)
  const [ofFirst, ofSecond] = [
    await congress.read('.extract.json?item=1'),
    await congress.read('.extract.json?item=2'),
  ]
  assert.ok(ofFirst.includes(`In the sitting of ${dayText(opened)}`) && !sitting.test(ofFirst), ofFirst)
  assert.ok(ofSecond.includes(`In the sitting of ${dayText(resumed)}`) && sitting.test(ofSecond), ofSecond)
  const listed = async () => (await decisionsOf(club)).filter(({ meeting }) => meeting === congress.id)
  await until('the decisions are listed', async () => (await listed()).length > 0)
  assert.deepEqual(
    (await listed()).map(({ day }) => day),
    [opened, resumed].map((moment) => new Date(moment).toISOString().slice(0, 10)),
  )
})

test('both verifiers let a quorum outlast a short break, and no long one', async () => {
  const congress = await openCongress()
  await congress.give({ type: 'goto', item: 2 }, adjourn, resume, carry(2))
  const { file } = await congress.finish()
  assert.match(
    await congress.read('.txt?form=short'),
    /Boat.*adjourned at .*earlier quorum still applied\. .*Boat/,
  )
  function withLine({ text }) {
    const copy = structuredClone(file)
    copy.lines.find((line) => line.text === 'The meeting was resumed by Ada').text = text
    // A digest may stand after that line, and would give the change away.
    for (const line of copy.lines) if (line.text.startsWith('Digest up to here')) line.text = 'Sealed'
    return sealedAgain(copy, (facts) => (facts.key = signer.key))
  }
  assert.equal((await verifyBoth(withLine(systemLine('resumed', { by: 'Bo' })))).status, 0)
  const { status, texts } = await verifyBoth(withLine(systemLine('quorumLapsed')))
  assert.equal(status, 1)
  for (const text of texts) assert.match(text, /quorum is not that of the rules/)
})

test('a chair who forgot to adjourn says so afterwards, and this morning’s arrivals stay', async () => {
  const congress = await openCongress()
  await congress.night()
  await toldOf(congress.desk, 'silence', (silence) => silence?.checkedIn === 2)
  await congress.give(inHall(di, flo), { type: 'goto', item: 2 })
  await congress.restart()
  await toldOf(congress.desk, 'silence', (silence) => silence?.checkedIn === 1)
  assert.match(await ask(congress.desk, carry(2)), /send wasadjourned/)
  await congress.give({ type: 'wasadjourned', yes: true, minutes: 20 }, carry(2))
  const { polls, adjournments } = (await congress.finish()).file.facts
  assert.deepEqual(
    polls.map(({ decision }) => decision.census.present),
    [4, 3],
  )
  assert.equal(Date.parse(adjournments[0].at) - Date.parse(polls[0].ended), 20 * 60_000)
  assert.match(
    await congress.read('.txt?form=short'),
    /Roof.*Ada stated afterwards that the meeting had been adjourned on .*Boat/,
  )
  const [short, full] = [await congress.read('.txt?form=short'), await congress.read('.txt')]
  const [, day, time] = /had been adjourned on (.*?) at ([\d:]+)/.exec(short)
  const ended = `until ${day}, ${time}`
  assert.ok(short.includes(`Cy (${ended})`), short)
  for (const name of ['Cy', 'Di']) assert.match(full, new RegExp(`${name}\\W+yes\\W+${ended}`))
})

test('a second silence leaves the time of the first, which nobody has answered', async () => {
  const congress = await openCongress()
  await congress.night()
  await toldOf(congress.desk, 'silence')
  await congress.give(inHall(flo))
  await congress.night()
  await toldOf(congress.desk, 'silence', (silence) => silence?.checkedIn === 3)
  await congress.give({ type: 'wasadjourned', yes: true, minutes: 20 })
  const { polls, adjournments } = (await congress.finish()).file.facts
  assert.equal(Date.parse(adjournments[0].at) - Date.parse(polls[0].ended), 20 * 60_000)
})

test('undoing this morning’s check-in leaves yesterday’s', async () => {
  const congress = await openCongress()
  await congress.night()
  await toldOf(congress.desk, 'silence')
  await congress.give(inHall(cy), { type: 'checkin', user: cy, way: null, wasMistake: true })
  await congress.give({ type: 'wasadjourned', yes: true })
  const { attendance } = (await congress.finish()).file.facts
  assert.deepEqual(
    attendance.find(({ id }) => id === cy).stays.map(({ undone }) => undone?.by),
    [undefined, 'Ada'],
  )
  assert.doesNotMatch(await congress.read('.extract.json?item=1'), /mistake/)
})

test('if everybody stayed, the chair is not asked again, and the minutes have the statement and the day', async () => {
  const congress = await openCongress()
  await congress.night()
  await toldOf(congress.desk, 'silence')
  await congress.give({ type: 'wasadjourned', yes: false })
  await congress.restart()
  await congress.give(decide(2))
  const { adjournments, silences, opened } = (await congress.finish()).file.facts
  assert.equal(adjournments, undefined)
  const statement = /Ada stated on .* that everybody had stayed/
  for (const form of ['.txt', '.txt?form=short'])
    assert.match(
      await congress.read(form),
      new RegExp(`We buy the Roof.*${statement.source}.*We buy the Boat`),
    )
  const ofFirst = await congress.read('.extract.json?item=1')
  const ofSecond = await congress.read('.extract.json?item=2')
  assert.ok(ofFirst.includes(`In the sitting of ${dayText(opened)}`) && !statement.test(ofFirst), ofFirst)
  assert.match(ofSecond, new RegExp(`${statement.source}.*In the sitting of ${dayText(silences[0].at)}`))
})

test('a night counts although the server’s laptop was closed', async () => {
  const congress = await openCongress()
  club.env = { NODE_OPTIONS: `--require=${resolve('test/support/overslept.cjs')}` }
  await congress.restart()
  await congress.give(adjourn)
  await passNight(club.db.sql, congress.id)
  club.plenum.signal('SIGURG')
  await congress.give(inHall(ed), resume)
  assert.match(await ask(congress.desk, carry(2)), /quorum/)
})

test('the short minutes name the end of the first day once for all who did not come back', async () => {
  const congress = await openCongress()
  await congress.give(adjourn)
  await congress.night()
  await congress.give(inHall(ed, flo), resume, decide(2))
  await congress.finish()
  assert.match(
    await congress.read('.txt?form=short'),
    /Present: Ada \(chair\), [^;]*; until [^;(]*: Bo, Cy, Di\./,
  )
})
