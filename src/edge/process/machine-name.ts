import { hostname } from 'node:os'
import { mayRunPrograms } from './processes.ts'

/** Undefined in Deno's sandbox, where asking needs a further permission. */
export function machineName(): string | undefined {
  try {
    return mayRunPrograms() ? hostname() : undefined
  } catch {
    return undefined
  }
}
