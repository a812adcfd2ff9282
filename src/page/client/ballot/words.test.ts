import { amendment, motion } from '../../../../test/support/page-state.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { wordsBelow } from './words.ts'

const asMoved = 'Pay 120 euros.\nPay in May.'

function shownAfter(current: string, text: string): string[] {
  const agenda = [motion({ original: asMoved, text: current }), { ...amendment(2, text), original: asMoved }]
  const words = wordsBelow({ item: 2, question: 'Amend it?', answers: [], text }, agenda)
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
