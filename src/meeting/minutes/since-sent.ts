// How minutes differ from the version that members got. The meeting that approves them is told.

import { differingPassages } from '../../edge/text/differing.ts'
import type { ChangeSinceSent, MinutesFacts, Note } from './facts.ts'
import { keyOf, type Statement } from './restated/statements.ts'
import { sealedValues } from './restated/values.ts'

function subjectOf({ items, polls }: MinutesFacts, { field, id, name }: Statement): string {
  if (field === 'correction') return polls.find((poll) => poll.id === id)?.question ?? ''
  if (field === 'wording') return ''
  return name ?? items.find((item) => item.id === id)?.title ?? ''
}

/** What a note says in place of the sealed facts, each under a key for its subject. */
function changesBy(facts: MinutesFacts, note: Note, place: number): [string, ChangeSinceSent][] {
  const { kind, text, name: by, reports = [], restated = [] } = note
  if (kind === 'correction')
    return [[`note ${place}`, { field: 'correction', subject: '', before: '', after: text, by }]]
  const sealedValue = sealedValues(facts)
  return [
    ...reports.map(({ item, text: after }): [string, ChangeSinceSent] => {
      const { title = '', notes = '' } = facts.items.find(({ id }) => id === item) ?? {}
      return [`report ${item}`, { field: 'notes', subject: title, before: notes, after, by }]
    }),
    ...restated.map((one): [string, ChangeSinceSent] => [
      keyOf(one),
      { field: one.field, subject: subjectOf(facts, one), before: sealedValue(one), after: one.value, by },
    ]),
  ]
}

/** Members got the first `sent` of the notes. A change that was taken back is none. */
export function changesSinceSent(
  facts: MinutesFacts,
  notes: readonly Note[],
  sent: number,
): ChangeSinceSent[] {
  const all = notes.map((note, place) => changesBy(facts, note, place))
  const known = new Map(all.slice(0, sent).flat())
  return Array.from(new Map(all.slice(sent).flat())).flatMap(([key, change]) => {
    const [before, after] = differingPassages(known.get(key)?.after ?? change.before, change.after)
    return before === after ? [] : { ...change, before, after }
  })
}
