// Without rules a poll stands above the talk, and folds to make room for it. Paper, clock and bars are an assembly's.

import type { ComponentChildren, JSX, Ref } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Cross, Down, Up } from '../../kit/icons.tsx'
import { useFocusAfter, useKey, useTools } from '../../live/hooks.ts'
import type { Poll, Result } from '../../live/protocol.ts'
import { ballotKey, sharesOf, sumOf } from '../../live/results.ts'
import { isChair, ownVote, pendingVote, type State } from '../../live/state.ts'
import { t as ofMeeting } from '../../live/texts.ts'
import { Countdown } from '../../ballot/countdown.tsx'
import { useMarks } from '../../ballot/draft.ts'
import { pendingWord } from '../../ballot/open-vote.tsx'
import { Answers } from '../../ballot/paper-answers.tsx'
import { Tallies } from '../../ballot/result-tallies.tsx'
import { MainButton, Title } from '../../ballot/step.tsx'
import { t as ofVote } from '../../ballot/texts.ts'
import { t } from './texts.ts'
import { Footer } from '../../ballot/footer.tsx'

type CardProps = {
  section: Ref<HTMLElement>
  look: 'asks' | 'voted' | 'result'
  question: string
  tools: ComponentChildren
  isSmall: boolean
  onFold: (isSmall: boolean) => void
  children: ComponentChildren
}

function Card({ section, look, question, tools, isSmall, onFold, children }: CardProps): JSX.Element {
  const isResult = look === 'result'
  const over = isResult ? ofMeeting('result') : t(look === 'asks' ? 'pollNow' : 'pollVoted')
  return (
    <section ref={section} class={`poll step ${look}${isSmall ? ' small' : ''}`} aria-label={over}>
      <div class="step-over">
        <span>{over}</span>
        {tools}
        <button
          type="button"
          class="bare fold"
          aria-expanded={!isSmall}
          aria-label={t(`${isSmall ? 'larger' : 'smaller'}${isResult ? 'Result' : ''}`)}
          onClick={() => onFold(!isSmall)}
        >
          {isSmall ? <Down /> : <Up />}
        </button>
      </div>
      <Title id={isResult ? 'result-question' : undefined}>{question}</Title>
      {children}
    </section>
  )
}

/** The running poll. Choosing and voting are separate steps, so that a slip is not a vote. */
export function PollCard({ state, poll }: { state: State; poll: Poll }): JSX.Element {
  const { client } = useTools()
  const { id, question, answers, tally } = poll
  const [own, pending] = [ownVote(state), pendingVote(state)]
  const [{ forAll }, mark] = useMarks(id, { forAll: null, apart: {}, turn: null })
  const current = pending ?? own
  const marked = forAll ?? current
  const choice = typeof marked === 'number' ? marked : null
  const section = useRef<HTMLElement>(null)
  const isDone = own !== null && pending === null
  const [isSmall, fold] = useState(isDone)
  const focus = (...wanted: string[]): void =>
    wanted
      .map((selector) => section.current?.querySelector<HTMLElement>(selector))
      .find(Boolean)
      ?.focus()
  useLayoutEffect(() => {
    if (!isDone) return
    if (section.current?.contains(document.activeElement)) focus('.fold')
    fold(true)
  }, [isDone])
  useFocusAfter(section, () => document.getElementById('result-question'))
  useKey(ballotKey, () => {
    fold(false)
    requestAnimationFrame(() => focus('input:checked', 'input'))
  })
  const named = (index: number): { answer: string } => ({ answer: answers[index] ?? '' })
  const label =
    choice === null
      ? ofVote('cast.chooseFirst')
      : t(isDone && choice === own ? 'voted' : own === null ? 'castVote' : 'changeVote', named(choice))
  const canVote = choice !== null && choice !== current
  return (
    <Card
      {...{ section, question, isSmall }}
      look={own === null ? 'asks' : 'voted'}
      tools={
        <>
          <span class="hidden">{ofMeeting('timeLeft')}</span>
          <Countdown endsAt={state.pollEndsAt} isShort />
        </>
      }
      onFold={fold}
    >
      <p class="hint" role="status">
        {pending !== null ? pendingWord(state) : own === null ? t('openVote') : t('votedFor', named(own))}
      </p>
      {!isSmall && (
        <>
          <fieldset>
            <legend class="hidden">{ofVote('yours')}</legend>
            <Answers
              name={`vote-${id}`}
              answers={answers}
              notes={isChair(state) || own !== null ? tally?.map((n) => t('votes', { n })) : undefined}
              chosen={choice}
              onChoose={(next) => mark({ forAll: next })}
            />
          </fieldset>
          <Footer class="step-foot">
            <MainButton
              label={label}
              onPress={canVote ? () => client.give({ type: 'vote', poll: id, question, vote: choice }) : null}
            />
          </Footer>
        </>
      )}
    </Card>
  )
}

/** A sentence that names the leading answer. */
function leadOf({ answers, tally }: Result): string {
  if (!tally) return ofMeeting('endings.aborted')
  const [all, votes] = [sumOf(tally), Math.max(...tally.map(Number))]
  if (all === 0) return ofMeeting('results', { n: 0, parts: '' })
  const leading = answers.filter((_, index) => tally[index] === votes)
  return leading.length === 1
    ? t('leads', { answer: leading.join(), votes, all })
    : t('leadTogether', { answers: t.list(leading.map((answer) => t('quoted', { answer }))), votes })
}

/** A result stays expanded this long, unless somebody speaks first. */
const shownMs = 20_000

/** `spoken` is the id of the last message by a person. */
type ResultProps = { result: Result; spoken: number; onClose: () => void }

/** The result of the last poll: the leading answer in words, then bars with their numbers. */
export function ResultCard({ result, spoken, onClose }: ResultProps): JSX.Element {
  const { question, answers, tally, ending, present } = result
  const [isSmall, fold] = useState(false)
  const spokenBefore = useRef(spoken)
  useEffect(() => {
    if (spoken !== spokenBefore.current) fold(true)
  }, [spoken])
  useEffect(() => {
    const timer = setTimeout(() => fold(true), shownMs)
    return () => clearTimeout(timer)
  }, [])
  const voted = sumOf(tally ?? [])
  const hasTurnout = !isSmall && present !== undefined && voted > 0
  const rows = sharesOf(answers, tally ?? []).map(({ answer, votes, part }) => ({
    ...{ name: answer, said: `${t('votes', { n: votes })} · ${t.percent(part)}` },
    ...({ value: votes, of: voted, tone: 'yes' } as const),
  }))
  const close = (
    <button type="button" class="bare" aria-label={t('closeResult')} onClick={onClose}>
      <Cross />
    </button>
  )
  return (
    <Card section={null} look="result" question={question} tools={close} isSmall={isSmall} onFold={fold}>
      <p class="verdict">
        {leadOf(result)} {hasTurnout && t('turnoutWas', { voted, present: Math.max(voted, present) })}
      </p>
      {!isSmall && tally && <Tallies rows={rows} />}
      {!isSmall && tally && !(ending === 'voted' && hasTurnout) && (
        <p class="hint">{ofMeeting(`endings.${ending}`)}</p>
      )}
    </Card>
  )
}
