import {
  amendment,
  carried,
  idsOf,
  item,
  motion,
  rejected,
  resultOf,
  subMotion,
} from '../../../../../test/support/page-state.ts'
import { testRows } from '../../../../../test/support/rows.ts'
import {
  awaitsElection,
  itemAfter,
  itemAfterResult,
  itemNow,
  leftOpen,
  nextPartOf,
  wholesLeft,
} from './order.ts'

const now = { state: 'now' }
const done = { state: 'done' }
const justCarried = { ...carried, ...now }
const clause = (id: number, more = {}) => subMotion(id, 'clause', more)
const own = (id: number, more = {}) => subMotion(id, 'independent', more)
const election = (id: number, more = {}) => item(id, { kind: 'election', ...more })
const last = item(9)

testRows('the next item', (...agenda) => itemAfter(agenda, itemNow(agenda))?.id, [
  [item(1, done), item(2), last, 2],
  [item(1, now), item(2, { isTask: true }), last, 9],
  [election(1), election(2, { parent: 1 }), election(3, { parent: 1, ...justCarried }), last, 2],
  [item(1, now), item(2, { voted: true }), last, 2],
  [motion(now), amendment(2, 'A'), clause(3), last, 9],
  [motion(), amendment(2, 'A', now), amendment(3, 'B'), 3],
  [motion({ amended: true }), amendment(2, 'A', justCarried), amendment(3, 'B'), 1],
  [motion(), amendment(2, 'A', now), amendment(3, 'B', { state: 'withdrawn' }), last, 1],
  [motion({ state: 'postponed' }), amendment(2, 'A', now), last, 9],
  [motion(carried), own(2), amendment(3, 'A', now), last, 2],
  [motion(), clause(2, now), own(3), clause(4), 4],
  [motion(), clause(2, now), own(3), 1],
  [motion(carried), clause(2, now), last, 9],
  [motion({ state: 'withdrawn' }), clause(2, now), last, 9],
  [motion({ separately: true }), clause(2, now), last, 9],
  [motion(justCarried), subMotion(2, 'rival'), last, 9],
  [motion({ ...rejected, ...now }), subMotion(2, 'rival'), last, 2],
  [motion(), own(2, now), own(3), 3],
  [motion(), own(2, justCarried), last, 1],
  [motion(done), own(2, now), last, 9],
  [item(1), own(2, now), undefined],
  [election(1), election(2, { parent: 1, ...justCarried }), last, 9],
  [item(1, now), own(2, { voted: true }), last, 9],
  [item(1, now), item(2, { parent: 1 }), last, 2],
  [item(1, now), item(2, { parent: 1 }), own(3, { parent: 2, voted: true }), own(4, { parent: 2 }), 2],
  [
    item(1, now),
    item(2, { parent: 1 }),
    own(3, { parent: 2, voted: true }),
    own(4, { parent: 2, state: 'withdrawn' }),
    last,
    9,
  ],
  [item(1, now), own(2), own(3, { parent: 2, voted: true }), last, 2],
])

testRows(
  'a result leads on before the agenda has heard of it',
  (result, ...agenda) => itemAfterResult([motion(now), ...agenda, last], result)?.id,
  [
    [resultOf({}), subMotion(2, 'rival'), 9],
    [resultOf({ carried: false }), subMotion(2, 'rival'), 2],
    [resultOf(null), subMotion(2, 'rival'), 2],
    [resultOf({}, { items: [2], purpose: 'clause' }), clause(2), clause(3), 3],
    [resultOf({}, { item: 2, purpose: 'clause' }), clause(2), 1],
    [resultOf({}, { items: [2], purpose: 'motion' }), own(2), own(3), 3],
  ],
)

testRows('the part that comes before an item’s own vote', (...agenda) => nextPartOf(agenda, agenda[0])?.id, [
  [motion(now), own(2), undefined],
  [motion(now), own(2), clause(3), 3],
  [motion({ ...now, separately: true }), clause(2, carried), clause(3), 3],
  [motion({ ...now, text: '', wasHeading: true }), own(2), 2],
  [motion({ ...now, text: '', wasHeading: true }), own(2), clause(3), 3],
  [election(1, now), election(2, { parent: 1 }), 2],
  [election(1, now), own(2), undefined],
])

testRows('an election is still to be held', (...agenda) => awaitsElection(agenda, agenda[0]), [
  [election(1), true],
  [
    election(1),
    election(2, { parent: 1, proposed: true }),
    election(3, { parent: 1, state: 'withdrawn' }),
    true,
  ],
  [election(1), election(2, { parent: 1 }), false],
  [election(1, carried), false],
  [motion(), false],
  [undefined, false],
])

testRows(
  'going to the last of these items leaves a motion half decided',
  (...agenda) => idsOf(wholesLeft(agenda, itemNow(agenda), agenda.at(-1))),
  [
    [motion(), clause(2, justCarried), last, [1]],
    [motion(now), clause(2, carried), clause(3, { proposed: true }), last, [1]],
    [motion(), clause(2, justCarried), clause(3), []],
    [motion(), clause(2, now), last, []],
    [motion({ ...now, outcome: { verdict: 'undecided' } }), last, []],
    [motion(), clause(2, carried), last, []],
  ],
)

testRows('what is left open at the end', (...agenda) => idsOf(leftOpen(agenda)), [
  [motion(done), amendment(2, 'A'), clause(3), [1]],
  [motion({ proposed: true }), []],
  [motion({ state: 'postponed' }), []],
  [motion({ followUp: { status: 'open' } }), []],
  [motion({ voted: true, outcome: { verdict: 'tied' } }), [1]],
  [motion({ voted: true, outcome: { verdict: 'undecided' } }), [1]],
  [motion({ outcome: { verdict: 'annulled' } }), [1]],
  [motion(carried), subMotion(2, 'rival'), []],
  [item(1, { notes: 'Heard' }), item(2, done), item(3, { voted: true }), []],
  [item(1), own(2), [1, 2]],
  [item(1), own(2, now), own(3), [2, 3]],
  [item(1), own(2, carried), []],
])

testRows(
  'the meeting does not return to a settled motion whose last sub-item was postponed',
  (fate) => {
    const agenda = [motion(fate), subMotion(2, 'independent', { state: 'postponed' }), item(3, now)]
    return itemAfter(agenda, agenda[2])?.id
  },
  [
    [{ ...carried, state: 'planned' }, undefined],
    [{ separately: true }, undefined],
    [{}, 1],
  ],
)
