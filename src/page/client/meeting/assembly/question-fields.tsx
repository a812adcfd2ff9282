import type { JSX } from 'preact'
import { isRanked } from '../../../../meeting/election/ranks.ts'
import { nameOf, nowAndNext } from '../agenda/strip.tsx'
import type { Draft } from '../protocol.ts'
import type { State } from '../state.ts'
import { Cross } from '../../kit/icons.tsx'
import { ElectionFields, withMethod } from '../election/fields.tsx'
import { usualAnswers } from '../words.ts'
import { MajorityField } from './majority-field.tsx'
import { MemberField, nameIn } from './person-field.tsx'
import type { Mode, QuestionDraft, Rules } from './protocol.ts'
import { Select } from './select.tsx'
import { words } from './words.ts'

/** The defaults for a new question. */
export const firstQuestion: QuestionDraft = {
  kind: 'motion',
  mode: 'named',
  roles: null,
  majority: null,
  barred: [],
  repeats: null,
  anyway: false,
}

/** The available voting modes: secret votes only if the rules allow them. */
const modesOf = ({ secretVotes }: Rules): readonly Mode[] =>
  secretVotes ? ['named', 'hidden', 'secret'] : ['named', 'hidden']

type FieldsProps = { state: State; draft: Draft; onChange: (draft: Draft) => void }

/** The form fields for a question's kind and decision rule. */
export function QuestionFields({ state, draft, onChange }: FieldsProps): JSX.Element | null {
  const rules = state.assembly?.rules
  if (!rules) return null
  const { kind = 'plain' } = draft
  return (
    <>
      <Select
        id="question-kind"
        label={words.kind}
        chosen={kind}
        options={Object.entries(words.kinds)}
        onChoose={(chosen) => onChange(withKind(draft, chosen, rules, usualAnswers()))}
      />
      <p class="hint">{words.kindsMore[kind]}</p>
      {kind !== 'plain' && <DecisionFields id="question" state={state} draft={draft} onChange={onChange} />}
      {kind !== 'plain' && <ItemField state={state} draft={draft} onChange={onChange} />}
    </>
  )
}

/** A question belongs to the item under way, unless the chair says that it is a side question. */
function ItemField({ state: { agenda }, draft, onChange }: FieldsProps): JSX.Element | null {
  const { item: id, ...rest } = draft
  const item = agenda.find((one) => one.id === id) ?? nowAndNext(agenda).now
  if (!item) return null
  return (
    <label class="choice">
      <input
        type="checkbox"
        checked={id !== null}
        onChange={({ currentTarget }) => onChange(currentTarget.checked ? rest : { ...rest, item: null })}
      />
      {words.review.belongsTo(nameOf(item))}
    </label>
  )
}

/** The fields for a question's majority, voting mode and barred members. `id` is the prefix of their ids. */
export function DecisionFields({
  id,
  state,
  draft,
  onChange,
}: FieldsProps & { id: string }): JSX.Element | null {
  const rules = state.assembly?.rules
  if (!rules) return null
  const { kind, mode = 'named', barred = [] } = draft
  return (
    <>
      {kind === 'election' && <ElectionFields id={id} draft={draft} onChange={onChange} />}
      {!isRanked(draft.election?.method) && (
        <MajorityField id={`${id}-majority`} rules={rules} draft={draft} onChange={onChange} />
      )}
      <Select
        id={`${id}-mode`}
        label={words.mode}
        chosen={mode}
        options={modesOf(rules).map((one) => [one, words.modeNames[one]])}
        onChoose={(chosen) => onChange(withMode(draft, chosen as Mode))}
      />
      {mode === 'secret' && <p class="hint">{words.secret.fit}</p>}
      {mode === 'secret' && <SealField draft={draft} onChange={onChange} />}
      <Barred
        id={`${id}-barred`}
        state={state}
        barred={barred}
        onChange={(ids) => onChange({ ...draft, barred: ids })}
      />
    </>
  )
}

/** Only a secret vote has an urn that can be sealed. */
function withMode({ seal, signers, ...draft }: Draft, mode: Mode): Draft {
  return { ...draft, mode, ...(mode === 'secret' && sealing({ seal, signers })) }
}

/** Returns a draft's sealing options. Countersigning requires a sealed urn. */
const sealing = ({
  seal,
  signers,
}: { [Name in 'seal' | 'signers']?: Draft[Name] | undefined }): Pick<Draft, 'seal' | 'signers'> =>
  seal ? { seal, ...(signers && { signers }) } : {}

function SealField({ draft, onChange }: Pick<FieldsProps, 'draft' | 'onChange'>): JSX.Element {
  const { seal, signers, ...open } = draft
  return (
    <>
      <label class="choice">
        <input
          type="checkbox"
          checked={seal !== undefined}
          onChange={({ currentTarget }) =>
            onChange(currentTarget.checked ? { ...open, seal: 'tellers' } : open)
          }
        />
        {words.secret.seal.option}
      </label>
      <p class="hint">{words.secret.seal.more}</p>
      {seal && (
        <>
          <label class="choice">
            <input
              type="checkbox"
              checked={signers === true}
              onChange={({ currentTarget }) =>
                onChange({ ...open, ...sealing({ seal, signers: currentTarget.checked }) })
              }
            />
            {words.secret.seal.signers}
          </label>
          <p class="hint">{words.secret.seal.signersMore}</p>
        </>
      )}
    </>
  )
}

/** Converts a draft to another kind. Candidates' names do not carry over as answers, nor the reverse. */
export function withKind(draft: Draft, kind: string, rules: Rules, defaults: readonly string[]): Draft {
  const { election: _, ...terms } = draft
  const isElection = kind === 'election'
  const answers = isElection ? [] : draft.kind === 'election' ? [...defaults] : draft.answers
  if (kind !== 'motion' && kind !== 'choice' && !isElection) return { ...terms, answers, kind: 'plain' }
  const converted: Draft = { ...firstQuestion, ...terms, answers, kind, roles: null }
  return isElection ? withMethod(converted, rules.elections?.method ?? 'limited', 1) : converted
}

type BarredProps = {
  id: string
  state: State
  barred: readonly number[]
  onChange: (barred: number[]) => void
}

function Barred({ id: field, state, barred, onChange }: BarredProps): JSX.Element {
  return (
    <details open={barred.length > 0}>
      <summary>{words.barred}</summary>
      <p class="hint">{words.barredMore}</p>
      <ul class="mandates">
        {barred.map((id) => {
          const name = nameIn(state, id)
          return (
            <li key={id}>
              <bdi>{name}</bdi>
              <button
                type="button"
                class="bare"
                aria-label={words.admit(name)}
                onClick={() => onChange(barred.filter((one) => one !== id))}
              >
                <Cross />
              </button>
            </li>
          )
        })}
      </ul>
      <MemberField
        state={state}
        id={field}
        label={words.person}
        but={barred}
        chosen={null}
        onChoose={(id) => id !== null && onChange([...barred, id])}
      />
    </details>
  )
}
