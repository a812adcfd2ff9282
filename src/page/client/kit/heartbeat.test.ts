import assert from 'node:assert/strict'
import { beforeEach, suite, test } from 'node:test'
import { Heartbeat } from './heartbeat.ts'

suite('the heartbeat of a connection', () => {
  let now = 0
  let asked: number[] = []
  let lost: number[] = []
  let isAwaiting = false
  let isPatient = false
  let heartbeat: Heartbeat

  beforeEach(() => {
    now = 0
    asked = []
    lost = []
    isAwaiting = false
    isPatient = false
    heartbeat = new Heartbeat(
      {
        ask: () => asked.push(now),
        awaits: () => isAwaiting,
        get isPatient() {
          return isPatient
        },
        lost: () => {
          lost.push(now)
          heartbeat.ended()
        },
      },
      () => now,
    )
    heartbeat.began()
  })

  /** Advances time by `seconds`; `everySeconds` is how often the page gets to run. */
  function pass(seconds: number, everySeconds = 1): void {
    for (const end = now + seconds * 1000; now < end;) {
      now += everySeconds * 1000
      heartbeat.look()
    }
  }

  test('a silent server is pinged, and considered lost if it does not answer, all within 15 s', () => {
    heartbeat.joined()
    pass(30)
    assert.deepEqual([asked, lost], [[7000], [14_000]])
  })

  test('a patient connection is pinged seldom, and considered lost within 40 s', () => {
    isPatient = true
    heartbeat.joined()
    pass(55)
    assert.deepEqual([asked, lost], [[26_000], [38_000]])
  })

  test('any incoming frame is a sign of life', () => {
    heartbeat.joined()
    for (let times = 0; times < 20; times++) {
      pass(6)
      heartbeat.heard()
    }
    assert.deepEqual([asked, lost], [[], []])
    pass(8)
    heartbeat.heard()
    pass(6)
    assert.deepEqual([asked.length, lost], [1, []])
  })

  test('the server is pinged sooner while an answer is awaited', () => {
    heartbeat.joined()
    isAwaiting = true
    pass(20)
    assert.deepEqual(asked, [6000])
    assert.ok(Number(lost[0]) < 15_000)
  })

  test('a server that answers pings but is otherwise slow is not considered lost', () => {
    heartbeat.joined()
    isAwaiting = true
    for (let times = 0; times < 100; times++) {
      pass(7)
      if (asked.length > 0) heartbeat.heard()
    }
    assert.deepEqual(lost, [])
  })

  test('after a possible network outage the server has little time to answer, however often a check is requested', () => {
    heartbeat.joined()
    for (let times = 0; times < 8; times++) {
      heartbeat.check()
      pass(1)
    }
    assert.equal(asked.length, 1)
    assert.deepEqual(lost, [7000])
  })

  test('a frame that was in flight before a sleep is not a sign of life after it', () => {
    heartbeat.joined()
    heartbeat.check()
    now += 100
    heartbeat.heard()
    pass(8)
    assert.equal(asked.length, 2)
    assert.deepEqual([lost.length, Number(lost[0]) <= 8000], [1, true])
  })

  test('an answer that arrives immediately after a sleep is confirmed by a second ping before it is trusted', () => {
    heartbeat.joined()
    heartbeat.check()
    heartbeat.heard()
    pass(1)
    assert.equal(asked.length, 2)
    heartbeat.heard()
    pass(6)
    assert.deepEqual([asked.length, lost], [2, []])
    // A later frame is trusted immediately.
    heartbeat.check()
    pass(2)
    heartbeat.heard()
    pass(6)
    assert.deepEqual([asked.length, lost], [3, []])
  })

  test('a page that runs only once a minute does not drop a connection that answers', () => {
    heartbeat.joined()
    for (let times = 0; times < 10; times++) {
      pass(60, 60)
      heartbeat.heard()
    }
    assert.deepEqual([asked.length, lost], [10, []])
    pass(180, 60)
    assert.equal(lost.length, 1)
  })

  test('frames that arrived while the page was suspended are processed before the connection is judged', () => {
    heartbeat.joined()
    pass(7)
    now += 3_600_000
    heartbeat.look()
    assert.deepEqual(lost, [])
    heartbeat.heard()
    pass(10)
    assert.deepEqual(lost, [])
  })

  test('a connection that is being established is allowed 20 seconds between frames', () => {
    pass(19)
    heartbeat.heard()
    pass(20)
    assert.deepEqual([asked, lost], [[], []])
    pass(3)
    assert.equal(lost.length, 1)
    heartbeat.began()
    heartbeat.check()
    pass(12)
    assert.deepEqual([asked.length, lost.length], [0, 2])
    pass(100)
    assert.equal(lost.length, 2)
  })
})
