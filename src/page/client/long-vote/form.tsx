import type { JSX } from 'preact'
import type { Choice } from '../../../meeting/assembly/data.ts'
import { markedIn } from '../../../meeting/voting/marks.ts'
import { noMarks, Paper } from '../ballot/paper.tsx'
import { Link, MainButton } from '../ballot/step.tsx'
import { howTo, toCorrect } from '../ballot/terms.ts'
import { t as voteText } from '../ballot/texts.ts'
import { BallotCaveats, Reading, Terms, Times } from './about.tsx'
import { answersIn, type Row, isPresiding } from './answers.ts'
import { Comments, ToComments } from './comments.tsx'
import { Nominations, Statements } from './nominations.tsx'
import { headingId, Question, Stored, storedText } from './question.tsx'
import { t } from './texts.ts'
import type { VoteProps } from './voting.tsx'
import { Vacancies } from '../ballot/decided.tsx'
import { Footer } from '../ballot/footer.tsx'
import { statedNeeds } from './stated-needs.ts'
import { isOnOneName } from '../../../meeting/voting/uncontested.ts'

type FormProps = VoteProps & {
  rows: readonly Row[]
  takeBack: JSX.Element
  onMark: (row: Row, choice: Choice | null) => void
  onReview: () => void
  /** Leaves what is stored as it is; null if nothing is. */
  onKeep: (() => void) | null
}

/** All questions, each with its ballot. */
export function Form({ rows, takeBack, onMark, onReview, onKeep, ...props }: FormProps): JSX.Element {
  const { client, data } = props
  const own = rows.filter(({ lock }) => lock !== 'barred')
  const answered = own.filter(({ unsent, stored }) => unsent !== null || stored).length
  const wrong = rows.find((row) => toCorrect(row.question, row.unsent))
  const isReady = answersIn(rows).length > 0
  const label =
    (wrong && toCorrect(wrong.question, wrong.unsent)) ??
    (isReady ? t('form.review', { n: answered, of: own.length }) : voteText('cast.chooseFirst'))
  const showWrong = wrong && (() => document.getElementById(headingId(wrong.question))?.focus())
  return (
    <>
      <div>
        <Times client={client} data={data} />
        <BallotCaveats data={data} />
      </div>
      {takeBack}
      {isPresiding(data) && <p class="warning">{t('casting')}</p>}
      <Reading data={data} item={null} text={data.text} />
      <ToComments data={data} />
      {rows.map((row) => (
        <Question key={row.question.item} data={data} question={row.question}>
          <Reading data={data} item={row.question.item} text={row.question.text} />
          {row.lock === null ? (
            <Ballot row={row} onMark={(choice) => onMark(row, choice)} />
          ) : row.question.answers.length === 0 ? (
            <Nominations {...props} question={row.question} />
          ) : (
            <Stored row={row} />
          )}
        </Question>
      ))}
      <Vacancies vote={data} />
      <Terms data={data} />
      <Comments {...props} />
      <Footer class={wrong ? 'step-foot wrong' : 'step-foot'}>
        {onKeep && <MainButton look="other" label={voteText('cast.keep')} onPress={onKeep} />}
        <MainButton label={label} onPress={showWrong ?? (isReady ? onReview : null)} />
      </Footer>
    </>
  )
}

type BallotProps = { row: Row; onMark: (choice: Choice | null) => void }

function Ballot({ row, onMark }: BallotProps): JSX.Element {
  const { question, marked, stored, unsent } = row
  const { election, answers, item } = question
  const mayBeBlank = election !== undefined && !isOnOneName(election, answers.length)
  const isBlank = mayBeBlank && Array.isArray(marked) && markedIn(marked) === 0
  const fault = toCorrect(question, unsent)
  return (
    <>
      {row.isChanged && <p class="warning">{t('form.changed')}</p>}
      <Statements question={question} />
      <p class="hint" id={`how-${item}`}>
        {election && howTo(election, answers.length)} {statedNeeds(question)}
      </p>
      {/* A browser must not keep the marks with the page's history: they may be secret. */}
      <form autocomplete="off" onSubmit={(event) => event.preventDefault()}>
        <fieldset aria-labelledby={headingId(question)} aria-describedby={`how-${item}`}>
          <Paper name={`vote-${item}`} terms={question} choice={marked} onChoose={onMark} />
        </fieldset>
      </form>
      <p class="step-links">
        <span class={fault ? 'fault' : 'hint'} role="status">
          {fault ?? (isBlank && voteText('answer.blank'))}
        </span>
        {mayBeBlank && marked === null && (
          <Link onPress={() => onMark(noMarks(question))}>{voteText('paper.blank')}</Link>
        )}
        {unsent !== null && <Link onPress={() => onMark(stored?.choice ?? null)}>{t('form.undo')}</Link>}
        {stored && (
          <span class="hint" dir="auto">
            {t('form.stored', { answer: storedText(question, stored) })}
          </span>
        )}
      </p>
    </>
  )
}
