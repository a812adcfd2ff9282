import { like, testRows } from '../../../test/support/rows.ts'
import { reasonsFor } from './reasons.ts'

const motion = { kind: 'motion', answers: ['Yes', 'No'] }
const choice = { kind: 'choice', answers: ['A', 'B', 'C'] }
const usual = {
  base: 'decided',
  of: 4,
  needed: 3,
  minimum: null,
  carried: false,
  tied: false,
  yes: 1,
  no: 3,
  tally: [2, 1, 1],
}
const needed = (n = 3, base = 'decided') => ({ type: 'needed', values: { n, of: 4, base } })
const tied = { carried: null, tied: true }
const lot = { by: 'lot', name: 'Ada' }

testRows(
  'a result says what was needed, and what became of a tie',
  (asked, outcome) => reasonsFor(asked, { ...usual, ...outcome }),
  [
    [motion, {}, [needed()]],
    [motion, { assent: true }, []],
    [motion, { declared: {} }, [{ type: 'declared' }]],
    [motion, { declared: { words: 'Clear' } }, [{ type: 'declared.words', values: { words: 'Clear' } }]],
    [motion, { of: 0 }, [{ type: 'nobodyVoted' }]],
    [motion, { minimum: { needed: 5 } }, [needed(), { type: 'minimum', values: { n: 5 } }]],
    [motion, { yes: 2, no: 2 }, [needed(), { type: 'tie.fails' }]],
    [motion, { yes: 2, no: 1 }, [needed()]],
    [motion, { yes: 2, no: 2, needed: 4 }, [needed(4)]],
    [motion, tied, [{ type: 'tie.unbroken' }]],
    [{ ...motion, awaited: 'lot' }, tied, [{ type: 'tie.lot' }]],
    [{ ...motion, awaited: 'chair' }, tied, [{ type: 'tie.chair' }]],
    [{ ...motion, awaited: 'chair' }, {}, [needed()]],
    [motion, { ...tied, tiebreak: lot }, [{ type: 'tiebreak', values: lot }]],
    [
      motion,
      { ...tied, tiebreak: { ...lot, enteredBy: 'Jo' } },
      [like({}), { type: 'tiebreak.entered', values: { name: 'Jo' } }],
    ],
    [
      motion,
      { leastCast: { met: true }, leastShares: { met: false, cast: '1', needed: '2' } },
      [{ type: 'fewShares', decimals: { cast: '1', needed: '2' } }],
    ],
    [
      motion,
      { thresholds: [{ by: 'shares', yes: '1', of: '4', reach: 'above', limit: '2', met: false }] },
      [
        {
          type: 'threshold',
          values: { by: 'shares', reach: 'above', met: 'false' },
          decimals: { yes: '1', of: '4', limit: '2' },
        },
      ],
    ],
    [choice, {}, [needed(3, 'cast')]],
    [choice, { base: 'present', tally: [0, 0, 0] }, [needed(3, 'present')]],
    [
      choice,
      { base: null, shares: { tally: ['2', '1', '2'] } },
      [{ type: 'tie.answers', names: ['A', 'C'] }],
    ],
  ],
)
