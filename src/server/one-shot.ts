import { describeError } from '../db/pool.ts'
import { SetupError } from '../db/schema.ts'
import { ListenError } from '../edge/network/listen.ts'
import type { DoorCommand, Files, Outcome } from '../hub/door.ts'
import type { Invocation } from './settings/config.ts'
import type { UpgradeDeps } from './upgrade.ts'

export const usageStatus = 2

/** What a command prints, each text without its last line break, and its exit status. */
export type Result = Readonly<{
  status: number
  /** For standard output. */
  answer?: string
  /** For standard error, before the answer. */
  notes?: readonly string[]
  /** For standard error, after the program's name. */
  complaint?: string
}>

/** A command that does its work and ends, and needs neither signals nor the process's own streams. */
export type OneShot = Extract<Invocation, { command: 'local' | DoorCommand }>

/** Runs a door's command. It prints nothing and does not exit, so any process can call it. */
export async function runOneShot(invocation: OneShot, files: Files, upgrade?: UpgradeDeps): Promise<Result> {
  if (invocation.command !== 'local') {
    const { runCommand } = await import('./commands.ts')
    return resultOf(await runCommand(invocation.config, invocation.command, invocation.input, upgrade))
  }
  const { command, input } = invocation.local
  const { text, status } = await command.run(input, files)
  // A negative finding is still an answer.
  return status === usageStatus ? { status, complaint: text } : { status, answer: text }
}

export function resultOf({ text, ok, aside }: Outcome<string | null>): Result {
  const notes = aside ? [aside] : []
  if (text === null) return { status: 0, notes }
  return ok ? { status: 0, notes, answer: text } : { status: 1, notes: [...notes, text] }
}

/** The result of a command that has thrown. */
export function failureOf(error: unknown): Result {
  const isExplained = error instanceof SetupError || error instanceof ListenError
  return { status: 1, complaint: isExplained ? error.message : describeError(error) }
}
