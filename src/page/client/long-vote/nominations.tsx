import type { ComponentChildren, JSX } from 'preact'
import {
  longLimits,
  lacksBackers,
  type Nominee,
  type SentCandidacy,
  type VoteData,
  type WrittenQuestion,
} from '../../../meeting/long/data.ts'
import { useKept } from '../kit/kept.ts'
import { ClippedText } from '../ballot/clipped-text.tsx'
import { MainButton, TypedText } from '../ballot/step.tsx'
import { Deadline } from './about.tsx'
import { isPreview } from './answers.ts'
import type { Change, Fate } from './client.ts'
import { Refused, useSending } from './sending.tsx'
import { t } from './texts.ts'
import { endOf } from './times.ts'
import { Nominate, type NominationsProps, Seconding } from './nominating.tsx'
import { Backers, LimitedText, words } from '../ballot/participation.tsx'
import { AskDialog } from '../kit/dialog.tsx'
import { useState } from 'preact/hooks'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'
import { nominationRules } from '../../../meeting/voting/term-words.ts'
import { fits } from '../kit/limited.tsx'

type ListProps = { nominees: readonly Nominee[]; below?: (nominee: Nominee) => ComponentChildren }

const NomineeList = ({ nominees, below }: ListProps): JSX.Element => (
  <ul class="nominees">
    {nominees.map((one) => (
      <li key={one.member ?? one.name}>
        <b dir="auto">{one.name}</b> {!one.stands && <span class="badge plain">{t('nominee.asked')}</span>}
        {one.statement !== '' && (
          <ClippedText lines={4}>
            <TypedText text={one.statement} />
          </ClippedText>
        )}
        {below?.(one)}
      </li>
    ))}
  </ul>
)

/** What the candidates say, in the order of the ballot. */
export function Statements({ question }: { question: WrittenQuestion }): JSX.Element | null {
  const { nominees = [], answers } = question
  const written = nominees
    .filter(({ stands, statement }) => stands && statement !== '')
    .sort((one, other) => answers.indexOf(one.name) - answers.indexOf(other.name))
  return written.length === 0 ? null : (
    <details>
      <summary>{t('statements', { n: written.length })}</summary>
      <NomineeList nominees={written} />
    </details>
  )
}

type Deadlines = Record<'until' | 'last', string> & Record<'isOpen' | 'mayAccept', boolean>

/** Nominating ends at `until`, and accepting at `last`. */
function deadlinesOf({ data, question }: NominationsProps): Deadlines {
  const until = data.nominationsUntil ?? data.opens
  const last = data.acceptUntil ?? until
  const isBefore = (end: string): boolean =>
    question.answers.length === 0 && Date.parse(data.now) < Date.parse(end)
  return { until, last, isOpen: isBefore(until), mayAccept: isBefore(last) }
}

function mayAnswer(props: NominationsProps): boolean {
  const { data, question } = props
  const { isOpen, mayAccept } = deadlinesOf(props)
  // A member without a vote can still be nominated, and accept.
  const isAsked = !data.you.mayNotStand && (data.you.hasVote || data.terms.standingGroup !== undefined)
  const isInTime = ownIn(data, question.item) ? mayAccept : isOpen && isAsked
  return isInTime && (phaseHas(data.phase, 'isScheduled') || isPreview(data))
}

/** A nominee's own answer, with which their page begins. */
export const OwnAnswer = (props: NominationsProps): JSX.Element | null =>
  mayAnswer(props) ? <Candidacy {...props} isNamed /> : null

