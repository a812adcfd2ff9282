import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { GroupData, OrganiserData } from '../../../association/data.ts'
import { LimitedInput } from '../kit/limited.tsx'
import { call, send, useAction, useLoaded } from './api.ts'
import { isUnnamedBoard } from './board-name.ts'
import { AddressField, Asking, Fault, Field, Form, SecretField } from './controls.tsx'
import type { SectionProps } from './section.ts'
import { sessionAddress } from './sign-in.tsx'
import { t } from './texts.ts'
import { AccountField, ChangeAccount } from './accounts.tsx'

/** `link` is null if it was mailed. */
type Made = { name: string; link: string | null }
type RoleChoice = Pick<OrganiserData, 'role' | 'group'>

type RoleProps = {
  label?: string
  groups: readonly GroupData[]
  chosen: RoleChoice
  onChoose: (choice: RoleChoice) => void
}

function RoleSelect({ label, groups, chosen, onChoose }: RoleProps): JSX.Element {
  const choices: RoleChoice[] = [
    { role: 'organiser', group: null },
    { role: 'administrator', group: null },
    ...groups
      .filter((one) => one.id === chosen.group || !isUnnamedBoard(one))
      .map(({ id }) => ({ role: 'groupOrganiser', group: id }) as const),
  ]
  return (
    <select
      aria-label={label}
      value={choices.findIndex(({ role, group }) => role === chosen.role && group === chosen.group)}
      onChange={({ currentTarget }) => onChoose(choices[Number(currentTarget.value)] ?? chosen)}
    >
      {choices.map(({ role, group }, n) => (
        <option key={n} value={n}>
          {t('organisers.roleName', { role, group: groups.find(({ id }) => id === group)?.name ?? '' })}
        </option>
      ))}
    </select>
  )
}

/** `onSaved` gets the organiser as the server has them, or null if somebody else had stored that address already. */
type AddressProps = { organiser: OrganiserData; onSaved: (corrected: OrganiserData | null) => Promise<void> }

function CorrectAddress({
  organiser: { id, name, email: stored, mailRefusal },
  onSaved,
}: AddressProps): JSX.Element {
  const [email, setEmail] = useState(stored ?? '')
  // A save that has failed may have stored the address, and still owes the mail.
  const tried = useRef<string>(null)
  const save = async (): Promise<void> => {
    const known = (await call('GET', '/organisers')).find((one) => one.id === id)
    if (!known || (known.email === email && tried.current !== email)) return await onSaved(null)
    tried.current = email
    await call('PUT', `/organisers/${id}/address`, { email })
    await onSaved({ ...known, email })
  }
  return (
    <Asking label={t('organisers.correct')} title={name} yes={t('save')} isHarmless onYes={save}>
      <p lang="en">{mailRefusal}</p>
      <AddressField label={t('organisers.address')} value={email} onInput={setEmail} />
    </Asking>
  )
}

