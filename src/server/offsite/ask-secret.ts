import process from 'node:process'
import { createInterface } from 'node:readline'

/** Reads a line of standard input, which a terminal does not show. As an argument it would be in the shell's history. */
export async function askSecret(what: string): Promise<string> {
  const terminal = process.stdin.isTTY
  const lines = createInterface({ input: process.stdin, terminal })
  if (terminal) process.stderr.write(`${what}: `)
  const line = await new Promise<string>((resolve) =>
    lines.once('line', resolve).once('close', () => resolve('')),
  )
  lines.close()
  if (terminal) process.stderr.write('\n')
  return line
}
