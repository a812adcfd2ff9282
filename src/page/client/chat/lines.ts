import { emptyLog, extendLog, shortenLog } from '../kit/talk/log.ts'
import type { DayOf, Log, ToldLine } from '../kit/talk/log.ts'
import type { Line } from './module/api.ts'

const read = ({ id, time, user, message }: Line): ToldLine => ({
  id,
  at: Date.parse(time),
  stamp: time,
  from: user,
  name: user,
  color: colorOf(user),
  text: message,
  kind: 'said',
})

/** A name's color, which is the same every time and on every page. */
const colorOf = (user: string): string =>
  String(Array.from(user).reduce((sum, character) => sum + (character.codePointAt(0) ?? 0), 0) % 10)

/**
 * Adds lines by id, without duplicates, and keeps about the last `max`. A line may arrive after others with higher ids
 * (docs/clients/chat.md), and is then inserted in order.
 */
export function addLines(log: Log, lines: readonly Line[], max: number, dayOf: DayOf): Log {
  const sorted = lines.toSorted((a, b) => a.id - b.id)
  const isLate = log.count > 0 && sorted.some(({ id }) => id <= log.last)
  if (!isLate) return shortenLog(extendLog(log, sorted, read, dayOf), max)
  const told = new Map<number, ToldLine>()
  for (const { lines } of log.chunks) for (const line of lines) told.set(line.id, line)
  for (const line of sorted) if (!told.has(line.id)) told.set(line.id, read(line))
  if (told.size === log.count) return log
  const all = Array.from(told.values()).sort((a, b) => a.id - b.id)
  return shortenLog(
    extendLog(emptyLog, all, (line) => line, dayOf),
    max,
  )
}
