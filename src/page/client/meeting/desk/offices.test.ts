import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  inAssembly,
  item,
  motion,
  carried,
  resultOf,
  standing,
  stateOf,
} from '../../../../../test/support/page-state.ts'
import { testRows } from '../../../../../test/support/rows.ts'
import { actionsOf } from './actions.ts'
import { momentOf, offersConvening, phaseOf } from './phase.ts'
import { unaskedWinners } from './winners.ts'

const heading = item(1, { kind: 'election', state: 'now' })
const office = (id: number, names: string[], more = {}) =>
  item(id, { kind: 'election', parent: 1, candidates: standing(...names), ...more })
const elected = (id: number, name: string, accepts?: boolean) =>
  office(id, [], {
    voted: true,
    candidates: [{ user: null, name, stands: true, accepts }],
    outcome: { verdict: 'elected', names: accepts === false ? [] : [name] },
  })
const actions = (state) => actionsOf(state, phaseOf(state, { at: momentOf(state) }))
const prepared = (more) => ({
  draft: { kind: 'election', election: { method: 'limited', seats: 1 }, ...more },
})

testRows(
  'one press declares the ticked offices that could each be elected unopposed',
  (offices, more = {}) =>
    (actions(stateOf([heading, ...offices], more)).apart?.give ?? [])
      .filter(({ type }) => type === 'newpoll')
      .map(({ item, answers, declared }) => `${item} ${answers} ${declared.winners}`),
  [
    [
      [office(2, ['Ada']), office(3, ['Bo', 'Cy']), office(4, ['Di'])],
      ['2 Ada 0', '4 Di 0'],
    ],
    [[office(2, ['Ada']), office(3, ['Bo'])], { unticked: [2] }, ['3 Bo 0']],
    [[office(2, ['Ada', 'Bo'], prepared({ election: { method: 'limited', seats: 2 } }))], ['2 Ada,Bo 0,1']],
    [[office(2, ['Ada'], prepared({ election: { method: 'limited', seats: 2 } }))], []],
    [[office(2, ['Ada'], prepared({ mode: 'secret' }))], []],
    [[office(2, [], { candidates: [...standing('Ada'), { user: 7, name: 'Bo', stands: false }] })], []],
    [[office(2, []), elected(3, 'Bo'), office(4, ['Cy'], { state: 'withdrawn' })], []],
    [[office(2, ['Ada'])], inAssembly({ present: 1, quorate: false }), []],
    [[office(2, ['Ada'])], inAssembly({ advanceVoters: 1 }), []],
  ],
)

testRows(
  'at their heading, the main button records the answers, refills a declined seat, and then goes on',
  (offices) => {
    const { says, give } = actions(stateOf([heading, ...offices, item(9)])).main
    return [says, give.map(({ item }) => item)]
  },
  [
    [
      [elected(2, 'Ada'), elected(3, 'Bo'), office(4, [])],
      ['do.accept', [2, 3]],
    ],
    [
      [elected(2, 'Ada', true), office(4, [])],
      ['do.next', [4]],
    ],
    [
      [elected(2, 'Ada', false), office(4, [])],
      ['do.begin', [2]],
    ],
    [[elected(2, 'Ada', true)], ['do.next', [9]]],
  ],
)

const counted = (seats: number, more = {}) =>
  resultOf(
    { election: { elected: [0], runOff: [], drawn: [], counts: [] }, carried: seats === 1 },
    {
      item: 2,
      kind: 'election',
      answers: ['Ada', 'Bo', 'Cy'],
      roles: null,
      election: { method: 'limited', seats },
      ...more,
    },
  )

testRows(
  'after a count, one press accepts and begins the next office, unless a seat is empty or a role changes hands',
  (result, next, accepts) => {
    const agenda = [{ ...heading, state: 'planned' }, { ...elected(2, 'Ada', accepts), state: 'now' }, next]
    const { says, give } = actions(stateOf(agenda, { result })).main
    return [says, give.map(({ type }) => type)]
  },
  [
    [counted(1), office(3, []), ['do.acceptAndNext', ['accept', 'goto']]],
    [counted(1), item(3), ['do.accept', ['accept']]],
    [counted(1, { office: 'chair' }), office(3, []), ['do.accept', ['accept']]],
    [counted(2), office(3, []), ['do.accept', ['accept']]],
    [counted(2), office(3, []), true, ['do.refill', ['item']]],
  ],
)

test('the winners whose answer is not recorded are found under every item', () => {
  const items = [elected(2, 'Ada'), elected(3, 'Bo', true), elected(4, 'Cy', false), office(5, ['Di'])]
  assert.deepEqual(
    unaskedWinners(items).map(({ name }) => name),
    ['Ada'],
  )
})

testRows(
  'the statement of due convening is at hand until it is made, or a motion is put',
  (earlier, more = {}) => {
    const state = stateOf([...earlier, item(8, { state: 'now' }), item(9)], more)
    return offersConvening(state, phaseOf(state, { at: momentOf(state) }))
  },
  [
    [[], true],
    [[elected(2, 'Ada')], true],
    [[motion(carried)], false],
    [[], { details: { convened: { held: 'hall' } } }, false],
  ],
)
