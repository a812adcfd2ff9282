// The lines that tell a poll's result. The meeting page imports this file, so it must import nothing server-only.

import type { Declaration, Outcome, QuestionResult } from '../assembly/data.ts'
import type { HallFacts } from '../parts/hall/data.ts'
import { lotsIn } from '../voting/ranks.ts'

/** A poll that has ended, as minutes have it or as a page has shown it. */
type Told = Readonly<{
  question: string
  answers: readonly string[]
  tally: readonly (number | null)[] | null
  decision?: Pick<QuestionResult, 'number' | 'roles' | 'majority' | 'outcome'>
  superseded?: readonly Outcome[]
  hall?: HallFacts
}>

export type Test = (line: string) => boolean

export const postedLine = ({ question }: Pick<Told, 'question'>): string =>
  `A new poll has been posted for ${question}`

const is =
  (expected: string): Test =>
  (line) =>
    line === expected
export const begins =
  (expected: string): Test =>
  (line) =>
    line.startsWith(expected)

export const declaredText = ({ result }: Declaration): string =>
  result === 'accepted' ? 'accepted by the mover' : result === 'disposed' ? 'disposed of' : result

const declaredWords = (number: number, answers: readonly string[], declared: Declaration): string[] => [
  `Question ${number} is declared without a count: ${declaredText(declared)}`,
  ...(declared.words ? [`Question ${number}: in the words of the chair: "${declared.words}"`] : []),
  ...(declared.winners ?? []).map((n) =>
    declared.result === 'elected'
      ? `Elected: ${answers[n]}, by the decision on question ${number}`
      : `Question ${number}: the answer is "${answers[n]}"`,
  ),
]

/** The lines that tell a poll. Stored records have them in these words, so they do not follow the code that writes them. */
export function wordsOf(poll: Told): Test[] {
  const { answers, tally, decision } = poll
  if (decision?.outcome?.assent)
    return [postedLine(poll), `Question ${decision.number} is adopted without objection`].map(is)
  if (decision?.outcome?.declared)
    return [postedLine(poll), ...declaredWords(decision.number, answers, decision.outcome.declared)].map(is)
  const counts = tally?.includes(null) ? [] : (tally ?? [])
  const told = [
    postedLine(poll),
    ...counts.map((votes, n) => `Answer "${answers[n]}": ${votes} ${votes === 1 ? 'vote' : 'votes'}`),
  ].map(is)
  if (!decision?.outcome) return told
  const { notVoted, electors, election, winner, tiebreak, tied, carried, yes, of } = decision.outcome
  const decidedBy =
    (how: string, answer: number): Test =>
    (line) =>
      line.endsWith(` decided the tie ${how}: ${answers[answer]}`)
  if (poll.hall && decision.outcome.hall) {
    const { cast, voters } = decision.outcome.hall
    const { enteredBy, confirmedBy } = poll.hall
    const counted = `${cast} of ${voters}, entered by ${enteredBy}, confirmed by ${confirmedBy}`
    told.splice(1, 0, is(`Question ${decision.number}: votes in the hall: ${counted}`))
  }
  told.push(is(`Question ${decision.number}: ${notVoted} of ${electors} did not vote`))
  const { shares, thresholds } = decision.outcome
  told.push(
    ...(shares?.tally ?? []).flatMap((one, n) =>
      one === null ? [] : [is(`Shares for "${answers[n]}": ${one}`)],
    ),
  )
  for (const one of thresholds ?? [])
    told.push(begins(`Question ${decision.number} by ${one.by}: ${one.yes} of ${one.of}, `))
  if (election?.ranked) {
    const lots = lotsIn(election.ranked)
    const electedAt = [...(poll.superseded ?? []), decision.outcome].map((one) => one.election?.elected ?? [])
    return told.concat(
      (election.ranked.points ?? []).map((sum, n) => is(`Points for "${answers[n]}": ${sum}`)),
      electedAt.flatMap((elected, n) => [
        ...(n > 0 ? [decidedBy('by lot', lots[n - 1] ?? -1)] : []),
        ...elected
          .slice(electedAt[n - 1]?.length)
          .map((name) => is(`Elected: ${answers[name]}, by the ranks`)),
      ]),
    )
  }
  if (election)
    return told.concat(
      election.elected.map((name) =>
        election.drawn.includes(name) ? decidedBy('by lot', name) : begins(`Elected: ${answers[name]}, by `),
      ),
    )
  if (winner !== null) return [...told, begins(`Chosen: ${answers[winner]}, `)]
  if (!decision.roles || !decision.majority) return [...told, begins('No answer has the ')]
  const sums = thresholds ? '' : `${yes} of ${of} `
  if (!tied) return [...told, begins(`${carried ? 'Carried' : 'Not carried'}: ${sums}`)]
  const how = tiebreak?.by === 'lot' ? 'by lot' : 'as the chair'
  return [...told, begins('Tied: '), ...(tiebreak ? [decidedBy(how, tiebreak.answer)] : [])]
}
