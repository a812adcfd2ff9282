import type { MinutesTexts } from './wording.ts'
import type { Vote } from './votes.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import { seatHolders } from '../../voting/seats.ts'
import { verdictOf } from '../../voting/verdict.ts'

/** Those whom a vote has elected, by ballot or as a bloc; nobody if it is annulled. */
export function electedIn({ answers, decision, annulled }: MinutesPoll): readonly string[] {
  const verdict = decision?.outcome && verdictOf({ ...decision, annulled }, decision.outcome)
  if (verdict?.type === 'bloc') return verdict.elected
  return verdict?.type === 'elected' ? verdict.names.flatMap((n) => answers[n] ?? []) : []
}

/** Those who hold a seat by a vote. */
export const winnersOf = ({ poll, passings, yieldsTo }: Vote): string[] =>
  yieldsTo === undefined ? seatHolders(electedIn(poll), passings) : []

/** Whether those whom a vote has elected accept, as far as they were asked. */
export function acceptanceText({ poll, item, yieldsTo }: Vote, t: MinutesTexts): string[] {
  const elected = yieldsTo === undefined ? electedIn(poll) : []
  const asked = (item?.acceptances ?? []).filter(({ name }) => elected.includes(name))
  return [true, false].flatMap((answer) => {
    const names = asked.flatMap(({ name, accepts }) => (accepts === answer ? [name] : []))
    return names.length === 0 ? [] : [t(answer ? 'accepted' : 'notAccepted', { names: t.list(names) })]
  })
}
