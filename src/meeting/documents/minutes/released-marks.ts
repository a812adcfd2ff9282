// Minutes from before 0.6.0 have no sealed marks on their items. They are printed by these rules, which must not change.

import { announcedWords, formerWords, isLate } from '../../minutes/announced-words.ts'
import type { ItemMark, MinutesItem } from '../../minutes/facts.ts'
import { hasSentences } from '../../parts/agenda/standing/sentences.ts'
import { ancestorsOf } from '../../parts/agenda/tree.ts'
import { proposedText } from '../../voting/words.ts'
import { isPutIn } from './joint.ts'
import { subjectOf, type Vote } from './votes.ts'

export function markAsReleased(
  items: readonly MinutesItem[],
  item: MinutesItem,
  votes: readonly Vote[],
): ItemMark | null {
  if (item.label === '' && votes.some(({ poll }) => poll.item === item.id)) return { how: 'unnumbered' }
  if (!isLate(item)) return { how: 'reworded', ...formerWords(item) }
  const above = ancestorsOf(items, item)
  const own = votes.filter(({ poll }) => poll.item === item.id && poll.decision)
  const decides =
    item.kind === 'motion' ||
    item.kind === 'election' ||
    own.length > 0 ||
    votes.some((vote) => isPutIn(vote, item))
  if (above.length > 0 && !decides) return null
  const announced = above.find((one) => !isLate(one))
  if (!announced) return { how: 'added' }
  // Without a text, it is the question that is decided.
  const putsOwnWords = (vote: Vote): boolean =>
    vote.isOnWhole && (proposedText(item) !== undefined || subjectOf(vote) === item.title)
  const isClause =
    announced.kind === 'motion' &&
    hasSentences(announcedWords(announced).text, proposedText(item) ?? item.title) &&
    own.every((vote) => putsOwnWords(vote) || vote.poll.annulled || !vote.poll.decision?.outcome)
  return isClause ? null : { how: 'added', under: announced.label }
}
