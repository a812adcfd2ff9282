// This script is preloaded into a server. It measures the main thread's CPU time per turn of the event loop, and
// reports the maximum since the last query on the abstract Unix socket LOOP_PROBE. Unlike wall time, CPU time does not
// depend on other load. The garbage collector's threads do not count.
import { openSync, readSync } from 'node:fs'
import { createServer } from 'node:net'
import { isMainThread } from 'node:worker_threads'

const times = openSync(`/proc/self/task/${process.pid}/schedstat`, 'r')
const buffer = Buffer.alloc(64)

/** The main thread's CPU time in milliseconds. */
function used() {
  // Makes the kernel update its accounting for this thread.
  process.cpuUsage()
  const length = readSync(times, buffer, 0, buffer.length, 0)
  return Number(buffer.toString('latin1', 0, length).split(' ', 1)[0]) / 1e6
}

let at = used()
let maxTurnMs = 0
let turns = 0
let askedAt = at

// Runs once per turn, after socket input, and does not itself wake the loop.
function turn() {
  const now = used()
  maxTurnMs = Math.max(maxTurnMs, now - at)
  at = now
  turns++
  setImmediate(turn).unref()
}

const server = createServer((socket) => {
  socket.on('error', () => {})
  const now = used()
  socket.end(JSON.stringify({ maxTurnMs, turns, cpuMs: now - askedAt }))
  maxTurnMs = 0
  turns = 0
  askedAt = now
})

// Some versions of Node preload this into each thread too.
if (isMainThread) {
  turn()
  server.listen(`\0${process.env.LOOP_PROBE}`).unref()
}
