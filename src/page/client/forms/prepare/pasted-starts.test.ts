import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Random, seed } from '../../../../../test/support/random.ts'
import { randomAgenda } from '../../../../../test/support/random-agenda.ts'
import { readPasted } from './pasted-inner.ts'
import { correctedAgenda, sentFields } from './pasted-items.ts'
import { memberFinder } from './pasted-names.ts'
import { keyedLines, pastedOutline, unseenRows, withTickChanged } from './pasted-starts.ts'

/** The preview after the ticks of the lines with these numbers have been changed. */
function preview(pasted: string, ...numbers: number[]) {
  const { text, read } = readPasted(pasted)
  const outline = pastedOutline(text, 'doubt' in read ? null : read)
  const show = (corrections) =>
    correctedAgenda(keyedLines(outline, corrections), corrections, memberFinder([]))
  let corrections = {}
  for (const number of numbers)
    corrections = withTickChanged(
      outline,
      corrections,
      outline.rows.get(number),
      (tried) => show(tried).lines,
    )
  const { items, lines } = show(corrections)
  return {
    items,
    numbers: [...outline.rows.keys()],
    titles: items.map(({ level, title }) => `${level} ${title}`),
    out: lines.filter(({ place }) => place === 'out').map(({ written }) => written),
    doubts: unseenRows(outline, {}).map(({ source }) => source.number),
  }
}

test('an ordinary agenda raises no doubt', () => {
  const text =
    'Dear all,\n12 High Street\n\nAgenda\n1. Welcome\n2. Fees\n   Motion: That they be:\n   1. low\n   2. fair\n3. AOB\n\nYours, Ann'
  assert.deepEqual(preview(text).doubts, [])
})

test('where no agenda is found, ticks make one, with its wrapped titles and without the signature', () => {
  const text = '1. Fees for the\ncoming year\n2. Trip\nBy bus.\n\nOr:\n\n1. Party\n2. Boat\n\nYours, Ann'
  assert.deepEqual([preview(text).titles, preview(text).doubts.length], [[], 8])
  const { titles, items, out } = preview(text, 1, 3, 8, 9)
  assert.deepEqual(titles, ['1 Fees for the coming year', '1 Trip', '1 Party', '1 Boat'])
  assert.deepEqual([items[1].text, out], ['By bus.\n\nOr:', ['Yours, Ann']])
})

test('resolutions that were left out are asked about, and take their own words along', () => {
  const text =
    'Agenda\n\nResolution 1: Name\nThat we be Otters.\n\nTea is served.\n\nResolution 2: Boats\na) that one be sold\nb) that one be bought'
  assert.deepEqual(preview(text).doubts, [3, 8])
  assert.deepEqual(preview(`${text}\n\nResolution 3: Fees`).doubts, [3, 8, 12])
  const { items, out } = preview(text, 3, 8, 9, 10)
  assert.deepEqual(
    items.map(({ kind, motionLines }) => [kind, motionLines.length]),
    [
      ['motion', 2],
      ['motion', 3],
    ],
  )
  assert.deepEqual(out, ['Agenda', 'Tea is served.'])
})

test('a second list in an item’s text is asked about', () => {
  const text =
    'Agenda\n1. Minutes.\n2. Fees: confirm or vary the fees, and any other amounts that members of the club\nare to pay.\nOther business (rule 21):\n1. Life members'
  assert.deepEqual(preview(text).doubts, [6])
  assert.equal(preview(text, 6).titles.at(-1), '1 Life members')
})

test('a line keeps its level, and a new one takes that of the nearest like it, or the first', () => {
  const text = '1. Reports\n   a) Chair\n2. Boats\n   We have two.\n   a) Four\n   Sundries\n3. AOB'
  assert.deepEqual(preview(text, 5, 6).titles, [
    '1 Reports',
    '2 Chair',
    '1 Boats',
    '2 Four',
    '1 Sundries',
    '1 AOB',
  ])
  assert.deepEqual(preview(text, 2, 2).titles, preview(text).titles)
  assert.equal(preview(text, 2).items[0].text, 'a) Chair')
})

test('a list that lacks a number is asked about', () => {
  const rest = '2. Report of the chair\n3. Election of the treasurer\n4. Any other business'
  const letter =
    'Dear members,\n\nWe meet at the boathouse on 4 May. The business is as follows: 1. Purchase of a trailer'
  assert.deepEqual(preview(`${letter}\n${rest}`).doubts, [3])
  assert.deepEqual(preview(`Agenda\n${rest}`).doubts, [2])
  assert.deepEqual(preview('Agenda\n1. Welcome\n2. Fees\n4. Any other business').doubts, [4])
})

test('ticked letters in an item’s text become its sub-items', () => {
  const text =
    'Agenda\n1 Welcome\n2 Resolution on\n- a) the size of the committee\n- b) the length of its term\n3 Any other business'
  assert.deepEqual(
    preview(text, 4, 5).items.map(({ level }) => level),
    [1, 1, 2, 2, 1],
  )
})

test('a line that was read as the rest of a title can begin an item', () => {
  const text =
    '1. Welcome\n2. The plans of the committee for the boathouse and the slipway next year\nRaffle\n3. AOB'
  assert.deepEqual([preview(text).items.length, preview(text, 3).titles[2]], [3, '1 Raffle'])
})

test('each tick does what it says, and loses no word', () => {
  const random = new Random(seed)
  const wordsIn = (text: string) => [...new Set(text.match(/w\d+w/g))].sort()
  for (let round = 0; round < 150; round++) {
    const text = randomAgenda(random)
    const { numbers } = preview(text)
    const ticks = Array.from({ length: 4 }, () => random.pick(numbers))
    const [before, after] = [preview(text, ...ticks.slice(0, -1)), preview(text, ...ticks)]
    const context = `seed ${seed}: ${JSON.stringify([text, ticks])}`
    const isTicked = ({ items }) => items.some(({ line }) => line === ticks.at(-1))
    assert.notEqual(isTicked(after), isTicked(before), context)
    const kept = after.items
      .map(sentFields)
      .flatMap(({ title, text, background }) => [title, text, background])
    assert.deepEqual(wordsIn([...kept, ...after.out].join(' ')), wordsIn(text), context)
  }
})

test('wrapped lines count towards the limit', () => {
  const wrapped = 'and the fees of all those who have joined the club in the\n'.repeat(20)
  const { text, read } = readPasted(`Agenda\n1. Welcome\n2. Report on the boats ${wrapped}3. AOB`)
  const { lines, rows } = pastedOutline(text, read, 23)
  assert.deepEqual([lines.length, rows.size], [4, 23])
  assert.equal(pastedOutline(text, read, 22), null)
})
