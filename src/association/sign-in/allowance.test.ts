import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allowanceLimits, CodeAllowance } from './allowance.ts'

/** Returns how many of them were redeemed. */
async function bringCodes(allowance: CodeAllowance, address: string, outcome: 'wasted' | 'admitted') {
  const redeem = () => Promise.resolve(allowance.note(address, outcome))
  const results = await Promise.all(Array.from({ length: 100 }, () => allowance.run(address, redeem)))
  return results.filter((result) => result !== null).length
}

test('a network wastes only its allowance, and earns one code a minute', async () => {
  let now = 0
  const allowance = new CodeAllowance(() => now)
  assert.equal(await bringCodes(allowance, '2001:db8::1', 'wasted'), allowanceLimits.perNetwork)
  now += 120_000
  assert.equal(await bringCodes(allowance, '2001:db8::2', 'wasted'), 2)
  assert.equal(allowance.isFlooded, true)
  now += 3_600_000
  assert.equal(allowance.isFlooded, false)
})

test('in a flood each network wastes one code, and a full hall still signs in', async () => {
  const allowance = new CodeAllowance(() => 0)
  for (let n = 0; n <= allowanceLimits.perHour; n++) allowance.note('192.0.2.1', 'wasted')
  assert.equal(await bringCodes(allowance, '192.0.2.2', 'wasted'), 1)
  for (let n = 0; n < 4; n++) assert.equal(await bringCodes(allowance, '192.0.2.3', 'admitted'), 100)
  assert.equal(allowance.isFlooded, false)
})

test("a proxy's own address is never turned away, as all members come from it", async () => {
  const allowance = new CodeAllowance(() => 0)
  for (const address of ['127.0.0.1', '::1', 'unix', '172.18.0.2', '10.0.0.2', '192.168.1.2', 'fd00::2']) {
    await bringCodes(allowance, address, 'wasted')
    assert.equal(allowance.isFlooded, true)
    assert.notEqual(await allowance.run(address, () => Promise.resolve()), null, address)
  }
})
