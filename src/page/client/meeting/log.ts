import { emptyLog, extendLog, firstId, joinLogs } from '../kit/talk/log.ts'
import type { DayOf, LineKind, Log, LogLine, ToldLine } from '../kit/talk/log.ts'
import type { WallClock } from '../kit/zone.ts'
import type { Line } from './protocol.ts'

/** A raw line. Ids may be strings if the database stores them as bigint. */
type Given = Omit<Line, 'id' | 'from'> & { id: number | string; from: number | string }

/** Adds lines of a meeting to its log. */
export const addLines = (log: Log, lines: readonly Given[], clock: WallClock, dayOf: DayOf): Log =>
  extendLog(
    log,
    lines,
    ({ id, date, time, from, fromname, color, message }, before): ToldLine => ({
      id: Number(id),
      at: clock.instant(date, time, before?.at),
      stamp: `${date} ${time}`,
      from: Number(from),
      name: fromname,
      color,
      text: message,
      kind: kindOf(Number(from), message),
    }),
    dayOf,
  )

/** Puts earlier lines of a meeting before its log, skipping known ones. */
export function addEarlier(log: Log, lines: readonly Given[], clock: WallClock, dayOf: DayOf): Log {
  const unknown = lines.filter(({ id }) => Number(id) < firstId(log))
  const timeOf = ({ stamp }: LogLine, before: LogLine): number => {
    const [date = '', time = ''] = stamp.split(' ')
    return clock.instant(date, time, before.at)
  }
  return joinLogs(addLines(emptyLog, unknown, clock, dayOf), log, timeOf, dayOf)
}

const tallied = /^Answer "(.*)": (\d+) votes?$/s

function kindOf(from: number, message: string): LineKind {
  if (from !== -1) return 'said'
  if (/^This meeting is now (open|finished)$/.test(message)) return 'milestone'
  if (
    /^(A new poll has been posted for |All attendees have voted|Poll has completed|The current poll has)/.test(
      message,
    ) ||
    // An assembly's lines, whose content the page presents itself.
    /^(Question \d|Carried: |Not carried: |Tied: |Chosen: |No answer has the |(Not e|E)lected|Equal votes |Seats that |Votes (for|against) |Present or represented: \d)/.test(
      message,
    )
  )
    return 'poll'
  if (tallied.test(message)) return 'tally'
  if (/^Member .*( joined the meeting| left the meeting|\(through proxy .*\))$/s.test(message))
    return 'presence'
  // The subject of a point of order can contain any words.
  if (/ raised a point of order: /.test(message)) return 'system'
  if (/ (voted|changed their vote (to|for)) /.test(message)) return 'vote'
  return 'system'
}

/** The answers in these lines, each with its votes. */
export const talliesOf = (lines: readonly LogLine[]): { answer: string; votes: number }[] =>
  lines.map(({ text }) => {
    const [, answer = '', votes] = tallied.exec(text) ?? []
    return { answer, votes: Number(votes) }
  })

/** The names of the voters in these lines. */
export const votersOf = (lines: readonly LogLine[]): string[] => [
  ...new Set(lines.map(({ text }) => text.replace(/ (voted|changed their vote (to|for)) .*/s, ''))),
]

/** The names of those who arrived and those who left, according to each person's last line. */
export function comingsOf(lines: readonly LogLine[]): { came: string[]; went: string[] } {
  const last = new Map<string, boolean>()
  for (const { text } of lines) {
    const [, name, verb] = /^Member (.*) (joined|re-joined|left) the meeting/s.exec(text) ?? []
    if (name !== undefined) last.set(name, verb !== 'left')
  }
  const namesOf = (isIn: boolean): string[] =>
    Array.from(last).flatMap(([name, here]) => (here === isIn ? [name] : []))
  return { came: namesOf(true), went: namesOf(false) }
}
