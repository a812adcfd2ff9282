import { spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'

/**
 * Signals `child` when this process exits, however it ends. The shell below waits on a pipe that the system closes even
 * after SIGKILL, when none of our exit handlers runs.
 */
export function tether(child: ChildProcess, signal: 'INT' | 'TERM' | 'KILL'): void {
  if (child.pid === undefined) return
  const watcher = spawn('/bin/sh', ['-c', 'read -r _; kill -s "$1" "$0"', String(child.pid), signal], {
    stdio: ['pipe', 'ignore', 'ignore'],
    cwd: '/',
    detached: true, // Ctrl-C goes to the whole process group and must not end the watcher first
  })
  watcher.on('error', () => {}) // without /bin/sh, only an orderly shutdown stops the child
  watcher.unref()
  child.once('exit', () => watcher.kill('SIGKILL')) // or it could signal a process that reuses the pid
}
