import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseOrigins } from '../../edge/http/origin.ts'
import { plainHttpAddress } from './plain-http.ts'

test("the members' address is the public one, or else the first origin that other devices can reach", () => {
  for (const [publicUrl, origins, plain] of [
    ['http://hall.example:8199', 'https://www.example.org', 'http://hall.example:8199'],
    ['https://meet.example.org', 'http://192.0.2.7:8199', null],
    [null, 'http://localhost:8199,http://hall.example', 'http://hall.example'],
    [null, 'https://meet.example.org,http://192.0.2.7:8199', null],
    [null, 'http://127.0.0.1:8199,http://[::1]:8199,http://localhost', null],
    [null, 'http://localhost.example.org', 'http://localhost.example.org'],
    [null, '*', null],
  ] as const)
    assert.equal(plainHttpAddress(publicUrl, parseOrigins(origins)), plain, origins)
})
