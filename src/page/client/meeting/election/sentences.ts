import type { SettledTie } from '../../../../meeting/assembly/data.ts'
import { markedIn, maxMarks } from '../../../../meeting/election/marks.ts'
import { isByPairs, isRanked, rankingText } from '../../../../meeting/election/ranks.ts'
import type { Answers, Election, Marks, Outcome, QuestionRules } from '../assembly/protocol.ts'
import type { AssemblyTexts } from '../assembly/texts/texts.ts'
import type { ElectionTexts } from './texts/en.ts'

/** Describes the share that a candidate needs, which depends on whether each name is voted on separately. */
export function electionShare(
  { method }: Election,
  { need, atLeast, base }: Exclude<QuestionRules['majority'], null>,
  texts: ElectionTexts,
  { share, ofBase }: AssemblyTexts,
): string {
  const isOfPapers = method !== 'each' && (base === 'decided' || base === 'cast')
  return `${share(need, atLeast)} ${isOfPapers ? texts.ofPapers[base] : ofBase[base]}`
}

/** Explains how to mark the paper and how the election is decided. */
export function electionRule(
  election: Election,
  majority: QuestionRules['majority'],
  texts: ElectionTexts,
  shared: AssemblyTexts,
): string {
  const { method, seats } = election
  const { ranked } = texts
  if (isRanked(method))
    return [
      ranked.howTo,
      texts.seatsOf(seats),
      ...(isByPairs(method) ? [ranked.unrankedRule[election.unranked ?? 'last']] : []),
      ranked.countedBy[method],
    ].join(' ')
  return [
    texts.howTo[method](seats),
    texts.seatsOf(seats),
    majority ? texts.needs(electionShare(election, majority, texts, shared)) : texts.mostElected,
  ].join(' ')
}

/** Describes the marks on a paper. */
export function paperText(
  answers: readonly string[],
  { method }: Election,
  marks: Marks,
  { list, marks: words, blankPaper }: ElectionTexts,
): string {
  if (isRanked(method)) return rankingText(answers, marks) || blankPaper
  const marked = answers.flatMap((name, index) => {
    const mark = marks[index] ?? 0
    if (mark === 0) return []
    return method === 'each' ? `${name} (${mark === 1 ? words.yes : words.no})` : name
  })
  return marked.length === 0 ? blankPaper : list(marked)
}

/** Returns the number of marks over the limit; it is negative if more are allowed. */
export const excessOf = (election: Election, marks: Marks): number =>
  markedIn(marks) - maxMarks(election, marks.length)

/** Describes the number of marks made or left. */
export function marksText(election: Election, marks: Marks | null, texts: ElectionTexts): string {
  if (!marks || isRanked(election.method)) return ''
  const sum = (wanted: number): number => marks.filter((mark) => mark === wanted).length
  switch (election.method) {
    case 'single':
      return ''
    case 'approval':
      return texts.marked(markedIn(marks))
    case 'each':
      return texts.answered(sum(1), sum(-1), sum(0))
    case 'limited': {
      const excess = excessOf(election, marks)
      return excess > 0 ? texts.tooMany(excess) : texts.left(-excess)
    }
  }
}

/** Says whom the settling of a tie has picked, for what, and how. */
export const pickSentence = (
  answers: readonly string[],
  tie: SettledTie,
  { ranked }: ElectionTexts,
): string => `${ranked.picked[tie.for](answers[tie.picked] ?? '')} (${ranked.settledBy[tie.by]}).`

/** Names the elected with their votes, and what is left to decide. */
export function electedSentence(
  { answers }: Answers,
  { method, seats }: Election,
  { election, tied }: Outcome,
  texts: ElectionTexts,
): string {
  if (!election) return ''
  const { elected, drawn, runOff, counts, ranked } = election
  const nameOf = (index: number): string => answers[index] ?? ''
  const emptySeats = elected.length < seats ? [texts.empty(seats - elected.length)] : []
  if (ranked) {
    const { tie, settled } = ranked
    return [
      ...(elected.length > 0 ? [texts.elected(elected.map(nameOf))] : tie ? [] : [texts.nobody]),
      ...settled.flatMap((one) =>
        one.by === 'lot' ? [texts.ranked.lot(texts.ranked.picked[one.for](nameOf(one.picked)))] : [],
      ),
      ...(tie ? [texts.ranked.tie[tie.for](tie.among.map(nameOf))] : emptySeats),
    ].join(' ')
  }
  const people = elected.map((index) => {
    const { yes = 0, no = 0 } = counts[index] ?? {}
    return `${nameOf(index)} (${texts.voted(yes, method === 'each' ? no : null)})`
  })
  return [
    // In a tie, the sentence about the tie already says that nobody is elected.
    ...(people.length > 0 ? [texts.elected(people)] : tied ? [] : [texts.nobody]),
    ...(drawn.length > 0 ? [texts.byLot(drawn.map(nameOf))] : []),
    ...(runOff.length > 0 ? [(tied ? texts.equal : texts.runOffOf)(runOff.map(nameOf))] : []),
    ...emptySeats,
  ].join(' ')
}
