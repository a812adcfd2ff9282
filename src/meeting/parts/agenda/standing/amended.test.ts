import assert from 'node:assert/strict'
import { test } from 'node:test'
import { programme } from '../../../../../test/support/programme.ts'
import { testRows } from '../../../../../test/support/rows.ts'
import { asAmended, asWorded, goesBeyond, wordsAtClashes } from './amended.ts'
import { compare } from './comparison.ts'

/** A bar stands for a line break. */
const whole = (text: string): string => text.replaceAll('|', '\n')
const barred = (text: string): string => text.replaceAll('\n', '|')

function afterBoth(original: string, carried: string, second: string): string {
  const first = { original: whole(original), text: whole(carried) }
  return barred(asAmended(first.text, { ...first, text: whole(second), carried: [first] }) ?? 'asked')
}

const spend = (sum: string, on: string): string => `The board may spend up to ${sum} euros on ${on}.`
const [repairs, party] = [spend('500', 'repairs'), spend('500', 'the summer party')]
const [adults, juniors] = ['Adults pay 60 euros a year.', 'Juniors pay 30 euros a year.']
const section = barred(programme(40, 3))

testRows('an amendment whose paragraphs are unchanged is worked in as it was moved', afterBoth, [
  [
    `A|${repairs}|Z`,
    `A|${party}|${repairs}|Z`,
    `A|${spend('5,000', 'repairs')}|Z`,
    `A|${party}|${spend('5,000', 'repairs')}|Z`,
  ],
  [`A|${adults}|Z`, `A|${adults}|Z|${section}`, 'A|Adults pay 65.|Z', `A|Adults pay 65.|Z|${section}`],
  ['A|B|C|D', 'A|C|D', 'A|B|D', 'A|D'],
  ['A|B|C|D', 'A|C|D', 'A|B|c|D', 'A|c|D'],
  ['A|B|C', 'A|C', 'A|B|N|C', 'A|N|C'],
  ['A|B|C', 'A|C', 'A|N|B|C', 'A|N|C'],
  ['A|B', 'A|B|M', 'A|B|N', 'A|B|M|N'],
  ['A|B', 'M|A|B', 'N|A|B', 'M|N|A|B'],
  ['A|B', 'A|M|B', 'A|N|B', 'A|M|N|B'],
  ['A|We pay 5|C', 'A|M|We pay 6|C', 'A|N|We pay 5|C', 'A|M|N|We pay 6|C'],
  ['A|We pay 5|C', 'A|We pay 5|M|C', 'A|We pay 6|N|C', 'A|We pay 6|M|N|C'],
  ['We pay 5|We get 7', 'We pay 6|We get 8', 'We pay 5|N|We get 7', 'We pay 6|N|We get 8'],
  ['We pay. Bo sings.|C', 'We pay. Bo sings.|M|C', 'We pay.|Bo sings.|C', 'We pay.|Bo sings.|M|C'],
  ['We pay. Bo sings.|C', 'We pay.|Bo sings.|C', 'We pay. Bo sings.|N|C', 'We pay.|Bo sings.|N|C'],
  ['A|B|C|D', 'B|C|D|A', 'A|B|c|D', 'B|c|D|A'],
  ['H|D|J|D', 'H|D|J|D', 'H|D|J|d', 'H|D|J|d'],
  ['A|D|D|Y|Z', 'A|D|D|N|Y|Z', 'A|D|D|Y|z', 'A|D|D|N|Y|z'],
  ['A|Pay 5 in März|C', 'A|Pay\u00a05 in Ma\u0308rz|c', 'A|Pay 6|C', 'A|Pay 6|c'],
])

testRows('an addition follows its paragraph, wherever that was moved', afterBoth, [
  ['A|B|C|D|E', 'A|C|D|B|E', 'A|B|N|C|D|E', 'A|C|D|B|N|E'],
  ['A|B|C|D|E', 'A|D|B|C|E', 'A|B|C|D|N|E', 'A|D|N|B|C|E'],
  ['A|B|C|D|E', 'A|C|D|B|E', 'A|B|C|D|N|E', 'A|C|D|N|B|E'],
  ['A|B|C|D|E', 'A|C|D|B|E', 'A|B|M|C|N|D|E', 'A|C|N|D|B|M|E'],
  ['A|B|C|D|E', 'A|C|D|B|M|E', 'A|B|N|C|D|E', 'A|C|D|B|M|N|E'],
  ['A|B|C|D|E', 'C|D|E|A|B', 'A|N|B|C|D|E', 'C|D|E|A|N|B'],
  ['A|B|C|D', 'A|C|B|D', 'A|B|M|C|N|D', 'A|C|N|B|M|D'],
  ['A|B|C|D|E', 'A|C|D|B|N|E', 'A|B|N|C|D|E', 'asked'],
  ['A|B|C|D', 'B|C|D|A', 'N|A|B|C|D', 'asked'],
])

