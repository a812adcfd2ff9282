import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { VoteData, WrittenResult } from '../../../meeting/long/data.ts'
import { Contained } from '../kit/contained.tsx'
import { Check } from '../kit/icons.tsx'
import { hasHandle, withKey } from '../kit/key.ts'
import { forgetDevice } from '../kit/key-cookie.ts'
import type { Result } from '../live/protocol.ts'
import { Decided, Vacancies } from '../ballot/decided.tsx'
import { Link, MainButton } from '../ballot/step.tsx'
import { answersOf } from '../ballot/terms.ts'
import { Reading, Terms, Times } from './about.tsx'
import { linkPath, listAddress } from './addresses.ts'
import { hasVoted, isPreview, type Row, isPresiding } from './answers.ts'
import { Comments } from './comments.tsx'
import { Nominations, OwnAnswer, ownIn } from './nominations.tsx'
import { Notices } from './notices.tsx'
import { PostalDuty } from './post.tsx'
import { Question, Stored } from './question.tsx'
import { SetupNote, type Signed } from './signed.tsx'
import { t } from './texts.ts'
import { Counted, Tracking } from './tracking.tsx'
import type { VoteProps } from './voting.tsx'
import { Footer } from '../ballot/footer.tsx'
import { eligibilitySentences } from '../ballot/eligibility.ts'
import { Seats } from '../ballot/seats.tsx'
import { Warnings } from '../ballot/warnings.tsx'
import { timeOf } from './times.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'
import { useRanked } from './use-ranked.ts'
import { statedNeeds } from './stated-needs.ts'
import { OwnLink } from './own-link.tsx'

/** A decision may have been worded before the reader's language was added. */
const inReadersLanguage = <Value,>(worded: Readonly<Record<string, Value>> = {}): Value | undefined =>
  worded[t.language] ?? worded['en']

type OverviewProps = VoteProps & {
  rows: readonly Row[]
  signed: Signed
  /** The tracking code of the last ballot from this device. */
  tracker: string | null
  takeBack: JSX.Element
  /** Null if nothing can be answered or changed. */
  onChange: (() => void) | null
}

/** The page while there is nothing to mark: where the vote stands, what is stored, and what came of it. */
export function Overview({
  rows,
  signed,
  tracker,
  takeBack,
  onChange,
  ...props
}: OverviewProps): JSX.Element {
  const { client, data, visit } = props
  const { phase, kind, you, results, secret } = data
  const isBefore = phaseHas(phase, 'isUnopened')
  const isVoter = you.hasVote && !isPreview(data)
  const isOnlineVoter = isVoter && secret?.envelope !== 'opened'
  const left = secret ? 0 : rows.filter(({ lock, stored }) => lock === null && !stored).length
  const hasTick = phaseHas(phase, 'takesAnswers') && hasVoted(data)
  const [word, ...more] = standingOf(data, rows)
  // This is decided once, so that no form moves away while it is used.
  const [nominatedIn] = useState(() => data.questions.flatMap(({ item }) => (ownIn(data, item) ? item : [])))
  const visitHints = [
    ...(visit && !visit.home ? [t('visit.about')] : []),
    ...(visit && secret && hasVoted(data) ? [t('visit.tracker')] : []),
  ]
  return (
    <>
      <div class="state">
        {hasTick && (
          <span class="cast-tick">
            <Check />
          </span>
        )}
        <p class="cast-word" role="status">
          {word}
        </p>
      </div>
      {hasTick && <p dir="auto">{you.name}</p>}
      {data.questions.map(
        (one) => nominatedIn.includes(one.item) && <OwnAnswer key={one.item} {...props} question={one} />,
      )}
      {more.length > 0 && <p>{more.join(' ')}</p>}
      {phase === 'collecting' && data.terms.byPost && you.isInCharge && (
        <Contained>
          <PostalDuty client={client} data={data} />
        </Contained>
      )}
      {secret?.envelope && secret.stage !== 'abandoned' && <p>{t(`envelope.${secret.envelope}`)}</p>}
      {results && secret?.stage === 'done' && (isOnlineVoter || secret.hasVoted || tracker) && (
        <Contained>
          <Counted hasVoted={secret.hasVoted} sent={tracker} signed={signed} />
        </Contained>
      )}
      {left > 0 && <p class="notice">{t('review.left', { n: left })}</p>}
      {!results && <Notices data={data} isFolded={!!secret?.cast} />}
      <Times client={client} data={data} />
      {takeBack}
      {secret?.cast && !results && (
        <Tracking key={secret.cast.code} client={client} cast={secret.cast} isOpen={Boolean(visit)} />
      )}
      {!hasTick && <Reading data={data} item={null} text={data.text} />}
      {rows.map((row) => {
        const { question } = row
        const result = results?.find(({ item }) => item === question.item)
        return (
          <Question key={question.item} data={data} question={question}>
            <Reading data={data} item={question.item} text={question.text} />
            {result && (
              <Seats answers={question.answers} result={result}>
                <Outcome question={question} result={result} />
              </Seats>
            )}
            {result && (
              <Warnings
                warnings={inReadersLanguage(data.warnings?.[result.poll]) ?? []}
                remark={inReadersLanguage(data.actRemarks?.[result.poll])}
              />
            )}
            {isBefore && question.nominees ? (
              <Nominations
                {...props}
                question={question}
                isAnsweredAbove={nominatedIn.includes(question.item)}
              />
            ) : isBefore || (!result && (!isVoter || (secret && !secret.hasVoted))) ? (
              <p class="hint" dir="auto">
                {answersOf(question).join(' · ')}
                <br />
                {statedNeeds(question)}
              </p>
            ) : (
              !secret && (isVoter || row.stored) && <Stored row={row} />
            )}
          </Question>
        )
      })}
      <Vacancies vote={data} />
      {results && <Notices data={data} />}
      {hasTick && <Reading data={data} item={null} text={data.text} />}
      <SetupNote signed={signed} data={data} />
      {secret && results && (
        <p class="step-links">
          <a class="link" href={`${linkPath}/election.bel`} download="">
            {t('secret.archive')}
          </a>
          {secret.hasProofs && (
            <a class="link" href={`${linkPath}/election.proofs.json`} download="">
              {t('secret.proofs')}
            </a>
          )}
          <a class="link" href={`${linkPath}/check`}>
            {t('secret.check')}
          </a>
        </p>
      )}
      {phaseHas(phase, 'invites') && <Terms data={data} />}
      <Comments {...props} />
      {!isPreview(data) && (
        <p class="step-links">
          <a class="link" href={visit?.home ?? listAddress}>
            {t('list')}
          </a>
          {kind === 'advance' && onChange && (
            <a class="link" href={linkPath}>
              {t('meeting')}
            </a>
          )}
          {!visit && hasHandle() && (
            <Link onPress={() => void forgetDevice(withKey(linkPath))}>{t('visit.forget')}</Link>
          )}
        </p>
      )}
      {!isPreview(data) && !visit && <OwnLink />}
      {(onChange || visit || results || kind === 'advance') && (
        <Footer class="step-foot">
          {visitHints.length > 0 && <p class="hint">{visitHints.join(' ')}</p>}
          {onChange && (
            <MainButton
              look={left > 0 ? 'main' : 'other'}
              label={t(left > 0 ? 'stored.rest' : secret ? 'secret.voteAgain' : 'stored.change')}
              onPress={onChange}
            />
          )}
          {results && (
            <a class="big" href={`${linkPath}/minutes?form=short`}>
              {t('minutes')}
            </a>
          )}
          {kind === 'advance' && !onChange && !isPreview(data) && (
            <a class="big" href={linkPath}>
              {t('meeting')}
            </a>
          )}
          {visit && (
            <MainButton
              look={left > 0 || results ? 'other' : 'main'}
              label={t(visit.home ? 'visit.signOut' : 'visit.done')}
              onPress={visit.end}
            />
          )}
        </Footer>
      )}
    </>
  )
}