/** Who stands in an election that has not opened, and the member's own candidacy while that can change. */
export function Nominations({
  isAnsweredAbove,
  ...props
}: NominationsProps & { isAnsweredAbove?: boolean }): JSX.Element {
  const { client, data, question } = props
  const { until, last, isOpen, mayAccept } = deadlinesOf(props)
  const mayBack = isOpen && phaseHas(data.phase, 'isScheduled') && data.you.hasVote && !isPreview(data)
  const { nominees = [] } = question
  const rules = nominationRules(data.terms, words).join(' ')
  // The deadline and the rules are the same for all offices.
  const isFirst = data.questions.find((one) => one.nominees)?.item === question.item
  const backing = (nominee: Nominee): JSX.Element => (
    <>
      <Backers nominee={nominee} terms={data.terms} />
      {mayBack && <Seconding {...props} nominee={nominee} />}
    </>
  )
  return (
    <>
      {!isFirst ? null : isOpen ? (
        <Deadline client={client} at={until} words={t('nominations.until', { until: endOf(until) })} />
      ) : mayAccept ? (
        <Deadline client={client} at={last} words={words('acceptUntil', { until: endOf(last) })} />
      ) : (
        <p class="hint">{t('nominations.over')}</p>
      )}
      {isFirst && rules !== '' && <p class="hint">{rules}</p>}
      <p>{t('nominations.seats', { seats: question.election?.seats ?? 1 })}</p>
      {nominees.length > 0 ? (
        <NomineeList nominees={nominees} below={backing} />
      ) : (
        <p>{t('nominations.none')}</p>
      )}
      {!isAnsweredAbove && mayAnswer(props) && <Candidacy {...props} />}
      {mayBack && <Nominate {...props} />}
    </>
  )
}

export const ownIn = ({ questions, you }: VoteData, item: number): Nominee | undefined =>
  questions.find((one) => one.item === item)?.nominees?.find(({ member }) => member === you.id)

/** Names the change that it follows, so that a request which the network has held up cannot undo a later one. */
function changeOf({ candidacies }: VoteData, body: SentCandidacy, fateIn: Change['fateIn']): Change {
  const replaces = candidacies.find(({ item }) => item === body.item)?.at ?? null
  return { route: 'vote.candidacy', body: { ...body, replaces }, fateIn }
}

function standsIn({ questions, you }: VoteData, item: number): boolean {
  const { nominees = [], election } = questions.find((one) => one.item === item) ?? {}
  return nominees.some(
    ({ member, stands }, n) => member === you.id && stands && !election?.withdrawn?.includes(n),
  )
}

/** Lets a candidate withdraw once the nominations have ended. */
export function Withdrawal({
  client,
  data,
  question: { item, question },
}: NominationsProps): JSX.Element | null {
  const [isAsking, setAsking] = useState(false)
  const { state, refusal, send } = useSending(client)
  const { phase, now, opens } = data
  const isPossible = phaseHas(phase, 'isScheduled')
    ? now >= (data.acceptUntil ?? opens)
    : phaseHas(phase, 'isRunning')
  if (!isPossible || !standsIn(data, item)) return null
  const withdraw = (): void =>
    void send(
      changeOf(data, { item, stands: false, statement: '' }, (later) =>
        standsIn(later, item) ? 'missing' : 'stored',
      ),
    )
  return (
    <>
      <p class="notice" dir="auto">
        {t('withdrawal', { question })}{' '}
        {state === 'idle' ? (
          <button type="button" class="link" onClick={() => setAsking(true)}>
            {t('candidacy.withdraw')}
          </button>
        ) : (
          t(`candidacy.${state}`)
        )}
      </p>
      <Refused refusal={refusal} />
      {isAsking && (
        <AskDialog
          title={question}
          yes={t('candidacy.withdraw')}
          no={t('candidacy.keep')}
          onYes={withdraw}
          onClose={() => setAsking(false)}
        >
          <p>{t('withdrawal.about')}</p>
        </AskDialog>
      )}
    </>
  )
}

/** The server takes control characters out of a statement. */
const lettersOf = (text: string): string =>
  text
    .replace(/[\v\f\u0085]/g, '\n')
    .replace(/(?!\n)[\p{C}\ufffd]/gu, '')
    .trim()

