import { partsOf } from './parts.ts'
import { isRanked } from '../../voting/ranks.ts'
import { sharesTable } from './shares.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import { type Block, lines, table } from './block.ts'
import { isUncounted } from '../../voting/declaration.ts'
import { answerText, isUsualAnswer } from './verdict.ts'
import type { MinutesTexts } from './wording.ts'
import { hasCrossedAnswer } from '../../voting/answer-roles.ts'

type Column = readonly [head: string, cell: (answer: number) => number | null | undefined]

/** The votes for each answer. A decided motion with the usual answers has them in its result. */
export function counts(poll: MinutesPoll, t: MinutesTexts): Block[] {
  const { answers, tally, decision } = poll
  const { election, majority, roles, outcome } = decision ?? {}
  // Beside points, first preferences would look like a second result.
  if (isUncounted(outcome) || outcome?.election?.ranked?.points) return []
  if (outcome?.shares) return sharesTable(poll, t)
  if (roles && majority && outcome && answers.every(isUsualAnswer) && !hasCrossedAnswer({ answers, roles }))
    return []
  if (tally === null) return lines(election ? [t.list(answers)] : [])
  const each = outcome?.election?.counts
  const columns: Column[] = [[t(isRanked(election?.method) ? 'firsts' : 'votes'), (n) => tally[n]]]
  if (each && election?.method === 'each') columns.push([t('against'), (n) => each[n]?.no])
  if (each && majority) columns.push([t('neededColumn'), (n) => each[n]?.needed])
  // The table of the parts has these numbers.
  if (partsOf(poll).length > 0) return lines(tally.includes(null) ? [t('withheld')] : [])
  const number = (votes: number | null = null): string => (votes === null ? '–' : t.number(votes))
  return [
    ...table(
      [t(election ? 'name' : 'answerColumn'), ...columns.map(([head]) => head)],
      answers.map((answer, n) => [
        election ? answer : answerText(answer, t),
        ...columns.map(([, cell]) => number(cell(n))),
      ]),
      'counts',
    ),
    ...lines(tally.includes(null) ? [t('withheld')] : []),
  ]
}
