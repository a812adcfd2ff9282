// A question that only a person can answer. It stands out until it has its answer.

import type { JSX } from 'preact'
import { useId } from 'preact/hooks'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import type { MajorityDoubt } from '../../../../meeting/voting/majority-doubt.ts'
import { shareName } from './rules-words.ts'
import { t } from './texts.ts'

type DoubtProps<Answer> = Readonly<{
  question: string
  answers: readonly (readonly [answer: Answer, text: string])[]
  value: Answer | undefined
  /** Its form is not sent without an answer. */
  isRequired?: boolean
  onAnswer: (answer: Answer) => void
}>

export function Doubt<Answer>({
  question,
  answers,
  value,
  isRequired,
  onAnswer,
}: DoubtProps<Answer>): JSX.Element {
  const id = useId()
  return (
    <div class={value === undefined ? 'doubt open' : 'doubt'} role="radiogroup" aria-labelledby={id}>
      <span id={id}>{question}</span>
      {answers.map(([answer, text]) => (
        <label key={text}>
          <input
            type="radio"
            name={id}
            required={isRequired && value === undefined}
            checked={answer === value}
            onChange={() => onAnswer(answer)}
          />
          {text}
        </label>
      ))}
    </div>
  )
}

type MajorityProps = Omit<DoubtProps<string>, 'question' | 'answers'> &
  Readonly<{ doubt: MajorityDoubt | null; majorities: Rules['majorities'] }>

export function DoubtOnMajority({ doubt, majorities, ...props }: MajorityProps): JSX.Element | null {
  const special = doubt && majorities[doubt.majority]
  if (!doubt || !special) return null
  return (
    <Doubt
      {...props}
      question={t(doubt.about === 'above' ? 'further.majority' : `doubt.${doubt.about}`)}
      answers={[
        [doubt.majority, t('doubt.yes', { share: shareName(special) })],
        ['ordinary', t('further.own')],
      ]}
    />
  )
}
