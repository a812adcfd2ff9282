import type { ComponentChildren, JSX, RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Cross, Down, Up } from '../kit/icons.tsx'
import { useKept, useFocusAfter, useKey, useNow, useTools } from './hooks.ts'
import type { Poll, Result } from './protocol.ts'
import { ballotKey, clockText, secondsLeft, sharesOf, sumOf } from './results.ts'
import { t } from './texts.ts'

type PollViewProps = {
  poll: Poll
  /** The deadline on the page's monotonic clock. */
  endsAt: number
  own: number | null
  pending: number | null
  /** Whether the running tally is shown before the user has voted. */
  showsSums: boolean
  isConnected: boolean
  /** Whether several attempts to send the vote have failed. */
  isStuck: boolean
}

/** Answers are stacked if they are longer or more numerous than this. */
const shortAnswer = 20
const fewAnswers = 3
/** A longer question is shown in smaller type. */
const shortQuestion = 80

/** Shows the current poll and the user's vote. Choosing and voting are separate steps, so that a slip is not a vote. */
export function PollView(props: PollViewProps): JSX.Element {
  const { poll, endsAt, own, pending, isConnected, isStuck } = props
  const { client } = useTools()
  const [draft, keep] = useKept<{ poll: number; answer: number } | null>('chosen', null)
  const chosen = draft?.poll === poll.id ? draft.answer : null
  const choose = (answer: number): void => keep({ poll: poll.id, answer })
  const current = pending ?? own
  const choice = chosen ?? current
  const canVote = choice !== null && choice !== current
  const answerOf = (index: number): string => poll.answers[index] ?? ''
  const status =
    pending !== null
      ? isConnected
        ? isStuck
          ? t('voteStuck')
          : t('voteSending')
        : t('voteWaits')
      : own !== null
        ? t('votedFor', { answer: answerOf(own) })
        : ''
  return (
    <BallotCard
      question={poll.question}
      eyebrow={own === null ? t('pollNow') : t('pollVoted')}
      endsAt={endsAt}
      isOpen={own === null}
      isDone={own !== null && pending === null}
      status={status}
      onVote={() => {
        if (canVote) client.give({ type: 'vote', poll: poll.id, question: poll.question, vote: choice })
      }}
      button={
        <button class="main" aria-disabled={!canVote}>
          {choice === null
            ? t('chooseFirst')
            : choice === own && pending === null
              ? t('voted', { answer: answerOf(choice) })
              : own === null
                ? t('castVote', { answer: answerOf(choice) })
                : t('changeVote', { answer: answerOf(choice) })}
        </button>
      }
    >
      {own === null && <p class="hint">{t('openVote')}</p>}
      <fieldset>
        <legend class="hidden">{t('yourVote')}</legend>
        <Answers
          name={`poll-${poll.id}`}
          poll={poll}
          current={current}
          choice={choice}
          showsSums={props.showsSums || own !== null}
          onChoose={choose}
        />
      </fieldset>
    </BallotCard>
  )
}

type BallotCardProps = {
  question: string
  /** The poll's state. When collapsed, it is hidden if `status` says more. */
  eyebrow: string
  /** The deadline on the page's monotonic clock, or null while no time is running. */
  endsAt: number | null
  /** Whether the user can still vote and has not. */
  isOpen: boolean
  /** Whether all of the user's votes are stored. */
  isDone: boolean
  /** The status of the user's vote. */
  status: string
  onVote: () => void
  button: JSX.Element | null
  children: ComponentChildren
}

