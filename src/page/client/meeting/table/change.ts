// "Change" only fills the fields. The entry stands until its replacement is recorded.

import type { MinutesFacts, MinutesPoll } from '../../../../meeting/minutes/facts.ts'
import { maxAtTable } from '../../../../meeting/parts/hall/data.ts'
import { needsQuorum } from '../../ballot/shares.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { Command } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { t } from './texts.ts'

/** `replaces` is the poll whose entry is in the fields. */
export type TypedChange = Readonly<{ replaces?: number }>

/** Whether taking one's own entry back is a slip of typing, which only the full version of the minutes shows. */
export const isTypingUp = ({ details, assembly }: State): boolean =>
  details.typedUpBy !== undefined && (assembly?.present ?? 0) <= maxAtTable

/** Without a quorum the annulment would be accepted, and its replacement refused. */
export function canReplace({ result, poll, assembly }: State, id: number | undefined): boolean {
  const lacksQuorum = assembly && needsQuorum(assembly) && !assembly.quorate
  return result !== null && result.id === id && !result.annulled && !poll && !lacksQuorum
}

export const annulmentFor = (state: State, { replaces }: TypedChange): Command[] =>
  replaces !== undefined && canReplace(state, replaces)
    ? [
        {
          type: 'annul',
          poll: replaces,
          reason: t('change.reason'),
          isSlip: true,
          isMistyped: isTypingUp(state),
        },
      ]
    : []

/** The state with its agenda as the annulment of the last result will leave it. */
export function withLastAnnulled(state: State): State {
  const decided = state.result?.items ?? [state.result?.item]
  const agenda = state.agenda.map((item): Item =>
    decided.includes(item.id) ? { ...item, voted: false, outcome: { verdict: 'annulled', names: [] } } : item,
  )
  return { ...state, agenda }
}

/** The item's entries that were annulled, or are about to be. */
export const formerEntries = (
  item: Item,
  facts: MinutesFacts | undefined,
  { replaces }: TypedChange,
): MinutesPoll[] =>
  (facts?.polls ?? []).filter((poll) => poll.item === item.id && (poll.annulled || poll.id === replaces))

/** The replacement is a new vote, of those who are here now. As many may have come as have left. */
export function hasOtherVoters(
  { assembly }: State,
  { attendance }: MinutesFacts,
  { decision, electors = [] }: MinutesPoll,
): boolean {
  const gone = attendance.filter(({ stays }) => stays.every(({ went }) => went !== null)).map(({ id }) => id)
  return (
    decision?.census?.present !== assembly?.present ||
    electors.some(({ id, holder }) => holder === null && gone.includes(id))
  )
}
