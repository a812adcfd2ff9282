import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { maxNames } from '../../../../meeting/voting/marks.ts'
import { isRanked } from '../../../../meeting/voting/ranks.ts'
import type { Item } from '../../live/assembly/items.ts'
import { MemberPicker } from '../member-picker.tsx'
import { excess, faultOf } from '../../live/prepared.ts'
import type { Draft } from '../../live/protocol.ts'
import { Chosen } from './chosen.tsx'
import { ClassFields } from './class-fields.tsx'
import { ElectionFields, OfficeField, RareElectionFields } from './election-fields.tsx'
import { List, Tick } from '../choice-fields.tsx'
import { Text } from './fields.tsx'
import { MajorityField } from './majority-field.tsx'
import {
  type FormState,
  type Kind,
  secretMinutes,
  untilEnded,
  withKind,
  withMethod,
  withMode,
  withRunOff,
} from './terms.ts'
import './terms-form.css'
import { t } from './texts.ts'
import { MannerField } from './manner-field.tsx'
import type { Together } from './terms.ts'
import { barredByName, withGroups } from '../../../../secretariat/group-data.ts'

type FormProps = {
  /** The prefix of the fields' ids. */
  id: string
  state: FormState
  /** The item that the question decides, if any. */
  item?: Pick<Item, 'kind' | 'candidates'> | undefined
  terms: Draft
  /** `terms` with the mode that is proposed. Only the fields for the mode pass that on, as it is then chosen. */
  proposed?: Draft
  /** Set if the election's names are voted on as one. */
  together?: Together | undefined
  /** Whether each name gets a yes or a no. The method that was prepared returns if another name is added. */
  isEach?: boolean
  /**
   * Set in a vote without a meeting, whose time and secrecy are the same for all its questions. `majority`: the words for
   * the one that it gives its motions. Its own form asks for the wording, and for names or choices. `isShared`: the
   * terms are those of a list of offices.
   */
  written?: { majority: string | undefined; isShared?: true }
  /** The fields for the words that are put. */
  words?: { belowQuestion: JSX.Element; belowAnswers: JSX.Element }
  /** The question on the majority, which then has no field among the other terms. */
  majorityQuestion?: JSX.Element | undefined
  /** Set before a count. The terms are then folded away behind this sentence. */
  summary?: string | undefined
  /** What stands above the terms, and is folded with them. */
  children?: ComponentChildren
  onChange: (terms: Draft, isMethodChosen?: boolean) => void
}

const usualMinutes = [1, 2, 3, 5, 10, 15, 30, 60, untilEnded]

