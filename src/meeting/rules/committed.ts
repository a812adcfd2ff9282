import type { PackedRoll } from '../assembly/roll.ts'
import { newSecret, type PublishedKeys } from '../ballot/state.ts'
import type { MeetingDecision } from './batch.ts'
import type { Fact, LineDraft, MessageData } from './facts.ts'
import type { Meeting } from './view.ts'

type StoredLine = Pick<MessageData, 'id' | 'time' | 'date' | 'message'>

/** The result of a commit; `t`: the time of a line in the database's text form. */
type Committed = {
  lines: readonly (StoredLine & { t: string })[]
  poll: { id: number; endsInMs: number } | null
  /** The voting roll, if the write asked for it. */
  roll?: PackedRoll
  /** The keys of the secret vote that the commit opened. */
  keys?: PublishedKeys
  /** The signatures of papers, in their order. */
  signed?: readonly string[]
}

/**
 * The facts of a durable decision: an opened poll first, the lines last. `committed` is null if nothing had to be
 * written. Throws if the commit's result is incomplete.
 */
export function factsOf(
  meeting: Meeting,
  { write, facts }: Pick<MeetingDecision, 'write' | 'facts'>,
  committed: Committed | null,
): Fact[] {
  const known: Fact[] = [...facts]
  if (write?.openPoll) {
    if (!committed?.poll) throw new Error('a poll was committed without an id')
    const { question, answers, assembly } = write.openPoll
    const packed = assembly && {
      ...assembly.terms,
      electors: assembly.electors.flatMap(({ member, barred }) => (barred ? [] : [member])),
      casters: [],
      ...(committed.keys && {
        secret: { ...committed.keys, ...newSecret(write.openPoll.minutes, assembly.terms) },
      }),
    }
    const poll = { ...committed.poll, question, answers, ...(packed && { assembly: packed }) }
    known.unshift({ type: 'pollOpened', poll })
  }
  for (const [n, paper] of write?.ballot?.papers?.entries() ?? []) {
    const signed = committed?.signed?.[n]
    if (signed === undefined) throw new Error('a paper was not signed')
    known.push({ type: 'assembly', fact: { type: 'paperDrawn', paper: { ...paper, signed } } })
  }
  const readRoll = write?.assembly?.readRoll
  if (readRoll) {
    if (!committed?.roll) throw new Error('the roll was not read')
    const fact = { type: 'rollRead', people: committed.roll, isFixed: readRoll === 'fixed' } as const
    known.push({ type: 'assembly', fact })
  }
  const last = committed?.lines.at(-1)
  if (write && committed && last)
    known.push({ type: 'said', lines: linesOf(meeting, write.lines, committed.lines), time: last.t })
  return known
}

/** The lines of a commit as members read them. */
function linesOf(
  meeting: Meeting,
  drafts: readonly LineDraft[],
  stored: readonly StoredLine[],
): MessageData[] {
  return stored.map(({ id, time, date, message }, index) => {
    const draft = drafts[index]
    if (!draft) throw new Error('the database stored more lines than were written')
    const from = draft.sender ?? -1
    const sender = meeting.attendees.get(from) ?? meeting.departed.get(from)
    const color = draft.sender === null ? 'sys' : (sender?.color ?? 'sys')
    return { id, time, date, from, fromname: sender?.name ?? '', color, message }
  })
}
