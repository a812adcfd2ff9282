import { closeSync } from 'node:fs'
import { isatty } from 'node:tty'

const standardDescriptors = [0, 1, 2]

/** Which of stdin, stdout and stderr are terminals now. */
export function terminals(): readonly number[] {
  return standardDescriptors.filter((descriptor) => isatty(descriptor))
}

/**
 * Closes those terminals in `found` that are gone, for example because their window was closed. Node restores
 * each terminal's settings at exit, and crashes (SIGABRT or SIGSEGV) if it cannot.
 */
export function leaveLostTerminals(found: readonly number[]): void {
  for (const descriptor of found) if (!isatty(descriptor)) closeSync(descriptor)
}
