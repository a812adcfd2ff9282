import { nearest } from '../../edge/text/nearest.ts'
import { type Flag, UsageError } from '../../config/flag.ts'
import { flagsByName } from './flags.ts'

type OwnFlags = Readonly<Record<string, Pick<Flag<unknown>, 'value' | 'takes'>>>

/** The arguments after the command: flags by name, and positional arguments. */
export type Arguments = {
  texts: ReadonlyMap<string, string>
  positional: readonly string[]
  /** Set if -version or -help overrides the command. */
  asked: 'version' | 'help' | null
}

/**
 * Parses the command line like Go's flag package, except that flags may follow positional arguments. A flag
 * takes one or two dashes, and its value after a space or = (boolean flags: only =). The last occurrence
 * wins. `own` holds the command's extra flags.
 *
 * @throws UsageError
 */
export function splitArguments(args: readonly string[], own: OwnFlags = {}): Arguments {
  const known = new Map<string, OwnFlags[string]>([...Object.entries(own), ...flagsByName])
  const texts = new Map<string, string>()
  const positional: string[] = []
  for (let index = 0; index < args.length; index++) {
    const arg = args[index] ?? ''
    if (arg === '--') {
      positional.push(...args.slice(index + 1))
      break
    }
    if (!arg.startsWith('-') || arg === '-') {
      positional.push(arg)
      continue
    }
    const [, name = '', inline] = /^--?([^-=][^=]*)(?:=(.*))?$/s.exec(arg) ?? []
    if (name === 'h' || name === 'help') return { texts, positional, asked: 'help' }
    if (name === 'version') return { texts, positional, asked: 'version' }
    const flag = known.get(name)
    if (!flag) throw new UsageError(unknownFlag(name, [...known.keys()]))
    if (inline !== undefined) texts.set(name, inline)
    else if (flag.value === null) texts.set(name, 'true')
    else if (index + 1 < args.length) texts.set(name, args[++index] ?? '')
    else throw new UsageError(`-${name} takes ${flag.takes}`)
  }
  return { texts, positional, asked: null }
}

function unknownFlag(name: string, known: readonly string[]): string {
  // Do not echo anything else: it may be a misplaced password.
  if (!/^[a-z][\w-]{0,30}$/i.test(name)) return 'an argument that begins with - is not a flag'
  const meant = nearest(name, known)
  return `-${name} is not a flag: ${meant ? `did you mean -${meant}?` : '"plenum help all" lists them'}`
}
