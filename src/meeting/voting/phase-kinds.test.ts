import { testRows } from '../../../test/support/rows.ts'
import { phasesWith, wasSent } from './phase-kinds.ts'

testRows(
  'a long vote is seen, answered and counted only in the phases for that',
  (property) => phasesWith({ unsafe: (list) => list }, property),
  [
    ['isHidden', "('draft')"],
    ['isUnopened', "('draft', 'waiting')"],
    ['invites', "('waiting', 'open')"],
    ['takesAnswers', "('open')"],
    ['isRunning', "('open', 'interrupted')"],
    ['awaitsCount', "('open', 'collecting', 'interrupted')"],
    ['isClosed', "('counting', 'counted', 'over')"],
    ['isCounted', "('counted', 'over')"],
    ['isClocked', "('waiting', 'open', 'collecting', 'counting', 'counted')"],
    ['hasDeadline', "('open', 'collecting', 'counted')"],
  ],
)

testRows(
  'a draft was sent only if its opening has been taken back',
  (phase, ...types) => wasSent({ phase, incidents: types.map((type) => ({ type })) }),
  [
    ['open', true],
    ['draft', 'extended', false],
    ['draft', 'extended', 'unopened', true],
  ],
)
