// runner: slow
import { test } from 'node:test'
import { isLong } from '../../../../../test/support/long-form.ts'
import { walk } from '../../../../../test/support/meeting-walk.ts'
import {
  actsOnRivals,
  allActs,
  mainActs,
  motionWith,
  rivalsWith,
} from '../../../../../test/support/short-meetings.ts'

// The texts of a motion, its two clauses, its rival and its amendment.
const equalWords = motionWith(['We dig.', 'We pay.', 'We pay.', 'We dig.', 'We dig deep.'])
const ownWords = motionWith(['We dig.', 'We pay.', 'We borrow.', 'We plant.', 'We dig deep.'])
const threeRivals = rivalsWith(['We sell.', 'We mend.', 'We sell.'])

const walks = [
  { on: 'a motion whose parts have equal words', start: equalWords, acts: allActs, length: 2 },
  { on: 'a motion whose parts have their own words', start: ownWords, acts: allActs, length: isLong ? 3 : 2 },
  { on: 'three rivals', start: threeRivals, acts: actsOnRivals, length: isLong ? 4 : 3 },
  ...(isLong ? [{ on: 'a motion, of the main kinds', start: equalWords, acts: mainActs, length: 4 }] : []),
]

for (const { on, start, acts, length } of walks)
  test(`what stands, and on which terms, is as in the reference after any ${length} acts on ${on}`, (t) => {
    const { meetings, states } = walk(start, acts, length)
    t.diagnostic(`${meetings} meetings, through ${states} states`)
  })