/** Shows a question with its ballot. */
function BallotCard(props: BallotCardProps): JSX.Element {
  const { question, eyebrow, endsAt, isOpen, isDone, status, onVote, button, children } = props
  const section = useRef<HTMLElement>(null)
  const { isSmall, setSmall } = useFolding(section, isDone)
  useFocusAfter(section, () => document.getElementById('result-question'))
  useKey(ballotKey, () => {
    setSmall(false)
    requestAnimationFrame(() =>
      (
        section.current?.querySelector<HTMLElement>('input:checked') ??
        section.current?.querySelector('input')
      )?.focus(),
    )
  })
  const heading = (
    <h2 class={questionClass(question)} dir="auto" tabIndex={-1}>
      {question}
    </h2>
  )
  return (
    <section
      class={`poll${isOpen ? ' asks' : ''}${isSmall ? ' small' : ''}`}
      aria-labelledby="poll-eyebrow"
      ref={section}
    >
      <div class="poll-head">
        <p class={isSmall && status !== '' ? 'hidden' : 'eyebrow'} id="poll-eyebrow">
          {eyebrow}
        </p>
        {endsAt !== null && <Countdown endsAt={endsAt} />}
        <FoldButton isSmall={isSmall} names={[t('smaller'), t('larger')]} onFold={setSmall} />
      </div>
      {isSmall && heading}
      {!isSmall && (
        <form
          onSubmit={(event) => {
            event.preventDefault()
            onVote()
          }}
        >
          <div class="ballot">
            {heading}
            {children}
          </div>
          {button && <div class="row">{button}</div>}
        </form>
      )}
      <p class="own-vote" role="status">
        {status}
      </p>
    </section>
  )
}

/** Collapses the ballot once the vote is stored, and moves the focus out of the hidden part. */
function useFolding(
  section: RefObject<HTMLElement | null>,
  isDone: boolean,
): { isSmall: boolean; setSmall: (isSmall: boolean) => void } {
  const [isSmall, setSmall] = useState(isDone)
  const wasDone = useRef(isDone)
  useLayoutEffect(() => {
    if (!isDone || wasDone.current) {
      wasDone.current = isDone
      return
    }
    wasDone.current = true
    const { current } = section
    const form = current?.querySelector('form')
    if (form?.contains(document.activeElement)) current?.querySelector<HTMLElement>('.fold')?.focus()
    setSmall(true)
  }, [isDone])
  return { isSmall, setSmall }
}

type AnswersProps = {
  /** The name of the radio group. */
  name: string
  poll: Poll
  current: number | null
  choice: number | null
  showsSums: boolean
  onChoose: (index: number) => void
}

function Answers({ name, poll, current, choice, showsSums, onChoose }: AnswersProps): JSX.Element {
  const { answers } = poll
  const isInRows = answers.length > fewAnswers || answers.some(({ length }) => length > shortAnswer)
  return (
    <div class={isInRows ? 'answers rows' : 'answers'}>
      {sharesOf(answers, poll.tally ?? []).map(({ answer, votes, part }, index) => (
        <label key={index} class={`answer${index === current ? ' voted' : ''}`}>
          <input type="radio" name={name} checked={index === choice} onChange={() => onChoose(index)} />
          <span class="answer-text" dir="auto">
            {answer}
          </span>{' '}
          {showsSums && (
            <>
              <span class="answer-votes">{t('votes', { n: votes })}</span>
              <span class="share" style={{ transform: `scaleX(${part})` }} />
            </>
          )}
        </label>
      ))}
    </div>
  )
}

type FoldProps = {
  isSmall: boolean
  /** The button's labels when expanded and when collapsed. */
  names: readonly [fold: string, unfold: string]
  onFold: (isSmall: boolean) => void
}

function FoldButton({ isSmall, names: [fold, unfold], onFold }: FoldProps): JSX.Element {
  return (
    <button
      type="button"
      class="bare fold"
      aria-expanded={!isSmall}
      aria-label={isSmall ? unfold : fold}
      onClick={() => onFold(!isSmall)}
    >
      {isSmall ? <Down /> : <Up />}
    </button>
  )
}

const questionClass = (question: string): string =>
  question.length > shortQuestion ? 'question long' : 'question'

function Countdown({ endsAt }: { endsAt: number }): JSX.Element {
  const left = secondsLeft(endsAt, useNow(250))
  return (
    <p class={`countdown${left <= 15 ? ' urgent' : ''}`} role="timer" aria-label={t('timeLeft')}>
      {left === 0 ? <span class="time-up">{t('timeUp')}</span> : clockText(left)}
    </p>
  )
}

