import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { mayRunPrograms, sendSignal } from './processes.ts'

type Signal = 'INT' | 'TERM' | 'KILL'

/** Signals `child` when this process exits, however it ends. Returns a function that calls this off. */
export function tether(child: ChildProcess, signal: Signal): () => void {
  if (child.pid === undefined) return () => undefined
  const release = tetherProcess(child.pid, signal)
  child.once('exit', release)
  return release
}

/**
 * Like `tether`, for any process. Call it off when that process ends, or one that reuses the pid gets the signal. The
 * shell below waits on a pipe that the system closes even after SIGKILL, when none of our exit handlers runs.
 */
export function tetherProcess(pid: number, signal: Signal): () => void {
  const watcher = spawn('/bin/sh', ['-c', 'read -r _; kill -s "$1" "$0"', String(pid), signal], {
    stdio: ['pipe', 'ignore', 'ignore'],
    cwd: '/',
    detached: true, // Ctrl-C goes to the whole process group and must not end the watcher first
  })
  watcher.on('error', () => {}) // without /bin/sh, only an orderly shutdown stops the child
  watcher.unref()
  return () => {
    // Deno's `kill` closes the pipe before it signals, and the shell can be faster.
    const waits = !watcher.killed && watcher.exitCode === null && watcher.signalCode === null
    if (waits && watcher.pid !== undefined && mayRunPrograms()) sendSignal(watcher.pid, 'SIGKILL')
    watcher.kill('SIGKILL')
  }
}
