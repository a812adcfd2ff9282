import { findUndecoded } from '../edge/files/text-file.ts'

/** One assignment in an environment file, with its line number. `hasRemark`: the bare value seems to end in a comment. */
export type Assignment = Readonly<{ name: string; value: string; line: number; hasRemark: boolean }>

/**
 * Parses systemd's EnvironmentFile format: one `NAME=value` per line, bare or quoted values, `#` and `;`
 * comments, and backslashes for escapes and line continuation. Unlike systemd, it rejects invalid lines
 * instead of ignoring them, and takes a shell's `export` before a name.
 *
 * @throws Error that gives the line number but never the line's content
 */
export function parseEnvFile(text: string): Assignment[] {
  const assignments: Assignment[] = []
  const lines = text.split('\n')
  for (let index = 0; index < lines.length; index++) {
    const line = index + 1
    const [, name, rest] = /^\s*(?:export\s+)?([A-Za-z_]\w*)\s*=(.*)$/s.exec(lines[index] ?? '') ?? []
    if (name === undefined || rest === undefined) {
      if (!/^\s*([#;].*)?$/s.test(lines[index] ?? '')) throw new Error(`line ${line} is not NAME=value`)
      continue
    }
    let value = rest
    while (endsWithin(lines[index] ?? '') && index + 1 < lines.length) value += `\n${lines[++index]}`
    const bare = unquote(value.trim())
    if (bare === null) throw new Error(`line ${line} has a quote that is not closed, or text behind one`)
    const undecoded = findUndecoded(bare, line)
    if (undecoded) throw new Error(undecoded)
    assignments.push({ name, value: bare, line, hasRemark: !/^\s*["']/.test(value) && /\s#/.test(value) })
  }
  return assignments
}

/** Whether the value ends in an unescaped backslash. */
function endsWithin(value: string): boolean {
  let count = 0
  while (value[value.length - 1 - count] === '\\') count++
  return count % 2 === 1
}

function unquote(value: string): string | null {
  if (value.startsWith("'")) return /^'([^']*)'$/.exec(value)?.[1] ?? null
  if (value.startsWith('"')) {
    const inner = /^"((?:[^"\\]|\\.)*)"$/s.exec(value)?.[1]
    return inner?.replace(/\\(["\\`$\n])/g, (_, one: string) => (one === '\n' ? '' : one)) ?? null
  }
  return value.replace(/\\(.|\n|$)/g, (_, one: string) => (one === '\n' ? '' : one))
}