/** How a poll ended, in one sentence. */
export function resultSentence({ answers, tally, ending }: Result): string {
  if (!tally) return t('endings.aborted')
  const all = sumOf(tally)
  const parts = answers.flatMap((answer, index) =>
    tally[index] === null ? [] : t('share', { answer, votes: tally[index] ?? 0 }),
  )
  return `${t('results', { n: all, parts: t.list(parts) })} ${t(`endings.${ending}`)}`
}

/** A sentence that names the leading answer. */
function verdictOf({ answers, tally }: Result): string {
  if (!tally) return t('endings.aborted')
  const all = sumOf(tally)
  const max = Math.max(...tally.map((votes) => votes ?? 0))
  if (all === 0) return t('results', { n: 0, parts: t.list([]) })
  const leading = answers.filter((_, index) => tally[index] === max)
  const [first = ''] = leading
  return leading.length === 1
    ? t('leads', { answer: first, votes: max, all })
    : t('leadTogether', { answers: t.list(leading.map((answer) => t('quoted', { answer }))), votes: max })
}

/** Describes the turnout, if it is known. */
function turnoutOf({ tally, present }: Result): string {
  const all = tally ? sumOf(tally) : 0
  return present === undefined || all === 0
    ? ''
    : t('turnoutWas', { voted: all, present: Math.max(all, present) })
}

/** A result stays expanded this long, unless somebody speaks first. */
const shownMs = 20_000

type ResultViewProps = {
  result: Result
  /** The id of the last message by a person. The result collapses when it changes. */
  spoken: number
  onClose: () => void
}

/** The result of the last poll: the leading answer in words, then bars with their numbers. */
export function ResultView({ result, spoken, onClose }: ResultViewProps): JSX.Element {
  const { question, answers, tally, ending, present } = result
  const [isSmall, setSmall] = useState(false)
  const spokenBefore = useRef(spoken)
  const section = useRef<HTMLElement>(null)
  const foldUnlessRead = (): void => {
    if (!section.current?.querySelector('details[open]')) setSmall(true)
  }
  useEffect(() => {
    if (spoken !== spokenBefore.current) foldUnlessRead()
  }, [spoken])
  useEffect(() => {
    const timer = setTimeout(foldUnlessRead, shownMs)
    return () => clearTimeout(timer)
  }, [])
  return (
    <section class={`poll result${isSmall ? ' small' : ''}`} aria-labelledby="result-eyebrow" ref={section}>
      <div class="poll-head">
        <p class={isSmall ? 'hidden' : 'eyebrow'} id="result-eyebrow">
          {t('result')}
        </p>
        <FoldButton isSmall={isSmall} names={[t('smallerResult'), t('largerResult')]} onFold={setSmall} />
        <button type="button" class="bare" aria-label={t('closeResult')} onClick={onClose}>
          <Cross />
        </button>
      </div>
      <h2 id="result-question" class={questionClass(question)} dir="auto" tabIndex={-1}>
        {question}
      </h2>
      <p class="verdict">
        {verdictOf(result)} {!isSmall && turnoutOf(result)}
      </p>
      {!isSmall && tally && (
        <>
          <ul class="bars">
            {sharesOf(answers, tally).map(({ answer, votes, part }, index) => (
              <li key={index}>
                <span class="answer-text" dir="auto">
                  {answer}
                </span>{' '}
                <span class="answer-votes">
                  {t('votes', { n: votes })} · {t.percent(part)}
                </span>
                <span class="bar" aria-hidden="true">
                  <span style={{ width: `${part * 100}%` }} />
                </span>
              </li>
            ))}
          </ul>
          {/* The turnout already shows this. */}
          {(ending !== 'voted' || present === undefined) && <p class="sentence">{t(`endings.${ending}`)}</p>}
        </>
      )}
    </section>
  )
}
