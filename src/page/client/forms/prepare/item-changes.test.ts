import { testRows } from '../../../../../test/support/rows.ts'
import { titleAfterEdit } from './item-changes.ts'

const motion = { kind: 'motion', title: 'Pay 60', text: 'Pay 60' }
const amendment = { kind: 'amendment', title: 'Fee: 60 → 55', original: 'Pay 60', text: 'Pay 55' }

testRows('only a title that was made from the words follows an edit of them', titleAfterEdit, [
  [motion, 'Pay 50', 'Pay 50'],
  [motion, ' ', 'Pay 60'],
  [{ ...motion, title: 'Fee' }, 'Pay 50', 'Fee'],
  [{ ...motion, original: 'Pay 70' }, 'Pay 50', 'Pay 60'],
  [amendment, 'Pay 50', 'Fee: 60 → 50'],
  [amendment, 'Pay 60', 'Fee: 60 → 55'],
  [{ ...amendment, title: 'Mine' }, 'Pay 50', 'Mine'],
])
