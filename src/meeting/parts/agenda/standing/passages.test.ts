import assert from 'node:assert/strict'
import { test } from 'node:test'
import { againstPresent, areCompeting, isOvertaken, withMoversSentences } from './clashes.ts'
import { packed, unpacked } from './packed.ts'
import { changedLinesIn, passagesOf, passageText } from './passages.ts'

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
const shown = ({ original, text }) => passagesOf(original, text, 20).map(passageText)

test('an amendment is its changed paragraphs, with their numbers', () => {
  assert.deepEqual(shown(edited('30,000', '45,000')), ['¶ 3 We spend [30,000 → 45,000]. It is reviewed by …'])
  assert.deepEqual(shown(edited(`\n${last}`, '')), [`¶ 4 [− ${last}]`])
  assert.deepEqual(shown(edited(last, `${last}\nWe sing.`)), ['¶ 5 [+ We sing.]'])
  assert.deepEqual(shown(edited(first, `We sing.\n${first}`)), ['¶ 1 [+ We sing.]'])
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

test('the changed lines of a text are found, wherever they are', () => {
  for (const [from, to, lines] of [
    ['four', 'six', walks.replace('four', 'six')],
    ['take', 'refuse', last.replace('take', 'refuse')],
    [first, `We sing.\n${first}`, 'We sing.'],
  ]) {
    const { text } = edited(from, to)
    const place = changedLinesIn(motion, text)
    assert.equal(text.slice(place.from, place.to).trimEnd(), lines)
  }
})

test('amendments compete if they change the same sentence, even in other words of it', () => {
  const refuse = edited('We take gifts', 'We take no gifts')
  assert.ok(areCompeting(refuse, edited('take gifts', 'take gifts from nobody')))
  assert.ok(!areCompeting(refuse, edited('5nd year', '5nd month')))
  assert.ok(!areCompeting(refuse, edited(last, `${last} We say thanks.`)))
  assert.ok(isOvertaken(refuse.text, edited('take gifts', 'take gifts from nobody')))
  assert.ok(!isOvertaken(refuse.text, edited('four', 'six')))
})

test('no abbreviation or date hides that two amendments change one sentence', () => {
  for (const middle of [
    'nach § 4 Abs. 2',
    'z. B. Fahrten',
    'ab dem 1. Januar',
    'Lager bzw. Fahrten',
    'gem. § 4',
  ]) {
    const original = `Der Bund erstattet ${middle} an Stämme, die eine Schulung besuchen. Er berichtet.`
    const [first, second] = [
      edited('erstattet', 'erstattet nie', original),
      edited('eine', 'keine', original),
    ]
    assert.ok(areCompeting(first, second) && isOvertaken(first.text, second), middle)
    assert.ok(!areCompeting(first, edited('berichtet', 'schweigt', original)), middle)
  }
})

test('an amendment against the present text has no words that have gone, and undoes nothing else', () => {
  const present = motion.replace('30,000', '45,000').replace('four', 'six')
  assert.equal(withMoversSentences(present, edited('30,000', '35,000')), present.replace('45,000', '35,000'))
  assert.equal(withMoversSentences(present, edited('30,000', '45,000')), present)
  assert.equal(againstPresent(present, edited('30,000', '35,000')), present)
})
