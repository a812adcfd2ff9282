// The page "Check" says its decisions with this too, so it has to run in browsers.

import type { Outcome } from '../../assembly/data.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import type english from '../../../texts/en/minutes.json'
import type { Texts } from '../../../texts/texts.ts'
import { verdictOf } from '../../voting/verdict.ts'
import type { ThresholdResult } from '../../voting/data.ts'

type MinutesTexts = Texts<typeof english>
type Asked = Pick<MinutesPoll, 'answers' | 'decision' | 'annulled'>

const usual = { Yes: 'answer.yes', No: 'answer.no', Abstain: 'answer.abstain' } as const

export const isUsualAnswer = (answer: string): answer is keyof typeof usual => Object.hasOwn(usual, answer)

/** The three usual answers are stored in English. What a chair has typed stays as it is. */
export const answerText = (answer: string, t: MinutesTexts): string =>
  isUsualAnswer(answer) ? t(usual[answer]) : answer

export const thresholdText = ({ by, yes, of, reach, limit, met }: ThresholdResult, t: MinutesTexts): string =>
  t('threshold', {
    by,
    reach,
    met: String(met),
    yes: t.number(yes),
    of: t.number(of),
    limit: t.number(limit),
  })

/** What a vote has decided, in a sentence or two; null if it has no outcome. */
export function verdictText(poll: Asked, t: MinutesTexts): string | null {
  const thresholds = (poll.decision?.outcome?.thresholds ?? []).map((one) => thresholdText(one, t))
  const verdict = byHeads(poll, t)
  const { leastCast, leastShares } = poll.decision?.outcome ?? {}
  const only = poll.decision?.census.class
  const cast = leastCast ? [t('votesCast', { ...leastCast, met: String(leastCast.met) })] : []
  if (leastShares) {
    const { cast: shares, needed, met } = leastShares
    cast.push(t('sharesCast', { cast: t.number(shares), needed: t.number(needed), met: String(met) }))
  }
  if (verdict === null) return null
  const result = [verdict, ...thresholds, ...cast, ...(only ? [t('ofClass', { name: only.name })] : [])].join(
    ' ',
  )
  return poll.annulled ? t('annulled', { ...poll.annulled, result }) : result
}

function byHeads({ answers, decision }: Asked, t: MinutesTexts): string | null {
  if (!decision?.outcome) return null
  const { outcome, election } = decision
  const { yes, no, abstain, tiebreak } = outcome
  const verdict = verdictOf(decision, outcome)
  if (verdict.type === 'assented') return t('assented')
  if (verdict.type === 'none') return t('noneChosen')
  if (verdict.type === 'chosen')
    return t('chosen', { answer: answerText(answers[verdict.answer] ?? '', t), count: yes })
  if (verdict.type === 'elected') return electedText(answers, election?.seats ?? 1, outcome, t)
  if (verdict.type === 'bloc' && outcome.assent) return t('acclaimed', { names: t.list(verdict.elected) })
  const motion =
    verdict.type === 'bloc'
      ? t('bloc', {
          isElected: String(outcome.carried),
          names: t.list(decision.bloc ?? []),
          yes,
          no,
          abstain,
        })
      : t('motion', { verdict: verdict.type, yes, no, abstain })
  return tiebreak ? `${motion} ${t('tiebreak', { by: tiebreak.by, name: tiebreak.name })}` : motion
}

function electedText(
  answers: readonly string[],
  seats: number,
  { tied, election }: Outcome,
  t: MinutesTexts,
): string {
  const { elected = [], drawn = [], runOff = [] } = election ?? {}
  const nameOf = (n: number): string => answers[n] ?? ''
  const names = elected.map((n) => (drawn.includes(n) ? t('byLot', { name: nameOf(n) }) : nameOf(n)))
  const empty = seats - elected.length
  return [
    names.length > 0 ? t('elected', { names: t.list(names) }) : t('noneElected'),
    ...(names.length > 0 && empty > 0 ? [t('emptySeats', { count: empty })] : []),
    ...(election?.reopened ? [t('reopened')] : []),
    ...(runOff.length > 0 ? [t(tied ? 'level' : 'runOff', { names: t.list(runOff.map(nameOf)) })] : []),
  ].join(' ')
}
