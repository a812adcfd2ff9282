// The page "Check" says its decisions with this too, so it has to run in browsers.

import type { Outcome } from '../../assembly/data.ts'
import type { MinutesPoll } from '../../minutes/facts.ts'
import type english from '../../../texts/en/minutes.json'
import type { Texts } from '../../../texts/texts.ts'
import { lacksTurnout, verdictOf } from '../../voting/verdict.ts'
import { reasonsFor } from '../../voting/reasons.ts'
import { reasonText, type ReasonTexts } from '../../voting/reason-words.ts'
import { holdersOf, type Passing } from '../../voting/seats.ts'

type MinutesTexts = Texts<typeof english>
type Asked = Pick<MinutesPoll, 'answers' | 'decision' | 'annulled' | 'demands'>
/** What the rest of the minutes tells of a vote. */
type Context = Readonly<{
  passings?: readonly Passing[] | undefined
  hasRunOff?: boolean
  wasMajorityMoot?: boolean
}>

const usual = { Yes: 'answer.yes', No: 'answer.no', Abstain: 'answer.abstain' } as const

export const isUsualAnswer = (answer: string): answer is keyof typeof usual => Object.hasOwn(usual, answer)

/** The three usual answers are stored in English. What a chair has typed stays as it is. */
export const answerText = (answer: string, t: MinutesTexts): string =>
  isUsualAnswer(answer) ? t(usual[answer]) : answer

/** What a vote has decided, and why; null if it has no outcome. */
export function verdictText(
  poll: Asked,
  t: MinutesTexts,
  r: ReasonTexts,
  { passings = [], hasRunOff, wasMajorityMoot }: Context,
): string | null {
  const { answers, decision, annulled } = poll
  if (!decision?.outcome) return null
  const { outcome, census } = decision
  const { leastCast: heads, leastShares: shares } = outcome
  const demanders = poll.demands?.map(({ name, recordedBy: by }) =>
    by ? t('declared.recorded', { name, by }) : name,
  )
  const result = [
    decidedText(answers, decision, outcome, t, passings),
    ...reasonsFor({ ...decision, answers, passings, hasRunOff, wasMajorityMoot }, outcome).map((one) =>
      reasonText(one, r),
    ),
    ...(heads?.met ? [t('votesCast', { cast: heads.cast, needed: heads.needed })] : []),
    ...(shares?.met
      ? [t('sharesCast', { cast: t.number(shares.cast), needed: t.number(shares.needed) })]
      : []),
    ...(census.class ? [t('ofClass', { name: census.class.name })] : []),
    ...(demanders ? [t('declared.demanded', { names: t.list(demanders) })] : []),
  ].join(' ')
  if (annulled?.replacedBy) return t('declared.replaced', { number: annulled.replacedBy, result })
  return annulled ? t('annulled', { by: annulled.by, reason: annulled.reason, result }) : result
}

function decidedText(
  answers: readonly string[],
  decision: NonNullable<Asked['decision']>,
  outcome: Outcome,
  t: MinutesTexts,
  passings: readonly Passing[],
): string {
  const { yes, no, abstain } = outcome
  const verdict = verdictOf(decision, outcome)
  if (outcome.declared && verdict.type === 'bloc')
    return outcome.carried ? t('elected', { names: t.list(verdict.elected) }) : t('noneElected')
  if (outcome.declared && verdict.type !== 'elected')
    return t('declared', {
      result: outcome.declared.result,
      answer: answerText(answers[outcome.winner ?? -1] ?? '', t),
    })
  if (verdict.type === 'assented') return t('assented')
  if (verdict.type === 'none') return t('noneChosen')
  if (verdict.type === 'chosen')
    return t('chosen', { answer: answerText(answers[verdict.answer] ?? '', t), count: yes })
  const names = holdersOf(answers, outcome, passings)
  if (verdict.type === 'elected')
    return names.length > 0 ? t('elected', { names: t.list(names) }) : t('noneElected')
  if (verdict.type === 'bloc' && outcome.assent) return t('acclaimed', { names: t.list(verdict.elected) })
  if (verdict.type === 'bloc')
    return t('bloc', {
      isElected: String(outcome.carried),
      names: t.list(decision.bloc ?? []),
      yes,
      no,
      abstain,
    })
  return t('motion', { verdict: lacksTurnout(outcome) ? 'undecided' : verdict.type, yes, no, abstain })
}
