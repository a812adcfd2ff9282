import { type Kind, lineCodes, type Said, verified } from '../../../meeting/model/line-codes.ts'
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
    (line, before): ToldLine => {
      const { id, date, time, fromname, color, message } = line
      const from = Number(line.from)
      // Only the text is sealed, so a code that does not give it is not believed.
      const said = from === -1 ? verified(message, line) : null
      return {
        id: Number(id),
        at: clock.instant(date, time, before?.at),
        stamp: `${date} ${time}`,
        from,
        name: fromname,
        color,
        text: message,
        kind: from === -1 ? styles[said ? lineCodes[said.code].kind : 'notice'] : 'said',
        ...(said && { said }),
      }
    },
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

const styles: Readonly<Record<Kind, LineKind>> = {
  milestone: 'milestone',
  notice: 'system',
  step: 'system',
  presence: 'presence',
  asked: 'poll',
  vote: 'vote',
  poll: 'poll',
  tally: 'tally',
  result: 'poll',
  proof: 'poll',
}

export const saidBy = ({ said }: LogLine): Said | undefined => said as Said | undefined

/** A system line that this page does not know is a notice, so that it is shown. */
export function kindOf(line: LogLine): Kind | 'said' {
  const said = saidBy(line)
  return said ? lineCodes[said.code].kind : line.kind === 'said' ? 'said' : 'notice'
}

/** Whether a screen reader hears this line in an assembly: what others see happen on their pages. */
export const isAnnounced = (line: LogLine): boolean =>
  ['said', 'milestone', 'notice', 'asked'].includes(kindOf(line))

/** Whether a chair has ended this secret vote, and has given no more time since. Only a line says so. */
export function isLastCall({ chunks }: Log, number: number): boolean {
  const said = chunks
    .slice(-2)
    .flatMap(({ lines }) => lines.map(saidBy))
    .findLast((one) => one?.code === 'lastCall' || one?.code === 'pollExtended')
  return said?.code === 'lastCall' && said.values.number === number
}

/** The answers in these lines, each with its votes. */
export const talliesOf = (lines: readonly LogLine[]): { answer: string; votes: number }[] =>
  lines.map(saidBy).flatMap((said) => (said?.code === 'tally' ? [said.values] : []))

/** The lines that are about one person. */
const aboutPeople = (lines: readonly LogLine[]): { code: Said['code']; name: string }[] =>
  lines
    .map(saidBy)
    .flatMap((said) => (said && 'name' in said.values ? [{ code: said.code, name: said.values.name }] : []))

/** The names of the voters in these lines. Nobody casts their own first vote twice, so two such lines are two people. */
export function votersOf(lines: readonly LogLine[]): string[] {
  const firstVotes = new Map<string, number>()
  for (const { code, name } of aboutPeople(lines))
    firstVotes.set(name, (firstVotes.get(name) ?? 0) + Number(code === 'voted'))
  return Array.from(firstVotes).flatMap(([name, people]) => Array<string>(Math.max(1, people)).fill(name))
}

/**
 * The names of those who arrived and those who left, according to each person's last line. Nobody joins for the first
 * time twice, or leaves twice in a row, so such lines are about namesakes.
 */
export function comingsOf(lines: readonly LogLine[]): { came: string[]; went: string[] } {
  const byName = new Map<string, { came: number; went: number }>()
  for (const { code, name } of aboutPeople(lines)) {
    const { came, went } = byName.get(name) ?? { came: 0, went: 0 }
    if (code === 'left') byName.set(name, { came: Math.max(0, came - 1), went: went + 1 })
    else if (code === 'joined' || code === 'joinedByProxy') byName.set(name, { came: came + 1, went })
    else if (went > 0) byName.set(name, { came: came + 1, went: went - 1 })
    // A change of device is a re-join too.
    else byName.set(name, { came: Math.max(1, came), went })
  }
  const namesOf = (way: 'came' | 'went'): string[] =>
    Array.from(byName).flatMap(([name, people]) => Array<string>(people[way]).fill(name))
  return { came: namesOf('came'), went: namesOf('went') }
}