/** Each of the `texts` is an amendment that was carried on the one before it. */
function afterEach(texts: string[], text: string): string {
  const [original, ...later] = texts.map(whole)
  const carried = later.map((one, n) => ({ original: whole(texts[n]), text: one }))
  return barred(asAmended(later.at(-1), { original, text: whole(text), carried }) ?? 'asked')
}

testRows('a paragraph that a carried amendment has rewritten is still the same paragraph', afterEach, [
  [['A|B|C', 'A|M|B|C', 'A|M|X|C'], 'A|N|B|C', 'A|M|N|X|C'],
  [['A|B|C|D', 'A|C|D', 'A|X|D'], 'A|B|N|C|D', 'A|N|X|D'],
  [['A|B|C|D', 'A|C|D|B', 'A|C|D|X', 'A|C|D|Y'], 'A|B|N|C|D', 'A|C|D|Y|N'],
  [['A|B|C|D', 'A|B|C|D|B', 'A|X|C|D|B'], 'A|B|N|C|D', 'A|X|N|C|D|B'],
  [['A|B|C', 'A|X|C'], 'A|Y|C', 'asked'],
  [['A|B|C', 'A|X|C'], 'A|X|B|C', 'asked'],
])

testRows('the chair is asked which of identical paragraphs is meant, once the text has changed', afterEach, [
  [['A|D|D|D', 'A|D|D', 'A|D|D|D', 'a|D|D|D'], 'A|D|D|d', 'asked'],
  [['H|D|J|D', 'h|D|J|D'], 'H|D|J|d', 'asked'],
])

test('the chair is asked about an addition after words that were annulled', () => {
  const moving = { original: whole('A|B|C|D'), text: whole('A|C|D|B') }
  const addition = { original: whole('A|X|C|D'), text: whole('A|X|N|C|D'), carried: [moving] }
  assert.equal(asAmended(moving.text, addition), null)
  assert.equal(asAmended(whole('A|B|C|D'), { original: whole('A|B|D'), text: whole('A|B|N|D') }), null)
})

test('a paragraph that was moved behind a rewritten one is no half of that', () => {
  const [rewritten, moved] = [`A|B|C|X|Z`, `A|B|C|X|${party}|Z`]
  const texts = [`${party}|A|B|C|${repairs}|Z`, `${party}|${rewritten}`, moved]
  assert.equal(afterEach(texts, `${party}|A|B|C|${repairs}|N|Z`), `A|B|C|X|N|${party}|Z`)
})

testRows('the chair is asked where a paragraph has changed, or its place is in doubt', afterBoth, [
  ['We pay 5. In May.', 'We pay 6. In May.', 'We pay 5. In June.', 'asked'],
  ['A|B|C', 'A|b|C', 'A|b|C', 'asked'],
  ['A|B|C', 'A|C', 'A|C', 'asked'],
  ['A|B|C', 'A|C', 'A|B and more|C', 'asked'],
  ['H|D|J|D', 'H|d|J|D', 'H|e|J|D', 'asked'],
  ['H|D|J|D', 'H|d|J|D', 'H|D|J|e', 'asked'],
  ['H|D|D', 'H|D|N|D', 'H|D|d', 'asked'],
  ['H|D|J', 'H|D|J|D', 'H|d|J', 'asked'],
  ['H|D|J|D', 'J|D|H|D', 'H|d|J|D', 'asked'],
  ['H|X|J|D', 'H|X|D|J', 'H|X|J|e', 'asked'],
  ['H|X|J|D', 'H|X|D|J|d', 'H|X|J|e', 'asked'],
  ['H|D|J|X', 'H|d|J|D|X', 'H|e|J|X', 'asked'],
  ['H|D|E|J|X', 'H|d|e|J|D|E|X', 'H|f|E|J|X', 'asked'],
  ['A|B', 'A|M|B', 'A|M|N|B', 'asked'],
  ['A|B|C|D', 'A|D', 'A|B|N|C|D', 'asked'],
  ['A|B|C|D', 'A|B|N|C|D', 'A|D', 'asked'],
])

test('a change follows its paragraph when two are swapped, or the chair is asked', () => {
  for (const [from, to] of [
    [adults, 'Adults pay by the quarter.'],
    [juniors, 'Juniors pay by the quarter.'],
  ]) {
    const [original, swapped] = [`A|${adults}|${juniors}|Z`, `A|${juniors}|${adults}|Z`]
    assert.ok(
      ['asked', swapped.replace(from, to)].includes(afterBoth(original, swapped, original.replace(from, to))),
    )
  }
})

