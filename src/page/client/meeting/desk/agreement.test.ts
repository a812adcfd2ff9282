import { inAssembly, stateOf } from '../../../../../test/support/page-state.ts'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { blankTerms } from '../../forms/terms/terms.ts'
import { agreementOn } from './agreement.ts'

const declaring = (declared: object) => like({ type: 'newpoll', mode: 'named', manner: 'declared', declared })
const electing = (election: object) => ({ kind: 'election', answers: ['Bo', 'Cy'], election })

testRows(
  'one press carries a motion or elects all names, unless the chair has more to consider',
  (terms, more) => agreementOn(stateOf([], more), { ...blankTerms(), ...terms }),
  [
    [{ mode: 'hidden' }, declaring({ result: 'carried' })],
    [electing({ seats: 2 }), declaring({ result: 'elected', winners: [0, 1] })],
    [electing({ seats: 1 }), null],
    [electing({ seats: 2, leastCast: { persons: 3 } }), null],
    [{ kind: 'choice' }, null],
    [{ anyway: true }, null],
    [{}, inAssembly({ advanceVoters: 1 }), null],
  ],
)
