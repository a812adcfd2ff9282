import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { test } from 'node:test'
import { promisify } from 'node:util'
import { denoBinary } from '../../../support/server.ts'

// Unit tests run on Node, and Deno has its own RSA implementation.

test('Deno reproduces the signature of the RFC 9474 test vector', async () => {
  const args = ['test', '--no-check', '--no-lock', '--allow-all', '--filter', 'the RFC 9474 test vector']
  const { stdout } = await promisify(execFile)(
    denoBinary,
    [...args, 'src/meeting/parts/ballot/blind.test.ts'],
    {
      env: { ...process.env, NO_COLOR: '1' },
    },
  )
  assert.match(stdout, /\b1 passed \| 0 failed/)
})
