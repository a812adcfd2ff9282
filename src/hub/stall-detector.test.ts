import assert from 'node:assert/strict'
import { test } from 'node:test'
import { StallDetector } from './stall-detector.ts'

test('work counts as stalled five ticks after its own start, whatever came before it', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const detector = new StallDetector()
  const after = (ticks: number): boolean => {
    for (let tick = 0; tick < ticks; tick++) t.mock.timers.tick(1000)
    return detector.isStalled
  }
  for (const pause of [0, 0, 10]) {
    assert.equal(after(pause), false)
    detector.begin()
    assert.deepEqual([after(4), after(1)], [false, true])
    detector.end()
  }
})
