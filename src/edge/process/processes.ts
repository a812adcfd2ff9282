import process from 'node:process'

export function sendSignal(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
  } catch {
    // It has ended already.
  }
}

/** Whether a process has this id. Without the right to ask, it may have. */
export function isAlive(pid: number): boolean {
  // Deno would ask at the terminal.
  if (!mayRunPrograms()) return true
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM'
  }
}

type Deno = { permissions: { querySync: (asked: { name: 'run' }) => { state: string } } }

/** False on a Deno that may not start and signal other programs. */
export function mayRunPrograms(): boolean {
  const { Deno: deno } = globalThis as { Deno?: Deno }
  return !deno || deno.permissions.querySync({ name: 'run' }).state === 'granted'
}
