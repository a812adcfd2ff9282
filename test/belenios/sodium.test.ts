import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ED25519_TORSION_SUBGROUP } from '@noble/curves/ed25519.js'
import { curve } from '../../src/belenios/curve.ts'
import { Fault } from '../../src/belenios/fault.ts'
import type { Group } from '../../src/belenios/group.ts'
import { numberHash } from '../../src/belenios/hashes.ts'
import { loadSodiumCurve } from '../../src/belenios/sodium.ts'
import { seed } from '../support/random.ts'

const sodium = await loadSodiumCurve()
const { order } = curve
const drawn = (name: string, length: number): bigint[] =>
  Array.from({ length }, (_, n) => numberHash(`${seed} ${name} ${n}`))
const textOf = (number: bigint): string => number.toString(16).padStart(64, '0')

function assertAlike(work: (group: Group) => unknown[], what: unknown): void {
  assert.deepEqual(
    work(sodium).map(String),
    work(curve).map(String),
    `${String(what)}, with the seed ${seed}`,
  )
}

test('libsodium and noble compute the same, also with zero and the neutral element', () => {
  const exponents = [0n, 1n, -1n, 2n, 8n, order - 1n, order, order + 1n, -order, ...drawn('exponent', 8)]
  for (const first of [0n, 1n, -1n, ...drawn('base', 3)])
    for (const second of exponents)
      assertAlike(
        ({ generator }) => {
          const [one, other] = [generator.power(first), generator.secretPower(second)]
          return [
            one.power(second),
            one.secretPower(second),
            one.times(other),
            one.over(other),
            one.equals(other),
          ]
        },
        [first, second],
      )
})

test('both read the same texts: random ones, other encodings of a point, and malformed ones', () => {
  const edges = Array.from({ length: 22 }, (_, n) => [BigInt(n), 2n ** 255n - 1n - BigInt(n)]).flat()
  const texts = [...drawn('text', 200), ...edges, ...edges.map((y) => y + 2n ** 255n)].map(textOf)
  for (const text of [...texts, '', '1', 'A'.repeat(64), `${textOf(1n)}00`])
    assertAlike((group) => [group.restore(text), group.read(text)], text)
})

test('both refuse each point of small or mixed order', () => {
  const small = ED25519_TORSION_SUBGROUP.slice(1).map((hex) =>
    Buffer.from(hex, 'hex').reverse().toString('hex'),
  )
  for (const exponent of [0n, ...drawn('mixed', 6)])
    for (const torsion of small) {
      const text = curve.generator.power(exponent).times(curve.restore(torsion)!).toString()
      assert.deepEqual([curve.read(text), sodium.read(text)], [null, null], text)
      assert.throws(() => sodium.restore(text)?.power(2n), Fault)
    }
})

test('both embed and sort rankings alike, and have the same generators for shuffles', () => {
  for (const [n, number] of [0n, ...drawn('ranking', 10)].entries())
    assertAlike(({ ranked }) => {
      const numbers = [...Buffer.from(textOf(number), 'hex').subarray(0, Math.max(1, 3 * n))]
      const element = ranked!.embed(numbers)
      assert.deepEqual(ranked!.numbersIn(element, numbers.length), numbers)
      return [element, ranked!.sortKey(element), ranked!.generatorAt(n - 1)]
    }, number)
})
