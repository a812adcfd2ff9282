// Words a ranked count for the public page and for mails: where each candidate ended, and why.
import type { Piles } from '../../counting/method.ts'
import type { RankedCount, Stage } from '../../counting/ranked.ts'
import { decisionTextsIn } from '../../secretariat/decisions.ts'
import type { CountRow, CountTable, ExplainedCount, RankedWording } from '../../secretariat/result-data.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/vote-details.json' with { type: 'json' }
import { namesOn } from '../voting/marks.ts'
import { recountOf } from '../voting/succession.ts'
import { lastStageRemarks } from './decision/figures.ts'
import { winnersOf } from './minutes/acceptance.ts'
import type { DecisionWording } from './decision/texts.ts'
import { stageLines } from './minutes/ranked.ts'
import type { Vote } from './minutes/votes.ts'
import type { MinutesTexts } from './minutes/wording.ts'

const detailTexts = catalogue('vote-details', english)

/** So many stages fit beside the names on a phone. */
const stagesInTable = 3

/** What the count says of one candidate. */
type Fate = Readonly<{ candidate: number; notes: string[]; total?: number; firsts?: number }>

/** The part that differs between methods. `fates` has those who stood, the best first. */
type MethodPart = Pick<ExplainedCount, 'quota' | 'legend' | 'workings'> & { fates: Fate[]; needed?: string }

/** `notes` are for the successors, by name. */
type Recount = Readonly<{ notes: [string, string][]; tables: CountTable[] }>

type Figure = (votes: number | string | undefined) => string

const rounded = (votes: number | string): string => Number(votes).toFixed(2)

/** Whether rounding would show somebody at the quota who is below it. */
const needsAllDecimals = (stages: readonly Stage[]): boolean =>
  stages.some(({ votes, quota }) =>
    votes.some((one) => Number(one) < Number(quota) && rounded(one) === rounded(quota)),
  )

function figureFor(stages: readonly Stage[], t: MinutesTexts): Figure {
  const isExact = needsAllDecimals(stages)
  return (votes = 0) => t.number(isExact ? votes : rounded(votes))
}

/** The index of the stage that elected a candidate, or -1. */
const electedAt = (stages: readonly Stage[], candidate: number): number =>
  stages.findIndex(({ elected }) => elected.includes(candidate))

/** The index of the stage that passed on an excluded candidate's votes, or -1. */
const excludedAt = (stages: readonly Stage[], candidate: number): number =>
  stages.findIndex((stage) => stage.step === 'exclusion' && stage.candidate === candidate)

function stageTables(
  names: readonly string[],
  people: readonly string[],
  order: readonly number[],
  stages: readonly Stage[],
  t: MinutesTexts,
): CountTable[] {
  const lines = stageLines(names, people, stages, t)
  const figure = figureFor(stages, t)
  return Array.from({ length: Math.ceil(stages.length / stagesInTable) }, (_, part) => {
    const first = part * stagesInTable
    const some = stages.slice(first, first + stagesInTable)
    const rows = order.flatMap((candidate) => {
      const left = excludedAt(stages, candidate)
      const isOut = (stage: number): boolean => left >= 0 && stage >= left
      const cells = some.map(({ votes }, n) => (isOut(first + n) ? '–' : figure(votes[candidate])))
      return isOut(first) ? [] : [[names[candidate] ?? '', ...cells]]
    })
    return {
      lines: lines.slice(first, first + stagesInTable),
      head: [t('name'), ...some.map((_, n) => t('stage', { number: first + n + 1 }))],
      rows: [
        ...rows,
        [t('exhausted'), ...some.map(({ exhausted }) => figure(exhausted))],
        [t('quota'), ...some.map(({ quota }) => figure(quota))],
      ],
    }
  })
}

