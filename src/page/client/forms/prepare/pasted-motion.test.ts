import { testRows } from '../../../../../test/support/rows.ts'
import { hasTitleApart, mayBeProposal } from './pasted-motion.ts'

const movers = 'Proposed: Ada Seconded: Ben'

testRows(
  'a motion’s own line is part of its wording, unless it is plainly a heading',
  (title, text) => hasTitleApart({ title, text }) && mayBeProposal({ title, text }),
  [
    ['Fees: That the fee be £110.', movers, true],
    ['That the fee be £110', 'That is what the hall costs.', true],
    ['Der Beitrag steigt auf 110 Euro', 'Siehe Anlage', true],
    ['Move rehearsals to Thursdays', 'The hall is no longer free on Tuesdays.', true],
    ['Sell the boat', 'It leaks.', true],
    ['Fee £110', movers, true],
    ['Budget 2027', 'The budget is adopted.', false],
    ['Satzungsänderung', '§ 3 wird gestrichen.', false],
    ['The time of rehearsals', 'MOTION: "That we start at seven."', false],
    ['That the fee be £110.', '', false],
    ['That the fee be …', 'That the fee be £110.', false],
  ],
)
