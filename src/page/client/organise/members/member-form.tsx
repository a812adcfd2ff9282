import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isAddress } from '../../../../association/list/cells.ts'
import { earliestBirth } from '../../../../association/list/read-day.ts'
import { todayIn } from '../../../../association/list/dates.ts'
import {
  describeField,
  editedFields,
  fieldLabel,
  type FieldName,
  mapFields,
} from '../../../../association/list/member-fields.ts'
import { readWeight } from '../../../../association/list/weights.ts'
import { isInvited, type Known, statusOf, storedStatus } from '../../../../association/members/match.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { addressOf, call, Refused, useAction } from '../api.ts'
import { Field, Form } from '../controls.tsx'
import { EraseMember } from '../erase-member.tsx'
import { LostVoteBox } from '../lost-vote-box.tsx'
import { dayOf } from '../when.ts'
import { MemberAccount } from './member-account.tsx'
import { Standing } from './standing.tsx'
import { t } from './texts.ts'
import { askIfAnotherPerson } from './twins.tsx'
import { t as common } from '../texts.ts'
import { saveChanges } from '../save-changes.ts'

type Props = {
  /** Null for a new one. */
  member: Known | null
  hasWeights: boolean
  hasProvider?: boolean
  /** `id` is that of a new one. */
  onDone: (news: string, id?: number) => Promise<void>
  onCancel: () => void
}

type Bound = {
  value: string
  autocomplete: string
  onInput: (event: { currentTarget: HTMLInputElement }) => void
}

const placeOf = (name: FieldName): number => describeField(name).formPlace ?? 0
const upperFields = editedFields.filter(placeOf).sort((a, b) => placeOf(a) - placeOf(b))
const lowerFields = editedFields.filter((name) => !placeOf(name))

function fieldInput(name: FieldName, bound: Bound): JSX.Element {
  const field = describeField(name)
  if (field.kind === 'weight') return <input inputMode="decimal" {...bound} />
  if (!('limit' in field))
    return (
      <input
        type="date"
        min={earliestBirth}
        max={field.kind === 'birthday' ? todayIn(null) : '9999-12-31'}
        {...bound}
      />
    )
  return (
    <LimitedInput
      limit={field.limit}
      {...(name === 'name' && { required: true, pattern: '.*\\S.*' })}
      {...(field.kind === 'email' && { inputMode: 'email' })}
      {...bound}
    />
  )
}

const fieldWords = (name: FieldName, value: string | null): string | null =>
  value && ['day', 'birthday'].includes(describeField(name).kind) ? dayOf(value) : value

/** Adds or changes one member. */
export function MemberForm({ member, hasWeights, hasProvider, onDone, onCancel }: Props): JSX.Element {
  const action = useAction(t)
  const [standing, setStanding] = useState(member ? statusOf(member) : 'votes')
  const [typed, setTyped] = useState({
    ...mapFields(editedFields, (name) => member?.[name] ?? ''),
    weight: member?.weight ?? '1',
  })
  const bound = (field: keyof typeof typed): Bound => ({
    value: typed[field],
    autocomplete: 'off',
    onInput: ({ currentTarget }) => setTyped({ ...typed, [field]: currentTarget.value }),
  })
  async function save(): Promise<void> {
    const [email, weight] = [
      typed.email.trim() || null,
      readWeight(typed.weight.trim().replace(',', '.'), '.'),
    ]
    if (email !== null && !isAddress(email)) throw new Refused('address')
    if (weight === null) throw new Refused('weight')
    const fields = {
      ...mapFields(editedFields, (name) => typed[name].trim() || null),
      name: typed.name,
      weight,
    }
    const name = typed.name.trim()
    async function add(differsFrom: number[]): Promise<void> {
      const added = { ...fields, ...storedStatus(standing), differsFrom }
      try {
        await onDone(t('saved', { name }), (await call('POST', '/members', added)).id)
      } catch (error) {
        if (!(error instanceof Refused && error.code === 'twin')) throw error
        if (await askIfAnotherPerson(error)) await add([...differsFrom, Number(error.values['id'])])
      }
    }
    if (!member) return await add([])
    const { touched } = await saveChanges({
      seen: { ...member, status: statusOf(member) },
      values: { ...fields, status: standing },
      describe: (theirs) => ({
        ...mapFields(
          editedFields,
          (field) => [t(fieldLabel(field)), fieldWords(field, theirs[field])] as const,
        ),
        status: [t('role.status'), t(`meaning.${theirs.status}`)],
      }),
      send: (changes) => call('PUT', `/members/${member.id}`, changes),
    })
    const titles = touched.flatMap(({ meeting, replaced }) => (replaced > 0 ? meeting : []))
    await onDone(
      titles.length > 0 ? t('savedReplaced', { name, titles: t.list(titles) }) : t('saved', { name }),
    )
  }
  const isHidden: Partial<Record<FieldName, boolean>> = {
    account: !hasProvider && !member?.account,
    left: !member,
    weight: !hasWeights,
  }
  const inputsOf = (names: typeof editedFields): JSX.Element[] =>
    names
      .filter((name) => !isHidden[name])
      .map((name) => (
        <Field key={name} label={t(fieldLabel(name))}>
          {fieldInput(name, bound(name))}
        </Field>
      ))
  // Rules may ask for an age, or for days of membership.
  const isLater = (day: 'joined' | 'born'): boolean => typed[day] > (member?.[day] ?? '')
  const mayLoseVote =
    standing === 'voteless' || (standing === 'votes' && (isLater('joined') || isLater('born')))
  const beside = (
    <>
      <button type="button" onClick={onCancel}>
        {t('cancel')}
      </button>
      {member && (!isInvited(member) || member.left !== null) && (
        <EraseMember member={member} onDone={onDone} />
      )}
    </>
  )
  const box = member?.entitled && <LostVoteBox n={Number(mayLoseVote)} />
  return (
    <Form action={action} submit={t('save')} onSubmit={save} beside={beside} above={box}>
      <h2 dir="auto">{member?.name ?? t('addOne')}</h2>
      {member && hasProvider && <MemberAccount id={member.id} />}
      <div class="pair">{inputsOf(upperFields)}</div>
      <Standing label={t('role.status')} value={standing} onChange={setStanding} />
      <div class="pair">{inputsOf(lowerFields)}</div>
      {member && (
        <p class="row others">
          <a href={`#activity/${member.id}`}>{common('activity')}</a>
          <a href={addressOf(`/members/${member.id}/data.json`)} download="">
            {common('activity.data')}
          </a>
          <a href={`#decisions/${new URLSearchParams({ search: member.name }).toString()}`}>
            {t('inDecisions')}
          </a>
        </p>
      )}
    </Form>
  )
}
