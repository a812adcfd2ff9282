import assert from 'node:assert/strict'
import { test } from 'node:test'
import { manySockets, Rest } from './rest.ts'

const rows = [
  { name: 'a short pass', passMs: 2, sockets: 1000, quietMs: 0, waitsMs: 0 },
  { name: 'a long pass', passMs: 3, sockets: manySockets, quietMs: 0, waitsMs: 9 },
  { name: 'a very long pass', passMs: 40, sockets: 5000, quietMs: 0, waitsMs: 25 },
  { name: 'a long pass and a pause', passMs: 5, sockets: 1000, quietMs: 10, waitsMs: 5 },
  { name: 'a long pass and a quiet moment', passMs: 5, sockets: 1000, quietMs: 15, waitsMs: 0 },
  { name: 'a small room’s stall', passMs: 40, sockets: manySockets - 1, quietMs: 0, waitsMs: 0 },
]

for (const { name, passMs, sockets, quietMs, waitsMs } of rows)
  test(`after ${name} the next pass waits ${waitsMs} ms`, (t) => {
    t.mock.timers.enable({ apis: ['setTimeout', 'Date'] })
    const rest = new Rest(Date.now)
    const passed = rest.beginPass()
    t.mock.timers.tick(passMs)
    passed(sockets)
    t.mock.timers.tick(quietMs)
    const pass = t.mock.fn()
    rest.whenOver(pass)
    let waited = 0
    for (; pass.mock.callCount() === 0 && waited < 1000; waited++) t.mock.timers.tick(1)
    assert.equal(waited, waitsMs)
  })
