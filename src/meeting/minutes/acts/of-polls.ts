// The acts that the votes themselves show: stops, annulments, repeats and counts.

import { relationOf } from '../../parts/agenda/standing/relations.ts'
import { amendedMotion } from '../../parts/agenda/tree.ts'
import { anyResult, resultKey, wouldDiffer } from '../../voting/count-change.ts'
import { isUncounted } from '../../voting/declaration.ts'
import { lackOf } from '../../voting/verdict.ts'
import type { MinutesFacts, MinutesPoll } from '../facts.ts'
import { missingPostalPapers } from '../postal.ts'
import type { FoundAct } from './data.ts'

type Meeting = Pick<
  MinutesFacts,
  'items' | 'polls' | 'standings' | 'mendedEntries' | 'long' | 'rules' | 'incidents'
>

export const isDecided = ({ decision, annulled }: MinutesPoll): boolean =>
  Boolean(decision?.outcome) && !annulled

const itemIdsOf = ({ item, decision }: MinutesPoll): readonly number[] =>
  decision?.purpose === 'side' ? [] : (decision?.items ?? (item === null ? [] : [item]))

/** A question on no item has nothing but its words to know it by. */
function isOnSame(one: MinutesPoll, other: MinutesPoll): boolean {
  const [own, theirs] = [itemIdsOf(one), itemIdsOf(other)]
  if (own.length === 0 || theirs.length === 0) return one.question === other.question
  return own.some((id) => theirs.includes(id))
}

const resultOf = ({ answers, decision }: MinutesPoll): string | undefined =>
  decision?.outcome ? resultKey({ ...decision, answers }, decision.outcome) : undefined

/** A void vote is told at the decision that stands in its place, or else by itself. */
function standInFor(
  { polls, items }: Meeting,
  poll: MinutesPoll,
): { repeat: MinutesPoll | undefined; place: MinutesPoll } {
  const decided = polls.filter(isDecided)
  const alike = decided.filter((other) => other.decision?.repeats === poll.id || isOnSame(poll, other))
  const repeat = alike.find(({ id }) => id > poll.id) ?? alike.at(-1)
  const motion = amendedMotion(items.find(({ id }) => id === poll.item))
  const place = repeat ?? decided.findLast((other) => itemIdsOf(other).some((id) => id === motion)) ?? poll
  return { repeat, place }
}

function voided(facts: Meeting, poll: MinutesPoll, act: FoundAct): FoundAct {
  const { repeat, place } = standInFor(facts, poll)
  const agrees = repeat !== undefined && (act.leaning === anyResult || resultOf(repeat) === act.leaning)
  return { ...act, ...(agrees && { kind: 'repeatedAlike' }), former: poll.id, polls: [place.id] }
}

function stopsOf(facts: Meeting, poll: MinutesPoll, stored: readonly FoundAct[]): FoundAct[] {
  const { id, ending, decision, voters } = poll
  if (ending !== 'aborted' || facts.long || decision?.manner === 'assent') return []
  // No officer has stopped a ballot that a restore has lost.
  if (facts.incidents?.some((one) => one.type === 'urnLost' && one.poll === id)) return []
  // 0.5.0 stored no stop.
  const wasSeen = decision?.mode === 'named' && voters > 0
  const stop = stored.find(({ former }) => former === id) ?? { kind: wasSeen ? 'stopped' : 'stoppedUnseen' }
  return [stop.kind === 'stopped' ? voided(facts, poll, stop) : { ...stop, former: id, polls: [id] }]
}

/** A declaration that gives way to a count is the ordinary course. */
function annulmentsOf(facts: Meeting, poll: MinutesPoll, stored: readonly FoundAct[]): FoundAct[] {
  const { id, annulled } = poll
  if (!annulled || annulled.replacedBy) return []
  const act: FoundAct = { ...stored.find(({ former }) => former === id), kind: 'annulled', by: annulled.by }
  if (facts.mendedEntries?.includes(id))
    return annulled.isMistyped ? [] : [{ ...act, kind: 'repeatedAlike', former: id, polls: [id] }]
  return [voided(facts, poll, { ...act, leaning: resultOf(poll) ?? '' })]
}

/** Marks that have changed a vote's outcome are also told at the decision that stands in its place. */
function marksOf(facts: Meeting, poll: MinutesPoll, stored: readonly FoundAct[]): FoundAct[] {
  return stored
    .filter(({ kind, polls }) => kind === 'takenOut' && polls?.includes(poll.id))
    .map((act) => {
      const { id } = poll.annulled ? standInFor(facts, poll).place : poll
      const stands = facts.standings?.votes.find((one) => one.poll === id)?.replacedBy ?? id
      return { ...act, former: poll.id, polls: [...new Set([poll.id, stands])] }
    })
}

