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
    /^(Question \d|Carried: |Not carried: |Tied: |Chosen: |No answer has the |(Not e|E)lected|Equal votes |The count waits for a lot|A tie is settled |Seats that |Votes (for|against) |Present or represented: \d)/.test(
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

/** The names of the voters in these lines. Nobody casts their own first vote twice, so two such lines are two people. */
export function votersOf(lines: readonly LogLine[]): string[] {
  const firstVotes = new Map<string, number>()
  for (const { text } of lines) {
    const [, name = text, verb, rest = ''] =
      /^(.*?) (voted|changed their vote (?:to|for)) (.*)/s.exec(text) ?? []
    const isOwnFirst = verb === 'voted' && !/^for .*: /s.test(rest)
    firstVotes.set(name, (firstVotes.get(name) ?? 0) + Number(isOwnFirst))
  }
  return Array.from(firstVotes).flatMap(([name, people]) => Array<string>(Math.max(1, people)).fill(name))
}

/**
 * The names of those who arrived and those who left, according to each person's last line. Nobody joins for the first
 * time twice, or leaves twice in a row, so such lines are about namesakes.
 */
export function comingsOf(lines: readonly LogLine[]): { came: string[]; went: string[] } {
  const byName = new Map<string, { came: number; went: number }>()
  for (const { text } of lines) {
    const [, name, verb] = /^Member (.*) (joined|re-joined|left) the meeting/s.exec(text) ?? []
    if (name === undefined) continue
    const { came, went } = byName.get(name) ?? { came: 0, went: 0 }
    if (verb === 'left') byName.set(name, { came: Math.max(0, came - 1), went: went + 1 })
    else if (verb === 'joined') byName.set(name, { came: came + 1, went })
    else if (went > 0) byName.set(name, { came: came + 1, went: went - 1 })
    // A change of device is a re-join too.
    else byName.set(name, { came: Math.max(1, came), went })
  }
  const namesOf = (way: 'came' | 'went'): string[] =>
    Array.from(byName).flatMap(([name, people]) => Array<string>(people[way]).fill(name))
  return { came: namesOf('came'), went: namesOf('went') }
}
