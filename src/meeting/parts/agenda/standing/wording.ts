// A motion's one wording, and its name. Pages import this file, so it must import nothing server-only.

import type { ItemOutcome } from '../data.ts'
import { amendedMotion, ancestorsOf, type TreeItem } from '../tree.ts'
import { clausesOf, type RelatedItem, relationOf, rivalsOf } from './relations.ts'
import { hasSentences } from './sentences.ts'
import { firstLineOf, isMadeFrom, onOneLine, replacesTitle, retitled, standsUnderTitle } from './titles.ts'

/** `original` is a motion's text as it was moved, once it is amended. */
type WordedItem = {
  kind: string
  title: string
  text: string
  original?: string | undefined
  wasHeading?: true
}

type Clause = RelatedItem & WordedItem & { state: string; proposed?: boolean; outcome?: ItemOutcome }

/** A motion without a text has its title as wording. */
export const wordingOf = ({ title, text }: Pick<WordedItem, 'title' | 'text'>): string => text || title

const wordingAsMoved = (item: WordedItem): string => (item.original ?? item.text) || item.title

/** Whether a motion's title is these words, or their first line. */
export const beginsWithTitle = (words: string, { title }: Pick<WordedItem, 'title'>): boolean =>
  firstLineOf(words) === title

/** A title that was made from the motion's wording is outdated by an amendment, so the amended words take its place. */
export function titleOf(item: WordedItem): string {
  const { kind, title, text, original } = item
  const asMoved = wordingAsMoved(item)
  if (kind !== 'motion' || original === undefined || wordingOf(item) === asMoved) return title
  if (!beginsWithTitle(asMoved, item)) return retitled(title, asMoved, text) ?? title
  return onOneLine(asMoved === title ? text : firstLineOf(text)) || title
}

/** Whether a motion's title says what it proposes, and not only what it is about. */
export const isTitledByWording = (item: WordedItem): boolean =>
  item.kind === 'motion' && !item.wasHeading && isMadeFrom(item.title, wordingAsMoved(item))

/** Whether a motion's title has words that the meeting did not resolve: they fell, or were divided, put off or replaced. */
export function isTitleVoid(items: readonly Clause[], motion: Clause): boolean {
  const hasLost = rivalsOf(items, motion).some(({ outcome }) => outcome?.verdict === 'carried')
  const typed = motion.text === '' ? motion.outcome?.words : undefined
  if (typed && standsUnderTitle(typed, motion.title)) return false
  const isReplaced = replacesTitle(typed ?? '', motion.title)
  return (
    isTitledByWording(motion) && (motion.separately === true || isStruck(motion) || hasLost || isReplaced)
  )
}

/** The titles of the items above one, from the top. */
export const headingsOf = (items: readonly (TreeItem & WordedItem)[], item: TreeItem): string[] =>
  ancestorsOf(items, item).map(titleOf).toReversed()

/** Whether the title above an item may stand with it. "The rent is £60" must not name "The rent stays". */
export function isTopicOf(items: readonly Clause[], above: Clause, item: Clause): boolean {
  const isRival = item.relation === 'rival' && isTitledByWording(above)
  const goesWithIt = item.state === 'postponed' && above.state === 'postponed' && !above.separately
  return !isRival && (goesWithIt || !isTitleVoid(items, above))
}

/** The titles that name an item's decision. */
export function topicsOf(items: readonly Clause[], item: Clause): string[] {
  const above = items.find(({ id }) => id === item.parent)
  if (!above) return []
  return [...topicsOf(items, above), ...(isTopicOf(items, above, item) ? [titleOf(above)] : [])]
}

/** Names an item outside its agenda, as in "Clubhouse roof: Budget". A heading that the title has already is left out. */
export const withHeadings = (headings: readonly string[], title: string, colon = ': '): string =>
  headings.reduceRight(
    (name, heading) => (name.includes(heading) ? name : `${heading}${colon}${name}`),
    title,
  )

/** Whether a clause is no longer part of its motion, now or at a later meeting. */
export const hasFailed = ({ state, outcome }: Clause): boolean =>
  state === 'withdrawn' || outcome?.verdict === 'rejected' || outcome?.verdict === 'disposed'

export const isStruck = (clause: Clause): boolean =>
  hasFailed(clause) || clause.state === 'postponed' || clause.outcome?.verdict === 'tied'

/** A mere title, such as "Loan", is no quotation of a text that has this word. */
function quotes(clause: Clause, text: string): boolean {
  const words = wordingAsMoved(clause)
  return text.includes(words) && ((clause.original ?? clause.text) !== '' || hasSentences(text, words))
}

export const wordingLeft = (clause: Clause): string => clause.outcome?.words ?? wordingOf(clause)

export const carriedAmendments = <Item extends Clause>(items: readonly Item[], { id }: Clause): Item[] =>
  items.filter((one) => amendedMotion(one) === id && one.outcome?.verdict === 'carried')