function byStages(vote: Vote, count: RankedCount, standing: number[], wording: DecisionWording): MethodPart {
  const { t, figureTexts } = wording
  const { answers, decision } = vote.poll
  const { stages, elected, tie } = count
  const people = namesOn({ answers, election: decision?.election })
  const fateOf = (candidate: number): Required<Fate> => {
    const [won, left] = [electedAt(stages, candidate), excludedAt(stages, candidate)]
    const at = won >= 0 ? won : (left >= 0 ? left : stages.length) - 1
    const total = Number(stages[at]?.votes[candidate])
    const firsts = Number(decision?.outcome?.tally[candidate])
    const asWinner = total < Number(stages[at]?.quota) ? 'below' : 'elected'
    const asLoser = left >= 0 ? 'excluded' : tie ? 'stopped' : 'left'
    const fate = won < 0 ? asLoser : candidate < people.length ? asWinner : 'vacant'
    const notes = [
      figureTexts('count.fate', { fate, stage: at + 1 }),
      figureTexts('count.firsts', { firsts }),
    ]
    return { candidate, total, firsts, notes }
  }
  const lastedUntil = ({ candidate }: Fate): number =>
    excludedAt(stages, candidate) < 0 ? stages.length : excludedAt(stages, candidate)
  const others = standing.filter((one) => !elected.includes(one)).map(fateOf)
  const fates = [
    ...elected.map(fateOf),
    ...others.toSorted((one, other) => lastedUntil(other) - lastedUntil(one) || other.total - one.total),
  ]
  const quota = Number(stages.at(-1)?.quota)
  const order = fates.map(({ candidate }) => candidate)
  return {
    fates,
    quota,
    needed: figureTexts('count.quota', { quota, figure: figureFor(stages, t)(quota) }),
    legend: figureTexts('count.transfers'),
    workings: {
      title: detailTexts(t.language)('ranked.stages'),
      note: needsAllDecimals(stages) ? '' : figureTexts('count.rounded'),
      tables: stageTables(answers, people, order, stages, t),
    },
  }
}

/** Each winner is compared with the best of the others, and each of those with the last winner. */
function byPairs({ poll: { answers } }: Vote, count: RankedCount, wording: DecisionWording): MethodPart {
  const { t, figureTexts } = wording
  const details = detailTexts(t.language)
  const { pairs = [], order = [], elected } = count
  const others = order.filter((one) => !elected.includes(one))
  const all = [...elected, ...others]
  const votesOf = (one: number, other: number): number => Number(pairs[one]?.[other])
  const duel = (one: number, other: number): string[] => [
    details('ranked.against', { name: answers[other] ?? '' }),
    details('ranked.score', { one: t.number(votesOf(one, other)), other: t.number(votesOf(other, one)) }),
  ]
  const fates = all.map((candidate) => {
    const rival = elected.includes(candidate) ? others[0] : elected.at(-1)
    return { candidate, notes: rival === undefined ? [] : [duel(candidate, rival).reverse().join(' ')] }
  })
  const hasCircle = all.some((one, n) =>
    all.slice(n).some((lower) => votesOf(lower, one) > votesOf(one, lower)),
  )
  const tables = all.slice(0, -1).map((one, n) => ({
    lines: [],
    head: [answers[one] ?? '', figureTexts('count.votes')],
    rows: all.slice(n + 1).map((other) => duel(one, other)),
  }))
  return {
    fates,
    quota: null,
    legend: figureTexts('count.pairs', { hasCircle: String(hasCircle) }),
    workings: { title: details('ranked.pairs'), note: '', tables },
  }
}

function byPoints({ points = [], order = [], elected }: RankedCount, wording: DecisionWording): MethodPart {
  const all = [...new Set([...elected, ...order])]
  return {
    fates: all.map((candidate) => ({ candidate, total: Number(points[candidate]), notes: [] })),
    quota: null,
    legend: decisionTextsIn(wording.t.language)('public.unit', { unit: 'points' }),
    workings: null,
  }
}

const hasDeclined = ({ item }: Vote, name: string): boolean =>
  item?.acceptances?.some((one) => one.name === name && !one.accepts) === true

/** What has become of a candidate apart from the count. */
function changeOf(vote: Vote, candidate: number, { t, figureTexts }: DecisionWording): string {
  const { poll, passings } = vote
  const name = poll.answers[candidate] ?? ''
  const passed = passings.find((one) => one.name === name)
  const replaced = passings.findLast(({ successors }) => successors.includes(name))
  const out = (cause: string, office = ''): string => figureTexts('count.out', { cause, office })
  if (poll.decision?.election?.withdrawn?.includes(candidate)) return out('withdrew')
  if (passed) return out(passed.cause, passed.office)
  if (hasDeclined(vote, name)) return out('declined')
  if (!replaced) return ''
  const { cause, office = '' } = replaced
  return detailTexts(t.language)('seats.inPlace', { name: replaced.name, cause, office })
}

function rowsOf(vote: Vote, fates: readonly Fate[], figure: Figure, wording: DecisionWording): CountRow[] {
  const { answers, decision } = vote.poll
  const { elected = [] } = decision?.outcome?.election ?? {}
  const holders = winnersOf(vote)
  const withdrawn = (decision?.election?.withdrawn ?? []).map((candidate): Fate => ({ candidate, notes: [] }))
  const rows = [...fates, ...withdrawn].map(({ candidate, notes, total, firsts }): CountRow => {
    const name = answers[candidate] ?? ''
    return {
      name,
      place: elected.includes(candidate) ? elected.indexOf(candidate) + 1 : null,
      hasWon: holders.includes(name) && !hasDeclined(vote, name),
      change: changeOf(vote, candidate, wording),
      note: notes.join(' · '),
      bar: total === undefined ? null : { figure: figure(total), total, firsts: firsts ?? total },
    }
  })
  const isAhead = ({ place, hasWon }: CountRow): boolean => place !== null || hasWon
  return [...rows.filter(isAhead), ...rows.filter((row) => !isAhead(row))]
}