/** Where the vote stands for this member: a few words, and sentences that explain them. */
function standingOf(data: VoteData, rows: readonly Row[]): string[] {
  const { phase, kind, you, answers, secret, calledOff } = data
  const stage = secret?.stage
  const noVote = you.hasVote || isPreview(data) ? [] : [t('noVote.more'), ...eligibilitySentences(data.terms)]
  const mayHavePosted =
    secret?.envelope !== undefined || (data.terms.byPost && phase !== 'counting' && phase !== 'counted')
  const own = hasVoted(data)
    ? [t('stored.stays')]
    : secret && you.hasVote && !mayHavePosted
      ? [t('secret.none')]
      : []
  const isNominating = data.now < (data.nominationsUntil ?? data.now)
  const isOverdue = stage === 'keys' && Date.parse(data.now) >= Date.parse(data.opens)
  if (calledOff !== null) return [t('calledOff'), t('calledOff.more', { reason: calledOff })]
  if (stage === 'abandoned') return [t('over'), t('secret.abandoned')]
  switch (phase) {
    case 'draft':
      return [t('waiting'), t('draft.more')]
    case 'waiting':
      return [
        t(isNominating ? 'nominations.call' : 'waiting'),
        ...(isOverdue ? [t('secret.keys')] : []),
        ...noVote,
      ]
    case 'interrupted':
      return [t('interrupted'), t('interrupted.more'), ...own]
    case 'collecting':
      return [t('over'), ...(data.terms.byPost ? [t('awaitsPost')] : []), ...own]
    case 'counted':
      return [t('over'), t('unannounced', { until: timeOf(data.heldUntil ?? data.now) }), ...own]
    case 'counting':
      return [
        t('over'),
        t(stage === 'shuffling' || stage === 'decrypting' ? 'secret.tellers' : 'counting.more'),
        ...own,
      ]
    case 'over':
      return kind === 'advance'
        ? [t('over.advance'), ...(data.questions.length > 0 ? [t('over.advanceMore')] : [])]
        : [t('over')]
    case 'open':
      if (answers.length > 0 && answers.every(({ way }) => way === 'paper'))
        return [t('stored.onPaper'), t('stored.onPaperMore')]
      if (hasVoted(data)) return [t('stored'), ...(isPresiding(data) ? [t('casting')] : [])]
      return rows.length === 0 ? [t('noQuestions')] : [t('noVote'), ...noVote]
  }
}

type OutcomeProps = { question: Row['question']; result: WrittenResult }

function Outcome({ question, result: { poll, outcome, census, invalid = 0 } }: OutcomeProps): JSX.Element {
  const result: Result = {
    ...question,
    id: poll,
    tally: outcome.tally,
    outcome,
    census,
    invalid,
    ending: 'time',
  }
  const ranked = outcome.election?.ranked
  const part = useRanked([question])
  const perPaper = census.shares?.perPaper
  return (
    <Contained>
      <Decided result={result} isFinal>
        {perPaper && <p class="hint">{t('result.perPaper', { shares: t.number(perPaper) })}</p>}
        {ranked && part && (
          <part.Ranked isFolded result={result} count={ranked} blt={`${linkPath}/ballots/${poll}.blt`} />
        )}
      </Decided>
    </Contained>
  )
}