export function Organisers({
  association,
  onChange,
  onListed,
}: SectionProps & { onListed: () => void }): JSX.Element {
  const { data: organisers, fault, reload } = useLoaded('/organisers')
  useEffect(onListed, [organisers])
  const [name, setName] = useState('')
  const [email, setEmail] = useState('')
  const [account, setAccount] = useState('')
  const { provider } = association
  const hasLinks = !provider?.isOnlyWay
  const [made, setMade] = useState<Made | null>(null)
  const [role, setRole] = useState<RoleChoice>({ role: 'organiser', group: null })
  const groups = useLoaded('/groups').data ?? []
  const changing = useAction()
  const canMail = (address: string | null): boolean => hasLinks && Boolean(address && association.sender)
  const own = association.organiser.id
  const add = async (): Promise<void> => {
    setMade({
      name,
      ...(await call('POST', '/organisers', {
        name,
        email: email || null,
        account: account.trim() || null,
        ...role,
        mailsLink: canMail(email),
      })),
    })
    setName('')
    setEmail('')
    setAccount('')
    setRole({ role: 'organiser', group: null })
    await reload()
  }
  const replace = async ({ id, name, email }: OrganiserData): Promise<void> => {
    if (id !== own && canMail(email)) {
      await call('POST', `/organisers/${id}/mail`)
      setMade({ name, link: null })
      return await reload()
    }
    const { link } = await call('POST', `/organisers/${id}/link`)
    setMade({ name, link })
    // This session has ended with the old link.
    if (id === own) await send('POST', sessionAddress, { link: new URL(link).hash.slice(1) })
    await reload()
  }
  const remove = (id: number): Promise<void> => call('DELETE', `/organisers/${id}`).then(reload)
  return (
    <section class="card stack">
      <h3>{t('organisers')}</h3>
      <p>{t('organisers.about')}</p>
      <Fault>{fault ?? changing.fault}</Fault>
      <ul class="rows">
        {organisers?.map((one) => (
          <li key={one.id} class="spread">
            <p>
              <bdi>{one.name}</bdi>{' '}
              <span class="hint">
                {(one.id === own ? association.organiser : one).email ?? t('organisers.noAddress')} ·{' '}
                {one.account && `${one.account} · `}
                {t('organisers.sessions', { n: one.sessions })}
              </span>
              {one.mailRefusal !== null && <b> · {t('organisers.refused')}</b>}
            </p>
            <div class="row">
              {one.id !== own && (
                <RoleSelect
                  label={t('organisers.roleOf', { name: one.name })}
                  groups={groups}
                  chosen={one}
                  onChoose={(choice) =>
                    changing.run(() => call('PUT', `/organisers/${one.id}/role`, choice).then(reload))
                  }
                />
              )}
              {one.mailRefusal !== null && (
                <CorrectAddress
                  organiser={one}
                  // Whoever is signed in has a link that works.
                  onSaved={(corrected) =>
                    corrected?.sessions === 0 && canMail(corrected.email)
                      ? replace(corrected)
                      : onChange().then(reload)
                  }
                />
              )}
              {provider && (
                <ChangeAccount provider={provider} organiser={one} onDone={() => onChange().then(reload)} />
              )}
              {hasLinks && (
                <Asking
                  label={t('organisers.replace')}
                  title={t('organisers.replaceTitle', { name: one.name })}
                  yes={t('organisers.replace')}
                  onYes={() => replace(one)}
                >
                  <p>{t('organisers.ending')}</p>
                </Asking>
              )}
              {one.id !== own && (
                <Asking
                  label={t('remove')}
                  title={t('remove.title', { name: one.name })}
                  yes={t('remove')}
                  onYes={() => remove(one.id)}
                >
                  <p>{t('organisers.ending')}</p>
                  {association.sender && <p>{t('organisers.mailbox', { sender: association.sender })}</p>}
                </Asking>
              )}
            </div>
          </li>
        ))}
      </ul>
      {made?.link === null && <p role="status">{t('organisers.mailed', { name: made.name })}</p>}
      {hasLinks && made?.link && (
        <SecretField
          label={t('organisers.link', { name: made.name })}
          hint={t('organisers.once')}
          value={made.link}
          isLink
        />
      )}
      <Form action={useAction()} submit={t('organisers.add')} onSubmit={add} isPlain>
        <Field label={t('organisers.name')}>
          <LimitedInput
            required
            limit={100}
            value={name}
            onInput={(event) => setName(event.currentTarget.value)}
          />
        </Field>
        <AddressField label={t('organisers.address')} value={email} onInput={setEmail} />
        {provider && (
          <AccountField provider={provider} value={account} isRequired={!hasLinks} onInput={setAccount} />
        )}
        <Field label={t('organisers.role')}>
          <RoleSelect groups={groups} chosen={role} onChoose={setRole} />
        </Field>
      </Form>
    </section>
  )
}
