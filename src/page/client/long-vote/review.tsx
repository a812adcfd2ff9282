import type { JSX } from 'preact'
import type { Choice } from '../../../meeting/assembly/data.ts'
import type { VoteData } from '../../../meeting/long/data.ts'
import { markedIn } from '../../../meeting/voting/marks.ts'
import { isRanked } from '../../../meeting/voting/ranks.ts'
import { choiceText, LeftOut } from '../ballot/paper.tsx'
import { MainButton, Title } from '../ballot/step.tsx'
import { answersOf } from '../ballot/terms.ts'
import { t as voteText } from '../ballot/texts.ts'
import { keySentence, ReviewCaveats, Terms } from './about.tsx'
import type { Row } from './answers.ts'
import { Question, Stored } from './question.tsx'
import { t } from './texts.ts'
import type { RankedPart } from './use-ranked.ts'
import { Footer } from '../ballot/footer.tsx'

type ReviewProps = {
  data: VoteData
  rows: readonly Row[]
  ranked: RankedPart | null
  onMark: (row: Row, choice: Choice) => void
  onBack: () => void
  /** Null in a preview. */
  onSend: (() => void) | null
}

/** What is about to be sent, and what is left out. */
export function Review({ data, rows, ranked, onMark, onBack, onSend }: ReviewProps): JSX.Element {
  const left = rows.filter(({ lock, unsent, stored }) => lock === null && unsent === null && !stored).length
  return (
    <>
      <Title>{t('review')}</Title>
      {/* This stands above the answers, so that a server cannot leave the tellers out unseen. */}
      {data.secret && (
        <p class={data.secret.threshold > 0 ? 'hint' : 'warning'}>{keySentence(data.secret)}</p>
      )}
      {left > 0 && <p class="notice">{t('review.left', { n: left })}</p>}
      {rows.map((row) => (
        <Question key={row.question.item} data={data} question={row.question}>
          <Answer row={row} ranked={ranked} onMark={onMark} />
        </Question>
      ))}
      <ReviewCaveats data={data} />
      <Terms data={data} withoutKey />
      <Footer class="step-foot">
        {data.terms.isFinal && <p class="warning">{t('review.final')}</p>}
        <MainButton look="other" label={voteText('back')} onPress={onBack} />
        <MainButton label={t('review.send')} onPress={onSend} />
      </Footer>
    </>
  )
}

function Answer({ row, ranked, onMark }: Pick<ReviewProps, 'ranked' | 'onMark'> & { row: Row }): JSX.Element {
  const { question, unsent, stored, lock } = row
  if (lock !== null || (unsent === null && stored)) return <Stored row={row} />
  if (unsent === null)
    return <p class="warning">{t(question.mode === 'secret' ? 'review.leftBlank' : 'review.unanswered')}</p>
  if (ranked && isRanked(question.election?.method) && Array.isArray(unsent) && markedIn(unsent) > 1)
    return (
      <div class="step-text answer">
        <ranked.RankedOrder
          answers={answersOf(question)}
          marks={unsent}
          onMark={(marks) => onMark(row, marks)}
        />
        <LeftOut terms={question} choice={unsent} />
      </div>
    )
  const isBlank = Array.isArray(unsent) && markedIn(unsent) === 0
  return (
    <p class="step-text answer">
      <b dir="auto">{choiceText(question, unsent)}</b>{' '}
      {isBlank && (
        <span class="warning">
          {t(isRanked(question.election?.method) ? 'review.unranked' : 'review.blank')}
        </span>
      )}
      <LeftOut terms={question} choice={unsent} />
    </p>
  )
}
