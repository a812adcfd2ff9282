import type { JSX } from 'preact'
import { detailTexts } from '../ballot/detail-texts.ts'
import { useEffect, useState } from 'preact/hooks'
import { Background } from '../ballot/background.tsx'
import type { ElectionHead } from '../../../meeting/long/secret/data.ts'
import type { VoteData } from '../../../meeting/long/data.ts'
import { isWeighed } from '../../../meeting/voting/needed.ts'
import { isRanked } from '../../../meeting/voting/ranks.ts'
import { ClippedText } from '../ballot/clipped-text.tsx'
import { loadPart } from '../kit/part.ts'
import * as hooks from './hooks.ts'
import type * as changes from './parts/changes.ts'
import { TypedText } from '../ballot/step.tsx'
import { turnoutSentence } from '../ballot/terms.ts'
import { t as voteText } from '../ballot/texts.ts'
import { words as termText } from '../ballot/participation.tsx'
import { linkPath } from './addresses.ts'
import { hasVoted, isPreview, isPresiding } from './answers.ts'
import type { VoteClient } from './client.ts'
import { t } from './texts.ts'
import { endOf, leftText, timeOf } from './times.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'
import { type TermName, termsAbout } from '../../../meeting/voting/term-kinds.ts'
import { termSentences } from '../../../meeting/voting/term-words.ts'

// What a member is told around the questions: the times, the organiser's text, papers and terms.

const tickMs = 5000
const urgentMs = 3_600_000

/** A deadline, and the time until then by the server's clock. */
export function Deadline({
  client,
  at,
  words,
}: {
  client: VoteClient
  at: string
  words: string
}): JSX.Element {
  const [, tick] = useState(0)
  useEffect(() => {
    const timer = setInterval(() => tick((n) => n + 1), tickMs)
    return () => clearInterval(timer)
  }, [])
  const leftMs = Date.parse(at) - client.now()
  return (
    <p class="deadline">
      {words} <span class={leftMs < urgentMs ? 'badge no' : 'badge'}>{leftText(leftMs)}</span>
    </p>
  )
}

/** When a vote that has not ended opens and ends. */
export function Times({ client, data }: { client: VoteClient; data: VoteData }): JSX.Element | null {
  const { phase, kind, you, questions } = data
  const owesVote = you.hasVote && you.barred.length < questions.length && !hasVoted(data)
  const until = endOf(data.until)
  const isPlanned = phaseHas(phase, 'isScheduled') || (phaseHas(phase, 'isHidden') && isPreview(data))
  if (!phaseHas(phase, 'takesAnswers') && !isPlanned) return null
  return isPlanned ? (
    <p class="deadline">{t('period', { opens: timeOf(data.opens), until })}</p>
  ) : (
    <Deadline
      client={client}
      at={data.until}
      words={t(owesVote ? `until.${kind}` : 'until.others', { until })}
    />
  )
}

function OldAndNew(props: Parameters<typeof changes.OldAndNew>[0]): JSX.Element | null {
  const [part, setPart] = useState<typeof changes | null>(null)
  useEffect(() => void loadPart<typeof changes>('changes', hooks).then(setPart), [])
  return part && <part.OldAndNew {...props} />
}

/** The text and the papers of a question, or with `item` null those of the whole vote. */
export function Reading({
  data,
  item,
  text,
}: {
  data: VoteData
  item: number | null
  text: string
}): JSX.Element {
  // The papers of an item that is no question belong to the whole.
  const placeOf = (its: number | null): number | null =>
    data.questions.find((one) => one.item === its)?.item ?? null
  const papers = data.papers.filter((paper) => placeOf(paper.item) === item)
  const question = data.questions.find((one) => one.item === item)
  return (
    <>
      {text !== '' && (
        <ClippedText lines={item === null ? 3 : 6}>
          <TypedText text={text} />
        </ClippedText>
      )}
      {question?.presentWording && <OldAndNew motion={question} />}
      <Background text={question?.background} />
      {papers.length > 0 && (
        <ul class="papers" aria-label={t('papers')}>
          {papers.map(({ id, name, isFiledLater }) => (
            <li key={id}>
              <a href={`${linkPath}/papers/${id}`} download="" dir="auto">
                {name}
              </a>{' '}
              <span class="hint">PDF{isFiledLater && `, ${t('filedLater')}`}</span>
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

export const keySentence = ({ threshold, tellers }: ElectionHead): string =>
  threshold === 0
    ? t('terms.server')
    : t('terms.tellers', { n: threshold, names: t.list(tellers.map(({ name }) => name)) })

/** The less obvious ways in which an answer of this vote can become known. */
function exposuresOf({ kind, terms, questions }: VoteData): string[] {
  const byTotals = [
    ...(questions.some(isWeighed) ? [t('totals.shares')] : []),
    ...(questions.some(({ election }) => isRanked(election?.method)) ? [t('totals.rankings')] : []),
    ...(terms.endsWhenDecided ? [t('totals.early')] : []),
  ]
  return [
    ...(kind === 'advance' ? [t('terms.seenBefore')] : []),
    ...(terms.names === 'totals' ? byTotals : []),
  ]
}

/** What a voter has to know before marking the ballot. */
export function BallotCaveats({ data: { terms } }: { data: VoteData }): JSX.Element {
  const sentences = [
    t(`brief.${terms.names}`),
    ...termSentences(terms, [...termsAbout('end'), 'oneOffice'], 'ballot', t),
  ]
  return <p class="hint">{sentences.join(' ')}</p>
}

/** What is left to say before a vote is sent. That it is final stands beside the button. */
export function ReviewCaveats({ data }: { data: VoteData }): JSX.Element | null {
  const sentences = [...(data.terms.isFinal ? [] : [t('terms.changeable')]), ...exposuresOf(data)]
  return sentences.length === 0 ? null : <p class="hint">{sentences.join(' ')}</p>
}

/** What applies to this voter alone, and behind a fold all terms in full. */
export function Terms({ data, withoutKey }: { data: VoteData; withoutKey?: true }): JSX.Element {
  const { kind, terms, you, questions, secret, presiding } = data
  const hasShares = you.hasVote && !isPreview(data) && !isPresiding(data) && questions.some(isWeighed)
  const chairsRule = presiding && detailTexts('only.chair', { name: presiding.name })
  const isChair = presiding?.member === you.id
  const following: Partial<Record<TermName, string[]>> = {
    isFinal: kind === 'advance' ? [t('terms.advance')] : [],
    names: [
      ...(terms.names === 'totals' ? [t('totals.stored'), t('totals.few')] : []),
      ...exposuresOf(data),
      ...(secret && !withoutKey ? [keySentence(secret)] : []),
    ],
    turnout: terms.turnout ? [turnoutSentence(terms.turnout)] : [],
  }
  const sentences = [
    ...termsAbout('voting', 'end', 'eligibility').flatMap((name) => [
      ...(name !== 'isFinal' || you.hasVote ? termSentences(terms, [name], 'ballot', t) : []),
      ...termSentences(terms, [name], 'shared', termText),
      ...(following[name] ?? []),
    ]),
    ...(chairsRule && !isChair ? [chairsRule] : []),
  ]
  return (
    <>
      {isChair && <p class="hint">{chairsRule}</p>}
      {hasShares && <p class="hint">{voteText('shares.own', { shares: t.number(you.weight) })}</p>}
      <details class="all-terms">
        <summary>{termText('allTerms')}</summary>
        <ul class="dots hint">
          {sentences.map((sentence) => (
            <li key={sentence}>{sentence}</li>
          ))}
        </ul>
      </details>
    </>
  )
}
