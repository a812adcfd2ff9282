import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { markedIn, maxMarks } from '../../../meeting/voting/marks.ts'
import { isRanked } from '../../../meeting/voting/ranks.ts'
import type { Choice, Election, Marks } from '../live/assembly/protocol.ts'
import { loadPart } from '../kit/part.ts'
import * as hooks from '../live/hooks.ts'
import type { Poll } from '../live/protocol.ts'
import { dropDraft, useMarks } from './draft.ts'
import { choiceText, LeftOut, noMarks, Paper } from './paper.tsx'
import type * as order from './ranked-order.tsx'
import { Link, MainButton } from './step.tsx'
import { answersOf, howTo, needsSentence, toCorrect } from './terms.ts'
import { t } from './texts.ts'
import { Footer } from './footer.tsx'
import { isOnOneName } from '../../../meeting/voting/uncontested.ts'

/** A vote that the user can cast: their own, or one held as proxy. `stored` is what it says so far. */
export type Voter = Readonly<{ for: number; name: string; isOwn: boolean; stored: Choice | null }>

export type Marked = Voter & { choice: Choice }

export const whoseOf = ({ isOwn, name }: Pick<Voter, 'isOwn' | 'name'>): string =>
  isOwn ? t('for.you') : t('for.other', { name })

type MarkingProps = {
  poll: Poll
  voters: readonly Voter[]
  isCompact: boolean
  onCast: (votes: readonly Marked[]) => void
  /** Leaves a stored vote as it is. */
  onKeep?: (() => void) | undefined
}

/**
 * Takes the user from an empty paper to their votes. One paper serves for all of them, unless they go through them one
 * by one; those, and the papers of an election, are reviewed before they are cast. An open vote on one name is cast as on a motion.
 */
