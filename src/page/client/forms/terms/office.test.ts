import assert from 'node:assert/strict'
import { test } from 'node:test'
import { officeIn } from './office.ts'

test('a title gives the roles of the meeting that it names, but not to a deputy', () => {
  for (const [title, office] of [
    ['Val av mötesordförande', 'chair'],
    ['Val av vice mötesordförande', undefined],
    ['Val av justerare tillika rösträknare', ['teller', 'checker']],
    ['Wahl des Wahlleiters', 'teller'],
    ['Election of the chair of the meeting and two tellers', undefined],
    ['Election of chair and minute taker', undefined],
    ['Val av mötesordförande och sekreterare', undefined],
    ['Élection du président et du secrétaire de séance', undefined],
    ['Begrüßung und Wahl des Versammlungsleiters', 'chair'],
    ['Election of the chair', undefined],
  ] as const)
    assert.deepEqual(officeIn(title), office, title)
})
