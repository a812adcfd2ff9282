// What else programs did with 61c43004, which is 0.5.0: narrower tokens, the members and the turnout by /api/v1, a chat's
// webhook, further lists, sub-items, declared outcomes and the short minutes.
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { after, before, test } from 'node:test'
import { Club, inDays, names, no, until, yes } from './client.js'

export function run(machine) {
  const club = new Club(machine)
  const calls = []
  const chat = createServer((request, response) => {
    void text(request).then((body) => {
      calls.push({ headers: request.headers, body: JSON.parse(body) })
      response.writeHead(200, { connection: 'close' }).end()
    })
  })
  let website

  before(async () => {
    await once(chat.listen(0, '127.0.0.1'), 'listening')
    await club.open()
    await club.stop()
    club.flags.push('-webhook', `http://127.0.0.1:${chat.address().port}/hook`)
    await club.start()
    website = await club.run(0, 'token', 'Website', '-no-groups')
  })
  after(async () => {
    chat.close()
    await club.close()
  })

  async function v1(path, token = website, status = 200) {
    const headers = { authorization: `Bearer ${token}`, connection: 'close' }
    const response = await fetch(`${club.origin}/api/v1${path}`, { headers })
    const json = await response.json()
    assert.equal(response.status, status, JSON.stringify(json))
    return json
  }

  const resultOf = ({ id }) => until('there is a result', async () => (await v1(`/meetings/${id}`)).result)

  test('help takes a command, or lists every flag', async () => {
    assert.match(await club.runBare(0, 'help', 'import'), /-header/)
    assert.match(await club.runBare(0, 'help', 'all'), /-signin-no-email/)
  })

  test('only a token that was made for it reads the members, in pages', async () => {
    assert.equal((await v1('/members', website, 403)).error, 'membersHidden')
    const token = await club.run(0, 'token', 'Register', '-members')
    const first = await v1('/members?limit=3', token)
    const rest = await v1(`/members?cursor=${encodeURIComponent(first.next)}`, token)
    assert.equal(rest.next, null)
    assert.deepEqual(
      [...first.members, ...rest.members].map(({ name, status }) => `${name} ${status}`).toSorted(),
      names.map((name) => `${name} voting`),
    )
  })

  test('a program follows the turnout and reads the wording, and a chat gets only a text', async () => {
    const vote = await club.openVote()
    await vote.answer('Ben', no)
    const { count, entitled } = (await v1(`/meetings/${vote.id}/turnout`)).turnout
    assert.deepEqual([count, entitled], [1, 5])
    for (const name of ['Cem', 'Dora', 'Eva']) await vote.answer(name, yes)
    const { association, title, questions } = await resultOf(vote)
    assert.deepEqual([association, title, questions[0].verdict], ['Rowing Club', 'Boat', 'carried'])
    assert.equal((await v1(`/meetings/${vote.id}/turnout`)).turnout, null)
    const [listed] = (await v1('/decisions')).decisions
    for (const { outcome, words, figures, remarks, warnings } of [listed.decision, questions[0].decision]) {
      assert.deepEqual([typeof outcome, typeof words], ['string', 'string'])
      assert.match(figures, /3.*1/)
      assert.ok(Array.isArray(remarks) && Array.isArray(warnings))
    }
    const { headers, body } = await until('the chat gets the result', () =>
      calls.find((call) => call.body.text.includes(questions[0].decision.figures)),
    )
    assert.deepEqual(Object.keys(body), ['text'])
    assert.equal(headers['webhook-signature'], undefined)
  })

  test('a meeting takes sub-items in one vote, declares an outcome, and has short minutes', async () => {
    const meeting = await club.schedule('Annual meeting', 0)
    const chair = await meeting.join('Ada')
    const motion = (title, words, level) => ({ kind: 'motion', title, text: words, level })
    await chair.give({
      type: 'items',
      items: [
        { title: 'Shelves' },
        motion('Buy', 'We buy shelves.', 2),
        motion('Paint', 'We paint them.', 2),
        motion('Dues', 'The dues are doubled.', 1),
      ],
    })
    await chair.give({ type: 'open' })
    await chair.sees('assembly', ({ forecast }) => !forecast)
    const put = { type: 'newpoll', kind: 'motion', minutes: 5, anyway: true }
    await chair.give({ ...put, question: 'Both?', item: 1, items: [2, 3] })
    await chair.give({ type: 'vote', question: 'Both?', vote: yes })
    await chair.sees('pollend')
    await chair.give({ ...put, question: 'Dues', item: 4, declared: { result: 'rejected' } })
    await chair.give({ type: 'minute', item: 4, text: 'A recess followed.' })
    await chair.give({ type: 'finish' })
    const { format, facts } = await meeting.minutes()
    assert.match(format, /^plenum-minutes-\d+$/)
    const [joint, declared] = facts.polls.map(({ decision }) => decision)
    assert.deepEqual([joint.items.length, joint.outcome.carried], [2, true])
    assert.equal(declared.outcome.declared.result, 'rejected')
    const short = await meeting.get('Ben', 'minutes.txt?form=short')
    assert.match(short, /We buy shelves\..*We paint them\..*The dues are doubled\..*A recess followed\./s)
    assert.ok(short.length < (await meeting.get('Ben', 'minutes.txt')).length)
  })

  test('an import takes the row of headings, and a project’s list of voters', async () => {
    const token = await club.run(0, 'token', 'Check', '-members')
    const members = async () => (await v1('/members', token)).members
    const rows = [`Printed on,${inDays(0).slice(0, 10)}`, 'Name,Email', 'Finn,finn@example.org']
    await club.run(0, 'import', await club.file('titled.csv', rows.join('\n')), '-header', '2', '-add')
    assert.equal((await members()).find(({ name }) => name === 'Finn').email, 'finn@example.org')
    const voters = await club.file('voters.yaml', 'eligible_voters:\n  - gus\n  - hana\n')
    await club.run(0, 'import', voters, '-add')
    assert.deepEqual((await members()).flatMap(({ account }) => account ?? []).toSorted(), ['gus', 'hana'])
  })
}
