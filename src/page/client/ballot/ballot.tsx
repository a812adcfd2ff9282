import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { backgroundOf } from '../live/assembly/items.ts'
import { Background } from './background.tsx'
import { hasThresholds } from '../../../meeting/voting/needed.ts'
import type { Poll } from '../live/protocol.ts'
import type { State } from '../live/state.ts'
import { Countdown } from './countdown.tsx'
import { type Cover, OpenVote, votesIn } from './open-vote.tsx'
import { SecretVote } from './secret-vote.tsx'
import { ownShares } from './shares.tsx'
import { BarredProxies, OnPaper } from './standing.tsx'
import { adoptingAnswer } from '../../../meeting/parts/agenda/standing/adopting.ts'
import type { OldAndNew } from '../kit/changes.tsx'
import { ClippedText } from './clipped-text.tsx'
import { Alarm, Title } from './step.tsx'
import { isOutdated, plainWording } from './plain-wording.tsx'
import type { AmendmentOnBallot } from './wording.tsx'
import { sealSentences } from './tellers.tsx'
import { answersOf, needsSentence } from './terms.ts'
import { t } from './texts.ts'
import { maxWords } from '../../../meeting/voting/words.ts'
import { wordsAsPut } from './words.ts'

type BallotProps = {
  state: State
  poll: Poll
  /** Only the user's own vote, for a page that shows the question and the count itself. */
  compact?: boolean
  Cover?: Cover | undefined
  /** What marks changes. A member's page loads it only where the agenda has some. */
  marks?: { AmendmentOnBallot: typeof AmendmentOnBallot; OldAndNew: typeof OldAndNew } | null
}

/** All that a voter needs. It draws papers and does a teller's duties, so it stays mounted during the whole vote. */
export function Ballot({ state, poll, compact = false, Cover, marks = null }: BallotProps): JSX.Element {
  const Vote = poll.mode === 'secret' ? SecretVote : OpenVote
  const shares = ownShares(votesIn(state, poll), state.you?.id)
  const cancelled = (state.votes?.poll === poll.id ? state.votes.votes : [])
    .filter((one) => one.isAdvanceCancelled)
    .map(({ name }) => name)
  return (
    <section
      class={`step vote${compact ? ' compact' : poll.purpose === 'amendment' ? ' on-amendment' : ''}`}
      aria-label={t('yours')}
    >
      {compact ? <b>{t('yours')}</b> : <Question state={state} poll={poll} marks={marks} />}
      {shares !== '' && <b>{shares}</b>}
      {votesIn(state, poll).some((one) => one.isInAdvance) && <p class="hint">{t('advance.stands')}</p>}
      {cancelled.length > 0 && <Alarm text={t('advance.cancelled', { names: t.list(cancelled) })} />}
      <BarredProxies state={state} poll={poll} />
      {votesIn(state, poll).length > 0 && <OnPaper state={state} />}
      <Vote state={state} poll={poll} isCompact={compact} Cover={Cover} />
    </section>
  )
}

/** The lines of an item's text that stay, however little room the answers leave. */
function linesFor({ answers, majority, wordings, items }: Poll): number {
  // Rival wordings and several items are not cut off, which would favour the first.
  if (wordings ?? items) return maxWords
  return answers.length > 3 || hasThresholds(majority) ? 1 : 2
}

export function Question({ state, poll, marks }: BallotProps): JSX.Element {
  const [isExplained, explain] = useState(false)
  const { mode = 'named', phase = 'urn' } = poll
  const item = state.agenda.find(({ id }) => id === poll.item)
  const words = wordsAsPut(poll, state.agenda)
  const adopting = item && adoptingAnswer({ ...poll, answers: answersOf(poll) }, item)
  const hasVote = votesIn(state, poll).length > 0
  return (
    <>
      <p class="step-over">
        <span>
          {item && item.label !== '' && `${t('item', { label: item.label })} · `}
          <button
            type="button"
            class="link"
            aria-expanded={isExplained}
            onClick={() => explain(!isExplained)}
          >
            {t(poll.kind ? `mode.${poll.manner ?? mode}` : 'mode.plain')}
          </button>
        </span>
        {phase === 'urn' && !poll.manner && <Countdown endsAt={state.pollEndsAt} />}
      </p>
      {isExplained && (
        <ul class="dots hint">
          {[...explanationOf(poll, hasVote), needsSentence(poll)].map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      )}
      <Title>{poll.question}</Title>
      {adopting && <b>{t('adopts', { answer: adopting })}</b>}
      {marks && words.original !== undefined ? (
        <marks.AmendmentOnBallot vote={poll} agenda={state.agenda} lines={linesFor(poll)} />
      ) : (
        words.text !== '' &&
        !isOutdated(state.agenda, words) && (
          <ClippedText lines={linesFor(poll)} usesRoom>
            {plainWording(words)}
          </ClippedText>
        )
      )}
      {marks && poll.purpose !== 'side' && <marks.OldAndNew motion={item} isFolded />}
      {item && poll.purpose !== 'side' && <Background text={backgroundOf(state.agenda, item)} isFolded />}
    </>
  )
}

/** Who can learn how somebody has voted. */
function explanationOf(poll: Poll, hasVote: boolean): string[] {
  const { mode = 'named', election } = poll
  if (poll.manner) return [t(`hall.${poll.manner}`)]
  if (mode !== 'secret') return [t(`about.${mode}`)]
  return [
    ...(['secret', 'operator', 'added', 'candidate', 'shoulder'] as const).map((key) => t(`about.${key}`)),
    ...(hasVote ? [t('about.code')] : []),
    ...(election && election.method !== 'single' ? [t('about.pattern')] : []),
    ...sealSentences(poll),
  ]
}
