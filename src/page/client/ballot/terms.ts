import { neededOf } from '../../../counting/majority.ts'
import type { LongTerms } from '../../../meeting/long/data.ts'
import { markedIn, maxMarks } from '../../../meeting/voting/marks.ts'
import { majorityFor } from '../../../meeting/voting/needed.ts'
import { isByPairs, isByPoints, isRanked } from '../../../meeting/voting/ranks.ts'
import type {
  Census,
  Choice,
  Election,
  Fraction,
  Majority,
  Mode,
  Role,
  Rules,
} from '../live/assembly/protocol.ts'
import { reasonTexts, t } from './texts.ts'
import type { Manner } from '../../../meeting/parts/hall/data.ts'
import { answerLabel } from '../../../meeting/voting/answer-roles.ts'
import { isOnOneName } from '../../../meeting/voting/uncontested.ts'

/** What a prepared question, a vote under way and a result have in common. Without a kind it is a plain poll. */
export type Asked = Readonly<{
  question: string
  answers: readonly string[]
  kind?: 'motion' | 'choice' | 'election' | 'plain' | undefined
  mode?: Mode | undefined
  manner?: Manner | undefined
  roles?: readonly Role[] | null | undefined
  majority?: Majority | string | null | undefined
  election?: Election | undefined
  voters?: number
  bloc?: readonly string[] | undefined
}>

const usualWords: readonly [Role, RegExp][] = [
  ['yes', /^(yes|ja|oui|sí)$/i],
  ['no', /^(no|nein|non|nej)$/i],
  ['abstain', /^(abstain|enthaltung|abstention|avstår|abstención)$/i],
]

/** The answers. The usual three are in the reader's language, in whichever the chair has put them. */
export function answersOf({ answers, roles, election }: Asked): readonly string[] {
  if (election)
    return answers.map((name, n) => (election.withdrawn?.includes(n) ? t('withdrawn', { name }) : name))
  const usual = answers.flatMap((answer, index) =>
    usualWords.flatMap(([role, word]) =>
      word.test(answer) && (roles?.[index] ?? role) === role ? [role] : [],
    ),
  )
  return new Set(usual).size === answers.length
    ? usual.map((role) => t(`answer.${role}`))
    : answers.map((answer, n) => answerLabel(answer, roles?.[n], reasonTexts))
}

/** What is read out as a vote begins. A ballot on one name has a motion's three answers. */
export function spokenAnswers(asked: Asked): string {
  const answers = t.list(answersOf(asked))
  if (!isOnOneName(asked.election, asked.answers.length)) return answers
  return `${t.list([t('answer.yes'), t('answer.no'), t('answer.abstain')])} (${answers})`
}

/** The majority of a question; null if the most votes decide. Without rules the terms must spell it out. */
export function majorityOf(
  { kind, majority = null, election, ...terms }: Asked,
  rules?: Rules,
): Majority | null {
  if (!kind || kind === 'plain') return null
  if (rules) return majorityFor(rules, { ...terms, kind, majority, ...(election && { election }) }) ?? null
  return typeof majority === 'string' ? null : majority
}

const namedParts = { '1/2': 'half', '1/3': 'third', '2/3': 'twoThirds', '3/4': 'threeQuarters' } as const

/** Such as "at least two thirds". */
export function shareOf([n, d]: Fraction, atLeast: boolean): string {
  if (n === d) return t('share.all')
  const named = Object.entries(namedParts).find(([part]) => part === `${n}/${d}`)?.[1]
  const part = named ? t(`part.${named}`) : d === 100 ? t.percent(n / d) : `${n}/${d}`
  return t(atLeast ? 'share.atLeast' : 'share.moreThan', { part })
}

export const isHalf = ({ need: [n, d], atLeast }: Majority): boolean => n * 2 === d && !atLeast

