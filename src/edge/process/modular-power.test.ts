import assert from 'node:assert/strict'
import { getDiffieHellman } from 'node:crypto'
import { test } from 'node:test'
import { pow } from '@noble/curves/abstract/modular.js'
import { withRuntime } from './modular-power.ts'

const prime = BigInt(`0x${getDiffieHellman('modp14').getPrime('hex')}`)

test("the runtime's powers are those of the library, also at the edges", () => {
  const fast = withRuntime(() => assert.fail('the runtime has refused'))
  for (const base of [1n, 2n, 3n ** 900n, prime - 1n])
    for (const exponent of [2n ** 16n, 7n ** 90n, 2n ** 255n, (prime - 1n) / 2n])
      assert.equal(fast(base, exponent, prime), pow(base, exponent, prime))
})

test('what the runtime cannot do is done without it', () => {
  const power = withRuntime(pow)
  assert.deepEqual([power(5n, 0n, prime), power(3n, 2n ** 20n, 1000n)], [1n, pow(3n, 2n ** 20n, 1000n)])
})
