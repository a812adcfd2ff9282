import assert from 'node:assert/strict'
import { test } from 'node:test'
import { addressBelow } from './actions.ts'

test('an action can reach only addresses below the given base address', () => {
  const base = 'http://app.example/api/?tenant=a'
  const addressOf = (path: string, query = {}): string | undefined => addressBelow(base, path, query)?.href
  assert.equal(addressOf('/things/a;b', { x: '1 &' }), 'http://app.example/api/things/a;b?tenant=a&x=1+%26')
  assert.equal(addressOf('//evil.example/'), 'http://app.example/api//evil.example/?tenant=a')
  for (const path of [
    'x',
    '/../x',
    '/a/%2E./../x',
    '/..;/x',
    '/.%2e;a=b/x',
    '/..%2fx',
    '/.\t./x',
    '/a?b',
    '/a#b',
  ])
    assert.equal(addressOf(path), undefined, path)
  assert.equal(addressOf('/things', { tenant: 'b' }), undefined)
})
