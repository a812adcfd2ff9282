import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isDue, nameOf, namesIn, surplusOf, troubleOf } from './plan.ts'

const at = (hours: number) => new Date(Date.UTC(2027, 0, 1, 0, hours * 60))
const after = (hours: number) => ({
  copiedAt: at(0),
  nextAt: at(0),
  now: at(hours),
  activity: 'a',
  failure: null,
  inventory: {},
})

test('one is due within the hour while votes come in, and otherwise daily', () => {
  assert.deepEqual(
    [0.5, 0.75].map((hours) => isDue(after(hours), 'b')),
    [false, true],
  )
  assert.deepEqual(
    [23, 24].map((hours) => isDue(after(hours), 'a')),
    [false, true],
  )
  assert.equal(troubleOf(after(24)), null)
  assert.match(troubleOf(after(26)), /overdue/)
})

test('a year of hourly backups leaves at most 14, which reach back over a month', () => {
  let names: string[] = []
  for (let hour = 0; hour < 365 * 24; hour++) {
    const fresh = nameOf('5f0c1a9e', at(hour))
    const gone = surplusOf([...names, fresh], fresh)
    names = [...names, fresh].filter((name) => !gone.includes(name))
    assert.ok(names.length <= 14 && names.includes(fresh))
  }
  assert.match(names[0], /2027-10-31T23/)
})

test('backups of a clock that ran ahead do not push out those of the last hours', () => {
  const names = [0, 1, 2, 900, 901, 902, 903, 904].map((hour) => nameOf('5f0c1a9e', at(hour)))
  assert.deepEqual(surplusOf(names, nameOf('5f0c1a9e', at(3))), [])
})

test("only the association's own names are taken from a listing", () => {
  const [own, other] = ['5f0c1a9e', '00000000'].map((owner) => nameOf(owner, at(0)))
  const renamed = nameOf('5f0c1a9e', at(1))
  const listing = [own, own, other, `keep-${renamed}`, `${renamed}.bak`].map(
    (name) => `<href>/a/${name}</href>`,
  )
  assert.deepEqual(namesIn(listing.join(''), '5f0c1a9e'), [own])
})
