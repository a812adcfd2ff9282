import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { testRows } from '../../../../test/support/rows.ts'
import { decide } from '../../voting/outcome.ts'
import { weighActs } from './weigh.ts'

const { facts: sample } = minutesOf()
const [first] = sample.polls
const meeting = { ...sample, rules: { ...sample.rules, quorum: null }, bars: new Map() }
const census = { entitled: 30, present: 19, represented: 0, needed: 0, quorate: true, call: 1 }

/** The members 101 to 119 vote, with one share each. So many give the first choice, and the rest the second. */
function pollOf(inFavour: number, changes = {}, choices: unknown[] = [0, 1]) {
  const terms = { ...first.decision, answers: first.answers, census, ...changes }
  const electors = Array.from({ length: 19 }, (_, n) => ({ id: 101 + n, holder: null, weight: '1' }))
  const ballots = electors.map((_, n) => ({
    choice: choices[n < inFavour ? 0 : 1],
    weight: 1_000_000n,
    source: 'online',
  }))
  const outcome = decide(terms, ballots, { heads: 19, shares: 19_000_000n })
  return { ...first, answers: terms.answers, electors, decision: { ...terms, outcome } }
}

const withOutcome = (poll, fields) => ({
  ...poll,
  decision: { ...poll.decision, outcome: { ...poll.decision.outcome, ...fields } },
})
const notesAt = (poll, acts, facts = {}): string[] =>
  weighActs({ ...meeting, polls: [poll], ...facts }, acts).map(
    ({ toldAt, boxedAt }) => [toldAt && 'sentence', boxedAt && 'box'].filter(Boolean).join() || 'nothing',
  )

const narrow = pollOf(10)
const wide = pollOf(17)
const proxies = (count: number | null) => ({ kind: 'proxyEntered', count })
const taken = { kind: 'taken', member: 1, before: '1', after: null }
const oneOfEachClass = [{ kind: 'elected' }, { kind: 'copied' }, proxies(2), taken, { kind: 'words' }]

testRows('an act is told by its class, and by whether all acts together could matter', notesAt, [
  [narrow, oneOfEachClass, ['nothing', 'sentence', 'sentence', 'box', 'box']],
  [wide, oneOfEachClass, ['nothing', 'sentence', 'nothing', 'nothing', 'box']],
  [narrow, [{ ...taken, afterPoll: 1 }], ['nothing']],
  [wide, [proxies(7)], ['nothing']],
  [wide, [proxies(8)], ['sentence']],
  [wide, [proxies(7), taken], ['sentence', 'sentence']],
  [wide, [{ kind: 'uninvited', count: 8 }], ['nothing']],
  [narrow, [{ kind: 'uninvited', count: 2 }], ['sentence']],
  [narrow, [{ kind: 'taken', member: 101 }], ['sentence']],
  [wide, [proxies(null)], ['sentence']],
  [withOutcome(wide, { tally: [17, null, 0] }), [proxies(1)], ['sentence']],
])

testRows(
  'acts matter if the quorum of 15 depends on them',
  (act) => notesAt(wide, [act], { rules: sample.rules }),
  [
    [proxies(4), ['nothing']],
    [proxies(5), ['sentence']],
    [{ kind: 'uninvited', count: 5 }, ['nothing']],
    [{ kind: 'left', after: null, count: 8 }, ['nothing']],
    [{ kind: 'left', after: null, count: 9 }, ['sentence']],
  ],
)

const byShares = pollOf(17, {
  majority: { ...first.decision.majority, by: 'shares' },
  census: { ...census, shares: { entitled: '30', present: '19', represented: '0' } },
})

testRows('shares weigh as they were, and unknown shares could matter', (act) => notesAt(byShares, [act]), [
  [{ kind: 'reweighed', member: 101, before: '13', after: '1' }, ['nothing']],
  [{ kind: 'reweighed', member: 101, before: '25', after: '1' }, ['sentence']],
  [{ ...proxies(1), weight: '1' }, ['nothing']],
  [proxies(1), ['sentence']],
])

const ranked = (seats: number) =>
  pollOf(
    17,
    {
      kind: 'election',
      answers: ['Bo', 'Cy', 'Di'],
      roles: null,
      majority: null,
      election: { method: 'schulze', seats },
    },
    [
      [1, 2, 3],
      [2, 1, 3],
    ],
  )

testRows('a ranked election is safe only in a meeting, for one seat, with most first preferences', notesAt, [
  [ranked(1), [proxies(7)], ['nothing']],
  [ranked(1), [proxies(8)], ['sentence']],
  [ranked(2), [proxies(1)], ['sentence']],
  [ranked(1), [proxies(1)], { long: { terms: {} } }, ['sentence']],
])

testRows(
  'without a count, a lost vote gets a sentence, and a box if its member had come',
  (act) => notesAt(withOutcome(narrow, { assent: true }), [act]),
  [
    [proxies(2), ['nothing']],
    [taken, ['box']],
    [{ ...taken, isBeforeOpening: true }, ['sentence']],
    [{ ...taken, member: 9 }, ['sentence']],
    [{ kind: 'advanceDropped', member: 1 }, ['sentence']],
    [{ kind: 'removed', member: 1 }, ['box']],
    [{ kind: 'holderGone', member: 9 }, ['box']],
  ],
)

const noneInvited = { kind: 'noneInvited' }
const full = pollOf(17, { census: { ...census, entitled: 19 } })

testRows('a missing invitation gets no box if all were present, and nobody lost their vote', notesAt, [
  [full, [noneInvited, { kind: 'words' }], ['sentence', 'box']],
  [wide, [noneInvited], ['box']],
  [full, [noneInvited], { long: {} }, ['box']],
  [full, [noneInvited], { polls: [full, { ...wide, id: 2 }] }, ['box']],
  ...['excluded', 'taken', 'removed', 'checkInUndone'].map((kind) => [
    full,
    [noneInvited, { kind, member: 1 }],
    ['box', 'nothing'],
  ]),
])

testRows('a void vote tells only how it became void', notesAt, [
  [
    { ...wide, annulled: {} },
    [{ kind: 'annulled', former: 1 }, { kind: 'reopened' }, { kind: 'words' }],
    ['box', 'box', 'nothing'],
  ],
  [
    { ...wide, decision: { ...wide.decision, outcome: null } },
    [{ kind: 'stopped', former: 1 }, { kind: 'reopened' }],
    ['box', 'nothing'],
  ],
])

testRows(
  'a sealed act has its decisions, and nothing that could tell of votes',
  (act) => weighActs(meeting, [act]),
  [
    [
      { kind: 'stopped', change: { votes: 1 }, leaning: 'true', ticked: 3, wasMember: true },
      [{ kind: 'stopped', boxedAt: [1, 2, 3] }],
    ],
  ],
)
