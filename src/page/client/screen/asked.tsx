import type { JSX } from 'preact'

/** More answers than this, as in an election, are laid out in columns. */
const fewAnswers = 5

export const Names = ({ names }: { names: readonly string[] }): JSX.Element => (
  <ul class={names.length > fewAnswers ? 'answers many' : 'answers'}>
    {names.map((name, index) => (
      <li key={index} dir="auto">
        {name}
      </li>
    ))}
  </ul>
)

const longQuestion = 120

export const Asked = ({ question }: { question: string }): JSX.Element => (
  <h2 id="question" class={question.length > longQuestion ? 'long' : ''} dir="auto">
    {question}
  </h2>
)
