import type { MinutesItem } from '../../minutes/facts.ts'
import { carriesPlace } from '../../parts/agenda/joint-words.ts'
import { standing, type Vote } from './votes.ts'
import type { MinutesTexts } from './wording.ts'

/** Whether an item is among the several that a vote has put. */
export const isPutIn = ({ poll }: Vote, { id }: MinutesItem): boolean =>
  poll.decision?.items?.includes(id) === true

type JointResult = Readonly<{ vote: Vote; verdict: 'put' | 'carried' | 'lost' }>

/** What the votes on several items have made of this one. It was only `put` if the vote itself has to be read. */
export function jointResults(item: MinutesItem, votes: readonly Vote[]): JointResult[] {
  return standing(votes)
    .filter((vote) => isPutIn(vote, item))
    .flatMap((vote): JointResult[] => {
      const { poll, repeatedIn, putAgain, whole } = vote
      if (!poll.decision?.outcome) return []
      const { kind, items = [], outcome } = poll.decision
      const carried = carriesPlace({ ...outcome, kind }, items.indexOf(item.id))
      const isRepeated = repeatedIn !== undefined || putAgain.some((one) => one.item.id === item.id)
      if (carried === null || outcome.declared?.result === 'disposed' || isRepeated || whole)
        return [{ vote, verdict: 'put' }]
      return [{ vote, verdict: carried ? 'carried' : 'lost' }]
    })
}

/** For the full version. An item's words are resolved at the vote. */
export const jointOutcomes = (item: MinutesItem, votes: readonly Vote[], t: MinutesTexts): string[] =>
  jointResults(item, votes).map(({ vote: { poll, number }, verdict }) =>
    verdict !== 'put' && poll.decision?.outcome?.declared
      ? t(`joint.${verdict}Declared`, { number })
      : t(`joint.${verdict}`, { number }),
  )