export function Marking({ poll, voters, isCompact, onCast, onKeep }: MarkingProps): JSX.Element {
  const { election, answers } = poll
  const isAlike = new Set(voters.map(({ stored }) => String(stored))).size === 1
  const { vault } = hooks.useTools()
  const [{ forAll, apart, turn }, mark] = useMarks(poll.id, {
    forAll: isAlike ? (voters[0]?.stored ?? null) : null,
    apart: {},
    turn: isAlike ? null : 0,
  })
  const [isReview, review] = useState(false)
  const [ranked, setRanked] = useState<typeof order | null>(null)
  useEffect(() => {
    if (isRanked(election?.method))
      void loadPart<typeof order>('ranked', hooks, () => undefined).then(setRanked)
  }, [])
  const isApart = turn !== null && voters.length > 1
  const at = Math.min(turn ?? 0, voters.length - 1)
  const voter = isApart ? voters[at] : undefined
  const choiceOf = (one: Voter): Choice | null =>
    isApart ? (one.for in apart ? (apart[one.for] ?? null) : one.stored) : forAll
  const choice = voter ? choiceOf(voter) : forAll
  const choose = (next: Choice | null, whose = voter): void =>
    mark(isApart && whose ? { apart: { ...apart, [whose.for]: next } } : { forAll: next })
  const marked = voters.flatMap((one) => {
    const its = choiceOf(one)
    return its === null ? [] : [{ ...one, choice: its }]
  })
  const cast = (): void => {
    dropDraft(vault)
    onCast(marked)
  }
  const look = isCompact ? 'slim' : 'main'
  const isFinal = poll.mode === 'secret'
  const hasMarks = election !== undefined && !isOnOneName(election, answers.length)
  const isReviewed = isApart || hasMarks || (election !== undefined && isFinal)
  const top = useTop(`${isReview} ${turn}`)

  if (isReview)
    return (
      <>
        <div ref={top} tabIndex={-1} class="review">
          <h3>{t('review.title')}</h3>
          <ul>
            {(isApart ? marked : marked.slice(0, 1)).map((one) => (
              <li key={one.for} class="step-text" dir="auto">
                <span class="hint">{isApart ? whoseOf(one) : allOf(voters)}</span>

                {ranked && Array.isArray(one.choice) && markedIn(one.choice) > 1 ? (
                  <ranked.RankedOrder
                    answers={answersOf(poll)}
                    marks={one.choice}
                    onMark={(marks) => choose(marks, one)}
                  />
                ) : (
                  <b translate={!hasMarks}>{choiceText(poll, one.choice)}</b>
                )}
                <LeftOut terms={poll} choice={one.choice} />
              </li>
            ))}
          </ul>
        </div>
        <p class="hint">{t(isFinal ? 'review.final' : 'review.changeable')}</p>
        <Footer class="step-foot">
          <button type="button" class={isCompact ? 'slim' : 'big'} onClick={() => review(false)}>
            {t('back')}
          </button>
          <MainButton look={look} label={t('cast.reviewed', { n: marked.length })} onPress={cast} />
        </Footer>
      </>
    )

  const hasNext = isApart && at < voters.length - 1
  const goOn = (): void => {
    if (hasNext) mark({ turn: at + 1 })
    else if (isReviewed) review(true)
    else cast()
  }
  const fault = toCorrect(poll, choice)
  const label = (): string => {
    if (choice === null)
      return t(election && election.method !== 'each' ? 'cast.markFirst' : 'cast.chooseFirst')
    if (fault) return fault
    if (hasNext) return t('cast.next', { name: voters[at + 1]?.name ?? '' })
    if (hasMarks && Array.isArray(choice)) return reviewLabel(election, choice)
    if (isReviewed) return t('cast.review')
    return t('cast.answer', { n: voters.length, answer: choiceText(poll, choice) })
  }
  const isForOthers = voters.length > 1 || voters[0]?.isOwn === false
  return (
    <>
      <p class="hint" id="vote-how">
        {election ? howTo(election, answers.length) : !isCompact && needsSentence(poll)}{' '}
        {!election && isFinal && t('review.final')}
      </p>
      <div ref={top} tabIndex={-1} class="picks">
        {voter && (
          <p class="whose" dir="auto">
            {whoseOf(voter)} · {t('for.turn', { n: at + 1, of: voters.length })}
          </p>
        )}
        <fieldset aria-describedby="vote-how">
          <legend class="hidden">{voter ? whoseOf(voter) : poll.question}</legend>
          <Paper key={voter?.for} name={`vote-${poll.id}`} terms={poll} choice={choice} onChoose={choose} />
        </fieldset>
      </div>
      <div class="step-links paper-links">
        {isForOthers && !voter && (
          <span class="hint" dir="auto">
            {allOf(voters)}{' '}
            {voters.length > 1 && (
              <Link
                onPress={() =>
                  mark({
                    apart: Object.fromEntries(voters.slice(0, 1).map((one) => [one.for, forAll])),
                    turn: 0,
                  })
                }
              >
                {t('for.differently')}
              </Link>
            )}
          </span>
        )}
        {voter && (
          <Link onPress={() => mark({ turn: at > 0 ? at - 1 : null })}>
            {t(at > 0 ? 'back' : 'for.same')}
          </Link>
        )}
        {onKeep && <Link onPress={onKeep}>{t('cast.keep')}</Link>}
        {/* The link keeps its room, or the first mark would shorten the page and move the paper. */}
        {hasMarks && (
          <span style={{ visibility: choice === null ? 'visible' : 'hidden' }}>
            <Link
              onPress={() => {
                choose(noMarks(poll))
                goOn()
              }}
            >
              {t('paper.blank')}
            </Link>
          </span>
        )}
      </div>
      <p class="hidden" role="status">
        {fault}
      </p>
      <Footer class={fault ? 'step-foot wrong' : 'step-foot'}>
        <MainButton look={look} label={label()} onPress={choice === null || fault ? null : goOn} />
      </Footer>
    </>
  )
}

/** Brings each new page of the ballot into view, and gives it the focus. */
function useTop(page: string): { current: HTMLDivElement | null } {
  const top = useRef<HTMLDivElement>(null)
  const first = useRef(true)
  useLayoutEffect(() => {
    if (!first.current) {
      top.current?.focus({ preventScroll: true })
      const y = top.current?.getBoundingClientRect().top ?? 0
      if (y < 0 || y > innerHeight / 2) top.current?.scrollIntoView()
    }
    first.current = false
  }, [page])
  return top
}

/** For whom one paper is cast. */
function allOf(voters: readonly Voter[]): string {
  const [first] = voters
  if (first && voters.length === 1) return whoseOf(first)
  return first?.isOwn
    ? t('for.all', { n: voters.length - 1, name: voters[1]?.name ?? '' })
    : t('for.proxies', { n: voters.length })
}

function reviewLabel(election: Election, marks: Marks): string {
  const [n, names] = [markedIn(marks), marks.length]
  if (isRanked(election.method)) return t('cast.reviewRanked', { n, of: names })
  return t(election.method === 'each' ? 'cast.reviewEach' : 'cast.reviewChosen', {
    n,
    of: maxMarks(election, names),
  })
}
