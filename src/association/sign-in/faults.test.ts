import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeFault, type Endpoint, faultsByCode, findFault, unusualFaults } from './faults.ts'

const typeOf = (endpoint: Endpoint, status: number, body = {}, headers = {}) =>
  findFault(endpoint, { status, text: JSON.stringify(body), headers: new Headers(headers) })?.type

test('a rate limit and a server error are faults at every endpoint', () => {
  for (const endpoint of ['discovery', 'token', 'keys', 'user'] as const) {
    assert.equal(typeOf(endpoint, 200), undefined)
    assert.equal(typeOf(endpoint, 429), 'rateLimited')
    assert.equal(typeOf(endpoint, 403, {}, { 'x-ratelimit-remaining': '0' }), 'rateLimited')
    assert.equal(typeOf(endpoint, 500), 'failing')
    assert.equal(typeOf(endpoint, 404), endpoint === 'user' ? undefined : 'failing')
  }
})

test('a refused client is a fault with any status, and a refused code is none', () => {
  for (const status of [200, 400, 401, 403]) {
    for (const [error, type] of faultsByCode) assert.equal(typeOf('token', status, { error }), type)
    for (const error of ['invalid_grant', 'invalid_request', 'invalid_code', 'bad_verification_code'])
      assert.equal(typeOf('token', status, { error }), undefined)
  }
  const error = 'unauthorized_client'
  assert.equal(typeOf('token', 401, { error }), 'clientRefused')
  assert.equal(typeOf('token', 400, { error, error_description: 'invalid client secret' }), 'clientRefused')
  assert.equal(typeOf('token', 400, { error, error_description: 'client is not authorized' }), undefined)
})

test('a doubtful fault counts only at a provider that is known to answer otherwise', () => {
  const fault = { endpoint: 'token', type: 'failing', cause: 'status 500', isDoubtful: true } as const
  assert.deepEqual(unusualFaults([fault], null), [])
  assert.deepEqual(unusualFaults([fault], [describeFault(fault)]), [])
  assert.deepEqual(unusualFaults([fault], []), [fault])
})
