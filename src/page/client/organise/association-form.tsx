import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { maxPostalAddress } from '../../../association/data.ts'
import { type Language, languageNames, languages } from '../../../texts/languages.ts'
import { LimitedInput } from '../kit/limited.tsx'
import { call, useAction } from './api.ts'
import { AddressField, Field, Form } from './controls.tsx'
import type { SectionProps } from './section.ts'
import { t } from './texts.ts'
import { ownZone, ZoneField } from './zone-field.tsx'
import { fieldsToSend, saveChanges, useFields } from './save-changes.ts'

const known = (language: string): Language => languages.find((one) => one === language) ?? 'en'

export function AssociationForm(
  props: SectionProps & { submit: string; isPlain?: boolean; isFirstStep?: boolean; onSaved: () => void },
): JSX.Element {
  const { association, onChange, submit, isPlain = false, isFirstStep = false, onSaved } = props
  const ownEmail = association.organiser.email ?? ''
  const form = useFields(
    { ...association, zone: association.zone ?? '', email: ownEmail },
    {
      ...(association.name === '' && { language: t.language }),
      ...(!association.zone && { zone: ownZone() }),
    },
  )
  const { seen, change } = form
  const { name, language, zone, postalAddress, email } = form.values
  const isAdministrator = association.role === 'administrator'
  const isUnnamed = isAdministrator && association.organiser.name === ''
  const [organiser, setOrganiser] = useState('')
  // A new association is asked for it when its first letters need it.
  const hasPostalField = association.role !== 'groupOrganiser' && !isFirstStep
  const save = async (): Promise<void> => {
    const own = email !== seen.email && { email: email || null }
    if ('postalAddress' in fieldsToSend({ seen, values: { postalAddress } }))
      await saveChanges({
        seen,
        values: { postalAddress },
        describe: (theirs) => ({ postalAddress: [t('association.postalAddress'), theirs.postalAddress] }),
        send: (changes) => call('PUT', '/postal-address', changes),
      })
    if (isAdministrator)
      await saveChanges({
        seen,
        values: { name, language: known(language), zone },
        describe: (theirs) => ({
          name: [t('association.name'), theirs.name],
          language: [t('association.language'), languageNames[theirs.language]],
          zone: [t('zone'), theirs.zone],
        }),
        send: (changes) =>
          call('PUT', '/association', { ...changes, ...own, ...(isUnnamed && { organiser }) }),
      })
    else if (own) await call('PUT', '/own-address', own)
    await onChange()
    form.end()
    onSaved()
  }
  return (
    <Form action={useAction()} submit={submit} onSubmit={save} isPlain={isPlain}>
      {(isAdministrator || hasPostalField) && (
        <div class={isAdministrator && hasPostalField ? 'pair' : ''}>
          {isAdministrator && (
            <Field label={t('association.name')}>
              <LimitedInput
                required
                limit={200}
                value={name}
                onInput={(event) => change({ name: event.currentTarget.value })}
              />
            </Field>
          )}
          {hasPostalField && (
            <Field label={t('association.postalAddress')}>
              <LimitedInput
                limit={maxPostalAddress}
                value={postalAddress}
                onInput={(event) => change({ postalAddress: event.currentTarget.value })}
              />
            </Field>
          )}
        </div>
      )}
      {isUnnamed && (
        <Field label={t('association.organiser')}>
          <LimitedInput
            required
            limit={100}
            autocomplete="name"
            value={organiser}
            onInput={(event) => setOrganiser(event.currentTarget.value)}
          />
        </Field>
      )}
      <AddressField
        label={t('organisers.own')}
        hint={t('organisers.ownAbout')}
        value={email}
        onInput={(typed) => change({ email: typed })}
      />
      {isAdministrator && (
        <div class="pair">
          <Field label={t('association.language')}>
            <select value={language} onChange={(event) => change({ language: event.currentTarget.value })}>
              {languages.map((one) => (
                <option key={one} value={one} lang={one}>
                  {languageNames[one]}
                </option>
              ))}
            </select>
          </Field>
          <ZoneField zone={zone} onChange={(chosen) => change({ zone: chosen })} />
        </div>
      )}
    </Form>
  )
}