function candidacyOf(
  data: VoteData,
  item: number,
  isChanged: boolean,
): 'none' | 'out' | 'asked' | 'unsaved' | 'unbacked' | 'unseconded' | 'stands' {
  const own = ownIn(data, item)
  if (!own) return data.candidacies.some((one) => one.item === item) ? 'out' : 'none'
  if (!own.stands) return 'asked'
  if (isChanged) return 'unsaved'
  if (!lacksBackers(data.terms, own)) return 'stands'
  return data.terms.needsProposer ? 'unbacked' : 'unseconded'
}

function Candidacy({
  client,
  vault,
  data,
  question: { item, question },
  isNamed,
}: NominationsProps & { isNamed?: true }): JSX.Element {
  const own = ownIn(data, item)
  const [isAsking, setAsking] = useState(false)
  const [isComingForward, setComingForward] = useState(false)
  const [typed, type] = useKept<string | null>(vault, `statement.${item}`, null)
  const { state, refusal, send } = useSending(client)
  const statement = typed ?? own?.statement ?? ''
  const isTooLong = !fits(statement, longLimits.statement)
  const isIdle = state === 'idle' && !isPreview(data)
  const stands = own?.stands === true

  const declare = async (body: SentCandidacy): Promise<void> => {
    const fateIn = (now: VoteData): Fate => {
      const stored = ownIn(now, item)
      const isAsSent = stored?.stands && lettersOf(stored.statement) === lettersOf(body.statement)
      if (body.stands ? isAsSent : !stored) return 'stored'
      return JSON.stringify(stored) === JSON.stringify(own) ? 'missing' : 'overtaken'
    }
    // Whoever withdraws keeps their text on this device, in case that was a slip.
    if (await send(changeOf(data, body, fateIn))) type(body.stands ? null : statement)
  }
  const stand = (): void => void declare({ item, stands: true, statement: statement.trim() })
  const withdraw = (): void => void declare({ item, stands: false, statement: '' })
  const isChanged = !stands || statement.trim() !== own.statement
  return (
    <div class="candidacy">
      {isNamed && <h2 dir="auto">{question}</h2>}
      <p role="status">
        <b>
          {state === 'idle'
            ? t(`candidacy.${candidacyOf(data, item, isChanged)}`)
            : t(state === 'stuck' ? 'candidacy.stuck' : 'candidacy.sending')}
        </b>
      </p>
      <LimitedText
        label={t('candidacy.statement')}
        text={statement}
        max={longLimits.statement}
        isBusy={state !== 'idle'}
        onType={type}
      />
      <Refused refusal={refusal} />
      <div class="row">
        <MainButton
          look={data.questions.filter((one) => one.nominees).length > 1 ? 'other' : 'main'}
          label={t(stands ? 'candidacy.save' : own ? 'candidacy.accept' : 'candidacy.stand')}
          onPress={isIdle && isChanged && !isTooLong ? (own ? stand : () => setComingForward(true)) : null}
        />
        {own && (
          <MainButton
            look="other"
            label={t(stands ? 'candidacy.withdraw' : 'candidacy.decline')}
            onPress={!isIdle ? null : own.proposer || own.seconders ? () => setAsking(true) : withdraw}
          />
        )}
      </div>
      {isComingForward && (
        <AskDialog
          title={t('candidacy.stand')}
          yes={t('backing.yes')}
          no={t('backing.no')}
          isHarmless
          onYes={stand}
          onClose={() => setComingForward(false)}
        >
          <p>{t('candidacy.about', { question })}</p>
        </AskDialog>
      )}
      {isAsking && (
        <AskDialog
          title={t(stands ? 'candidacy.withdraw' : 'candidacy.decline')}
          yes={t('backing.yes')}
          no={t('backing.no')}
          onYes={withdraw}
          onClose={() => setAsking(false)}
        >
          <p>{t('candidacy.ends')}</p>
        </AskDialog>
      )}
    </div>
  )
}
