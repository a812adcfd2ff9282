// What may be published of a result. It names candidates and answers, and never a voter. Pages import this file.

/** `count` is a decimal, or null where the rules withhold it. `isOut`: the candidate withdrew, declined or was passed over. */
export type ResultBar = Readonly<{ name: string; count: string | null; hasWon: boolean; isOut: boolean }>

/** What the bars count. `firsts` are the first preferences of a ranked election. */
export type ResultUnit = 'votes' | 'shares' | 'points' | 'firsts'

/** Stored with each decision. `code` and `turnout` are those of its meeting, whose turnout is its attendance at the opening. */
export type Figures = Readonly<{
  code: string
  /** `advance` is the number of further members who count only by their votes in advance. */
  turnout: { of: 'voters' | 'attendance'; count: number; entitled: number; advance?: number } | null
  /** How many of its meeting's votes were annulled or cancelled, and not repeated. Absent if none. */
  voided?: number
  unit: ResultUnit
  bars: ResultBar[]
  hasRunOff: boolean
  isDeclared?: true
  /** Those who were passed over because they hold another office. */
  otherOffices?: { name: string; office: string }[]
  /** The erased run-off that this vote has repeated, and whose result stands. */
  repeats?: { title: string; code: string }
}>

/** A decision in one language, as the minutes word it. The public gets no `detail` of a warning. */
export type WordedDecision = Readonly<{
  outcome: string
  /** The words that were put; empty if the subject says all. */
  words: string
  figures: string
  remarks: string[]
  warnings: Readonly<{ lead: string; detail: string }>[]
}>

/** Stands in where the minutes have no decision to word, as for a note, and until older minutes are listed again. */
export const bareDecision = (outcome: string, words = '', remark = ''): WordedDecision => ({
  outcome,
  words,
  figures: '',
  remarks: remark === '' ? [] : [remark],
  warnings: [],
})

/** Pages print `name` and `decision`. `subject`, `outcome` and `remarks` are for programs. `runOff` is the id of a later round, once that is published too. */
export type PublicQuestion = Pick<Figures, 'unit' | 'bars'> &
  Readonly<{
    subject: string
    name: string
    verdict: string
    outcome: string
    remarks: string[]
    decision: WordedDecision
    runOff: number | null
  }>

/** `body` says who could vote. */
export type PublicResult = Pick<Figures, 'code' | 'turnout'> &
  Readonly<{
    association: string
    title: string
    body: string
    day: string
    summary: string
    questions: PublicQuestion[]
  }>

/** The bars that a page draws. A motion's figures say all. */
export const chartOf = ({ verdict, bars, decision }: PublicQuestion): ResultBar[] =>
  ['elected', 'nobody', 'chosen'].includes(verdict) || decision.figures === '' ? bars : []

/**
 * The count of a bar at full length. It is null where bars would suggest another winner: first preferences decide nothing,
 * and the most votes lose to more votes against, a second threshold or a withdrawal.
 */
export function longestOf({ unit, bars }: PublicQuestion): number | null {
  const countsOf = (hasWon: boolean): number[] =>
    bars.flatMap((bar) => (bar.hasWon === hasWon && bar.count !== null ? Number(bar.count) : []))
  const isMisleading = unit === 'firsts' || Math.max(...countsOf(false)) > Math.min(...countsOf(true))
  return isMisleading ? null : Math.max(1, ...bars.map(({ count }) => Number(count)))
}

/** A candidate of a ranked count. `place` is in the order of election, and `change` tells of a withdrawal or a succession. */
export type CountRow = Readonly<{
  name: string
  place: number | null
  hasWon: boolean
  change: string
  note: string
  bar: Readonly<{ figure: string; total: number; firsts: number }> | null
}>

/** `lines` say what happened at its stages. */
export type CountTable = Readonly<{ lines: string[]; head: string[]; rows: string[][] }>

/** Why the winners of a ranked election have won, in one language. `workings` are its stages or pairs. */
export type ExplainedCount = Readonly<{
  summary: string
  rows: CountRow[]
  quota: number | null
  legend: string
  workings: Readonly<{ title: string; note: string; tables: CountTable[] }> | null
}>

/** `lastStage` is the minutes' remark on transfers. Mails put the `order` of election in its place, and the public page the `count`. */
export type RankedWording = Readonly<{ lastStage: string; order: string; count: ExplainedCount | null }>

/** A decision beside its explained count, which says the last stage better. */
export const besideCount = (decision: WordedDecision, { lastStage }: RankedWording): WordedDecision => ({
  ...decision,
  figures: '',
  remarks: decision.remarks.filter((remark) => remark !== lastStage),
})

/** How many members have the newest minutes. No mail gets to the `unreached`: they have no address, or it was refused. */
export type MinutesMailing = Readonly<Record<'unsent' | 'waiting' | 'sent' | 'unreached', number>>
