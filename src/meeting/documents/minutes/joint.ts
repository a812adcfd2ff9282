import type { MinutesItem } from '../../minutes/facts.ts'
import { carriesPlace } from '../../parts/agenda/joint-words.ts'
import { standing, type Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** Whether an item is among the several that a vote has put. */
export const isPutIn = ({ poll }: Vote, { id }: MinutesItem): boolean =>
  poll.decision?.items?.includes(id) === true

/** What the votes on several items have made of this one. Its words are resolved at the vote. */
export function jointOutcomes(item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): string[] {
  return standing(votes)
    .filter((vote) => isPutIn(vote, item))
    .flatMap(({ poll: { decision }, number, repeatedIn, putAgain, whole }) => {
      if (!decision?.outcome) return []
      const { kind, items = [], outcome } = decision
      const carried = carriesPlace({ ...outcome, kind }, items.indexOf(item.id))
      const isRepeated = repeatedIn !== undefined || putAgain.some((one) => one.item.id === item.id)
      if (carried === null || outcome.declared?.result === 'disposed' || isRepeated || whole)
        return [t('joint.put', { number })]
      const verdict = carried ? 'carried' : 'lost'
      return [t(outcome.declared ? `joint.${verdict}Declared` : `joint.${verdict}`, { number })]
    })
}
