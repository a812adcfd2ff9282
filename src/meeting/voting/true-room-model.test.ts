import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isAll, isQuick } from '../../../test/support/long-form.ts'
import { seed } from '../../../test/support/random.ts'
import { TrueRoom } from '../../../test/support/true-room.ts'

/** Each of these has failed once. */
const keptSeeds: number[] = []

function play(seeds: readonly number[]): Set<string> {
  const seen = new Set<string>()
  for (const one of seeds)
    assert.doesNotThrow(() => new TrueRoom(one, seen).play(), `add the seed ${one} to keptSeeds`)
  return seen
}

test('a verdict or a quorum is true where the chair was asked, or else the minutes say that nobody confirmed it', () => {
  const seen = play([...keptSeeds, ...Array.from({ length: casesOf(150) }, (_, n) => seed * 1000 + n)])
  if (isQuick) return
  for (const manner of ['named', 'hidden', 'secret', 'hands'])
    for (const what of ['takenOut', 'foundPresent', 'presenceUnconfirmed', 'untrue'])
      assert.ok(seen.has(`${manner} ${what}`), `no vote had this: ${manner} ${what}`)
})

if (isAll)
  test('that also holds for seeds that no run has had', () => {
    play(Array.from(crypto.getRandomValues(new Uint32Array(500))))
  })
