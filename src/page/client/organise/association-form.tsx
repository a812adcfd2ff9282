import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { maxPostalAddress, type Overview } from '../../../association/data.ts'
import { languageNames, languages } from '../../../texts/languages.ts'
import { LimitedInput } from '../kit/limited.tsx'
import { call, useAction } from './api.ts'
import { AddressField, Field, Form } from './controls.tsx'
import type { SectionProps } from './section.ts'
import { t } from './texts.ts'
import { ownZone, ZoneField } from './zone-field.tsx'
import { reconcile } from '../kit/reconcile.tsx'
import type { FormFields } from '../kit/merge-fields.ts'

const withOwnAddress = (association: Overview): Overview & FormFields => ({
  ...association,
  email: association.organiser.email,
})

export function AssociationForm(
  props: SectionProps & { submit: string; isPlain?: boolean; isFirstStep?: boolean; onSaved: () => void },
): JSX.Element {
  const { association, onChange, submit, isPlain = false, isFirstStep = false, onSaved } = props
  const [name, setName] = useState(association.name)
  const [language, setLanguage] = useState(association.name === '' ? t.language : association.language)
  const [zone, setZone] = useState(association.zone ?? ownZone())
  const isAdministrator = association.role === 'administrator'
  const isUnnamed = isAdministrator && association.organiser.name === ''
  const [organiser, setOrganiser] = useState('')
  const [email, setEmail] = useState(association.organiser.email ?? '')
  const [postalAddress, setPostalAddress] = useState(association.postalAddress)
  // A new association is asked for it when its first letters need it.
  const hasPostalField = association.role !== 'groupOrganiser' && !isFirstStep
  const [seen, setSeen] = useState<FormFields>(withOwnAddress(association))
  const save = async (): Promise<void> => {
    const typed = { name, language, zone, postalAddress, email: email || null }
    const stored = withOwnAddress(await call('GET', '/association'))
    const merged = await reconcile(seen, typed, stored)
    if (!merged) return
    const { postalAddress: postal, ...settings } = merged
    if (!isAdministrator) await call('PUT', '/own-address', { email: settings.email })
    else
      await call('PUT', '/association', {
        ...settings,
        language: languages.find((one) => one === settings.language) ?? 'en',
        ...(isUnnamed && { organiser }),
      })
    if (postal !== stored.postalAddress) await call('PUT', '/postal-address', { postalAddress: postal })
    setSeen(typed)
    await onChange()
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
                onInput={(event) => setName(event.currentTarget.value)}
              />
            </Field>
          )}
          {hasPostalField && (
            <Field label={t('association.postalAddress')}>
              <LimitedInput
                limit={maxPostalAddress}
                value={postalAddress}
                onInput={(event) => setPostalAddress(event.currentTarget.value)}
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
        onInput={setEmail}
      />
      {isAdministrator && (
        <div class="pair">
          <Field label={t('association.language')}>
            <select value={language} onChange={(event) => setLanguage(event.currentTarget.value)}>
              {languages.map((one) => (
                <option key={one} value={one} lang={one}>
                  {languageNames[one]}
                </option>
              ))}
            </select>
          </Field>
          <ZoneField zone={zone} onChange={setZone} />
        </div>
      )}
    </Form>
  )
}