/** The stages of each count that has filled a freed seat, and what they say of the successors. */
function recountsOf(vote: Vote, piles: Piles | undefined, wording: DecisionWording): Recount[] {
  const { t, figureTexts } = wording
  const { answers, decision } = vote.poll
  const { election, outcome } = decision ?? {}
  if (!decision || !piles || !outcome?.election) return []
  const counted = { ...decision, answers, outcome: { ...outcome, election: { ...outcome.election, piles } } }
  return vote.passings.flatMap((passing, n) => {
    const { stages = [], elected = [] } = recountOf(counted, vote.passings.slice(0, n), passing) ?? {}
    const successors = elected.filter((one) => passing.successors.includes(answers[one] ?? ''))
    if (stages.length === 0 || successors.length === 0) return []
    const figure = figureFor(stages, t)
    const standing = [...answers.keys()].filter((one) => stages.some(({ votes }) => Number(votes[one]) > 0))
    const order = [...new Set([...elected, ...standing])]
    const [first, ...rest] = stageTables(answers, namesOn({ answers, election }), order, stages, t)
    const lead = figureTexts('count.recount', { name: passing.name })
    const notes = successors.map((one): [string, string] => {
      const at = electedAt(stages, one)
      return [
        answers[one] ?? '',
        figureTexts('count.inRecount', { stage: at + 1, votes: figure(stages[at]?.votes[one]) }),
      ]
    })
    return first ? { notes, tables: [{ ...first, lines: [lead, ...first.lines] }, ...rest] } : []
  })
}

/** Null where the figures could tell more than the first preferences may: with shares, or withheld counts. */
function explainedCount(
  vote: Vote,
  count: RankedCount,
  piles: Piles | undefined,
  wording: DecisionWording,
): ExplainedCount | null {
  const { t, figureTexts } = wording
  const { answers, decision } = vote.poll
  const { election, outcome } = decision ?? {}
  if (!election || !outcome || outcome.shares || outcome.tally.includes(null)) return null
  const standing = [...answers.keys()].filter((one) => !election.withdrawn?.includes(one))
  const part = count.pairs
    ? byPairs(vote, count, wording)
    : count.points
      ? byPoints(count, wording)
      : byStages(vote, count, standing, wording)
  const { fates, needed = '', legend, quota, workings } = part
  const isRecounted =
    !count.points &&
    vote.passings.some(({ successors, byRunOff = [] }) => successors.length > byRunOff.length)
  const method = t('election', { seats: election.seats, method: election.method })
  const ballots = outcome.of - outcome.blank
  const rows = rowsOf(vote, fates, figureFor(count.stages, t), wording)
  const recounts = isRecounted ? recountsOf(vote, piles, wording) : []
  const recounted = new Map(recounts.flatMap(({ notes }) => notes))
  return {
    quota: isRecounted ? null : quota,
    workings: workings && {
      ...workings,
      tables: [...workings.tables, ...recounts.flatMap(({ tables }) => tables)],
    },
    summary: `${figureTexts('count.ballots', { ballots })} ${method} ${needed}`.trim(),
    // The first count's bars could show a loser ahead of the successor.
    rows: isRecounted
      ? rows.map((row) => ({ ...row, note: recounted.get(row.name) ?? row.note, bar: null }))
      : rows,
    legend: isRecounted
      ? [count.pairs && legend, figureTexts('count.recounted')].filter(Boolean).join(' ')
      : legend,
  }
}

/** Null unless the vote was counted by ranks. `piles` are its ballots, which the minutes lack. */
export function rankedWordingOf(
  vote: Vote,
  piles: Piles | undefined,
  wording: DecisionWording,
): RankedWording | null {
  const { t, figureTexts } = wording
  const { ranked, elected = [] } = vote.poll.decision?.outcome?.election ?? {}
  if (!ranked) return null
  const winners = elected.map((one) =>
    figureTexts('count.winner', {
      name: vote.poll.answers[one] ?? '',
      stage: electedAt(ranked.stages, one) + 1,
    }),
  )
  const hasOrder = ranked.stages.length > 0 && winners.length > 1 && winnersOf(vote).length > 0
  return {
    lastStage: lastStageRemarks(vote, wording).join(''),
    order: hasOrder ? figureTexts('count.order', { names: t.list(winners) }) : '',
    count: explainedCount(vote, ranked, piles, wording),
  }
}
