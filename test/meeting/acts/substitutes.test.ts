import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { houseRules } from '../../support/assembly.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { motion, occurrences, RealMeeting } from '../../support/real-meeting.ts'
import { flat } from '../../support/society.ts'

const { club, members, mails } = await openMailingClub(['-rate', '0'])
const [flo] = await club.addMembers([
  { name: 'Flo', email: 'flo@example.org', entitled: false, isVoteless: true },
])
const ids = {
  ...Object.fromEntries(['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name, n) => [name, members[n]])),
  Flo: flo,
}
await club.db.sql`update plenum.activity set done_at = done_at - interval '15 days'`

const seat = (name: string, delegate: string, more = {}) => ({
  type: 'roll',
  user: ids[name],
  entitled: true,
  replaces: ids[delegate],
  ...more,
})
const motions = (...titles: string[]) => titles.map((title) => motion(title, `${title} are bought.`))
const boxed = ({ acts }) =>
  acts.flatMap(({ kind, name, boxedAt }) => (boxedAt ? [[kind, name, boxedAt.length]] : []))

test('a substitute has the shares and the class of each delegate in turn, and the minutes have a sentence for each', async () => {
  const meeting = new RealMeeting(club, ids)
  const north = { class: { name: 'North', members: [ids.Ada, ids.Bo, ids.Cy] } }
  const ordinary = { ...houseRules.majorities.ordinary, by: 'shares' }
  const items = [
    ...motions('Oars', 'Sails'),
    motion('Maps', 'Maps are bought.', { draft: { kind: 'motion', question: 'Maps', ...north } }),
  ]
  await meeting.call(items, { majorities: { ordinary } })
  await meeting.give({
    type: 'weights',
    weights: members.map((user, n) => ({ user, weight: String(n + 2) })),
  })
  await meeting.open('Ada', 'Bo', 'Flo')
  async function decide(title: string, terms = {}): Promise<string[]> {
    const votes = ['Ada', 'Bo', 'Flo'].map((name) => ({ member: ids[name], answer: Number(name === 'Bo') }))
    return (await meeting.count(title, { mode: 'named', ...terms }, { votes })).shares.tally
  }
  await meeting.give(seat('Flo', 'Ed'))
  assert.deepEqual(await decide('Oars'), ['8', '3', '0'])
  await meeting.give(seat('Ed', 'Flo', { confirmed: true }), seat('Flo', 'Di'))
  assert.deepEqual(await decide('Sails'), ['7', '3', '0'])
  await meeting.give(seat('Di', 'Flo', { confirmed: true }), seat('Flo', 'Cy'))
  assert.deepEqual(await decide('Maps', north), ['6', '3', '0'])
  assert.match(await mails(), /^ed@example.org: .*Olga gave the place of Ed to Flo, who votes instead\./m)

  const { short, facts, extract } = await meeting.finish()
  assert.match(
    flat(short),
    /Flo took the place of Ed\. 1\W+Oars.* Ed took their place back from Flo\. Flo took the place of Di\. 2\W+Sails.* Flo took the place of Cy\. 3\W+Maps/,
  )
  assert.deepEqual(
    ['took the place', 'took their place back'].map((words) => occurrences(short, words)),
    [3, 2],
  )
  assert.deepEqual(
    facts.acts.filter(({ isBeforeOpening, toldAt, boxedAt }) => !isBeforeOpening && (toldAt ?? boxedAt)),
    [],
    short,
  )
  assert.doesNotMatch(await extract('Sails'), /Flo/)
})

test('a delegate who was present, and the proxies that they held, get a box while that could matter', async () => {
  const meeting = new RealMeeting(club, ids)
  await meeting.call(motions('Oars', 'Sails'))
  await meeting.open('Ada', 'Bo', 'Cy', 'Flo')
  await meeting.give({ type: 'mandate', principal: ids.Ed, holder: ids.Cy })
  await mails()
  await meeting.give(seat('Flo', 'Cy', { confirmed: true }))
  const sent = await mails()
  for (const to of ['cy', 'ed'])
    assert.match(
      sent,
      new RegExp(`^${to}@example.org: .*place of Cy to Flo.* Cy can no longer vote for Ed\\.`, 'm'),
    )
  assert.equal(occurrences(sent, 'place of Cy'), 2)
  await meeting.hands('Oars', [2, 1, 0])
  await meeting.give(seat('Cy', 'Flo', { confirmed: true }), {
    type: 'mandate',
    principal: ids.Ed,
    holder: ids.Cy,
  })
  await meeting.hands('Sails', [2, 1, 1])

  const { short, facts } = await meeting.finish()
  assert.deepEqual(boxed(facts), [
    ['displaced', 'Cy', 1],
    ['holderGone', 'Ed', 1],
  ])
  assert.match(
    flat(short),
    /One member had no vote although present.* Olga gave the place of Cy to a substitute\./,
  )
})

test('a substitute does not discharge the delegate whose place they have, and the minutes name both', async () => {
  const meeting = new RealMeeting(club, ids)
  const bar = { barred: [ids.Bo] }
  await meeting.call([
    motion('Discharge', 'Bo is discharged.', { draft: { kind: 'motion', question: 'Discharge', ...bar } }),
  ])
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Flo')
  await meeting.give(seat('Flo', 'Bo', { confirmed: true }))
  await meeting.hands('Discharge', [2, 1, 0], bar)

  const { short, facts } = await meeting.finish()
  assert.equal(facts.polls[0].electors.length, 3)
  assert.match(flat(short), /Not allowed to vote on this: Bo and Flo\./)
  assert.deepEqual(boxed(facts), [])
})

test('a decision gets a box if the delegate was back while the substitute had the place', async () => {
  const meeting = new RealMeeting(club, ids)
  // The minutes have the times of arrivals in whole seconds.
  const arrive = (name: string) => meeting.arrive(name).then(() => sleep(1100))
  await meeting.call(motions('Oars', 'Sails', 'Maps'))
  await meeting.open('Ada', 'Bo', 'Flo')
  await meeting.give(seat('Flo', 'Di'))
  await meeting.hands('Oars', [2, 1, 0])
  await arrive('Di')
  await meeting.hands('Sails', [2, 1, 0])
  await meeting.give(seat('Di', 'Flo', { confirmed: true }))
  await meeting.hands('Maps', [2, 1, 0])

  const { short, facts } = await meeting.finish()
  assert.deepEqual(boxed(facts), [['displaced', 'Di', 1]])
  assert.match(flat(short), /Sails are bought.*Olga gave the place of Di to a substitute\..*Maps/)
})

test('handing a place back ends the substitute’s proxies without a box, and all sittings count as taking part', async () => {
  const meeting = new RealMeeting(club, ids)
  await meeting.call(motions('Oars', 'Sails'))
  await meeting.open('Ada', 'Flo')
  await meeting.give(seat('Flo', 'Cy'), { type: 'mandate', principal: ids.Ed, holder: ids.Flo })
  await meeting.hands('Oars', [2, 1, 0])
  await meeting.give({ type: 'adjourn' }, seat('Cy', 'Flo', { confirmed: true }))
  await meeting.arrive('Ada', 'Bo', 'Cy', 'Di')
  await meeting.give({ type: 'resume' })
  await meeting.hands('Sails', [2, 1, 1])

  const { short, facts } = await meeting.finish()
  assert.deepEqual(boxed(facts), [])
  assert.match(flat(short), /4 of 5 voting members took part.* Olga ended the proxy of Ed\./)
})
