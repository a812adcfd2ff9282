import type { JSX } from 'preact'
import { markedIn, maxMarks } from '../../../meeting/voting/marks.ts'
import { isRanked, rankingText } from '../../../meeting/voting/ranks.ts'
import type { Choice, Marks } from '../live/assembly/protocol.ts'
import { Answers } from './paper-answers.tsx'
import { EachName } from './paper-each.tsx'
import { Names } from './paper-names.tsx'
import { Ranking } from './paper-ranking.tsx'
import { answersOf, type Asked } from './terms.ts'
import { t } from './texts.ts'
import { isOnOneName } from '../../../meeting/voting/uncontested.ts'

/** What can be chosen. A secret ballot that has no abstention can be left blank, which is the last of these. */
function optionsOf(terms: Asked): readonly string[] {
  const hasBlank = terms.mode === 'secret' && !terms.roles?.includes('abstain')
  return hasBlank ? [...answersOf(terms), t('answer.blank')] : answersOf(terms)
}

export const noMarks = ({ answers }: Asked): Marks => answers.map(() => 0)

const marksOfAnswers = [1, -1, 0]

const markText = (mark = 0): string =>
  t(mark === 1 ? 'answer.yes' : mark === -1 ? 'answer.no' : 'answer.abstain')

type PaperProps = {
  name: string
  terms: Asked
  /** Null until something is marked, so that a blank paper is always deliberate. */
  choice: Choice | null
  onChoose: (choice: Choice | null) => void
}

/** Those who are elected together, whatever the question's wording says. */
export const Bloc = ({ terms: { bloc } }: { terms: Asked }): JSX.Element | null =>
  bloc ? (
    <p class="bloc" dir="auto">
      {t('bloc')} <b translate={false}>{t.list(bloc)}</b>
    </p>
  ) : null

/** The ballot paper of a question's method. */
export function Paper({ name, terms, choice, onChoose }: PaperProps): JSX.Element {
  const [answers, { election }] = [answersOf(terms), terms]
  if (!election)
    return (
      <>
        <Bloc terms={terms} />
        <Answers
          name={name}
          answers={optionsOf(terms)}
          chosen={typeof choice === 'number' ? choice : null}
          onChoose={onChoose}
        />
      </>
    )
  if (isOnOneName(election, answers.length))
    return (
      <>
        <p class="bloc" dir="auto">
          <b translate={false}>{answers[0]}</b>
        </p>
        <Answers
          name={name}
          answers={marksOfAnswers.map(markText)}
          chosen={Array.isArray(choice) ? marksOfAnswers.indexOf(choice[0] ?? 0) : null}
          onChoose={(answer) => onChoose([marksOfAnswers[answer] ?? 0])}
        />
      </>
    )
  const paper = {
    name,
    answers,
    marks: Array.isArray(choice) ? choice : noMarks(terms),
    onMark: (marks: Marks) => onChoose(markedIn(marks) === 0 ? null : marks),
  }
  if (isRanked(election.method)) return <Ranking {...paper} />
  if (election.method === 'each') return <EachName {...paper} />
  return <Names {...paper} isSingle={election.method === 'single'} />
}

/** A marked paper in words. */
export function choiceText(terms: Asked, choice: Choice): string {
  if (typeof choice === 'number') return optionsOf(terms)[choice] ?? ''
  const [answers, { election }] = [answersOf(terms), terms]
  if (isOnOneName(election, answers.length)) return markText(choice[0])
  if (markedIn(choice) === 0) return t('answer.blank')
  if (isRanked(election?.method)) return rankingText(answers, choice)
  if (election?.method !== 'each') return t.list(answers.filter((_, index) => choice[index] === 1))
  return answers.map((name, index) => `${name} (${markText(choice[index])})`).join(', ')
}

/** The names without a mark, which the voter may not have seen. */
export function LeftOut({ terms, choice }: { terms: Asked; choice: Choice }): JSX.Element | null {
  if (typeof choice === 'number' || isOnOneName(terms.election, choice.length)) return null
  const names = terms.answers.filter((_, n) => choice[n] === 0 && !terms.election?.withdrawn?.includes(n))
  const method = terms.election?.method
  // With yes or no for each name, the words of a marked paper have them all.
  if (names.length === 0 || (method === 'each' && markedIn(choice) > 0)) return null
  const isFull = terms.election && markedIn(choice) >= maxMarks(terms.election, choice.length)
  return (
    <span class={isFull ? 'left-out hint' : 'left-out'} dir="auto" translate={false}>
      {t(isRanked(method) ? 'review.notRanked' : 'review.notChosen', { names: t.list(names) })}
    </span>
  )
}
