// Finds the votes in advance that a question concerns.

import type { Assembly } from '../model/assembly.ts'
import { refuse } from '../model/rejections.ts'
import type { Meeting } from '../model/view.ts'
import { isOn } from '../parts/agenda/items.ts'
import { allClausesOf, relationOf, rivalsOf } from '../parts/agenda/standing/relations.ts'
import { wordsAsMoved, wordsOfWhole } from '../parts/agenda/standing/wording.ts'
import { ancestorsOf, isAmendment } from '../parts/agenda/tree.ts'
import type { Item } from '../parts/agenda/types.ts'
import { holdAdvance, type Holding, type Putting } from '../voting/advance.ts'
import { textBeforeCorrection } from '../voting/words.ts'

type Setting = Pick<Assembly, 'parts' | 'advance' | 'rules'>

const votersOn = ({ advance }: Setting, { id }: Item): number[] =>
  advance.given.flatMap(({ item, votes }) => (item === id ? votes.map(([member]) => member) : []))

/** The undecided motion whose votes in advance a vote on this sub-item would pass over, if none on the whole follows. */
function motionAnsweredAbove(assembly: Setting, item: Item): Item | undefined {
  const isAnswered = ({ id }: Item): boolean => assembly.advance.given.some((given) => given.item === id)
  if (isAmendment(item) || isAnswered(item)) return undefined
  return ancestorsOf(assembly.parts.agenda, item).find(
    (above) => above.kind === 'motion' && isAnswered(above) && above.decidedBy === undefined,
  )
}

const noHolding: Holding = {
  held: [],
  leftOut: [],
  uncountable: [],
  terms: null,
  notice: null,
  incidents: [],
}

/** A rival that nobody could answer passes over the answers on the others, which cannot be put once it is carried. */
function withRivalsPassed(meeting: Meeting, assembly: Setting, item: Item, putting: Putting): Holding | null {
  const passed = rivalsOf(assembly.parts.agenda, item)
    .filter((rival) => isOn(rival) && rival.decidedBy === undefined)
    .flatMap((rival) => holdAdvance(meeting, rival, { ...putting, isOnClause: true }) ?? [])
  const leftOut = [...new Set(passed.flatMap((holding) => holding.leftOut))]
  const uncountable = [...new Set(passed.flatMap((holding) => holding.uncountable))]
  if (leftOut.length === 0) return uncountable.length > 0 ? { ...noHolding, uncountable } : null
  // The minutes account for each member once, however many of the rivals they have answered.
  const untold = new Set(leftOut)
  const incidents = passed
    .flatMap((holding) => holding.incidents)
    .filter((incident) => incident.type === 'advanceLeftOut')
    .map((incident) => ({ ...incident, members: incident.members.filter((member) => untold.delete(member)) }))
  return {
    held: [],
    leftOut,
    uncountable,
    terms: { held: 0, changed: 0, leftOut: leftOut.length },
    notice: refuse('advanceOther', { votes: leftOut.length }),
    incidents: incidents.filter(({ members }) => members.length > 0),
  }
}

/** A motion's ballot has the words of its clauses. For votes in advance, any change in those since the opening is an amendment. */
function asAnswered({ parts: { agenda }, advance }: Setting, item: Item, putting: Putting): [Item, Putting] {
  const { text } = putting.chosen
  // A correction amends the approval of earlier minutes.
  const isOnWhole =
    textBeforeCorrection(putting.chosen) === wordsOfWhole(agenda, item) ||
    allClausesOf(agenda, item).length > 0
  if (!text || !isOnWhole) return [item, putting]
  const whole = advance.given.find((given) => given.item === item.id)?.whole
  const isAmended = text !== (whole ?? wordsAsMoved(agenda, item))
  const answered = { ...item, text: isAmended ? text : item.text }
  return [
    answered,
    { ...putting, chosen: { ...putting.chosen, text: answered.text }, isOnItsWords: true, isAmended },
  ]
}

/** The chair has to know that a vote on the whole passes over what members have answered on its clauses alone. */
function withClausesPassed(assembly: Setting, motion: Item, holding: Holding | null): Holding | null {
  const onWhole = new Set(votersOn(assembly, motion))
  const unput = allClausesOf(assembly.parts.agenda, motion).filter(({ voted }) => !voted)
  const passed = new Set(
    unput.flatMap((clause) => votersOn(assembly, clause)).filter((one) => !onWhole.has(one)),
  )
  if (passed.size === 0) return holding
  const notice = holding?.notice ?? refuse('advanceOther', { votes: passed.size })
  return { ...noHolding, ...holding, notice }
}

export function advanceOn(
  meeting: Meeting,
  assembly: Assembly,
  item: Item | undefined,
  putting: Putting,
): Holding | null {
  const { purpose } = putting
  if (!item || purpose === 'side' || (purpose === 'clause' && putting.chosen.items)) return null
  // After a clause or a further decision, the vote on the motion still counts what was answered on it.
  const leavesMotion = purpose === 'clause' || relationOf(assembly.parts.agenda, item) === 'independent'
  const above = leavesMotion ? undefined : motionAnsweredAbove(assembly, item)
  if (above) return holdAdvance(meeting, above, { ...putting, isOnClause: true })
  const own = holdAdvance(meeting, ...asAnswered(assembly, item, putting))
  return withClausesPassed(assembly, item, own ?? withRivalsPassed(meeting, assembly, item, putting))
}
