import { item, motion, stateOf, subMotion } from '../../../../../test/support/page-state.ts'
import { testRows } from '../../../../../test/support/rows.ts'
import { doubtAtVote } from './open-majority.ts'

const onRules = (more = {}) => motion({ text: 'Rule 5 is changed to three years.', ...more })
const needing = (majority: string) => ({ draft: { majority } })

testRows(
  'the chair is asked for the majority of the last of these items',
  (purpose, ...agenda) =>
    doubtAtVote(stateOf(agenda), { kind: 'motion', purpose, item: agenda.at(-1).id }) !== null,
  [
    ['motion', motion(), false],
    ['motion', onRules(), true],
    ['choice', onRules(), true],
    ['side', onRules(), false],
    ['motion', onRules(needing('statutes')), false],
    ['motion', onRules(needing('ordinary')), false],
    ['motion', item(2), onRules({ parent: 2, ...needing('ordinary') }), false],
    ['motion', onRules(), subMotion(2, 'rival', needing('ordinary')), true],
    ['motion', onRules({ separately: true }), subMotion(2, 'clause'), true],
    ['motion', onRules(), subMotion(2, 'independent'), false],
  ],
)
