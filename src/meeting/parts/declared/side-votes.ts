// The decisions that no item has as its outcome. The closing list would lack them.

import type { Assembly } from '../../model/assembly.ts'
import type { PartEvent } from '../../assembly/data.ts'
import { outcomeOfSideVote } from '../agenda/outcome.ts'
import type { Count } from '../agenda/types.ts'
import type { EndedQuestion } from './types.ts'

export const isSideVote = ({ purpose, item }: EndedQuestion): boolean => purpose === 'side' || item === null

function asCount(ended: EndedQuestion, counted: NonNullable<EndedQuestion['counted']>): Count {
  const { poll, question, answers, kind, bloc, repeats, text, wordings, declared } = ended
  const { carried, winner, elected, lacks } = counted
  return {
    poll,
    question,
    answers,
    kind,
    bloc,
    repeats,
    carried,
    winner,
    elected,
    item: 0,
    office: null,
    isAnnulled: false,
    ...(lacks && { lacks }),
    ...(text && { text }),
    ...(wordings && { wordings: [...wordings] }),
    ...(declared && { declared }),
  }
}

/** Those that stand. */
export const sideVotesEvent = ({ parts, decided }: Assembly): PartEvent => ({
  type: 'sidevotes',
  data: parts.declared.filter(isSideVote).flatMap((ended) => {
    const { poll, question, counted } = ended
    return counted && decided.has(poll)
      ? { poll, question, outcome: outcomeOfSideVote(asCount(ended, counted)) }
      : []
  }),
})
