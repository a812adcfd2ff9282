import type { JSX } from 'preact'

type AnswersProps = {
  name: string
  answers: readonly string[]
  /** What stands beside each answer. */
  notes?: readonly string[] | undefined
  chosen: number | null
  onChoose: (answer: number) => void
}

/** The paper of a motion or a choice: one answer is chosen. */
export const Answers = ({ name, answers, notes, chosen, onChoose }: AnswersProps): JSX.Element => (
  <div class={answers.length > 3 ? 'picks' : 'picks few'}>
    {answers.map((answer, index) => (
      <label key={index} class="pick">
        <input type="radio" name={name} checked={index === chosen} onChange={() => onChoose(index)} />
        <bdi>{answer}</bdi>
        {notes && <small> {notes[index]}</small>}
      </label>
    ))}
  </div>
)
