import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { prepareMeeting, roof } from '../../support/advance.ts'
import { houseRules } from '../../support/assembly.ts'
import { openMailingClub } from '../../support/mailing-club.ts'
import { motion, occurrences, RealMeeting, subItems } from '../../support/real-meeting.ts'

const { club, members, takeMails } = await openMailingClub(['-rate', '0'])
const [ada, bo] = members
const names = ['Ada', 'Bo', 'Cy', 'Di', 'Ed']
const ids = Object.fromEntries(names.map((name, n) => [name, members[n]]))
const threeQuarters = { ...houseRules.majorities.statutes, need: [3, 4] }
const prepared = { draft: { question: '', majority: 'statutes' } }
const guessed = motion('Amendment of the statutes', 'They are printed.')
const box = 'The majority or other terms differ from what was sent.'

async function opened(items: object[]): Promise<RealMeeting> {
  const meeting = new RealMeeting(club, ids)
  await meeting.call(items)
  await meeting.open(...names)
  return meeting
}

/** What the short minutes say under each heading, once both verifiers have accepted them. */
async function minutesOf(meeting: RealMeeting): Promise<(title: string) => string> {
  const { short } = await meeting.finish()
  const items = short.split(/^\d+\.? +(?=[A-Z])/m).map((one) => one.replaceAll(/\s+/g, ' '))
  return (title) => items.find((one) => one.startsWith(title)) ?? assert.fail(short)
}