testRows('blank lines stay, but a struck paragraph leaves none behind', afterBoth, [
  ['A|B|C', 'A|B|C', 'A||C', 'A|C'],
  ['A||B||C', 'A||B||C', 'A||||C', 'A||C'],
  ['A||B|C||D', 'a||B|C||D', 'A|||C||D', 'a||C||D'],
  ['A||B|C||D', 'a||B|C||D', 'A||B||D', 'a||B||D'],
  ['A||B', 'a||B', 'A||B||N', 'a||B||N'],
  ['A||B', 'A||b', 'N||A||B', 'N||A||b'],
  ['A|B', 'A|B', 'A||b', 'A||b'],
])

function toWord(original: string, present: string, text: string): string[] {
  const amendment = { original: whole(original), text: whole(text) }
  const fields = wordsAtClashes(whole(present), amendment)
  return [
    ...fields,
    asWorded(
      whole(present),
      amendment,
      fields.map(() => 'X'),
    ),
  ].map(barred)
}

testRows('a person gets the present paragraph to word, and the other changes stay', toWord, [
  ['A|B|C|D', 'N|A|b|C|D', 'A|β|C|δ', ['b', 'N|A|X|C|δ']],
  ['A|B|C|D', 'a|B|C|d', 'α|B|C|δ', ['a', 'd', 'X|B|C|X']],
  ['A|B|We pay 5', 'A|We pay 6', 'A|β|We pay 5', ['', 'A|X|We pay 6']],
  ['A|We pay 5|C', 'A|We pay 6|N|C', 'A|We pay 7|C', ['We pay 6', 'A|X|N|C']],
  ['A|B', 'A|M|B', 'A|M|N|B', ['N', 'A|M|X|B']],
  ['A|B|C|D', 'A|D', 'A|B|N|C|D', ['N', 'A|X|D']],
  ['A|B|C|D|E', 'A|R|E', 'A|β|C|δ|E', ['R', 'A|X|E']],
  ['A|B|C|D|E', 'A|C|D|B|E', 'A|β|C|D|E', ['B', 'A|C|D|X|E']],
  ['A|B|C|D|E', 'A|b|C|D|E', 'A|C|D|B|E', ['b', 'b', 'A|X|C|D|X|E']],
  ['A|B|C|D|E|F', 'A|C|D|E|B|F', 'A|D|E|F', ['C', 'B', 'A|X|D|E|X|F']],
  ['A|B|C|D|E', 'A|b|C|D|B|E', 'A|β|C|D|E', ['b', 'B', 'A|X|C|D|X|E']],
])

testRows(
  'a rewording reaches only the paragraphs of its amendment',
  (text: string) =>
    goesBeyond(whole('N|A|b|C|D|E'), { original: whole('A|B|C|D|E'), text: whole('A|β|C|δ|E') }, whole(text)),
  [
    ['N|A|X|C|Y|E', false],
    ['N|A|C|D|E', false],
    ['A|X|C|Y|E', true],
    ['N|a|X|C|Y|E', true],
    ['N|A|X|c|Y|E', true],
    ['N|A|X|C|Y|e', true],
    ['N|A|X|C|Y', true],
    ['N|A|X|Z|C|Y|E', true],
    ['N|A|C|Y|E|Z', true],
    ['Z|N|A|C|Y|E', true],
  ],
)

testRows(
  'a moved paragraph that has become two is offered whole, and a rewording has room for that',
  (present: string) => {
    const amendment = { original: whole('We pay. Bo sings.|B|C'), text: whole('B|C|We pay. Bo sings.') }
    const fields = wordsAtClashes(whole(present), amendment)
    const offered = asWorded(whole(present), amendment, fields)
    const areBeyond = [offered, `${offered}\nZ`].map((text) => goesBeyond(whole(present), amendment, text))
    return [barred(fields[1]), ...areBeyond]
  },
  [
    ['We pay.|Bo sings.|B|C', ['We pay.|Bo sings.', false, true]],
    ['X|Y|B|C', ['X|Y', false, true]],
  ],
)

test('a text that is no edit has to be worded', () => {
  assert.equal(asAmended('We pay.', { text: 'Make it less' }), null)
})

test('a sorted table is one change, and the same texts are compared once', () => {
  const rows = Array.from({ length: 2000 }, (_, n) => `Row ${(n * 7919) % 2000}`)
  const texts = (): [string, string] => [
    ['A', ...rows, 'Z'].join('\n'),
    ['A', ...rows.toSorted(), 'Z'].join('\n'),
  ]
  assert.equal(compare(...texts()).changes.length, 1)
  assert.equal(compare(...texts()), compare(...texts()))
})
