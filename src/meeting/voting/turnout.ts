// The least turnout of a long vote, which takes the place of a meeting's quorum. The page "Check" uses this too.

import { boundOf, millionths } from '../../counting/shares.ts'
import type { Census, QuestionTerms } from '../assembly/data.ts'
import type { LongTerms } from '../long/data.ts'
import { entitledIn, membersIn } from './needed.ts'
import { sharesEntitled } from './outcome.ts'

type Asked = Pick<QuestionTerms, 'majority' | 'census'> & { barred: { length: number } }

/** What the terms ask of a question, or its majority's own quorum if that is more. A class needs no more members than it has. */
export function leastTurnout(turnout: LongTerms['turnout'], asked: Asked): Pick<Census, 'turnout'> {
  const { majority, census } = asked
  const part = turnout && 'need' in turnout ? turnout : null
  const persons = turnout && 'persons' in turnout ? turnout.persons : 0
  const most = Math.max(
    census.class ? Math.min(persons, census.entitled) : persons,
    ...[part?.by === 'heads' ? part.need : undefined, majority?.quorum].map((amount) =>
      amount ? membersIn(amount, entitledIn(asked)) : 0,
    ),
  )
  // A number that takes everybody does not wait for a chair who has no vote.
  const members = census.presiding && most === census.entitled ? most - 1 : most
  const [shares] = [part?.by === 'shares' ? part.need : undefined, majority?.sharesQuorum]
    .flatMap((need) => (need ? [boundOf(sharesEntitled(census), need, true).limit] : []))
    .sort((one, other) => Number(millionths(other) - millionths(one)))
  if (members === 0 && shares === undefined) return {}
  return { turnout: { ...(members > 0 && { members }), ...(shares !== undefined && { shares }) } }
}
