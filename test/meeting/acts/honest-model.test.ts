// Seeded meetings and votes that are close and untidy, but honest. None may get a box. The long form holds a hundred.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ask, houseRules } from '../../support/assembly.ts'
import { isLong } from '../../support/long-form.ts'
import { answersOf, makeLongVote } from '../../support/long-vote.ts'
import { changeMember } from '../../support/organisers.ts'
import { countsOf, enterPost, totals } from '../../support/postal.ts'
import { Random, seed } from '../../support/random.ts'
import { election, motion } from '../../support/real-meeting.ts'
import { openSociety } from '../../support/society.ts'
import { until } from '../../support/until.ts'

const { club, ids, names, ageLog, handOutLinks, call, callByPost, read } = await openSociety()
const random = new Random(seed)
const rounds = isLong ? 20 : 1
const others = (): string[] => random.shuffled(names.slice(1))
const newcomers: number[] = []
let changes = 0

/** Members join, resign and get new addresses. */
async function keepList(): Promise<void> {
  if (newcomers.length > 0 && random.chance(0.6))
    await changeMember(club, newcomers.shift(), { entitled: false })
  if (random.chance(0.7)) newcomers.push(...(await club.addMembers([{ name: `Newcomer ${++changes}` }])))
  if (random.chance(0.4)) await changeMember(club, ids.Ed, { email: `ed${++changes}@example.org` })
}

/** The votes of two sides, of which one is just ahead. */
const closeSplit = (voters: number): number[] =>
  random.shuffled([Math.floor(voters / 2) + 1, Math.ceil(voters / 2) - 1])