/** An amendment as it has to be placed before its vote. */
export const besideCarried = <Item extends Clause>(
  items: readonly Item[],
  motion: Clause,
  amendment: Item,
): Item & { carried: Item[] } => ({
  ...amendment,
  carried: carriedAmendments(items, motion).filter(({ id }) => id !== amendment.id),
})

const earlierWordings = (items: readonly Clause[], item: Clause): string[] => [
  wordingAsMoved(item),
  ...carriedAmendments(items, item).flatMap(({ original }) => original || []),
]

function wasQuotation(items: readonly Clause[], clause: Clause): boolean {
  const motion = items.find(({ id }) => id === clause.parent)
  return motion !== undefined && earlierWordings(items, motion).some((text) => quotes(clause, text))
}

/** The words by which a clause stands in a text of its motion. An amendment of the motion takes it over as it is by then. */
export function passageIn(items: readonly Clause[], clause: Clause, text: string): string | undefined {
  const asMoved = wordingAsMoved(clause)
  const later = wasQuotation(items, clause) ? [...earlierWordings(items, clause), wordingLeft(clause)] : []
  return [asMoved, ...later]
    .filter((words) => (words === asMoved ? quotes(clause, text) : text.includes(words)))
    .toSorted((one, other) => other.length - one.length)[0]
}

/** An amendment of its motion takes a clause's place if it rewrites what that had quoted, or brings the clause's words in. */
export function isRewritten(
  items: readonly Clause[],
  clause: Clause,
  motion = items.find(({ id }) => id === clause.parent),
): boolean {
  if (!motion || relationOf(items, clause) !== 'clause') return false
  if (!passageIn(items, clause, wordingOf(motion))) return wasQuotation(items, clause)
  return carriedAmendments(items, motion).some(
    ({ id, original }) =>
      id > clause.id && original !== undefined && !passageIn(items, clause, original || motion.title),
  )
}

/** The clauses that are still part of a motion. */
export const clausesLeft = <Item extends Clause>(items: readonly Item[], motion: Item): Item[] =>
  clausesOf(items, motion).filter((clause) => !clause.proposed && !isRewritten(items, clause, motion))

/** Changes a clause in its place in the text. If another clause has taken that place, it follows the text. */
function withClause(text: string, passage: string, words: string): string {
  const at = text.indexOf(passage)
  if (at === -1) return [text, words].filter(Boolean).join('\n')
  const [before, after] = [text.slice(0, at), text.slice(at + passage.length)]
  if (words !== '') return before + words + after
  return (/^[\n.,;]/.test(after) ? before.trimEnd() + after : before + after.trimStart()).trim()
}

/** A clause can quote only the motion's own text, and never another clause that has the same words. */
function withClauses(
  items: readonly Clause[],
  clauses: readonly Clause[],
  text: string,
  wordsOf: (clause: Clause) => string,
): string {
  return clauses.reduce((words, clause) => {
    const passage = passageIn(items, clause, text)
    return passage ? withClause(words, passage, wordsOf(clause)) : words
  }, text)
}

function composed(items: readonly Clause[], motion: Clause, isAsMoved: boolean): string {
  const text = isAsMoved ? wordingAsMoved(motion) : wordingOf(motion)
  const clauses = isAsMoved
    ? clausesOf(items, motion).filter(({ proposed }) => !proposed)
    : clausesLeft(items, motion)
  const wordsOf = (clause: Clause): string => {
    if (isAsMoved) return composed(items, clause, true)
    return isStruck(clause) ? '' : (clause.outcome?.words ?? composed(items, clause, false))
  }
  const own = withClauses(items, clauses, text, wordsOf)
  const following = clauses.filter((clause) => !passageIn(items, clause, text)).map(wordsOf)
  return [own, ...following].filter(Boolean).join('\n') || motion.title
}

/** The words that the chair is asked to confirm for the vote on the whole: with amendments, and without failed clauses. */
export const wordsOfWhole = (items: readonly Clause[], motion: Clause): string =>
  composed(items, motion, false)

/** A motion's text with the clauses that quote it as the meeting has left them. The other clauses stay items of their own. */
export const textWithClauses = (items: readonly Clause[], motion: Clause, text: string): string =>
  withClauses(items, clausesLeft(items, motion), text, (clause) =>
    hasFailed(clause) ? '' : wordingLeft(clause),
  )

/**
 * The text from which an amendment starts. It replaces the clause that it rewrites, so it starts from what that clause has
 * become. A struck clause keeps its words here, and stays struck unless the amendment rewrites them.
 */
export const textToAmend = (items: readonly Clause[], motion: Clause): string =>
  textWithClauses(
    items.filter((one) => !hasFailed(one)),
    motion,
    wordingOf(motion),
  )

/** The same as `wordsOfWhole`, before the meeting had changed anything. */
export const wordsAsMoved = (items: readonly Clause[], motion: Clause): string =>
  composed(items, motion, true)
