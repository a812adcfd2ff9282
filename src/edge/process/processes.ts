import process from 'node:process'

/** AppArmor and SELinux deny with EACCES. */
const isDenial = (error: unknown): boolean =>
  ['EPERM', 'EACCES'].includes((error as NodeJS.ErrnoException).code ?? '')

/** The signal 0 only asks whether one could be sent. */
export function sendSignal(pid: number, signal: NodeJS.Signals | 0): 'sent' | 'ended' | 'denied' {
  try {
    process.kill(pid, signal)
    return 'sent'
  } catch (error) {
    return isDenial(error) ? 'denied' : 'ended'
  }
}

/** Whether a process has this id. Without the right to ask, it may have. */
export function isAlive(pid: number): boolean {
  // Deno would ask at the terminal.
  return !mayRunPrograms() || sendSignal(pid, 0) !== 'ended'
}

type Deno = { permissions: { querySync: (asked: { name: 'run' }) => { state: string } } }

/** False on a Deno that may not start and signal other programs. */
export function mayRunPrograms(): boolean {
  const { Deno: deno } = globalThis as { Deno?: Deno }
  return !deno || deno.permissions.querySync({ name: 'run' }).state === 'granted'
}
