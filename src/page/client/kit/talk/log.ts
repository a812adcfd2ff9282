/** A line's style. People's messages are `said`; the other kinds are system lines. */
export type LineKind = 'said' | 'milestone' | 'poll' | 'tally' | 'vote' | 'presence' | 'system'

/** A line as the page received it. */
export type ToldLine = {
  id: number
  /** The time in Unix milliseconds, or NaN if the browser cannot represent it. */
  at: number
  /** The timestamp as it was received, shown on request. */
  stamp: string
  /** The sender. Consecutive lines of one sender are grouped. */
  from: number | string
  name: string
  /** A digit. */
  color: string
  text: string
  kind: LineKind
  /** What a system line says, if its door tells that. */
  said?: { code: string; values: object }
}

export type LogLine = ToldLine & {
  /** Whether to show the sender's name. It is omitted on their follow-up lines. */
  named: boolean
  /** Whether it is the first one of a day in the reader's zone. */
  newDay: boolean
}

/** A group of lines that the browser lays out or skips as a unit. */
export type Chunk = { readonly key: number; readonly lines: readonly LogLine[] }

export type Log = {
  readonly chunks: readonly Chunk[]
  /** The highest id, from which a reconnection resumes. */
  readonly last: number
  readonly count: number
}

export const emptyLog: Log = { chunks: [], last: 0, count: 0 }

const chunkSize = 100
/** A pause after which a speaker is named again. */
const pauseMs = 300_000

/** Returns the day of an instant in the reader's time zone. */
export type DayOf = (instant: number) => string | number

/** The day in the browser's zone. It is called twice per line, and formatting a date would be many times slower. */
export function localDay(instant: number): number {
  const date = new Date(instant)
  // All times that a browser cannot represent count as one day.
  return date.getFullYear() * 10_000 + date.getMonth() * 100 + date.getDate() || 0
}

/**
 * Appends lines in id order, skipping known ones. Ids are compared as numbers, because as strings "10" is less than
 * "9". `read` converts a raw line, given the previous line.
 */
export function extendLog<Raw extends { id: number | string }>(
  log: Log,
  raws: readonly Raw[],
  read: (raw: Raw, before: LogLine | undefined) => ToldLine,
  dayOf: DayOf,
): Log {
  const chunks = [...log.chunks]
  let { last, count } = log
  let before = chunks.at(-1)?.lines.at(-1)
  let open: LogLine[] = []
  let isOurs = false
  for (const raw of raws) {
    if (Number(raw.id) <= last) continue
    const added = placed(read(raw, before), before, dayOf)
    if (!isOurs || open.length >= chunkSize) {
      // Existing chunks are immutable, so the first one appended to is copied.
      const current = chunks.at(-1)
      if (!isOurs && current && current.lines.length < chunkSize) {
        open = [...current.lines]
        chunks[chunks.length - 1] = { key: current.key, lines: open }
      } else {
        open = []
        chunks.push({ key: added.id, lines: open })
      }
      isOurs = true
    }
    open.push(added)
    before = added
    last = added.id
    count++
  }
  return count === log.count ? log : { chunks, last, count }
}

/** The id of the oldest line, or Infinity. */
export const firstId = ({ chunks }: Log): number => chunks[0]?.key ?? Infinity

/**
 * Prepends a log of earlier lines to another. `timeOf` recomputes a line's time now that the previous line is known: in
 * the hour that repeats when clocks go back, only the previous line shows which time is meant.
 */
export function joinLogs(
  earlier: Log,
  later: Log,
  timeOf: (line: LogLine, before: LogLine) => number,
  dayOf: DayOf,
): Log {
  const last = earlier.chunks.at(-1)?.lines.at(-1)
  if (!last) return later
  let before = last
  let isChanging = true
  const chunks = later.chunks.map((chunk) => {
    if (!isChanging) return chunk
    const lines = chunk.lines.map((line) => {
      if (!isChanging) return line
      const at = timeOf(line, before)
      isChanging = !Object.is(at, line.at)
      return (before = placed({ ...line, at }, before, dayOf))
    })
    return { key: chunk.key, lines }
  })
  return {
    chunks: [...earlier.chunks, ...chunks],
    last: Math.max(earlier.last, later.last),
    count: earlier.count + later.count,
  }
}

function placed(line: ToldLine, before: LogLine | undefined, dayOf: DayOf): LogLine {
  const newDay = !before || dayOf(before.at) !== dayOf(line.at)
  const goesOn =
    !newDay && before?.kind === 'said' && before.from === line.from && line.at - before.at < pauseMs
  return { ...line, named: line.kind === 'said' && !goesOn, newDay }
}

/** Drops the oldest chunks, keeping at least `max` lines. */
export function shortenLog(log: Log, max: number): Log {
  let [from, count] = [0, log.count]
  for (const { lines } of log.chunks) {
    if (count - lines.length < max) break
    count -= lines.length
    from++
  }
  return from === 0 ? log : { ...log, chunks: log.chunks.slice(from), count }
}

/** Returns the id of the last message by a person in the newest chunk, or 0. */
export const lastSaid = ({ chunks }: Log): number =>
  chunks.at(-1)?.lines.findLast(({ kind }) => kind === 'said')?.id ?? 0

/** Lines shown as a group. Runs of arrivals, departures, votes and tallies are collapsed. */
export type Run = { readonly lines: readonly LogLine[]; readonly isFolded: boolean }

/** Runs of at least this many lines are collapsed. */
const minFolded: Readonly<Partial<Record<LineKind, number>>> = { presence: 3, vote: 3, tally: 2 }

/** Splits lines into runs of similar ones and the lines between. A new day or the unread marker starts a new run. */
export function runsOf(lines: readonly LogLine[], marked: LogLine | undefined): Run[] {
  const runs: { lines: LogLine[]; isFolded: boolean }[] = []
  let run: LogLine[] = []
  const end = (): void => {
    const isFolded = run[0] !== undefined && run.length >= (minFolded[run[0].kind] ?? Infinity)
    if (isFolded) runs.push({ lines: run, isFolded })
    else for (const line of run) runs.push({ lines: [line], isFolded })
    run = []
  }
  for (const line of lines) {
    if (line.newDay || line === marked || line.kind !== run[0]?.kind) end()
    run.push(line)
  }
  end()
  return runs
}

/** The lines after an id, oldest first. It searches back only as far as those lines go. */
export function linesAfter(log: Log, id: number): LogLine[] {
  const found: LogLine[] = []
  for (let index = log.chunks.length - 1; index >= 0; index--) {
    const lines = log.chunks[index]?.lines ?? []
    const newer = lines.filter((line) => line.id > id)
    found.unshift(...newer)
    if (newer.length < lines.length) break
  }
  return found
}
