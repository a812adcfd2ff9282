// What else programs did with 34cada25, which is 0.6.0: purposes, clauses and rivals, inherited terms, the votes that
// stand, counting a vote early, and members who may be stored twice.
import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { Club, no, until, yes } from './client.js'

const motion = (title, text, more) => ({ kind: 'motion', title, text, ...more })
const under = (relation, title, text) => motion(title, text, { level: 2, relation })

export function run(machine) {
  const club = new Club(machine)
  let token

  before(async () => {
    await club.open()
    token = await club.run(0, 'token', 'Website')
  })
  after(() => club.close())

  async function v1(path) {
    const headers = { authorization: `Bearer ${token}`, connection: 'close' }
    const response = await fetch(`${club.origin}/api/v1${path}`, { headers })
    assert.equal(response.status, 200)
    return await response.json()
  }

  test('clauses stand or fall with their motion, inherit its majority, and rivals are chosen between', async () => {
    const meeting = await club.schedule('Annual meeting', 0)
    const chair = await meeting.join('Ada')
    const items = [
      motion('Jetty', 'We build a jetty.'),
      under('clause', 'Oak', 'It is made of oak.'),
      under('clause', 'Lamps', 'It has lamps.'),
      motion('Sauna', 'We build a sauna.'),
      under('clause', 'Stove', 'It burns wood.'),
      under('independent', 'Survey', 'The shore is surveyed.'),
      { title: 'Oars' },
      under('rival', 'Red', 'The oars are red.'),
      under('rival', 'Blue', 'The oars are blue.'),
    ]
    const idOf = (title) => items.findIndex((item) => item.title === title) + 1
    async function put(question, purpose, vote, more) {
      const poll = { type: 'newpoll', kind: 'motion', minutes: 5, anyway: true }
      await chair.give({ ...poll, question, purpose, item: idOf(question), ...more })
      await chair.give({ type: 'vote', question, vote })
      const { data } = await chair.sees('pollend', (ended) => ended.question === question)
      assert.equal(data.purpose, purpose)
    }
    await chair.give({ type: 'items', items })
    const draft = { kind: 'motion', question: 'Jetty', majority: 'statutes' }
    await chair.give({ type: 'item', item: idOf('Jetty'), draft })
    await chair.give({ type: 'open' })
    await chair.sees('assembly', ({ forecast }) => !forecast)
    await put('Oak', 'clause', yes)
    await put('Lamps', 'clause', no)
    await put('Jetty', 'motion', yes)
    await put('Stove', 'clause', yes)
    await put('Survey', 'motion', yes)
    await put('Sauna', 'motion', no)
    const answers = ['Red', 'Blue']
    await put('Oars', 'choice', 1, { kind: 'choice', answers, items: answers.map(idOf) })
    await chair.give({ type: 'finish' })

    const { facts } = await meeting.minutes()
    const [oak, , jetty, stove] = facts.polls.map(({ decision }) => decision)
    assert.deepEqual([oak, jetty, stove].map(({ majority }) => majority.need.join('/')), ['2/3', '2/3', '1/2'])
    assert.deepEqual([oak.subjects[0].title, oak.subjects[0].headings], ['Oak', ['Jetty']])
    assert.equal(typeof facts.edition, 'number')
    const standing = (title) => facts.standings.votes.find((vote) => vote.items.includes(idOf(title)))
    assert.deepEqual(
      ['Oak', 'Stove', 'Survey'].map((title) => [standing(title).purpose, standing(title).whole]),
      [
        ['clause', 'included'],
        ['clause', 'failed'],
        ['motion', undefined],
      ],
    )
    assert.ok(Array.isArray(await meeting.get('organiser', 'minutes.warnings')))

    const listed = await until('the decisions are listed', async () => {
      const own = (await v1('/decisions')).decisions.filter((one) => one.meeting === Number(meeting.id))
      return own.length > 0 && own
    })
    const named = (name) => listed.find((one) => one.name === name)
    assert.equal(listed.length, 4)
    assert.deepEqual(
      ['Jetty', 'Sauna', 'Sauna: Survey'].map((name) => named(name).verdict),
      ['carried', 'rejected', 'carried'],
    )
    assert.match(named('Jetty').decision.words, /^We build a jetty\.\s+It is made of oak\.$/)
    assert.ok(listed.some(({ decision }) => decision.words === 'The oars are blue.'))
  })

  test('an officer counts a vote early, once it is decided', async () => {
    const vote = await club.openVote({ endsWhenDecided: false, showsTotals: true })
    const mayEnd = async () => Boolean((await vote.get('organiser', 'vote.desk')).mayEnd)
    await vote.answer('Ben', yes)
    assert.equal(await mayEnd(), false)
    assert.equal((await vote.post('organiser', 'vote.end', {}, 409)).code, 'tooEarlyToCount')
    for (const name of ['Cem', 'Dora']) await vote.answer(name, yes)
    assert.equal(await mayEnd(), true)
    await vote.post('organiser', 'vote.end', {})
    const { facts } = await vote.minutes()
    assert.deepEqual(facts.polls[0].decision.outcome.tally, [3, 0, 0])
    assert.equal(facts.long.incidents.find(({ type }) => type === 'endedEarly').cause, 'decided')
  })

  test('an organiser says whether two entries are one person', async () => {
    const usual = { number: null, entitled: true, left: null, weight: '1' }
    for (const name of ['Finn Ek', 'Gus Alm']) {
      const member = { ...usual, name, email: `${name.replace(' ', '.')}@example.org` }
      await club.api('POST', '/members', member)
      const { json } = await club.request(409, 'POST', '/organise/api/members', { ...member, differsFrom: [] })
      assert.equal(json.error, 'twin')
      await club.api('POST', '/members', member)
    }
    const { count, first } = await club.api('GET', '/twins')
    assert.equal(count, 2)
    assert.ok((await club.api('GET', '/needs')).some(({ kind }) => kind === 'twins'))
    for (const [one, other] of first)
      await club.api(one.name === 'Finn Ek' ? 'POST' : 'DELETE', `/twins/${one.id}/${other.id}`)
    assert.equal((await club.api('GET', '/twins')).count, 0)
    const { members } = await club.api('GET', '/members')
    const votesOf = (name) => members.filter((one) => one.name === name && one.entitled).length
    assert.deepEqual(['Finn Ek', 'Gus Alm'].map(votesOf), [1, 2])
  })
}