const scenes = {
  async 'a meeting in a hall'() {
    const rules = { mandates: { ...houseRules.mandates, presence: random.pick(['suspends', 'revokes']) } }
    const items = [
      motion('Accounts', 'The accounts are accepted.'),
      motion('Lights', 'Floodlights are bought.'),
    ]
    const { meeting, open, finish } = await call({ rules, items })
    await keepList()
    const [absent, late, ...rest] = others()
    const present = ['Ada', ...rest.slice(0, 6 + random.below(3))]
    const principals = rest.slice(-1 - random.below(3))
    for (const [n, name] of principals.entries())
      await meeting.give({ type: 'mandate', principal: ids[name], holder: ids[present[n]] })
    await open(...present, absent)
    await meeting.give({ type: 'checkin', user: ids[absent], way: null, wasMistake: true })
    await meeting.declare('Accounts', { result: 'carried' })
    if (random.chance(0.4)) await meeting.arrive(principals[0])
    if (random.chance(0.4))
      for (const entitled of [false, true])
        await meeting.give({ type: 'roll', user: ids[present[5]], entitled, reason: 'A slip' })
    const [yes, no] = closeSplit(present.length + principals.length)
    await meeting.put('Lights', { manner: 'hands' }, async (poll) => {
      const enter = (...tally: number[]) => meeting.give({ type: 'papercount', poll, ...totals(tally) })
      const comesLate = random.chance(0.5)
      await (comesLate ? enter(yes, no, 0).then(() => meeting.arrive(late)) : enter(yes - 1, no - 1, 0))
      await enter(yes, no, Number(comesLate))
      await meeting.give({ type: 'confirmcount', poll, version: 2 })
    })
    return [await finish()]
  },

  async 'a meeting online'() {
    // A new address ends Ed's link.
    const connected = others().filter((name) => name !== 'Ed')
    const { meeting, hold, open, finish } = await call({ online: ['Ada', ...connected.slice(0, 5)] })
    await keepList()
    await open()
    const votes = random.pick(['yyynn', 'nnnyy'])
    if (random.chance(0.7)) await hold(votes.slice(0, random.below(3)), 'abortpoll')
    else
      await hold(votes, 'endpoll').then(() => meeting.on('Lights', 'annul', { reason: 'The line dropped' }))
    await hold(votes, 'endpoll')
    return [await finish()]
  },

  async 'a newly elected committee'() {
    const [winner, loser, ...staying] = others().slice(0, 5)
    const membersWith = (name: string): number[] => ['Ada', ...staying, name].map((one) => ids[one])
    const { id: group } = await club.ok('POST', '/groups', {
      name: `Committee ${++changes}`,
      members: membersWith(loser),
    })
    await club.db.sql`update plenum.poll set ended_at = ended_at - interval '1 year'`
    const general = await call({ items: [election('Treasurer')] })
    await general.open(...names)
    await general.meeting.nominate('Treasurer', winner)
    const terms = { kind: 'election', answers: [winner], election: { method: 'limited', seats: 1 } }
    await general.meeting.declare('Treasurer', { result: 'elected', winners: [0] }, terms)
    const elected = await general.finish()
    const update = () => club.ok('PUT', `/groups/${group}`, { members: membersWith(winner) })
    if (random.chance(0.5)) await update()
    const { meeting, open, finish } = await call({ plan: { group, title: 'Committee' } })
    await update()
    const arrival = { type: 'checkin', user: ids[winner], way: 'paper' }
    await until('the desk knows the winner', async () => (await ask(meeting.desk, arrival)) === 'done')
    await open('Ada', ...staying)
    await meeting.hands('Lights', [...closeSplit(5), 0])
    const first = await finish()
    assert.deepEqual(
      first.acts
        .filter(({ member }) => [ids[winner], ids[loser]].includes(member))
        .filter(({ after }) => after !== undefined)
        .map(({ kind }) => kind),
      ['elected', 'elected'],
    )
    assert.doesNotMatch(first.short, /recently/)
    return [elected, first]
  },

  async 'a vote without a meeting'() {
    const vote = await makeLongVote(club, { chair: ids.Ada, phase: 'waiting' })
    await handOutLinks(vote.id)
    await keepList()
    await handOutLinks(vote.id)
    await vote.begin()
    if (newcomers.length > 0) {
      const member = newcomers.shift()
      await changeMember(club, member, { entitled: false })
      await vote.desk('elector', { member, entitled: false, reason: 'Has resigned' })
    }
    const [yes] = closeSplit(9)
    const receivedOn = new Date().toISOString().slice(0, 10)
    for (const [n, name] of others().slice(0, 9).entries())
      if (random.chance(0.3))
        await vote.desk('paper', { member: ids[name], receivedOn, answers: answersOf([Number(n >= yes)]) })
      else await vote.cast(ids[name], Number(n >= yes))
    await vote.end()
    return [await read(vote)]
  },

  async 'a postal election'() {
    const people = await callByPost()
    const { vote } = people
    const [wrong, ...voters] = others().map((name) => ids[name])
    for (const [n, member] of voters.slice(0, 4).entries()) await people.cast(member, [n % 2, 1 - (n % 2)])
    await vote.timeUp()
    await vote.reaches('collecting')
    await vote.desk('slips', { add: [wrong] })
    await vote.desk('slips', { remove: [wrong] })
    const [one, other] = closeSplit(7)
    await enterPost(vote, voters.slice(3 + random.below(2), 11), totals([one - 1, other - 1], 2))
    await vote.desk('postcount', countsOf(totals([one, other])))
    if (random.chance(0.5)) await vote.as(ids.Ada, 'postconfirm', { version: 2 })
    else await vote.desk('postconfirm', { version: 2, witness: random.pick(['Zoe', '']) })
    return [await read(vote)]
  },
}

for (let round = 1; round <= rounds; round++)
  for (const [name, hold] of Object.entries(scenes))
    test(`${name} gets no box, round ${round}`, async () => {
      await ageLog()
      await keepList()
      const all = await hold()
      assert.ok(all.at(-1).acts.length > 0, 'officers have done something')
      for (const { acts, boxes, short } of all) {
        assert.deepEqual([acts.filter(({ boxedAt }) => boxedAt), boxes], [[], []], short)
        assert.doesNotMatch(short, /could have|took the right|made entries/)
      }
    })
