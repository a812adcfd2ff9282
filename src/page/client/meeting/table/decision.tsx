import type { JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { MinutesFacts } from '../../../../meeting/minutes/facts.ts'
import { answersOf } from '../../ballot/terms.ts'
import { termsLine } from '../../ballot/terms-line.ts'
import { rowsFor, Text } from '../../forms/terms/fields.tsx'
import { awaitsAnswer, type MajorityAnswer, withAnswer } from '../../forms/terms/asked-majority.ts'
import { leadToMajority } from '../../forms/terms/majority-question.tsx'
import { useIsJustShown } from '../desk/just-shown.ts'
import { DemandedCount } from './demanded-count.tsx'
import { rolesOf, termsToPut } from '../../forms/terms/terms.ts'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import { hasLostToRival, type Item } from '../../live/assembly/items.ts'
import { excess, tidy } from '../../live/prepared.ts'
import type { Command, Draft } from '../../live/protocol.ts'
import { agreementOn } from '../desk/agreement.ts'
import { Warning } from '../desk/heading.tsx'
import { Demanded } from '../desk/demands.tsx'
import { moverCommands, type TypedMovers } from './movers.ts'
import { annulmentFor, formerEntries, hasOtherVoters, isTypingUp, type TypedChange } from './change.ts'
import { rewordingCommands } from './further.ts'
import { HandCount } from './hand-count.tsx'
import type { State } from '../../live/state.ts'
import { GiveButton } from '../desk/buttons.tsx'
import { hasClauses, nextClauseOf, openAmendments } from '../desk/order.ts'
import { countIn } from '../hall/duties.ts'
import type { HandsRecorder } from './show-of-hands.ts'
import { t } from './texts.ts'
import { areWordsTooLong, maxWords, withCorrection } from '../../../../meeting/voting/words.ts'
import { FurtherDecision, TakeTogether, tickedTerms, ToClauses } from './sub-items.tsx'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { usualWords, wordedByChair } from '../desk/review.ts'
import { nextTerms } from '../desk/chosen.ts'
import { CorrectionField } from '../desk/approval.tsx'
import { MajorityCheck } from '../desk/majority-check.tsx'

/** What has been typed for an item's next decision. `whole` has a motion's words, and those that they were edited from. */
export type TypedDecision = TypedMovers &
  TypedChange &
  Readonly<{
    items?: number[] | undefined
    question?: string
    correction?: string
    majority?: MajorityAnswer
    hands?: readonly (number | null)[]
    whole?: { text: string; base: string }
  }>

/** Whether an item takes more than a show of hands on a motion. */
export function needsDesk(item: Item, state: State): boolean {
  const { kind, mode, manner } = nextTerms(state, item)
  const isOff = item.proposed || item.state === 'withdrawn' || item.state === 'postponed'
  const isAmended = item.amended || (!item.voted && openAmendments(state.agenda, item).length > 0)
  return (
    isOff ||
    isAmended ||
    item.vote !== undefined ||
    kind !== 'motion' ||
    mode === 'secret' ||
    manner === 'paper'
  )
}

/** A motion that has its words is put as it stands. */
export const isWorded = (item: Item, state: State): boolean =>
  usualWords(state, item) !== undefined || Boolean(item.draft?.['question'])

function questionOn(item: Item, typed: TypedDecision, state: State): Draft {
  const joint = tickedTerms(state, item, typed.items)
  if (joint) return { ...joint, roles: rolesOf(tidy(joint)), manner: 'hands' }
  const words = usualWords(state, item)
  const { text = words, ...terms } = nextTerms(state, item, termsToPut(item, state))
  // An edit is outdated once another clause is decided.
  const edited = typed.whole?.base === words ? typed.whole?.text : undefined
  const usual = item.kind === 'motion' ? item.title : ''
  const question = isWorded(item, state) ? terms.question : (typed.question ?? usual)
  return {
    ...terms,
    question,
    roles: rolesOf(tidy(terms)),
    manner: 'hands',
    ...wordedByChair(state, item),
    ...withCorrection(edited ?? text, typed.correction?.trim()),
  }
}

/** `isBesideVote`: another vote is open, so that this one can be typed, but not taken. */
export type DecisionProps = {
  state: State
  item: Item
  typed: TypedDecision
  recorder: HandsRecorder
  isBesideVote: boolean
  facts: MinutesFacts | undefined
  onType: (typed: TypedDecision) => void
  onUnfold: (item: Item) => void
  onDesk: () => void
}

type Entry = Readonly<{
  /** The vote on this item that is open. */
  poll: State['poll']
  terms: Draft
  isTooLong: boolean
  isBusy: boolean
  isOff: boolean
  /** Only another count can follow one that was annulled, unless that was mistyped. */
  wasCounted: boolean
  record: (tally: number[], isOfAll: boolean, put?: Command) => Promise<void>
}>

/** The decision as it is typed, and the way to record it. */
export function entryOf({ state, facts, item, typed, recorder, isBesideVote }: DecisionProps): Entry {
  const poll = isBesideVote ? null : state.poll
  const terms = withAnswer(state, questionOn(item, typed, state), typed.majority)
  const { question } = poll ?? tidy(terms)
  const isTooLong = excess(question, state.limits.question) > 0
  const isBusy = recorder.isBusy || (poll ? poll.id === state.result?.id : state.areTermsOutdated === true)
  const isUnfit = question === '' || isTooLong || terms.text?.trim() === '' || areWordsTooLong(terms)
  return {
    ...{ poll, terms, isTooLong, isBusy },
    isOff: isUnfit || isBusy || isBesideVote || state.phase.type !== 'in',
    wasCounted: formerEntries(item, facts, typed).some(
      ({ decision, annulled }) =>
        decision?.manner === 'hands' && !(annulled ? annulled.isMistyped : isTypingUp(state)),
    ),
    async record(tally, isOfAll, put = { type: 'newpoll', ...tidy(terms) }) {
      const movers = poll ? [] : await moverCommands(item, typed)
      if (!movers) return
      const steps: Command[] = [
        ...annulmentFor(state, typed),
        { type: 'goto', item: item.id },
        ...movers,
        ...rewordingCommands(state.agenda, item, tidy(terms), facts),
        put,
      ]
      recorder.record({ question, tally, isOfAll }, poll ? [] : steps)
    },
  }
}

export function Decision(props: DecisionProps): JSX.Element {
  const { state, item, typed, facts, onType, onUnfold } = props
  const { assembly, limits } = state
  const { poll, terms, isTooLong, isBusy, isOff, wasCounted, record } = entryOf(props)
  const [isCounting, setCounting] = useState(false)
  useLayoutEffect(() => setCounting(typed.hands !== undefined), [state.result?.id, typed.hands?.join()])
  const [backs, setBacks] = useState(0)
  const isHeld = useIsJustShown(backs || null) || isOff
  const { question, answers, roles } = poll ?? tidy(terms)
  const votes = countIn(state)?.size ?? (assembly ? assembly.present + assembly.represented : 0)
  const isWaiting = poll !== null && !isBusy
  const allInFavour = answers.map((_, n) => (n === roles?.indexOf('yes') ? votes : 0))
  const replaced = formerEntries(item, facts, typed).at(-1)
  const agreement = poll || wasCounted ? null : agreementOn(state, tidy(terms))
  const isUnanswered =
    !poll && question !== '' && awaitsAnswer(state, terms, isCounting ? 'counted' : 'unopposed')
  function decide(...entry: Parameters<Entry['record']>): void {
    if (isUnanswered) leadToMajority()
    else void record(...entry)
  }
  const demands = (
    <>
      <Demanded state={state} />
      {!poll && <DemandedCount key={state.result?.id} state={state} />}
    </>
  )
  const together = (
    <TakeTogether {...{ state, item, terms }} onChange={(items) => onType({ ...typed, items })} />
  )

  const toClauses = !terms.items && <ToClauses state={state} item={item} onNext={onUnfold} />
  const isClauseAhead = !poll && !terms.items && nextClauseOf(state.agenda, item) !== undefined

  if (item.separately && !poll && !terms.items)
    return (
      <div class="table-decision">
        {demands}
        {toClauses}
        {together}
      </div>
    )
  if ((item.voted || hasLostToRival(state.agenda, item)) && !poll && !terms.items)
    return (
      <div class="table-decision">
        {demands}
        <FurtherDecision
          {...{ state, item }}
          onAdded={onUnfold}
          words={typed.question ?? ''}
          onWrite={(words) => onType({ question: words })}
        />
        {together}
      </div>
    )
  return (
    <div class="table-decision" aria-busy={isBusy && state.phase.type === 'in'}>
      {demands}
      {toClauses}
      {together}
      {isWaiting ? (
        <p role="status" dir="auto">
          <b>{question}</b> {t('waiting', { n: votes })}
        </p>
      ) : terms.items ? null : hasClauses(state.agenda, item) ? (
        <Text
          id="table-words"
          label={ofDesk('words.text')}
          rows={rowsFor(terms.text ?? '')}
          value={terms.text ?? ''}
          fault={areWordsTooLong(terms) ? ofDesk('fault.long', { max: maxWords }) : null}
          onWrite={(text) => onType({ ...typed, whole: { text, base: usualWords(state, item) ?? '' } })}
        />
      ) : isWorded(item, state) ? (
        Boolean(item.draft?.['question']) && <p dir="auto">{question}</p>
      ) : (
        <Text
          id="table-question"
          label={t('decision')}
          value={terms.question}
          fault={isTooLong ? ofDesk('fault.long', { max: limits.question }) : null}
          onWrite={(text) => onType({ ...typed, question: text })}
        />
      )}
      {item.approves !== undefined && !isWaiting && !terms.items && !hasClauses(state.agenda, item) && (
        <CorrectionField
          value={typed.correction}
          onWrite={(correction) => onType({ ...typed, correction })}
        />
      )}
      {isUnanswered || (!poll && typed.majority) ? (
        <MajorityCheck {...{ state, terms }} onAnswer={(majority) => onType({ ...typed, majority })} />
      ) : (
        terms.majority &&
        terms.majority !== 'ordinary' && <p class="hint">{termsLine(terms, assembly?.rules)}</p>
      )}
      {item.outcome?.verdict === 'annulled' && !isTypingUp(state) && (
        <BoxAhead lead="box.annulled" when="otherOutcome" />
      )}
      {facts && replaced && hasOtherVoters(state, facts, replaced) && (
        <Warning>{t('change.attendance')}</Warning>
      )}
      {isCounting ? (
        <HandCount
          votes={votes}
          isOff={isOff}
          entered={typed.hands}
          answers={answersOf({ question, answers, roles })}
          onCount={(tally) => decide(tally, false)}
          onBack={() => {
            setCounting(false)
            setBacks(backs + 1)
          }}
        />
      ) : (
        <div class="row">
          <button
            type="button"
            class={isClauseAhead ? '' : 'main'}
            aria-disabled={isHeld}
            // Another button may be in the same place by the second click of a double click.
            onClick={({ detail }) => !isHeld && detail < 2 && decide(allInFavour, true)}
          >
            {t('allInFavour', { n: votes })}
          </button>
          {/* A vote that "All in favour" has opened was not asked for its majority. */}
          {!(isWaiting && poll.isMajorityChosen === false && awaitsAnswer(state, terms)) && (
            <button type="button" aria-disabled={isOff} onClick={() => setCounting(!isOff)}>
              {t('countHands')}
            </button>
          )}
          {agreement && (
            <button
              type="button"
              aria-disabled={isHeld}
              onClick={({ detail }) => !isHeld && detail < 2 && decide([], false, agreement)}
            >
              {t('agreed')}
            </button>
          )}
          {isWaiting && (
            <GiveButton
              state={state}
              command={{ type: 'abortpoll', poll: poll.id }}
              says={ofDesk('do.abort')}
              look="link"
            />
          )}
        </div>
      )}
    </div>
  )
}