for (const isChosen of [true, false])
  suite(isChosen ? 'a majority that a person has chosen' : 'a majority without the flag', () => {
    const under = (majority: unknown) => ({
      purpose: 'motion',
      majority,
      ...(isChosen && { isMajorityChosen: true }),
    })

    test(`votes in advance ${isChosen ? 'count' : 'lapse'} under another majority, and lapse on other terms`, async () => {
      const { desk, give, vote } = await prepareMeeting(club, { chair: ada, items: [roof] })
      assert.equal((await vote.as(bo, 'answers', { answers: [{ item: 1, choice: 0 }] })).status, 200)
      await give({ type: 'open' })
      const put = {
        type: 'newpoll',
        kind: 'motion',
        question: 'Roof',
        minutes: 5,
        item: 1,
        ...under('article25'),
      }
      for (const other of [{ text: 'The roof is sold.' }, { manner: 'assent', majority: 'ordinary' }])
        await assert.rejects(give({ ...put, ...other }), /in advance/)
      if (!isChosen) await assert.rejects(give(put), /in advance/)
      await give({ ...put, advanceKnown: !isChosen })
      await give({ type: 'vote', question: 'Roof', vote: 0 })
      assert.equal((await desk.next('pollend')).data.outcome.yes, isChosen ? 2 : 1)
    })

    test(`a joint vote ${isChosen ? 'can' : 'cannot'} leave its items’ majority`, async () => {
      const meeting = await opened([
        { title: 'Changes' },
        ...subItems(
          motion('Seats', 'Seats are five.', prepared),
          motion('Term', 'A term is a year.', prepared),
          motion('Oars', 'We buy oars.'),
          guessed,
        ),
      ])
      const together = (items: number[], majority: string) =>
        meeting.hands('Changes', [3, 2, 0], { ...under(majority), items, question: `Items ${items.join()}` })
      const apart = /vote of its own/
      await assert.rejects(together([2, 4], 'ordinary'), apart)
      if (isChosen) {
        await assert.rejects(together([2, 4], 'statutes'), apart)
        for (const items of [
          [2, 3],
          [4, 5],
        ])
          assert.equal((await together(items, 'ordinary')).carried, true)
      } else {
        for (const items of [
          [2, 3],
          [4, 5],
        ])
          await assert.rejects(together(items, 'ordinary'), apart)
        assert.equal((await together([2, 4], 'statutes')).carried, false)
      }
    })

    test('the minutes warn of a majority that was left, and name a notable one', async () => {
      const [simple, special] = ['a simple majority', 'two thirds']
      // The item, its majority and its yes votes of five. Then the box and the named majority, with and without the flag.
      const cases = [
        [motion('Seats', 'Seats are five.', prepared), 'ordinary', 3, [true, simple], [true, null]],
        [motion('Term', 'A term is a year.', prepared), 'ordinary', 4, [false, null], [true, null]],
        [motion('Name', 'We are Scullers.', prepared), 'ordinary', 2, [false, null], [true, null]],
        [guessed, 'ordinary', 3, [false, simple], [false, null]],
        [motion('Field', 'We sell the field.'), 'statutes', 3, [false, special], [false, special]],
        [motion('Oars', 'We buy oars.'), 'ordinary', 3, [false, simple], [false, null]],
        [motion('Boat', 'We buy a boat.'), 'ordinary', 4, [false, null], [false, null]],
      ] as const
      const meeting = await opened(cases.map(([item]) => item))
      for (const [{ title }, majority, yes] of cases)
        await meeting.hands(title, [yes, 5 - yes, 0], under(majority))
      const textOf = await minutesOf(meeting)
      for (const [{ title }, , , withFlag, withoutFlag] of cases) {
        const text = textOf(title)
        const named = /against; (.*?) (?:was|were) needed/.exec(text)?.[1] ?? null
        assert.deepEqual([text.includes(box), named], isChosen ? withFlag : withoutFlag, text)
      }
    })

    test(`leaving what a heading suggests gives ${isChosen ? 'no' : 'a'} box, and a declaration proves nothing`, async () => {
      const meeting = await opened([
        { title: guessed.title },
        ...subItems(motion('Printing', 'They are printed.')),
        motion('Seats', 'Seats are five.', prepared),
      ])
      await meeting.hands('Printing', [3, 2, 0], under('ordinary'))
      await meeting.declare('Seats', { result: 'carried' }, under('ordinary'))
      const textOf = await minutesOf(meeting)
      assert.deepEqual(
        [guessed.title, 'Seats'].map((title) => textOf(title).includes(box)),
        [!isChosen, true],
      )
    })

    test(`a counter-motion from the floor gets ${isChosen ? 'a' : 'no'} box if it leaves its motion’s majority`, async () => {
      const meeting = await opened([motion('Mice', 'Mice may come.', prepared)])
      await meeting.give({
        type: 'item',
        parent: 1,
        relation: 'rival',
        ...motion('Tame mice', 'Tame ones may.'),
      })
      await meeting.hands('Tame mice', [3, 2, 0], under('ordinary'))
      assert.equal((await minutesOf(meeting))('Mice').includes(box), isChosen)
    })

    test(`a choice without a majority goes by ${isChosen ? 'the most votes' : 'its item’s'}`, async () => {
      const meeting = await opened([motion('Mice', 'Mice may come.', prepared)])
      const choice = { kind: 'choice', answers: ['Allow', 'Forbid'], purpose: 'motion', majority: null }
      const { winner } = await meeting.hands('Mice', [3, 2], {
        ...choice,
        ...(isChosen && { isMajorityChosen: false }),
      })
      assert.equal(winner, isChosen ? 0 : null)
    })

    test(`a second reading has the first’s majority, ${isChosen ? 'even if' : 'unless'} another was prepared`, async () => {
      const items = [motion('Dogs', 'Dogs may come.'), motion('Cats', 'Cats may come.', prepared)]
      const meeting = await opened(items)
      for (const { title } of items) {
        await meeting.hands(title, [5, 0, 0], under(threeQuarters))
        await meeting.on(title, 'keepopen', { status: 'reading' })
      }
      await meeting.finish()
      await meeting.call([])
      const path = `/meetings/${meeting.id}/open-items`
      const matters = (await club.ok('GET', path)).slice(-2).map(({ matter }) => matter)
      await club.ok('POST', path, { matters })
      const taken = await club.db
        .sql`select draft from plenum.item where meeting_id = ${meeting.id} order by id`
      assert.deepEqual(
        taken.map(({ draft }) => draft.majority),
        [threeQuarters, isChosen ? threeQuarters : 'statutes'],
      )
    })
  })

