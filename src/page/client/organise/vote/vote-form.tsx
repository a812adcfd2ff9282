import type { JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { Person } from '../../../../association/data.ts'
import type { LongTerms, WrittenQuestion } from '../../../../meeting/long/data.ts'
import { isLongPreset, longPresetNames, longPresets } from '../../../../meeting/long/presets.ts'
import { openVault } from '../../kit/vault.ts'
import { common, Fault, Field, Form, goTo, PeopleField, useAction, useLoaded, ZoneField } from '../hooks.ts'
import { type Edited, hasNominations, withPreset, withQuestions, withTerms } from './edited.ts'
import { KeyFields } from './key-fields.tsx'
import { rosterOf } from './nominees.tsx'
import { QuestionFields } from './question-fields.tsx'
import { storeVote } from './store.ts'
import { RulesFields, TermsFields } from './terms-fields.tsx'
import { presetText, t } from './texts.ts'
import { eveningAfter, wallNow } from './times.ts'

type Props = {
  organiser: number
  first: Edited
  stored?: readonly WrittenQuestion[]
  isForTellers?: boolean
  onSaved: (id: number) => Promise<void>
}

type FieldsProps = { edited: Edited; onChange: (edited: Edited) => void }

const nameOf = (id: number | null): string => `vote ${id ?? 'new'}`

/** The one form of a vote without a meeting. The browser keeps what is typed until it is saved or cancelled. */
export function VoteForm({
  organiser,
  first,
  stored = [],
  isForTellers = false,
  onSaved,
}: Props): JSX.Element {
  const { data: people, fault } = useLoaded<Person[]>('/people')
  const board = useLoaded<Person[]>('/board').data?.map(({ id }) => id) ?? []
  const action = useAction(t)
  const vault = useMemo(() => openVault(`organiser ${organiser}`), [organiser])
  const [kept] = useState(() => vault.read<Edited | null>(nameOf(first.id), null))
  const [edited, set] = useState(kept ?? first)
  const { members, terms, rules } = edited
  const voters = useMemo(() => {
    const chosen = members && new Set(members)
    return (people ?? []).filter(({ id }) => chosen?.has(id) ?? true)
  }, [people, members])
  const roster = useMemo(() => rosterOf(voters), [voters])
  if (!people) return <Fault>{fault}</Fault>
  const onChange = (changed: Edited): void => {
    set(changed)
    vault.write(nameOf(changed.id), changed)
  }
  const change = (some: Partial<Edited>): void => onChange({ ...edited, ...some })
  // If the questions are refused, neither the next attempt nor a reload may make a second vote.
  const remember = (id: number): void => {
    change({ id })
    vault.write(nameOf(null), null)
    history.replaceState(history.state, '', `#vote/${id}/change`)
  }
  const save = async (): Promise<void> => {
    const id = await storeVote(edited, remember)
    vault.write(nameOf(id), null)
    await onSaved(id)
  }
  const cancel = (): void => {
    vault.write(nameOf(edited.id), null)
    goTo(edited.id === null ? 'meetings' : `vote/${edited.id}`)
  }
  const beside = (
    <button type="button" onClick={cancel}>
      {common('cancel')}
    </button>
  )
  const fields = { edited, onChange }
  return (
    <Form
      action={action}
      submit={first.id === null ? t('next') : common('save')}
      onSubmit={save}
      beside={beside}
    >
      {kept && <p class="caution">{t('kept')}</p>}
      <div class="pair">
        <Field label={common('meeting.title')}>
          <input
            required
            maxLength={100}
            dir="auto"
            value={edited.title}
            onInput={({ currentTarget }) => change({ title: currentTarget.value })}
          />
        </Field>
        <PresetField {...fields} board={board} />
      </div>
      {isLongPreset(terms.preset) && (
        <p class="hint">
          {longPresets[terms.preset].source &&
            t('preset.source', { source: longPresets[terms.preset].source ?? '' })}{' '}
          {presetText(`${terms.preset}.leavesOut`)} {t('preset.noAdvice')}
        </p>
      )}
      <Field label={t('text')}>
        <textarea
          rows={3}
          dir="auto"
          value={edited.text}
          onInput={({ currentTarget }) => change({ text: currentTarget.value })}
        />
      </Field>
      <QuestionFields
        edited={edited}
        roster={roster}
        stored={stored}
        onChange={(questions) => onChange(withQuestions(edited, questions))}
      />
      <section class="card stack">
        <h3>{t('whoAndWhen')}</h3>
        <WhoFields {...fields} people={people} board={board} />
        <PeopleField
          label={t('chairs')}
          people={people}
          chosen={edited.chairs}
          onChange={(chairs) => change({ chairs })}
        />
        {members && edited.chairs.some((id) => !members.includes(id)) && (
          <p class="hint">{t('chairs.noVote')}</p>
        )}
        <TimeFields {...fields} />
      </section>
      <section class="card stack">
        <h3>{t('terms')}</h3>
        <Field label={t('names')} hint={t(`names.${terms.names}.about`)}>
          <select
            value={terms.names}
            onChange={({ currentTarget }) =>
              change({ terms: withTerms(terms, { names: currentTarget.value as LongTerms['names'] }) })
            }
          >
            {(['shown', 'totals', 'secret'] as const).map((one) => (
              <option key={one} value={one}>
                {t(`names.${one}`)}
              </option>
            ))}
          </select>
        </Field>
        {terms.names === 'secret' && (
          <KeyFields
            isFirst={isForTellers}
            keys={edited.keys}
            people={voters}
            onChange={(keys) => change({ keys })}
          />
        )}
        <TermsFields terms={terms} rules={rules} onChange={(changed) => change({ terms: changed })} />
        {/* A browser cannot point at a faulty field that is folded away. */}
        <details onInvalidCapture={({ currentTarget }) => currentTarget.setAttribute('open', '')}>
          <summary>{t('rules')}</summary>
          <RulesFields
            rules={rules}
            terms={edited.terms}
            onChange={(changed) => change({ rules: changed })}
          />
        </details>
      </section>
    </Form>
  )
}

function PresetField({ edited, board, onChange }: FieldsProps & { board: readonly number[] }): JSX.Element {
  return (
    <Field label={t('preset')}>
      <select
        value={edited.terms.preset ?? ''}
        onChange={({ currentTarget: { value } }) =>
          onChange(
            isLongPreset(value)
              ? withPreset(edited, value, board)
              : { ...edited, terms: withTerms(edited.terms, {}) },
          )
        }
      >
        <option value="">{t('preset.none')}</option>
        {longPresetNames.map((one) => (
          <option key={one} value={one}>
            {presetText(one)}
          </option>
        ))}
      </select>
    </Field>
  )
}

function WhoFields({
  edited,
  people,
  board,
  onChange,
}: FieldsProps & { people: readonly Person[]; board: readonly number[] }): JSX.Element {
  const { members } = edited
  const [wantsList, askForList] = useState(false)
  const isBoard =
    board.length > 0 && members?.length === board.length && board.every((id) => members.includes(id))
  const who = members === null ? 'all' : isBoard && !wantsList ? 'board' : 'some'
  return (
    <>
      <Field label={t('who')}>
        <select
          value={who}
          onChange={({ currentTarget: { value } }) => {
            askForList(value === 'some')
            onChange({
              ...edited,
              members: value === 'all' ? null : value === 'board' ? board : (members ?? []),
            })
          }}
        >
          <option value="all">{common('meeting.all', { n: people.length })}</option>
          {board.length > 0 && <option value="board">{t('who.board', { n: board.length })}</option>}
          <option value="some">{common('meeting.some')}</option>
        </select>
      </Field>
      {members && who === 'some' && (
        <PeopleField
          label={t('who.some')}
          people={people}
          chosen={members}
          onChange={(chosen) => onChange({ ...edited, members: chosen })}
        />
      )}
    </>
  )
}

function TimeFields({ edited, onChange }: FieldsProps): JSX.Element {
  const { when, zone } = edited
  const time = (field: 'when' | 'until' | 'nominationsUntil'): JSX.Element => (
    <Field label={t(`time.${field}`)}>
      <input
        required
        type="datetime-local"
        max="2999-12-31T23:59"
        value={edited[field] ?? ''}
        onInput={({ currentTarget }) => onChange({ ...edited, [field]: currentTarget.value })}
      />
    </Field>
  )
  return (
    <>
      {!(hasNominations(edited) && when !== null) && (
        <label class="choice">
          <input
            type="checkbox"
            checked={when === null}
            onChange={() =>
              onChange({ ...edited, when: when === null ? eveningAfter(wallNow(zone), 1) : null })
            }
          />
          {t('time.atOnce')}
        </label>
      )}
      <div class="pair">
        {hasNominations(edited) && time('nominationsUntil')}
        {when !== null && time('when')}
        {time('until')}
        <ZoneField zone={zone} onChange={(chosen) => onChange({ ...edited, zone: chosen })} />
      </div>
    </>
  )
}
