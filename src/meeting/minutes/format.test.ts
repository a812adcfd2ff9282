import { testRows } from '../../../test/support/rows.ts'
import { fileFormat } from './format.ts'

const formatWith = (sealed, ...notes) =>
  Number(
    fileFormat({ format: `plenum-minutes-${sealed}` }, notes)
      .split('-')
      .at(-1),
  )
const passing = (more) => ({ kind: 'supplement', incident: { type: 'passedOver', ...more } })

testRows('a note raises the format of a file only if that of its facts cannot hold it', formatWith, [
  [2, { kind: 'approval' }, 2],
  [2, { kind: 'writeup' }, 3],
  [3, passing({}), 4],
  [3, passing({ unavailable: ['Cy'] }), 5],
  [3, passing({ hadNoSeat: true }), 6],
  [6, { kind: 'writeup' }, 6],
  [6, { kind: 'correction', poll: 1 }, 7],
  [6, { kind: 'writeup', restated: [{ field: 'wording' }] }, 8],
  [10, { kind: 'writeup', restated: [{ field: 'wording' }] }, 10],
])
