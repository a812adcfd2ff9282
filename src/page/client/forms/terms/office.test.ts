import assert from 'node:assert/strict'
import { test } from 'node:test'
import { officeIn } from './office.ts'
import { termsOf } from './terms.ts'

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

test('a sub-item gives the role of the meeting that its heading names', () => {
  const both = 'Val av ordförande och sekreterare för mötet'
  for (const [heading, title, office] of [
    [both, 'Ordförande', 'chair'],
    [both, 'Sekreterare', 'secretary'],
    [both, 'Vice ordförande', undefined],
    ['Election of the chair and the secretary', 'Secretary', undefined],
    ['Election of a minute-taker and the officers', 'Chair', undefined],
  ]) {
    const state = { agenda: [{ id: 1, title: heading }], assembly: null, details: {} }
    assert.equal(
      termsOf({ id: 2, parent: 1, kind: 'election', title, text: '' }, state).office,
      office,
      title,
    )
  }
})
