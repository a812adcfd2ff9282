import type { JSX } from 'preact'
import { markedIn } from '../../../../meeting/election/marks.ts'
import { isRanked, withoutGaps } from '../../../../meeting/election/ranks.ts'
import type { Election, Marks } from '../assembly/protocol.ts'
import { marksText } from './sentences.ts'
import { words } from './words.ts'

type PaperProps = {
  /** The prefix of the field names, because each vote has its own paper. */
  name: string
  answers: readonly string[]
  election: Election
  /** This is null until something is marked, so that a blank paper is always deliberate. */
  marks: Marks | null
  onMark: (marks: Marks | null) => void
}

/** A ballot paper with names, marked according to the election's method. It is placed in its vote's fieldset. */
export function ElectionPaper(props: PaperProps): JSX.Element {
  const { election, marks } = props
  if (isRanked(election.method)) return <RankedNames {...props} />
  return (
    <>
      {election.method === 'each' ? <EachName {...props} /> : <Names {...props} />}
      <p class="marks" role="status">
        {marksText(election, marks, words)}
      </p>
    </>
  )
}

/** Shows the names as checkboxes or radio buttons. Excess marks are possible, and reported. */
function Names({ name, answers, election, marks, onMark }: PaperProps): JSX.Element {
  const isSingle = election.method === 'single'
  const none: Marks = answers.map(() => 0)
  const type = isSingle ? 'radio' : 'checkbox'
  return (
    <div class="answers rows names">
      {answers.map((answer, index) => (
        <label key={index} class="answer">
          <input
            type={type}
            name={name}
            checked={marks?.[index] === 1}
            onChange={({ currentTarget: { checked } }) => {
              const marked = (isSingle ? none : (marks ?? none)).with(index, checked ? 1 : 0)
              onMark(markedIn(marked) === 0 ? null : marked)
            }}
          />
          <span class="answer-text" dir="auto">
            {answer}
          </span>
        </label>
      ))}
      <Blank type={type} name={name} answers={answers} marks={marks} onMark={onMark} />
    </div>
  )
}

type BlankProps = Omit<PaperProps, 'election'> & { type: 'radio' | 'checkbox' }

const Blank = ({ type, name, answers, marks, onMark }: BlankProps): JSX.Element => (
  <label class="answer">
    <input
      type={type}
      name={name}
      checked={marks !== null && markedIn(marks) === 0}
      onChange={({ currentTarget: { checked } }) => onMark(checked ? answers.map(() => 0) : null)}
    />
    <span class="answer-text">{words.blank}</span>
  </label>
)

/** A name that is checked takes the next rank. The names stay in place, so that none moves from under a finger. */
function RankedNames({ name, answers, marks, onMark }: PaperProps): JSX.Element {
  const ranks = marks ?? answers.map(() => 0)
  const last = Math.max(...ranks)
  return (
    <>
      <div class="answers rows names">
        {answers.map((answer, index) => {
          const rank = ranks[index] ?? 0
          return (
            <label key={index} class="answer">
              <input
                type="checkbox"
                name={name}
                checked={rank > 0}
                onChange={() => {
                  const ranked = withoutGaps(ranks.with(index, rank > 0 ? 0 : last + 1))
                  onMark(markedIn(ranked) === 0 ? null : ranked)
                }}
              />
              <span class="answer-text" dir="auto">
                {answer}
              </span>{' '}
              {rank > 0 && <span class="rank">{words.ranked.rank(rank)}</span>}
            </label>
          )
        })}
        <Blank type="checkbox" name={name} answers={answers} marks={marks} onMark={onMark} />
      </div>
      <p class="marks" role="status">
        {last > 0 && words.ranked.lastRanked(answers[ranks.indexOf(last)] ?? '', last)}
      </p>
    </>
  )
}

const kinds = [
  [1, 'yes'],
  [-1, 'no'],
  [0, 'none'],
] as const

/** A separate vote on each name. */
function EachName({ name, answers, marks, onMark }: PaperProps): JSX.Element {
  return (
    <div class="each">
      {answers.map((answer, index) => (
        <fieldset key={index}>
          <legend dir="auto">{answer}</legend>
          {kinds.map(([mark, word]) => (
            <label key={mark}>
              <input
                type="radio"
                name={`${name}-${index}`}
                checked={marks?.[index] === mark}
                onChange={() => onMark((marks ?? answers.map(() => 0)).with(index, mark))}
              />
              {words.marks[word]}
            </label>
          ))}
        </fieldset>
      ))}
    </div>
  )
}
