import { digestText } from '../parts/ballot/texts.ts'
import type { MinutesFacts, MinutesPoll } from './facts.ts'
import { hashOfJson } from './hashes.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'

// The lines that put the facts of the minutes into the record, whose digest members keep (docs/clients/minutes-file.md).
// Each hashes whole objects, so a field that is added to the facts is covered without a change here. Such a field has
// to stay absent from a poll that ended without it.

type Meeting = Pick<MinutesFacts, 'rules'> & { meeting: { id: number } }

function lineOf(what: 'opening' | 'vote' | 'minutes', facts: object): SystemLine {
  return systemLine(`${what}Fingerprint`, { digest: digestText(hashOfJson(facts)) })
}

/** The whole line is matched, because other system lines begin or end with what members write. */
export const isFingerprint = (line: string): boolean =>
  /^Fingerprint of (the rules and the roll|this vote|the minutes): [0-9a-f-]{39}$/.test(line)

export const openingLine = ({
  meeting,
  rules,
  opening,
  roll,
}: Meeting & Pick<MinutesFacts, 'opening' | 'roll'>): SystemLine =>
  lineOf('opening', { meeting: meeting.id, rules, opening, roll })

/**
 * A line for the end of a poll, and one for each casting vote or lot. Times are left out: they are written in the
 * server's zone, which may change before the meeting ends. Annulments and demands come later, with own lines.
 */
export function pollLines({ meeting, rules }: Meeting, poll: MinutesPoll): SystemLine[] {
  const { opened: _, closes: __, ended: ___, annulled: ____, superseded = [], decision, ...fixed } = poll
  delete fixed.demands
  if (!poll.standing) return []
  const lines: SystemLine[] = []
  for (const outcome of [...superseded, decision?.outcome]) {
    const decided = { ...fixed, decision: decision && { ...decision, outcome } }
    lines.push(lineOf('vote', { meeting: meeting.id, rules, poll: decided }))
  }
  return lines
}

/** The line before the record's last. It covers all facts that are known by then. */
export function closingLine(facts: MinutesFacts): SystemLine {
  const { version: _, previous: __, key: ___, seals: ____, finished: _____, ...known } = facts
  return lineOf('minutes', known)
}

export const isClosingLine = (line: string): boolean =>
  isFingerprint(line) && line.startsWith('Fingerprint of the minutes')
