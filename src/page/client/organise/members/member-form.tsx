import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isAddress } from '../../../../association/list/cells.ts'
import { earliestBirth } from '../../../../association/list/read-day.ts'
import { todayIn } from '../../../../association/list/dates.ts'
import { addressParts, type Meaning } from '../../../../association/list/types.ts'
import { limits } from '../../../../association/list/remark.ts'
import { readWeight } from '../../../../association/list/weights.ts'
import { isInvited, type Known } from '../../../../association/members/match.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { addressOf, call, Refused, useAction } from '../api.ts'
import { Field, Form } from '../controls.tsx'
import { EraseMember } from '../erase-member.tsx'
import { Standing } from './standing.tsx'
import { t } from './texts.ts'
import { t as common } from '../texts.ts'
import { reconcile } from '../../kit/reconcile.tsx'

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

/** Adds or changes one member. */
export function MemberForm({ member, hasWeights, hasProvider, onDone, onCancel }: Props): JSX.Element {
  const action = useAction(t)
  const [standing, setStanding] = useState<Meaning>(
    !member || member.entitled ? 'votes' : isInvited(member) ? 'voteless' : 'left',
  )
  const [typed, setTyped] = useState({
    name: member?.name ?? '',
    email: member?.email ?? '',
    account: member?.account ?? '',
    number: member?.number ?? '',
    left: member?.left ?? '',
    weight: member?.weight ?? '1',
    joined: member?.joined ?? '',
    born: member?.born ?? '',
    street: member?.street ?? '',
    postcode: member?.postcode ?? '',
    town: member?.town ?? '',
    country: member?.country ?? '',
  })
  const [seen] = useState(member ?? {})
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
      name: typed.name,
      number: typed.number.trim() || null,
      left: typed.left || null,
      email,
      weight,
      entitled: standing === 'votes',
      // Whom a list has only lacked stays as they were.
      ...((standing !== 'left' || !member?.isUnlisted) && { isVoteless: standing === 'voteless' }),
      ...Object.fromEntries(
        (['account', 'joined', 'born', ...addressParts] as const).map((field) => [
          field,
          typed[field].trim() || null,
        ]),
      ),
    }
    const name = typed.name.trim()
    if (!member) return await onDone(t('saved', { name }), (await call('POST', '/members', fields)).id)
    const merged = await reconcile(seen, fields, await call('GET', `/members/${member.id}`))
    if (!merged) return
    const { touched } = await call('PUT', `/members/${member.id}`, merged)
    await onDone(t(touched.some(({ replaced }) => replaced > 0) ? 'savedReplaced' : 'saved', { name }))
  }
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
  return (
    <Form action={action} submit={t('save')} onSubmit={save} beside={beside}>
      <h2 dir="auto">{member?.name ?? t('addOne')}</h2>
      <div class="pair">
        <Field label={t('role.name')}>
          <LimitedInput required pattern=".*\S.*" limit={limits.name} {...bound('name')} />
        </Field>
        <Field label={t('role.email')}>
          <LimitedInput inputMode="email" limit={limits.email} {...bound('email')} />
        </Field>
        {(hasProvider || member?.account) && (
          <Field label={t('role.account')}>
            <LimitedInput limit={limits.account} {...bound('account')} />
          </Field>
        )}
        <Field label={t('role.number')}>
          <LimitedInput limit={limits.number} {...bound('number')} />
        </Field>
        <Field label={t('role.joined')}>
          <input type="date" min={earliestBirth} max="9999-12-31" {...bound('joined')} />
        </Field>
        {member && (
          <Field label={t('role.end')}>
            <input type="date" min="1900-01-01" max="9999-12-31" {...bound('left')} />
          </Field>
        )}
        {hasWeights && (
          <Field label={t('role.weight')}>
            <input inputMode="decimal" {...bound('weight')} />
          </Field>
        )}
      </div>
      <Standing label={t('role.status')} value={standing} onChange={setStanding} />
      <div class="pair">
        <Field label={t('role.born')}>
          <input type="date" min={earliestBirth} max={todayIn(null)} {...bound('born')} />
        </Field>
        {addressParts.map((part) => (
          <Field key={part} label={t(`role.${part}`)}>
            <LimitedInput limit={limits[part]} {...bound(part)} />
          </Field>
        ))}
      </div>
      {member && (
        <p class="row">
          <a href={`#activity/${member.id}`}>{common('activity')}</a>
          <a href={addressOf(`/members/${member.id}/data.json`)} download="">
            {common('activity.data')}
          </a>
        </p>
      )}
    </Form>
  )
}
