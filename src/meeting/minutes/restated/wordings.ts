// Puts the corrected words of a decision wherever the facts have the sealed ones.

import { shortened } from '../../../edge/text/shortened.ts'
import { descendantsOf } from '../../parts/agenda/tree.ts'
import type { MinutesFacts, MinutesPoll, Note, RestatedDecision, RestatedValue } from '../facts.ts'
import type { Statement } from './statements.ts'
import { onOneLine } from '../../parts/agenda/standing/titles.ts'

export const isWording = ({ field }: Statement): boolean => field === 'wording'

/** Every correction of words, oldest first. */
export const wordingsIn = (notes: readonly Note[]): RestatedValue[] =>
  notes.flatMap(({ restated = [], name: by, added: at }) =>
    restated.filter(isWording).map((one) => ({ ...one, sealed: one.was ?? '', by, at })),
  )

export { onOneLine }

/** The table gives a long decision its own beginning as a title. */
function rewordTitle(title: string, { was = '', value }: Statement): string {
  if (title === was) return onOneLine(value)
  const isBeginning = title.endsWith('…') && onOneLine(was).startsWith(title.slice(0, -1))
  return isBeginning ? shortened(onOneLine(value), title.length) : title
}

const rewordText = (text: string, { was, value }: Statement): string => (text === was ? value : text)

export const rewordItem = <Item extends { title: string; text: string }>(
  item: Item,
  wording: Statement,
): Item => ({
  ...item,
  title: rewordTitle(item.title, wording),
  text: rewordText(item.text, wording),
})

/** The desk's usual question quotes the item's `title`. */
function rewordPoll(poll: MinutesPoll, title: string, wording: Statement): MinutesPoll {
  const { question, decision, standing } = poll
  const quoted = question === wording.was ? question : title
  return {
    ...poll,
    question: question.replace(quoted, () => rewordTitle(quoted, wording)),
    ...(decision?.text && { decision: { ...decision, text: wording.value } }),
    ...(standing && { standing: { ...standing, text: rewordText(standing.text, wording) } }),
  }
}

/** The decisions below an item have its title among their headings. */
function rewordSubjects(poll: MinutesPoll, wording: Statement): MinutesPoll {
  if (!poll.decision?.subjects) return poll
  const subjects = poll.decision.subjects.map((one) => ({
    ...one,
    headings: one.headings.map((heading) => rewordTitle(heading, wording)),
  }))
  return { ...poll, decision: { ...poll.decision, subjects } }
}

export function withWording(facts: MinutesFacts, wording: Statement): MinutesFacts {
  const poll = facts.polls.find(({ id }) => id === wording.id)
  const item = facts.items.find(({ id }) => id === poll?.item)
  if (!item) return facts
  const below = descendantsOf(facts.items, item.id)
  return {
    ...facts,
    items: facts.items.map((one) => (one === item ? rewordItem(one, wording) : one)),
    polls: facts.polls.map((one) => {
      if (one === poll) return rewordPoll(one, item.title, wording)
      return below.some(({ id }) => id === one.item) ? rewordSubjects(one, wording) : one
    }),
  }
}

/** A return to the sealed words is a correction too, if others have gone out in between. */
export function wordingAt(
  { id }: MinutesPoll,
  wordings: readonly RestatedValue[],
): RestatedDecision['wording'] {
  const own = wordings.filter((one) => one.id === id)
  const last = own.at(-1)
  if (!last) return null
  const { by, at, sealed, value } = last
  const sent = own.flatMap(({ isAfterSending }, n) => (isAfterSending ? (own[n - 1]?.value ?? sealed) : []))
  const others = (all: readonly string[]): string[] => [...new Set(all)].filter((words) => words !== value)
  const earlier = others([sealed, ...sent])
  return earlier.length > 0 ? { by, at, earlier, sent: others(sent) } : null
}