/** The one form for every question: its wording, what it needs, who sees the votes, who is barred, and its time. */
export function TermsForm(props: FormProps): JSX.Element | null {
  const { id, state, item, terms, proposed = terms, together, isEach = false, written, onChange } = props
  const { assembly, limits } = state
  const { majorityQuestion, summary } = props
  const [isUnfolded, unfold] = useState(!summary)
  const form = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (summary && isUnfolded) form.current?.scrollIntoView({ block: 'end' })
  }, [isUnfolded])
  if (!assembly) return null
  const { rules } = assembly
  const { kind = 'plain', election, barred = [] } = terms
  const { mode, manner, minutes } = proposed
  const how = { ...props, terms: proposed }
  const isDecided = kind !== 'plain'
  const isCounted = isDecided && together !== 'acclamation'
  const shown = election && isEach ? withMethod(terms, 'each', election.seats) : terms
  const least = isDecided && mode === 'secret' ? secretMinutes : 1
  const times = Array.from(new Set([...usualMinutes, minutes]))
    .filter((one) => one === minutes || (one >= least && one <= limits.minutes))
    .sort((a, b) => a - b)
  const hasAnswers = written
    ? kind === 'motion'
    : item?.kind !== 'election' || Boolean(terms.repeats) || item.candidates.length === 0
  const time = (
    <List
      id={`${id}-minutes`}
      label={t('form.time')}
      value={String(minutes)}
      options={times.map((n) => [
        String(n),
        n === untilEnded ? t('form.untilEnded') : t('form.minutes', { n }),
      ])}
      isWrapped
      onChange={(chosen) => onChange({ ...terms, minutes: Number(chosen) })}
    />
  )
  const isAskedApart = written ? kind === 'motion' : majorityQuestion !== undefined
  const fields = (
    <>
      {props.children}
      {isCounted && isInHall(how) && <MannerField {...how} />}
      {isCounted && !manner && !written && <Modes {...how} hasSecret={rules.secretVotes === true} />}
      {election && (
        <ElectionFields
          id={id}
          rules={rules}
          isEach={isEach}
          terms={terms}
          election={election}
          hasMethod={!together}
          isShared={written?.isShared === true}
          onChange={onChange}
        />
      )}
      {isCounted && !isAskedApart && !isRanked(shown.election?.method) && (
        <MajorityField
          id={`${id}-majority`}
          rules={rules}
          terms={shown}
          inherited={written?.majority}
          isAskedLater={kind === 'motion' && item?.kind !== 'amendment'}
          onChange={({ majority = null }) => onChange(withRunOff({ ...terms, majority }, rules))}
        />
      )}
      <div class="terms-pair">
        {!written && (!isDecided || (isCounted && !manner)) && time}
        {isDecided && (
          <MemberPicker
            state={state}
            label={t('form.barred')}
            but={barred}
            onPick={({ id }) => onChange({ ...terms, barred: [...barred, id] })}
          />
        )}
      </div>
      {isDecided && (
        <Chosen
          state={state}
          members={barredByName(terms)}
          labelOf={(name) => t('form.unbar', { name })}
          onChange={(left) =>
            onChange(
              withGroups(
                { ...terms, barred: [...left, ...(terms.barredGroup?.members ?? [])] },
                state.members.groups ?? [],
              ),
            )
          }
        />
      )}
      {hasAnswers && <Answers {...props} />}
      {props.words?.belowAnswers}
      {election && item && <OfficeField id={id} terms={terms} onChange={onChange} />}
      {isCounted && mode === 'secret' && <Tellers terms={proposed} onChange={onChange} />}
      {isDecided && kind !== 'motion' && <RareTerms {...props} />}
    </>
  )
  const hasFields = isUnfolded || !summary || faultInAnswers(terms, limits) !== null
  return (
    <div class="terms-form" ref={form}>
      {written ? (
        !written.isShared && <KindField {...props} />
      ) : (
        <Wording {...props} label={t('form.question')} />
      )}
      {props.words?.belowQuestion}
      {majorityQuestion}
      {summary && (
        <p class="hint terms-sentence">
          {summary}{' '}
          <button type="button" class="link" aria-expanded={hasFields} onClick={() => unfold(!isUnfolded)}>
            {t('terms.change')}
          </button>
        </p>
      )}
      {hasFields && fields}
    </div>
  )
}

export function Wording({
  id,
  state: { limits },
  terms,
  label,
  onChange,
}: FormProps & { label: string }): JSX.Element {
  return (
    <Text
      id={`${id}-question`}
      label={label}
      value={terms.question}
      fault={excess(terms.question, limits.question) > 0 ? t('fault.long', { max: limits.question }) : null}
      onWrite={(question) => onChange({ ...terms, question })}
    />
  )
}

/** Unless a meeting checks members in, the ways to vote in the hall are folded away. */
const isInHall = ({ state, terms }: Pick<FormProps, 'state' | 'terms'>): boolean =>
  Boolean(terms.manner ?? state.hall?.hall?.checkedIn)

function Modes({ id, terms, onChange, hasSecret }: FormProps & { hasSecret: boolean }): JSX.Element {
  const { mode = 'named' } = terms
  return (
    <fieldset class="terms-modes">
      <legend class="hidden">{t('form.mode')}</legend>
      {(['named', 'hidden', 'secret'] as const).map((one) => (
        <label key={one}>
          <input
            type="radio"
            name={`${id}-mode`}
            checked={one === mode}
            disabled={one === 'secret' && !hasSecret}
            onChange={() => onChange(withMode(terms, one))}
            // A press on what is only proposed makes it the choice.
            onClick={() => one === mode && onChange(withMode(terms, one))}
          />
          {t(one === 'secret' && !hasSecret ? 'mode.noSecret' : `mode.${one}`)}
        </label>
      ))}
    </fieldset>
  )
}

/** What is wrong with the answers or names, as long as there are any. */
function faultInAnswers(terms: Draft, limits: FormState['limits']): string | null {
  const fault = faultOf({ ...terms, question: '?', minutes: 1 }, limits)
  if (!fault || terms.answers.every((text) => text.trim() === '')) return null
  if (fault.type === 'long') return t('fault.long', { max: limits.answer })
  if (fault.type === 'equal' || fault.type === 'roles' || fault.type === 'abstain')
    return t(`fault.${fault.type}`)
  const [min, max] = terms.election ? [1, maxNames] : [2, limits.answers]
  return t('fault.count', { min, max })
}

