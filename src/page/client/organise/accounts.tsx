import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { OrganiserData, ProviderData } from '../../../association/data.ts'
import { limits } from '../../../association/list/remark.ts'
import { LimitedInput } from '../kit/limited.tsx'
import { call } from './api.ts'
import { Asking, Field } from './controls.tsx'
import { t } from './texts.ts'

type FieldProps = {
  provider: ProviderData
  value: string
  isRequired?: boolean
  onInput: (value: string) => void
}

export const AccountField = ({ provider, value, isRequired = false, onInput }: FieldProps): JSX.Element => (
  <Field label={t('organisers.accountAt', { provider: provider.label })}>
    <LimitedInput
      required={isRequired}
      limit={limits.account}
      value={value}
      onInput={(event) => onInput(event.currentTarget.value)}
    />
  </Field>
)

type ChangeProps = { provider: ProviderData; organiser: OrganiserData; onDone: () => Promise<void> }

export function ChangeAccount({ provider, organiser, onDone }: ChangeProps): JSX.Element {
  const [account, setAccount] = useState(organiser.account ?? '')
  const save = (): Promise<void> =>
    call('PUT', `/organisers/${organiser.id}/account`, { account: account.trim() || null }).then(onDone)
  return (
    <Asking label={t('organisers.account')} title={organiser.name} yes={t('save')} isHarmless onYes={save}>
      <AccountField provider={provider} value={account} onInput={setAccount} />
      {organiser.signsInAs && <p>{t('organisers.signsInAs', { account: organiser.signsInAs })}</p>}
      <p>{t('organisers.accountAbout')}</p>
    </Asking>
  )
}
