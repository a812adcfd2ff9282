import { testRows } from '../../../test/support/rows.ts'
import { replacementsIn } from './changed-words.ts'

const replaced = (before: string, after: string): string[] =>
  replacementsIn({ before, after }).map((one) => `${one.before} > ${one.after}`)

testRows('a replacement has enough words to find its place', replaced, [
  ['The fee is £6.', 'The fee is £5.', ['£6 > £5']],
  ['Adults pay 6 and guests 6.', 'Adults pay 6 and guests 5.', ['guests 6 > guests 5']],
  ['We buy a mower.', 'We buy a used mower.', ['a mower > a used mower']],
  ['We buy a new mower.', 'We buy a mower.', ['new > ']],
  ['We buy it.', 'We buy it. Bo pays.', [' > Bo pays.']],
  ['Bo buys a mower for up to 900.', 'Cy buys a mower for up to 800.', ['Bo > Cy', '900 > 800']],
  ['We buy it.', 'We\nbuy it.', []],
])