test('a counter-motion’s own rival needs the motion’s majority, and its secrecy too', async () => {
  const secret = { draft: { question: '', mode: 'secret' } }
  const cases = [
    ['Mice', prepared, 'ordinary', true],
    ['Rats', prepared, 'statutes', false],
    ['Bats', secret, 'ordinary', true],
    ['Cats', {}, 'ordinary', false],
  ] as const
  const meeting = await opened(cases.map(([title, terms]) => motion(title, `${title} may come.`, terms)))
  for (const [title, , majority] of cases) {
    await meeting.add(motion(`Tame ${title}`, 'Tame ones may.', { relation: 'rival' }), title)
    await meeting.add(motion(`Small ${title}`, 'Small ones may.', { relation: 'rival' }), `Tame ${title}`)
    await meeting.hands(`Small ${title}`, [3, 2, 0], { purpose: 'motion', majority, isMajorityChosen: true })
  }
  const textOf = await minutesOf(meeting)
  for (const [title, , , hasBox] of cases) assert.equal(textOf(title).includes(box), hasBox, textOf(title))
})

test('a counter-motion gets a box for leaving the terms of a part, or for lifting a bar', async () => {
  const barring = { draft: { question: '', barred: [bo] } }
  const meeting = await opened([
    motion('Mice', 'Mice and rats may come.', prepared),
    motion('Fee', 'Bo is paid 500.', barring),
    motion('Bats', 'Bats may come.', prepared),
  ])
  const rival = { relation: 'rival' }
  await meeting.on('Mice', 'item', { separately: true })
  await meeting.add(motion('Rats', 'Rats may come.', { relation: 'clause' }), 'Mice')
  await meeting.add(motion('Tame rats', 'Tame ones may.', rival), 'Rats')
  await meeting.add(motion('Less', 'Bo is paid 499.', rival), 'Fee')
  await meeting.add(motion('Tame bats', 'Tame ones may.', rival), 'Bats')
  await meeting.add(motion('Boxes', 'We put up boxes.', { relation: 'independent' }), 'Tame bats')
  const chosen = { purpose: 'motion', majority: 'ordinary', isMajorityChosen: true, barred: [] }
  for (const title of ['Tame rats', 'Less', 'Boxes']) await meeting.hands(title, [3, 2, 0], chosen)
  const textOf = await minutesOf(meeting)
  assert.ok(textOf('Mice').includes(box), textOf('Mice'))
  assert.match(textOf('Fee'), /“everybody except Bo[^”]*” became “everybody”/)
  assert.ok(!textOf('Bats').includes(box), 'a further decision has its own terms')
})

test('mail and letter name a prepared majority, and none that a title suggests', async () => {
  const meeting = new RealMeeting(club, ids)
  await meeting.call([
    motion('Seats', 'Seats are five.', prepared),
    guessed,
    motion('Oars', 'We buy oars.', { draft: { question: '', majority: 'ordinary' } }),
    { title: 'Land', ...prepared },
    ...subItems(motion('Field', 'We sell the field.')),
  ])
  const path = `/meetings/${meeting.id}/invitations`
  await takeMails()
  await club.ok('POST', `${path}/mails`, { whom: 'toInvite', insists: true })
  const [mail] = await takeMails()
  const letter = await club.call('GET', `${path}/print?form=letters&member=${bo}`)
  const needs = 'To carry, it needs at least 2/3 of the yes and no votes.'
  for (const { text } of [mail, letter]) {
    const words = text.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ')
    for (const before of ['Seats are five.', 'Land', 'We sell the field.'])
      assert.ok(words.includes(`${before} ${needs}`), words)
    assert.equal(occurrences(words, 'To carry'), 3)
  }
})
