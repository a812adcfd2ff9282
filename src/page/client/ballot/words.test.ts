import { amendment, motion } from '../../../../test/support/page-state.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { wordsBelow } from './words.ts'

function shownAfter(current: string, text: string): string[] {
  const agenda = [motion({ original: 'Pay 120 in May', text: current }), amendment(2, text)]
  const words = wordsBelow({ item: 2, question: 'Amend it?', answers: [], text }, agenda)
  return [words.original, words.text]
}

testRows('an amendment is shown in the amended motion, also if both change the same words', shownAfter, [
  ['Pay 110 in May', 'Pay 120 in June', ['Pay 110 in May', 'Pay 110 in June']],
  ['Pay 110 in May', 'Pay 100 in May', ['Pay 110 in May', 'Pay 100 in May']],
])