function KindField({ id, state, item, terms, written, onChange }: FormProps): JSX.Element {
  const kinds: Kind[] = ['motion', 'choice']
  if (item?.kind !== 'motion') kinds.push('election')
  if (item?.kind !== 'motion' && !written) kinds.push('plain')
  return (
    <List
      id={`${id}-kind`}
      label={t('form.kind')}
      value={terms.kind ?? 'plain'}
      options={kinds.map((one) => [one, t(`kind.${one}`)])}
      onChange={(chosen) =>
        onChange(withKind(written ? { ...terms, majority: null } : terms, chosen, state.assembly?.rules))
      }
    />
  )
}

export function AnswerLines({ id, state, terms, onChange }: FormProps): JSX.Element {
  const { kind, answers } = terms
  return (
    <Text
      id={`${id}-answers`}
      label={t(kind === 'election' ? 'form.names' : kind === 'motion' ? 'form.roles' : 'form.answers')}
      rows={Math.min(12, Math.max(3, answers.length))}
      value={answers.join('\n')}
      fault={faultInAnswers(terms, state.limits)}
      // The roles of a repeated motion belong to its answers as they were.
      onWrite={(text) => onChange({ ...terms, answers: text.split('\n'), roles: null })}
    />
  )
}

/** The kind of question and its answers. They are folded away for a motion, which nearly always has the usual three. */
function Answers(props: FormProps): JSX.Element {
  const { id, state, item, terms, proposed = terms, written, onChange } = props
  const [hadClass] = useState(Boolean(terms.class ?? terms.barredGroup))
  const { kind = 'plain', answers } = terms
  const fault = faultInAnswers(terms, state.limits)
  // An election item takes its names from its candidates, so a second place for them is not on show.
  const isFolded = (kind === 'motion' && !hadClass) || (item?.kind === 'election' && answers.length === 0)
  const isKindFixed =
    item?.kind === 'election' ||
    item?.kind === 'amendment' ||
    terms.purpose === 'clause' ||
    terms.items !== undefined
  return (
    <details open={!isFolded || fault !== null || undefined}>
      <summary>
        {t(written ? 'form.rare' : kind === 'election' ? 'form.namesTitle' : 'form.answersTitle')}
      </summary>
      {kind !== 'plain' && !written && !isInHall({ state, terms: proposed }) && (
        <MannerField id={id} state={state} terms={proposed} onChange={onChange} />
      )}
      {!written && !isKindFixed && <KindField {...props} />}
      <AnswerLines {...props} />
      {/* A phone has no room for another row between a motion's terms and its ballot. */}
      {kind === 'motion' && (written ? <ClassFields {...props} /> : <RareTerms {...props} />)}
    </details>
  )
}

/** They are folded away, unless the question came with one of them. */
function RareTerms(props: FormProps): JSX.Element {
  const { id, terms, onChange } = props
  const { election } = terms
  const [isSet] = useState(
    !props.written?.isShared &&
      Boolean(
        terms.class ??
        terms.barredGroup ??
        election?.leastCast ??
        (election?.reopen || election?.dropsLast || election?.openTie),
      ),
  )
  return (
    <details open={isSet || undefined}>
      <summary>{t('form.rare')}</summary>
      {election && (
        <RareElectionFields
          id={id}
          terms={terms}
          election={election}
          hasRunOff={!props.written}
          onChange={onChange}
        />
      )}
      <ClassFields {...props} />
    </details>
  )
}

function Tellers({ terms, onChange }: Pick<FormProps, 'terms' | 'onChange'>): JSX.Element {
  const { seal, signers, ...open } = terms
  const isPatterned = terms.election !== undefined && terms.election.method !== 'single'
  return (
    <details>
      <summary>{t(seal ? 'form.tellersSealed' : 'form.tellers')}</summary>
      <Tick
        value={seal !== undefined}
        onChange={(on) => onChange(on ? { ...open, seal: 'tellers' } : open)}
        label={t('form.seal')}
      />
      <p class="hint">{t('form.sealMore')}</p>
      {seal && (
        <>
          <Tick
            value={signers === true}
            onChange={(on) => onChange({ ...open, seal, ...(on && { signers: on }) })}
            label={t('form.signers')}
          />
          <p class="hint">{t('form.signersMore')}</p>
        </>
      )}
      <p class="hint">{t('form.secretLimits')}</p>
      {isPatterned && <p class="hint">{t('form.pattern')}</p>}
    </details>
  )
}
