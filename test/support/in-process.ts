import { homedir, userInfo } from 'node:os'
import { UsageError } from '../../src/config/flag.ts'
import { readBytes, readSetting, whyUnreadable } from '../../src/edge/files/read-file.ts'
import { failureOf, type Result, runOneShot, usageStatus } from '../../src/server/one-shot.ts'
import type { Invocation } from '../../src/server/settings/config.ts'
import { parseInvocation } from '../../src/server/settings/invocation.ts'

type Printed = { code: number; stdout: string; stderr: string }

const host = { osUser: userInfo().username, home: homedir(), readFile: readSetting, whyUnreadable }
const files = { read: readBytes, progress: () => undefined }

/** Runs a command line with an empty environment. Returns null, and does nothing, if the command needs a process. */
export async function runInProcess(args: readonly string[]): Promise<Printed | null> {
  let invocation: Invocation
  try {
    invocation = parseInvocation(args, {}, host)
  } catch (error) {
    if (!(error instanceof UsageError)) throw error
    return printed({ status: usageStatus, complaint: error.message })
  }
  if (!('local' in invocation || 'input' in invocation)) return null
  // Only the program starts a folder's PostgreSQL, and makes automatic backups.
  if ('config' in invocation && (invocation.config.data ?? invocation.config.backups) !== null) return null
  return printed(await runOneShot(invocation, files).catch(failureOf))
}

/** Treats line breaks as `runPlenum` does, which reads lines and joins them. */
const asRead = (text: string): string => `${text}\n`.replaceAll(/\r\n?/g, '\n').slice(0, -1)

function printed({ status, answer = '', notes = [], complaint }: Result): Printed {
  const errors = complaint === undefined ? notes : [...notes, `plenum: ${complaint}`]
  return { code: status, stdout: asRead(answer), stderr: asRead(errors.join('\n')) }
}
