// How a count that is entered again differs from the entry before, and whether that changes the outcome.

import type { Kind, Outcome } from '../assembly/data.ts'
import { type Count, type CountChange, minVoters } from './data.ts'
import { effectOf } from './margin.ts'
import { type Asked, countChoices } from './method.ts'
import { needsWeights } from './needed.ts'
import { type Deciding, decisionOn } from './outcome.ts'
import { isRanked } from './ranks.ts'
import { totalsOf } from './totals-of-outcome.ts'
import { namelessOf, papersIn } from './totals.ts'

const total = (numbers: readonly number[]): number => numbers.reduce((all, one) => all + one, 0)

const sumsOf = (asked: Asked, count: Count): ReturnType<typeof countChoices> =>
  countChoices(asked, count.votes?.map(({ answer }) => answer) ?? namelessOf(asked, count))

/** For each different paper, how many more of it `before` has. */
function surplusOf(before: readonly unknown[], after: readonly unknown[]): number[] {
  const surplus = new Map<string, number>()
  for (const paper of before) surplus.set(String(paper), (surplus.get(String(paper)) ?? 0) + 1)
  for (const paper of after) surplus.set(String(paper), (surplus.get(String(paper)) ?? 0) - 1)
  return [...surplus.values()]
}

const singlePapers = ({ votes, rankings }: Count): unknown[] | undefined =>
  votes?.map(({ member, answer }) => [member, answer]) ?? rankings

/** Null if it only adds up to `room` papers, as for those who came late. */
export function changeOfCount(
  asked: Asked,
  before: Count,
  after: Count,
  { room, isSecret }: Readonly<{ room: number; isSecret: boolean }>,
): CountChange | null {
  const [was, is] = [sumsOf(asked, before), sumsOf(asked, after)]
  const shift = {
    yes: was.yes.map((votes, n) => votes - (is.yes[n] ?? 0)),
    no: was.no.map((votes, n) => votes - (is.no[n] ?? 0)),
    blank: was.blank - is.blank,
    papers: papersIn(before) - papersIn(after),
  }
  const [former, present] = [singlePapers(before), singlePapers(after)]
  const surplus = former && present ? surplusOf(former, present) : [...shift.yes, ...shift.no, shift.blank]
  const lost = total(surplus.filter((votes) => votes > 0))
  const gained = -total(surplus.filter((votes) => votes < 0))
  if (lost === 0 && (gained === 0 || (shift.papers < 0 && -shift.papers <= room))) return null
  const papers = Math.max(papersIn(before), papersIn(after))
  // That a few secret papers have turned the result would tell what they say.
  if (isSecret && papersIn(after) < minVoters) return { votes: papers }
  return { votes: Math.min(Math.max(lost, gained), papers), shift }
}

/** Whether the outcome would be another without these changes; null if its totals cannot tell. */
export function wouldDiffer(
  terms: Deciding,
  outcome: Outcome,
  changes: readonly CountChange[],
): boolean | null {
  const shifts = changes.flatMap(({ shift }) => shift ?? [])
  const { tally, election, blank, notVoted } = outcome
  const hasTotals = !isRanked(terms.election?.method) && !needsWeights(terms) && !tally.includes(null)
  if (!hasTotals || shifts.length < changes.length) return null
  const former: Outcome = {
    ...outcome,
    tally: tally.map((votes, n) => (votes ?? 0) + total(shifts.map(({ yes }) => yes[n] ?? 0))),
    blank: blank + total(shifts.map((shift) => shift.blank)),
    notVoted: notVoted - total(shifts.map(({ papers }) => papers)),
    ...(election && {
      election: {
        ...election,
        counts: election.counts.map(
          (one, n) => one && { ...one, no: (one.no ?? 0) + total(shifts.map(({ no }) => no[n] ?? 0)) },
        ),
      },
    }),
  }
  const [one, other] = [former, outcome].map((counted) => {
    const question = totalsOf(terms, counted)
    return effectOf(decisionOn(question.terms, question.counts, question.electorate, 'deciding'))
  })
  // A casting vote or a lot is in the outcome, and not in its totals.
  return one !== other && !(outcome.tiebreak && one === effectOf(outcome))
}

/** In place of a `resultKey`: a tie that the chair could have decided either way. */
export const anyResult = 'any'

/** The same for two votes that have come to the same, in whatever order they had their answers. */
export function resultKey(
  {
    kind,
    answers,
    bloc,
  }: Readonly<{ kind: Kind; answers: readonly string[]; bloc?: readonly string[] | undefined }>,
  { carried, winner, election, declared }: Outcome,
): string {
  const named = (names: readonly number[]): string[] => names.map((name) => answers[name] ?? '').toSorted()
  if (bloc) return JSON.stringify([carried ? bloc.toSorted() : [], []])
  if (election) return JSON.stringify([named(election.elected), named(election.runOff)])
  if (declared?.result === 'disposed') return 'disposed'
  return JSON.stringify(kind === 'motion' ? carried : (answers[winner ?? -1] ?? null))
}
