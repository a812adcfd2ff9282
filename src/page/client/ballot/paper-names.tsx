import type { JSX } from 'preact'
import type { Marks } from '../live/assembly/protocol.ts'

export type MarksProps = {
  /** The name of the paper's fields. */
  name: string
  answers: readonly string[]
  marks: Marks
  onMark: (marks: Marks) => void
}

/** The paper on which one name is marked, or several. Too many can be marked: the main button says so. */
export const Names = ({
  name,
  answers,
  marks,
  onMark,
  isSingle,
}: MarksProps & { isSingle: boolean }): JSX.Element => (
  <div class="picks">
    {answers.map((answer, index) => (
      <label key={index} class="pick">
        <input
          type={isSingle ? 'radio' : 'checkbox'}
          name={name}
          checked={marks[index] === 1}
          onChange={({ currentTarget: { checked } }) =>
            onMark((isSingle ? marks.map(() => 0) : marks).with(index, checked ? 1 : 0))
          }
        />
        <bdi translate={false}>{answer}</bdi>
      </label>
    ))}
  </div>
)
