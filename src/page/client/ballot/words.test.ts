import assert from 'node:assert/strict'
import { test } from 'node:test'
import { amendment, carried, motion } from '../../../../test/support/page-state.ts'
import { programme } from '../../../../test/support/programme.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { passagesOf, passageText } from '../../../meeting/parts/agenda/standing/passages.ts'
import { wordsBelow, wordsNow } from './words.ts'

const asMoved = 'Pay 120 euros.\nPay in May.'

function shownAfter(current: string, text: string): string[] {
  const agenda = [motion({ original: asMoved, text: current }), { ...amendment(2, text), original: asMoved }]
  const words = wordsNow(agenda, agenda[1])
  return [words.original, words.text]
}

const amended = 'Pay 110 euros.\nPay in May.'

testRows(
  'an amendment is shown in the amended motion, or as it was moved if its paragraph has changed',
  shownAfter,
  [
    [amended, 'Pay 120 euros.\nPay in June.', [amended, 'Pay 110 euros.\nPay in June.']],
    [amended, 'Pay 120 pounds.\nPay in May.', [asMoved, 'Pay 120 pounds.\nPay in May.']],
    [amended, 'Pay 100 euros.\nPay in May.', [asMoved, 'Pay 100 euros.\nPay in May.']],
  ],
)

/** Each of the `others` is carried, and not yet confirmed. */
function ballotOn(
  original: string,
  present: string,
  text: string,
  others: string[] = [],
  more = {},
): string[] {
  const unconfirmed = others.map((_, n) => n + 3)
  const agenda = [
    motion({ original, text: present, unconfirmed }),
    amendment(2, text, { original, voted: true, ...more }),
    ...others.map((one, n) => amendment(n + 3, one, { original, ...carried })),
  ]
  return passagesOf(wordsBelow({ item: 2, question: 'Amend it?', answers: [], text }, agenda)).map(
    passageText,
  )
}

const fee = (sum: number, month = 'May', by = 'Ada'): string =>
  `Pay ${sum}. It is due in ${month}. ${by} collects.`

testRows('a vote that 0.10.0 began on a changed paragraph keeps the words that were put', ballotOn, [
  [fee(120), fee(110), fee(120, 'June'), ['Pay 110. It is due in [May → June]. Ada collects.']],
  [fee(120), fee(120), fee(120, 'June'), [fee(110)], ['Pay 110. It is due in [May → June]. Ada collects.']],
  [
    fee(120),
    fee(120),
    fee(120, 'June'),
    [fee(110), fee(120, 'May', 'Bo')],
    ['Pay 110. It is due in [May → June]. Bo collects.'],
  ],
  [
    `${fee(120)}\nWe sing.`,
    `${fee(120)}\nWe sing.`,
    `${fee(120)}\nWe hum.`,
    [`${fee(110)}\nWe sing.`, `${fee(120, 'June')}\nWe sing.`],
    [`${fee(110, 'June')}\nWe [sing → hum].`],
  ],
  [
    `${programme(4)}\n${fee(120)}`,
    `${programme(4)}\n${fee(110)}`,
    `${programme(4)}\n${fee(120, 'June')}`,
    ['¶ 5 Pay 110. It is due in [May → June]. Ada collects.'],
  ],
  [fee(120), fee(110), fee(100), ['Pay [120 → 100]. It is due in May. Ada collects.']],
])

test('the count of an accepted amendment shows the words that were accepted', () => {
  assert.deepEqual(ballotOn(fee(120), fee(110), fee(120, 'June'), [], carried), [
    'Pay 120. It is due in [May → June]. Ada collects.',
  ])
})
