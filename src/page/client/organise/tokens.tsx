import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { maxTokenName, type TokenData } from '../../../association/tokens/data.ts'
import { HelpLink } from '../kit/help.tsx'
import { LimitedInput } from '../kit/limited.tsx'
import { call, type Loaded, useAction } from './api.ts'
import { Asking, Fault, Field, Form, SecretField } from './controls.tsx'
import { t } from './texts.ts'
import { momentOf } from './when.ts'

function TokenRow({ token, onRevoke }: { token: TokenData; onRevoke: () => Promise<void> }): JSX.Element {
  const { name, mayWrite, readsGroups, readsMembers, maker, usedAt } = token
  const facts = [
    t(mayWrite ? 'tokens.writes' : 'tokens.reads'),
    ...(readsGroups ? [t('tokens.withGroups')] : []),
    ...(readsMembers ? [t('tokens.withMembers')] : []),
    maker === null ? t('tokens.byOperator') : t('tokens.by', { name: maker }),
    usedAt === null ? t('tokens.unused') : t('tokens.used', { when: momentOf(usedAt) }),
  ]
  return (
    <li class="spread">
      <p>
        <bdi>{name}</bdi> <span class="hint">{facts.join(' · ')}</span>
      </p>
      <Asking
        label={t('tokens.revoke')}
        title={t('tokens.revokeTitle', { name })}
        yes={t('tokens.revoke')}
        onYes={onRevoke}
      >
        <p>{t('tokens.ending')}</p>
      </Asking>
    </li>
  )
}

type MadeToken = Readonly<{ name: string; token: string }>

function TokenForm({ onMade }: { onMade: (made: MadeToken) => Promise<void> }): JSX.Element {
  const [name, setName] = useState('')
  const [mayWrite, setMayWrite] = useState(false)
  const [reach, setReach] = useState({ readsGroups: false, readsMembers: false })
  const make = async (): Promise<void> =>
    await onMade({ name, ...(await call('POST', '/tokens', { name, mayWrite, ...reach })) })
  return (
    <Form action={useAction()} submit={t('tokens.make')} onSubmit={make} isPlain>
      <Field label={t('tokens.name')}>
        <LimitedInput
          required
          limit={maxTokenName}
          value={name}
          onInput={(event) => setName(event.currentTarget.value)}
        />
      </Field>
      <Field label={t('tokens.access')} hint={t(mayWrite ? 'tokens.writesAbout' : 'tokens.readsAbout')}>
        <select
          value={String(mayWrite)}
          onChange={(event) => setMayWrite(event.currentTarget.value === 'true')}
        >
          <option value="false">{t('tokens.reads')}</option>
          <option value="true">{t('tokens.writes')}</option>
        </select>
      </Field>
      {(['readsGroups', 'readsMembers'] as const).map((right) => (
        <label key={right} class="tick">
          <input
            type="checkbox"
            checked={reach[right]}
            onChange={(event) => setReach({ ...reach, [right]: event.currentTarget.checked })}
          />
          {t(`tokens.${right}`)}
        </label>
      ))}
    </Form>
  )
}

export function Tokens({ data, fault, reload }: Loaded<TokenData[]>): JSX.Element {
  const [isAdding, setAdding] = useState(false)
  const [made, setMade] = useState<MadeToken | null>(null)
  const show = async (token: MadeToken): Promise<void> => {
    await reload()
    setMade(token)
    setAdding(false)
  }
  const revoke = async ({ id, name }: TokenData): Promise<void> => {
    await call('DELETE', `/tokens/${id}`)
    if (name === made?.name) setMade(null)
    await reload()
  }
  return (
    <section class="card stack">
      <h3>{t('tokens')}</h3>
      <p>
        {t('tokens.about')} <HelpLink to="organiser/activity#connect-another-program" />
      </p>
      <Fault>{fault}</Fault>
      {data && data.length > 0 && (
        <ul class="rows">
          {data.map((token) => (
            <TokenRow key={token.id} token={token} onRevoke={() => revoke(token)} />
          ))}
        </ul>
      )}
      {made && (
        <SecretField
          label={t('tokens.made', { name: made.name })}
          hint={t('tokens.once')}
          value={made.token}
        />
      )}
      {isAdding ? (
        <TokenForm onMade={show} />
      ) : (
        <div class="row">
          <button type="button" onClick={() => setAdding(true)}>
            {t('tokens.add')}
          </button>
        </div>
      )}
    </section>
  )
}
