import { like, testRows } from '../../../../../test/support/rows.ts'
import { whatStands } from './what-stands.ts'

// Motion 1 has the clause 2, which has the clause 3. Its rivals are 4 and 5.
const items = [
  {},
  { parent: 1 },
  { parent: 2 },
  { parent: 1, relation: 'rival' },
  { parent: 1, relation: 'rival' },
].map((fields, n) => ({ id: n + 1, kind: 'motion', ...fields }))
const usual = {
  purpose: 'motion',
  items: [],
  results: [true],
  motion: null,
  repeats: null,
  end: 'completed',
  hasQuorum: true,
  includesClauses: true,
}
const standsAfter = (votes) =>
  whatStands(
    items,
    votes.map((one, n) => ({ ...usual, poll: n + 1, ...one })),
  )
const on = (id, result: boolean | null = true, more?) => ({ items: [id], results: [result], ...more })
const clause = (id, result = true) => on(id, result, { motion: id - 1 })
const inquorate = { hasQuorum: false }
const choice = (...results) => ({ items: [4, 5], results })
const election = { purpose: 'election' }

testRows(
  'the last vote on a matter stands, unless only an earlier one had a quorum',
  (...votes) => standsAfter(votes).votes.map(({ replacedBy }) => replacedBy ?? 'stands'),
  [
    [on(1), on(1, false), [2, 'stands']],
    [on(1), on(1, false, inquorate), ['stands', 1]],
    [on(1, true, inquorate), on(1, false, inquorate), [2, 'stands']],
    [on(1), on(1, false, { end: 'annulled' }), ['stands']],
    [on(1), on(4), on(5), [3, 3, 'stands']],
    [on(4), on(1, true, inquorate), ['stands', 1]],
    [on(1, false), on(4), on(5, false), ['stands', 'stands', 'stands']],
    [{}, {}, { repeats: 1 }, [3, 'stands', 'stands']],
    [on(1), {}, ['stands', 'stands']],
    [on(1), on(2, true, { repeats: 1 }), ['stands', 'stands']],
    [on(1), on(1, true, election), ['stands', 'stands']],
    [election, { repeats: 1, ...inquorate }, [2, 'stands']],
    [{}, { ...election, repeats: 1 }, [2, 'stands']],
    [choice(true, false), on(4, false), [2, 'stands']],
    [choice(null, null), on(4, false), on(5), [3, 'stands', 'stands']],
    [choice(null, null), on(4), ['stands', 'stands']],
    [choice(null, null), on(4, true, { repeats: 1 }), [2, 'stands']],
    [choice(null, null), on(4, true, { repeats: 1, ...inquorate }), ['stands', 1]],
  ],
)

testRows(
  'only joint votes are replaced item by item',
  (...votes) => standsAfter(votes).votes[0].replacedItems,
  [
    [on(4), on(4), undefined],
    [choice(true, false), on(5, false), [{ item: 5, by: 2 }]],
    [on(5, false), choice(true, false), [{ item: 5, by: 2 }]],
  ],
)

testRows(
  'a clause shares the fate of its whole',
  (...votes) => {
    const {
      votes: [first],
      undecided,
      byItem,
    } = standsAfter(votes)
    return { whole: first?.whole, undecided, decided: [...byItem.keys()] }
  },
  [
    [clause(3), { whole: 'undecided', undecided: [1], decided: [3] }],
    [clause(3), on(1), { whole: 'included', undecided: [], decided: [3, 1] }],
    [clause(3), clause(2, false), on(1), like({ whole: 'failed' })],
    [clause(2), on(1, null), like({ whole: 'undecided' })],
    [clause(2), on(1), on(4), like({ whole: 'failed', decided: [2, 4] })],
    [clause(2), on(1, true, { includesClauses: false }), like({ whole: undefined })],
    [
      on(4, null, { end: 'stopped' }),
      on(5, null, { end: 'annulled' }),
      {},
      like({ undecided: [4], decided: [] }),
    ],
  ],
)
