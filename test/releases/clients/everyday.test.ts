// A program that follows the user docs of the last release: the common commands, a vote and a meeting.
import assert from 'node:assert/strict'
import { after, before, suite, test } from 'node:test'
import { createEmptyDatabase } from '../../support/association.ts'
import { Club, listOf, names, no, yes } from './client.ts'

suite('a program of the last release: everyday work', () => {
  const club = new Club()
  before(() => club.open())
  after(() => club.close())

  test('version, help, keygen and count', async () => {
    assert.match(await club.runBare(0, 'version'), /\d+\.\d+\.\d+/)
    await club.runBare(0, 'help')
    await club.runBare(2, 'nonsense')
    assert.match(await club.runBare(0, 'keygen'), /^-----BEGIN PRIVATE KEY-----/)
    const count = async (status, text) =>
      await club.runBare(
        status,
        'count',
        await club.file('ballots.csv', text),
        '-method',
        'scottish',
        '-json',
      )
    assert.deepEqual(JSON.parse(await count(0, 'Ann,Bo\n1,2\n2,1\n2,1')).elected, [2])
    await count(1, 'Ann,Bo\n1,2\n2,1')
    await count(2, '')
  })

  test('init, migrate and rehearse', async (t) => {
    const db = await createEmptyDatabase()
    t.after(() => db.drop())
    const flags = ['-dburl', db.url, '-origin', club.origin, '-listen', club.listen]
    assert.match(await club.runBare(0, 'init', ...flags), /\/organise#\S+/)
    await club.runBare(0, 'migrate', ...flags)
    await club.runBare(0, 'rehearse', '-members', '10', '-minutes', '0.05', ...flags)
  })

  test('check, health, status, import and members', async () => {
    for (const command of ['check', 'health', 'status']) await club.run(0, command)
    await club.run(0, 'import', await club.file('more.csv', listOf([...names, 'Finn'])), '-dry-run')
    const [heading, ...rows] = (await club.run(0, 'members')).replaceAll('"', '').split(/\r?\n/)
    assert.match(heading, /^number,name,email,entitled,left/)
    assert.deepEqual(
      rows.map((row) => row.split(',')[1]),
      names,
    )
  })

  test('a vote without a meeting, by its routes', async () => {
    const vote = await club.openVote()
    const { kind, phase, questions } = await vote.get('Ben', 'vote.json')
    assert.deepEqual(
      [kind, phase, questions[0].item, questions[0].question],
      ['long', 'open', 1, 'Buy a boat?'],
    )
    assert.equal((await vote.get('Ben', 'vote.desk', 403)).code, 'notOfficer')
    await club.request(404, 'GET', `/meeting/${vote.id}/${'0'.repeat(64)}/vote.json`)
    assert.equal((await vote.answer('Ben', no)).answers[0].choice, no)
    assert.equal((await vote.answer('Ben', yes, 409)).code, 'voteFinal')
    await vote.enterPaper('Eva', yes)
    for (const name of ['Cem', 'Dora']) await vote.answer(name, yes)
    await vote.reaches('over')
    const { tally, carried } = (await vote.get('Ben', 'vote.json')).results[0].outcome
    assert.deepEqual([tally, carried], [[3, 1, 0], true])
    const minutes = await vote.minutes()
    minutes.facts.polls[0].decision.outcome.tally[no]++
    await club.runBare(1, 'verify', await club.file('forged.json', JSON.stringify(minutes)))
    await club.runBare(2, 'verify', 'members.csv')
  })

  test('a meeting, with rules, agenda, mandate, kick, unban, admit, meetings and erase', async () => {
    const meeting = await club.schedule('Annual meeting', 0)
    const { id } = meeting
    await club.run(0, 'rules', id, 'fr')
    await club.run(0, 'agenda', id, await club.file('agenda.txt', '1. Welcome\n2. Dues\n3. Other business\n'))
    await club.run(0, 'mandate', id, 'Eva', 'Ben', 'by letter')
    await club.run(0, 'mandate', id, 'Eva', 'none')
    for (const command of ['kick', 'unban']) await club.run(0, command, id, 'Dora')
    await club.run(1, 'kick', id, 'Nobody')
    const [ada, ben, cem] = await Promise.all(['Ada', 'Ben', 'Cem'].map((name) => meeting.join(name)))
    await ada.give({ type: 'open' })
    await ada.sees('assembly', ({ forecast }) => !forecast)
    assert.match(await club.run(0, 'meetings'), /Annual meeting/)
    await club.run(0, 'admit', id, 'Eva')
    await club.run(1, 'erase', id)
    await ben.give({ type: 'message', message: 'Good evening' })
    const question = 'Raise the dues?'
    await ada.give({ type: 'newpoll', kind: 'motion', question, minutes: 5, item: 2 })
    await ben.sees('poll', (poll) => poll?.question === question)
    for (const one of [ada, ben, cem])
      await one.give({ type: 'vote', question, vote: one === cem ? no : yes })
    await ben.sees('pollend')
    await ada.give({ type: 'finish' })
    const { format, facts } = await meeting.minutes()
    // The upgrade step of 0.10.0: new minutes have the sixth format.
    assert.equal(format, 'plenum-minutes-6')
    assert.deepEqual(facts.polls[0].decision.outcome.tally, [2, 1, 0])
    assert.match(await meeting.get('Ben', 'record.csv'), /Good evening/)
    assert.match(await meeting.get('Ben', 'minutes.questions.csv'), /Raise the dues/)
    await club.run(0, 'erase', id)
    await meeting.get('Ben', 'minutes.json', 404)
  })

  test('backup works while the server runs, and restore and rebuild do not', async () => {
    await club.run(0, 'backup', 'club.backup')
    await club.run(1, 'restore', 'club.backup')
    await club.run(1, 'rebuild')
  })
})
