import type { JSX } from 'preact'
import { AskDialog } from '../../kit/dialog.tsx'
import type { Election, Marks } from '../assembly/protocol.ts'
import type { Row } from '../assembly/question-view.tsx'
import { words as shared } from '../assembly/words.ts'
import type { Poll } from '../protocol.ts'
import { t } from '../texts.ts'
import { ElectionPaper } from './paper.tsx'
import { excessOf, paperText } from './sentences.ts'
import { words } from './words.ts'

export const marksOf = (choice: Row['choice']): Marks | null => (typeof choice === 'object' ? choice : null)

/** Whether a paper can be cast as it is. */
export const isRight = (election: Election, choice: Row['choice']): boolean => {
  const marks = marksOf(choice)
  return marks !== null && excessOf(election, marks) <= 0
}

type VotesProps = {
  poll: Poll
  election: Election
  rows: readonly Row[]
  you: number | null
  onMark: (principal: number, marks: Marks | null) => void
}

/** Shows a paper for each of the user's votes in an election. */
export function ElectionVotes({ poll, election, rows, you, onMark }: VotesProps): JSX.Element {
  return (
    <>
      {rows.map((row) => (
        <fieldset
          key={row.for}
          aria-describedby="poll-rule"
          class={rows.length > 1 ? 'paper one-of' : 'paper'}
        >
          <legend class={rows.length > 1 || row.for !== you ? '' : 'hidden'} dir="auto">
            {row.for !== you ? shared.forOther(row.name) : rows.length > 1 ? shared.forYou : t('yourVote')}
          </legend>
          {row.state === 'taken' ? (
            <p class="hint">{shared.takenBy}</p>
          ) : (
            <ElectionPaper
              name={`poll-${poll.id}-${row.for}`}
              answers={poll.answers}
              election={election}
              marks={marksOf(row.choice)}
              onMark={(marks) => onMark(row.for, marks)}
            />
          )}
        </fieldset>
      ))}
    </>
  )
}

type ReviewProps = {
  poll: Poll
  election: Election
  /** The votes about to be cast. */
  rows: readonly Pick<Row, 'for' | 'name' | 'choice'>[]
  you: number | null
  onYes: () => void
  onClose: () => void
}

/** Shows what is marked, before it is cast. */
export function ReviewPapers({ poll, election, rows, you, onYes, onClose }: ReviewProps): JSX.Element {
  return (
    <AskDialog title={words.ask} yes={words.yes} no={t('cancel')} isHarmless onYes={onYes} onClose={onClose}>
      <ul>
        {rows.map((row) => (
          <li key={row.for} dir="auto">
            {row.for === you ? shared.forYou : shared.forOther(row.name)}:{' '}
            <strong>{paperText(poll.answers, election, marksOf(row.choice) ?? [], words)}</strong>
          </li>
        ))}
      </ul>
      <p>{words.askMore}</p>
    </AskDialog>
  )
}
