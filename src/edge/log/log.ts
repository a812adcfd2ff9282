import { type LogLevel, priorities, type ServerEntry } from './events.ts'

/** One entry of the log, as the tables of events allow it (`EntryOf`). */
export type LogEntry = Readonly<{
  level: LogLevel
  event: string
  [name: string]: number | string | readonly string[] | Readonly<Record<string, string>> | undefined
}>

/** Logs an entry: one of those that `Entry` allows. */
export type Log<Entry extends LogEntry = ServerEntry> = (entry: Entry) => void

/**
 * `json`: one object per line. `plain`: readable text with a timestamp. `journal`: text for journald, with a
 * priority prefix (sd-daemon(3)) and no timestamp.
 */
export type LogFormat = 'json' | 'plain' | 'journal'

/** Logs one line per entry through `write`, for `minLevel` and above. `now` returns the time. */
export function createLog(
  write: (line: string) => void,
  { format, minLevel, now }: { format: LogFormat; minLevel: LogLevel; now: () => Date },
): Log<LogEntry> {
  const formats: Record<LogFormat, (entry: LogEntry) => string> = {
    json: (entry) => JSON.stringify({ time: now().toISOString(), ...entry }),
    plain: (entry) => `${now().toISOString()} ${entry.level.padEnd(5)} ${words(entry)}`,
    journal: (entry) => `<${priorities[entry.level]}>${words(entry)}`,
  }
  return (entry) => {
    if (priorities[entry.level] <= priorities[minLevel]) write(`${formats[format](entry)}\n`)
  }
}

/**
 * Formats the event and its name=value pairs on one line. Values are JSON-quoted if needed, and records are
 * flattened.
 */
function words(entry: LogEntry): string {
  const values = Object.entries(entry).flatMap(([name, value]) =>
    typeof value === 'object' && !Array.isArray(value) ? Object.entries(value) : [[name, value] as const],
  )
  const shown = values.flatMap(([name, value]) => {
    if (name === 'level' || name === 'event') return []
    const text = String(value)
    return `${name}=${/^[^\s"=\p{C}]+$/u.test(text) ? text : JSON.stringify(text)}`
  })
  return [entry.event, ...shown].join(' ')
}

/** Redacts anything in a request path that could be a key. */
export function shortPath(path: string): string {
  return path.replace(/[^/]{24,}/g, '…')
}

/** Truncates a header value for the log, and redacts anything that could be a key. */
export function shortHeader(text: string): string {
  return withoutKeys(text).slice(0, 100)
}

/**
 * Formats an unexpected error with its stack. Do not use it for database errors, whose texts may hold data. Anything
 * that could be a meeting key is left out, because libraries quote the URL that they failed on.
 */
export function stackOf(error: unknown): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error)
  return withoutKeys(text)
}

const withoutKeys = (text: string): string => text.replace(/[\w-]{54,}/g, '…')
