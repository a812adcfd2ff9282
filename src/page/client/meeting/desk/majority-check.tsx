import type { JSX } from 'preact'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import {
  answerIn,
  inFull,
  type MajorityAnswer,
  majorityOptions,
  preparedMajority,
} from '../../forms/terms/asked-majority.ts'
import { MajorityQuestion } from '../../forms/terms/majority-question.tsx'
import { isAlike } from '../../forms/rules/rules.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

type CheckProps = { state: State; terms: Draft; onAnswer: (majority: MajorityAnswer) => void }

/** The question on the majority in a meeting, with the box that leaving a prepared one can give. */
export function MajorityCheck({ state, terms, onAnswer }: CheckProps): JSX.Element | null {
  const rules = state.assembly?.rules
  const options = majorityOptions(state, terms)
  if (!rules || options.length === 0) return null
  const [answer, prepared] = [answerIn(terms), preparedMajority(state, terms)]
  const isLeft = answer && prepared && !isAlike(inFull(rules, answer), inFull(rules, prepared))
  return (
    <>
      <MajorityQuestion {...{ rules, options, answer, prepared, onAnswer }} />
      {isLeft && <BoxAhead lead="always.terms" when="otherMajority" />}
    </>
  )
}
