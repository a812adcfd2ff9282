// Checks outcomes that were only declared. Nothing can be counted again, so the checks say just that.

import { sum } from '../../counting/decimal.ts'
import { millionths } from '../../counting/shares.ts'
import { printable } from '../../edge/text/printable.ts'
import { declaredOutcome, fitsQuestion } from '../voting/declaration.ts'
import { couldDeclare } from '../voting/outcome.ts'
import type { MinutesFacts, MinutesPoll } from './facts.ts'
import { canonical } from './hashes.ts'
import { declaredText } from './words.ts'

/** What was declared, with null since no vote proves it; or false and what is wrong. */
export function checkDeclared(poll: MinutesPoll): [ok: false | null, text: string] {
  const { decision, answers, electors = [], annulled, demands } = poll
  const declared = decision?.outcome?.declared
  if (!declared || decision.manner !== 'declared') return [false, 'it is not declared as its terms say']
  const terms = { ...decision, answers }
  const outcome = declaredOutcome(declared, terms, electors.length)
  const hasVotes =
    poll.voters > 0 ||
    poll.votes?.length !== 0 ||
    Boolean(poll.hall ?? poll.ballots ?? poll.advance ?? poll.totals)
  const isAsDeclared = canonical([outcome, outcome.tally]) === canonical([decision.outcome, poll.tally])
  if (hasVotes || !isAsDeclared || !fitsQuestion(declared, terms))
    return [false, 'the result is not what was declared']
  const shares = sum(electors.map(({ weight = '0' }) => millionths(weight)))
  if (!couldDeclare(declared, terms, { heads: electors.length, shares }))
    return [false, 'too few were there to decide what was declared']
  const names = (outcome.carried && decision.bloc) || declared.winners?.map((index) => answers[index])
  const words = decision.wordings?.[outcome.winner ?? -1] ?? decision.text
  const parts = [
    `only declared by the chair, and not counted: ${declaredText(declared)}${names ? ` (${names.map((name = '') => printable(name)).join(', ')})` : ''}`,
    declared.words && `in the chair's words: ${printable(declared.words)}`,
    words && `on the words: ${printable(words)}`,
    demands && 'a count was demanded',
    annulled &&
      (annulled.replacedBy
        ? `replaced by the count of question ${annulled.replacedBy}`
        : `annulled by ${printable(annulled.by)} (${printable(annulled.reason)})`),
  ]
  return [null, parts.filter(Boolean).join('; ')]
}

/** What the record contradicts about the demands for a count. `texts` are its system lines. */
export function faultsOfDemands({ polls, finished }: MinutesFacts, texts: readonly string[]): string[] {
  return polls.flatMap(({ question, decision, demands = [] }) => {
    if (!decision?.outcome?.declared && demands.length === 0) return []
    const start = `Question ${decision?.number}: a count is demanded `
    const told = demands.map(({ name, recordedBy }) =>
      recordedBy === null
        ? `${start}by "${name}"`
        : `${start}in the hall by "${name}", as recorded by "${recordedBy}"`,
    )
    // A member's name can begin like such a line. One that is left out here changes the fingerprint of the minutes.
    const isRight = finished === null || told.every((line) => texts.includes(line))
    return isRight ? [] : [`${printable(question)}: who demanded a count is not what the record says`]
  })
}
