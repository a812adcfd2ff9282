import assert from 'node:assert/strict'
import { test } from 'node:test'
import { packed } from './packed.ts'
import { unpacked } from './unpacked.ts'
import { oldAndNew, passagesOf, passageText } from './passages.ts'
import { onSameParagraph } from './same-paragraph.ts'

const filler = ' It is reviewed by the committee at the end of each year, and reported to the branches.'
const [first, walks, fund, last] = [
  'We campaign.',
  'We offer four walks.',
  'We spend 30,000.',
  'We take gifts.',
].map((sentence, n) => sentence + filler.replace('each', `each ${n + 2}nd`))
const motion = [first, walks, '', fund, last].join('\n')
const edited = (from: string, to: string, original = motion) => ({
  original,
  text: original.replace(from, to),
})
const shown = (amendment) => passagesOf(amendment, 20).map(passageText)

test('an amendment is its changed paragraphs, with their numbers', () => {
  assert.deepEqual(shown(edited('30,000', '45,000')), ['¶ 3 We spend [30,000 → 45,000]. It is reviewed by …'])
  assert.deepEqual(shown(edited(`\n${last}`, '')), [`¶ 4 [− ${last}]`])
  assert.deepEqual(shown(edited(last, `${last}\nWe sing.`)), ['¶ 4+ [+ We sing.]'])
  assert.deepEqual(shown(edited(first, `We sing.\n${first}`)), ['¶ 0+ [+ We sing.]'])
  assert.deepEqual(
    shown({ original: motion, text: motion.replace('four', 'six').replace('take', 'refuse') }).map((one) =>
      one.slice(0, 3),
    ),
    ['¶ 2', '¶ 4'],
  )
  assert.deepEqual(shown(edited('120', '110', 'Pay 120.\nIn May.')), ['Pay [120 → 110].\nIn May.'])
})

test('a packed agenda has each base once, and unpacks to the same texts', () => {
  const changes = [
    edited('four', 'six'),
    edited(`\n${last}`, ''),
    edited(last, `${last}\n\nWe sing.\n`),
    edited(`${first}\n`, ''),
    edited(motion, 'Nothing.'),
    edited('120', '110', 'Pay 120'),
  ]
  const items = changes.map((change, id) => ({ id, kind: 'amendment' as const, ...change }))
  const sent = packed({ items })
  assert.deepEqual(sent.bases, [motion, 'Pay 120'])
  assert.deepEqual(unpacked(JSON.parse(JSON.stringify(sent))), items)
})

test('a passage has its stored number, and older minutes keep a changed paragraph with the one added to it', () => {
  const both = edited(walks, `${walks.replace('four', 'six')}\nWe sing.`)
  const places = (amendment) => shown(amendment).map((one) => one.split(' ')[1])
  assert.deepEqual(places({ ...both, numbers: '1 8a 9-10' }), ['8a', '8a+'])
  assert.deepEqual(places(both), ['2'])
})

test('a split is one passage, so that no half of it is named after a paragraph that may have been moved', () => {
  const split = { ...edited('30,000. ', '30,000.\n'), numbers: '1-4' }
  assert.deepEqual(
    passagesOf(split).map(({ place }) => place),
    [{ kind: 'one', from: '3', to: '3' }],
  )
})

test('an addition is shown after the paragraph that it would follow now', () => {
  const present = { text: `${motion}\nWe dance.`, numbers: '1-4 4a' }
  const [passage] = passagesOf({ ...edited(last, `${last}\nWe sing.`), numbers: '1-4' }, 20, present)
  assert.deepEqual([passage.place.to, passage.follows], ['4', { number: '4a', words: 'We dance.' }])
})

test('amendments to one paragraph of a numbered motion are marked, and those to a like one are not', () => {
  const twice = `${motion}\n${walks}`
  const items = [
    edited('four', 'six', twice),
    edited('3nd year', '3nd month', twice),
    { original: twice, text: `${motion}\n${walks.replace('four', 'six')}` },
    edited(walks, `${walks}\nWe sing.`, twice),
    { ...edited('120', '110', 'Pay 120'), parent: 8 },
    { ...edited('120', '100', 'Pay 120'), parent: 8 },
  ].map((one, id) => ({ id, kind: 'amendment', parent: 9, state: 'planned', ...one }))
  assert.deepEqual(
    items.map((one) => onSameParagraph(items, one).map(({ id }) => id)),
    [[1], [0], [], [], [], []],
  )
})

test('old and new has the whole text', () => {
  assert.equal(
    passageText(
      oldAndNew('§ 5\nThe fee is 50.\nGuests pay.\nIt is due.', '§ 5\nThe fee is 60.\nIt is due.\nSo be it.'),
    ),
    '§ 5\nThe fee is [50 → 60].\n[− Guests pay.]\nIt is due.\n[+ So be it.]',
  )
})