/** A tie, a missed quorum, a seat that is left and a winner who declines all call for another vote. */
function isSettled({ items }: Meeting, { item, decision }: MinutesPoll): boolean {
  const outcome = decision?.outcome
  if (!decision || !outcome || isUncounted(outcome) || lackOf(decision.census, outcome).lacks) return false
  if (items.find(({ id }) => id === item)?.acceptances?.some(({ accepts }) => !accepts)) return false
  if (decision.election) return outcome.election?.elected.length === decision.election.seats
  return (decision.kind === 'motion' ? outcome.carried : outcome.winner) !== null
}

/** After a slate has failed, other names are another question. Once the seats are filled, any repeat contests them. */
function hasSameChoice({ decision }: MinutesPoll, repeat: MinutesPoll): boolean {
  if (decision?.election ?? (decision?.bloc && decision.outcome?.carried)) return true
  return repeat.decision?.kind === decision?.kind && String(repeat.decision?.bloc) === String(decision?.bloc)
}

function reversalsOf(facts: Meeting, poll: MinutesPoll): FoundAct[] {
  if (!isSettled(facts, poll)) return []
  const { standings, polls } = facts
  const { id } = poll
  const { replacedBy, replacedItems = [] } = standings?.votes.find((one) => one.poll === id) ?? {}
  const repeats = [replacedBy, ...replacedItems.map(({ by }) => by)]
  return polls
    .filter((other) => other.id > id && repeats.includes(other.id) && hasSameChoice(poll, other))
    .filter((other) => resultOf(other) !== resultOf(poll))
    .map(({ id: repeat, by, opened }) => ({
      kind: 'reversed',
      ...(by.name && { by: by.name }),
      byId: by.id,
      at: opened,
      former: id,
      polls: [repeat],
    }))
}

/** Of several entries, the last that changed the outcome has reversed it. */
function recountsOf({ id, item, answers, decision }: MinutesPoll, stored: readonly FoundAct[]): FoundAct[] {
  const own = stored
    .filter(({ change, polls, items }) => change && (polls?.includes(id) ?? items?.[0] === item))
    .map((act) => ({ ...act, polls: [id] }))
  const outcome = decision?.outcome
  if (!decision || !outcome) return []
  const changes = own.flatMap(({ change }) => change ?? [])
  const differences = own.map((_, n) => wouldDiffer({ ...decision, answers }, outcome, changes.slice(n)))
  return own.map((act, n) => {
    if (n === differences.lastIndexOf(true)) return { ...act, kind: 'countReversed' }
    return act.kind === 'recounted' && differences[n] !== null ? { ...act, kind: 'ownCorrection' } : act
  })
}

export const hasBallotPapers = ({ hall, decision }: MinutesPoll): boolean =>
  hall !== undefined && (decision?.manner === 'paper' || decision?.mode === 'secret')

function countsOf({ long, rules }: Meeting, poll: MinutesPoll): FoundAct[] {
  const { id, hall, decision, advance } = poll
  const found: FoundAct[] = []
  const missing = missingPostalPapers(long, poll)
  if (missing > 0) found.push({ kind: 'papersMissing', count: missing })
  // The head of the minutes names whoever counted alone.
  if (hasBallotPapers(poll) && hall?.enteredBy && hall.enteredBy !== hall.confirmedBy)
    found.push({ kind: 'papersCounted', by: hall.enteredBy, confirmedBy: hall.confirmedBy })
  // Whether an answer lapses can depend on what it says, so nobody is named.
  if (advance?.lapsed.length) found.push({ kind: 'advanceLapsed', count: advance.lapsed.length })
  for (const member of advance?.replaced ?? [])
    if (decision?.manner || rules.advance?.replacedBy === 'attending' || hall?.voters.includes(member))
      found.push({ kind: 'advanceReplaced', member })
  return found.map((act) => ({ ...act, polls: [id] }))
}

function divisionsOf({ items }: Meeting, poll: MinutesPoll): FoundAct[] {
  const parts = items.filter((one) => itemIdsOf(poll).includes(one.id) && relationOf(items, one) === 'clause')
  return items
    .filter(
      ({ id, separately }) => separately && isDecided(poll) && parts.some(({ parent }) => parent === id),
    )
    .map(({ id }) => ({ kind: 'divided', motion: id, polls: [poll.id] }))
}

/** `stored` are the stops, annulments, marks and new entries, as they were recorded when they happened. */
export const actsOfPolls = (facts: Meeting, stored: readonly FoundAct[]): FoundAct[] =>
  facts.polls
    .filter(({ decision }) => decision)
    .flatMap((poll) => [
      ...stopsOf(facts, poll, stored),
      ...annulmentsOf(facts, poll, stored),
      ...marksOf(facts, poll, stored),
      ...reversalsOf(facts, poll),
      ...recountsOf(poll, stored),
      ...countsOf(facts, poll),
      ...divisionsOf(facts, poll),
    ])