/** What a majority is counted of. Nobody abstains in a choice, and an election counts papers. */
export function baseOf({ kind, election }: Asked, { base }: Majority): Majority['base'] | 'votes' | 'papers' {
  if (base === 'present' || base === 'entitled' || election?.method === 'each') return base
  if (election) return base === 'decided' ? 'papers' : 'votes'
  return kind === 'choice' ? 'votes' : base
}

/** What it takes to win, in whole sentences. */
export function needsSentence(terms: Asked, rules?: Rules): string {
  const { kind = 'plain', election } = terms
  if (kind === 'plain') return t('needs.plain')
  const majority = majorityOf(terms, rules)
  if (!majority) {
    const how = election && isRanked(election.method) ? t(`method.${election.method}`) : t('needs.most')
    return election?.by === 'shares' ? `${how} ${t('needs.weighed')}` : how
  }
  const { need, atLeast, minimum, tie, base, by, and, leastCast } = majority
  const canTie = kind === 'motion' && isHalf(majority) && (base === 'decided' || base === 'cast')
  const of = baseOf(terms, majority)
  return [
    by === 'shares'
      ? t('needs.shares', { share: shareOf(need, atLeast), base: of === 'papers' ? 'marked' : base })
      : of === 'decided' && isHalf(majority)
        ? t('needs.simple')
        : terms.voters
          ? t('needs.count', { n: neededOf(terms.voters, majority), of: terms.voters })
          : t(`needs.${of}`, { share: shareOf(need, atLeast) }),
    ...(and
      ? [t(`needs.and.${and.by ?? 'heads'}`, { share: shareOf(and.need, and.atLeast), base: and.base })]
      : []),
    ...(minimum ? [t('needs.besides', { share: shareOf(minimum.need, minimum.atLeast) })] : []),
    ...(leastCast
      ? [
          'persons' in leastCast
            ? t('needs.voters', { n: leastCast.persons })
            : t('needs.turnout', { share: shareOf(leastCast, true) }),
        ]
      : []),
    ...(canTie && tie !== 'fails' ? [t(`needs.tie.${tie}`)] : []),
  ].join(' ')
}

export function turnoutSentence(least: NonNullable<LongTerms['turnout']>): string {
  if ('persons' in least) return t('needs.voters', { n: least.persons })
  const share = shareOf(least.need, true)
  return least.by === 'shares' ? t('needs.turnoutShares', { share }) : t('needs.turnout', { share })
}

/** Who has no vote on a question, although they are on the voting list. */
export const onlySentences = ({
  class: only,
  presiding,
}: Pick<Census, 'class' | 'presiding'> = {}): string[] => [
  ...(only ? [t('only.class', { name: only.name })] : []),
  ...(presiding ? [t('only.casting', { name: presiding.name })] : []),
]

/** How an election's paper is marked. */
export function howTo(election: Election, names: number): string {
  const { method, seats, unranked = 'last', reopen, withdrawn = [], openTie } = election
  if (isOnOneName(election, names)) return t('how.one')
  const how = isRanked(method) ? t('how.ranked') : t(`how.${method}`, { seats: Math.min(seats, names) })
  const left = isByPairs(method) ? [t(unranked === 'last' ? 'how.last' : 'how.noOpinion')] : []
  if (isByPoints(method)) left.push(t('how.all', { withdrawn: String(withdrawn.length > 0) }))
  if (openTie) left.push(t('how.openTie'))
  return [t('how.size', { names: reopen ? names - 1 : names, seats }), how, ...left].join(' ')
}

/** What the voter has to change before a paper can be cast, or null. */
export function toCorrect({ election }: Asked, choice: Choice | null): string | null {
  if (!election || !Array.isArray(choice) || markedIn(choice) === 0) return null
  const excess = markedIn(choice) - maxMarks(election, choice.length)
  if (excess > 0) return t('cast.tooMany', { n: excess })
  return excess < 0 && isByPoints(election.method) ? t('cast.rankMore', { n: -excess }) : null
}
