import { read, today } from '../../../test/support/lists.ts'
import { like, testRows } from '../../../test/support/rows.ts'
import { takeDuplicates, takeNamesakes } from './duplicates.ts'
import { planImport } from './match.ts'
import { isTwinOf, planJoining } from './twins.ts'

const bo = (id: number, fields = {}) => ({
  id,
  name: 'Bo Lind',
  email: 'bo@x.org',
  number: null,
  entitled: true,
  left: null,
  weight: '1',
  ...fields,
})
const voteless = { entitled: false, isVoteless: true }

testRows('two records are twins if nothing tells them apart, and neither has shares', isTwinOf, [
  [bo(1), bo(2, { number: '7' }), true],
  [bo(1, { number: '6' }), bo(2, { number: '7' }), false],
  [bo(1), bo(2, { name: 'Cy Lind' }), false],
  [bo(1), bo(2, { weight: '2' }), false],
])

const joining = (first, second, uses = []) => planJoining([bo(1, first), bo(2, second)], new Map(uses))

testRows(
  'the better twin stays and is completed, but gets groups only from a twin with a vote',
  (first, second, uses) => joining(first, second, uses).changed[0].after,
  [
    [{}, {}, like({ id: 1 })],
    [{}, {}, [[2, 1]], like({ id: 2 })],
    [voteless, {}, [[1, 1]], like({ id: 2 })],
    [{ entitled: false }, voteless, like({ id: 2 })],
    [{ town: 'Lund' }, { town: 'Oslo', number: '7' }, like({ town: 'Lund', number: '7' })],
    [{ groups: 'Board' }, { groups: 'Choir' }, like({ groups: 'Board; Choir' })],
    [{ groups: 'Choir' }, { ...voteless, groups: 'Board' }, like({ groups: 'Choir' })],
  ],
)

testRows('the other twin gives up its vote, number and account', (second) => joining({}, second).gone, [
  [
    { number: '7', account: 'bo' },
    [like({ duplicateOf: 1, after: bo(2, { account: null, entitled: false, isUnlisted: true }) })],
  ],
])

function joinedByImport(listed, paired, other) {
  const options = { mayJoin: () => true, areTwoPeople: () => false, uses: new Map() }
  const { duplicates } = takeDuplicates([{ listed, member: bo(1, paired) }], new Set([bo(2, other)]), options)
  return Array.from(duplicates, ([{ id }, { groups }]) => ({ id, groups }))
}

testRows('an import joins twins by the same rules, unless the list has shares', joinedByImport, [
  [{}, { number: '7' }, {}, [like({ id: 2 })]],
  [{}, {}, { number: '7' }, [like({ id: 2 })]],
  [{}, { number: '6' }, { number: '7' }, []],
  [{ weight: '1' }, {}, {}, []],
  [{}, { groups: 'Board' }, { groups: 'Choir' }, [{ id: 2, groups: 'Board; Choir' }]],
  [{}, { groups: 'Choir' }, { ...voteless, groups: 'Board' }, [{ id: 2, groups: undefined }]],
])

const joinedRows = [{ row: 2 }, { row: 3 }]

testRows(
  'a stored namesake claims rows that only a name and an address have joined',
  (row) => takeNamesakes([{ listed: bo(1, row), member: bo(1) }], new Set([bo(2)])),
  [
    [{ joinedRows }, [like({ member: bo(2), isTwin: false })]],
    [{ joinedRows, number: '7' }, []],
    [{}, []],
  ],
)

testRows(
  'the same name with another address needs a question',
  (text) => planImport([bo(1)], read(text).members, { answers: {}, keepsOthers: false, today }).doubts,
  [
    ['Name\nBo Lind', []],
    ['Name,Email\nBo Lind,lind@y.org', [like({ member: bo(1), sign: 'name', isSame: null })]],
  ],
)
