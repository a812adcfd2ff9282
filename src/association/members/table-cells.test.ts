import { today } from '../../../test/support/lists.ts'
import { like, testRows } from '../../../test/support/rows.ts'
import { memberTable } from './table.ts'

const ordinary = { name: 'Bo', number: null, email: null, entitled: true, left: null, weight: '1' }

/** The cells of a member who is exported together with an ordinary one, by their headings. */
function cellsOf(fields): Record<string, string> {
  const lines = memberTable([{ ...ordinary, ...fields }, ordinary], today).split('\r\n')
  const [headings, cells] = lines.map((line) => line.replaceAll('"', '').split(','))
  return Object.fromEntries(headings.map((heading, n) => [heading, cells[n]]))
}

testRows('the export has a further column only if somebody needs it', cellsOf, [
  [
    {},
    like({ name: 'Bo', email: '', entitled: 'true', former: undefined, weight: undefined, born: undefined }),
  ],
  [{ born: '1980-01-01' }, like({ born: '1980-01-01' })],
  [{ entitled: false }, like({ entitled: 'false', former: 'true' })],
  [{ entitled: false, isVoteless: true }, like({ entitled: 'false', former: 'false' })],
  [{ entitled: false, left: '2020-01-01' }, like({ former: undefined })],
])

testRows('a member is exported with a vote up to their last day', (left) => cellsOf({ left }).entitled, [
  [today, 'true'],
  ['2020-01-01', 'false'],
])

testRows('exported shares cannot be taken for thousands', (weight) => cellsOf({ weight }).weight, [
  ['1.234', '1.2340'],
  ['1.23', '1.23'],
  ['1.2345', '1.2345'],
  ['1234', '1234'],
])
