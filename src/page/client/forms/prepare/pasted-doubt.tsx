// A question that only a person can answer. It stands out until it has its answer.

import type { JSX } from 'preact'
import { useId } from 'preact/hooks'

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
